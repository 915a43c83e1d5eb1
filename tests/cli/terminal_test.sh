# Control characters in a file, or in its name, never reach the terminal, and reports fit its width.
#   terminal_test.sh PROGRAM
netsplit=$1
. "$(dirname "$0")/prelude.sh"
is_plain() { ! LC_ALL=C grep -qE $'\e|\a|\xc2\x9b' "$work/out" "$work/err" || fail "$1"; }

key=$'k\e[31m\a\xc2\x9b0m'
cat >"$work/keys.edn" <<END
{:process 0, :type :invoke, :f :append, :key "$key", :value "v$key"}
{:process 0, :type :ok, :f :append, :key "$key", :value "v$key"}
{:process 1, :type :invoke, :f :get, :key "$key", :value nil}
{:process 1, :type :ok, :f :get, :key "$key", :value "Л$key"}
END
expect 1 judge "$work/keys.edn"
prints 'read "Лk'
is_plain "keys and values of a history"
expect 1 judge "$work/keys.edn" --json
is_plain "the same as JSON"

mkdir "$work/folder"
"$netsplit" show lock-gc-pause --json >"$work/folder/$key.json"
expect 0 run "$work/folder"
prints 'k\u001b[31m'
is_plain "a file's name in a table"
expect 2 judge "$work/$key.edn"
is_plain "a file's name in a refusal"

COLUMNS=72 expect 0 check lock-fenced --repeats 1
grep -q '^Limitation .*(--timed)\.$' "$work/out" || fail "a pipe gets each statement on one line"
cp "$work/out" "$work/piped"
if script -qec true /dev/null >/dev/null 2>&1 </dev/null; then # util-linux's syntax
  on_terminal() {
    script -qec "unset COLUMNS; $1 '$netsplit' check lock-fenced --repeats 1 2>/dev/null" /dev/null </dev/null |
      tr -d '\r' >"$work/out"
  }
  on_terminal "stty cols 500; COLUMNS=72"
  grep -A1 '^Limitation ' "$work/out" | grep -q '^ \{13\}[a-z]' || fail "COLUMNS overrides the terminal's width"
  on_terminal "stty cols 72;"
  ! grep -v '^Link ' "$work/out" | LC_ALL=C tr -d '\200-\277' | LC_ALL=C grep -q '^.\{73\}' ||
    fail "a line is wider than the terminal"
  grep -A1 '^Limitation ' "$work/out" | grep -q '^ \{13\}[a-z]' || fail "a wrapped line starts below its label"
  words_of() { grep -v '^Link ' "$1" | tr -s ' \n' ' ' | sed -E 's/ in [0-9.]+ m?s;/;/'; } # without the elapsed time
  [ "$(words_of "$work/out")" = "$(words_of "$work/piped")" ] || fail "wrapping changed the words"
  prints "$(grep '^Link ' "$work/piped")"
else
  skip "wrapping on a terminal, which needs the script command of util-linux"
fi

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
