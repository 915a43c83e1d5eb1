#!/usr/bin/env bash
# The package for Windows, under Wine.   windows_test.sh ZIP NATIVE_PROGRAM
zip=$(realpath "$1")
native=$(realpath "$2")
root=$(realpath "$(dirname "$0")/../..")
# shellcheck source=tests/cli/prelude.sh
. "$root/tests/cli/prelude.sh"
export LC_ALL=C.UTF-8 WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe='
unset NETSPLIT_TRUST_LINKS DISPLAY WAYLAND_DISPLAY
trap 'wineserver -k; wineserver -w; rm -rf "$work"' EXIT
start_wine() { wineserver -p && wine wineboot >/dev/null 2>&1; }

# No code page but UTF-8 has all of these letters.
home="$work/Zoë Łęcka 日本"
mkdir -p "$home/résultats du test" "$WINEPREFIX" && cd "$home" && cmake -E tar xf "$zip" && start_wine || exit 1
programs=$home/netsplit-windows-x86_64
folder='résultats du test'
absolute="Z:${home//\//\\}\\$folder"
netsplit_exe() { timeout -s KILL 120 wine "$programs/netsplit.exe" "$@"; }
netsplit=netsplit_exe

# same STATUS arguments…: both programs print the same bytes.
same() {
  expect "$@"
  "$native" "${@:2}" 2>/dev/null | cmp -s - "$work/out" || fail "netsplit ${*:2} prints what the native program prints"
}

echo "Only system libraries"
x86_64-w64-mingw32-objdump -p "$programs"/*.exe | grep -E 'DLL Name|^Subsystem' >"$work/out" 2>"$work/err"
prints "Windows GUI"
! grep -i 'DLL Name: lib' "$work/out" || fail "the programs need no DLL of MinGW"

echo "Trace hashes"
same 0 run --all --json
[ "$(grep -c '"trace_hash"' "$work/out")" -ge 200 ] || fail "the report has a trace hash for each scenario"
cp "$root"/core/protocols/*.js .
"$native" run ./*.js --json >native.json
expect "$?" run ./*.js --json
[ "$(grep -c '"trace_hash"' "$work/out")" -ge 4 ] || fail "the report has a trace hash for each script"
cmp -s <(grep '"trace_hash"' native.json) <(grep '"trace_hash"' "$work/out") || fail "the scripts have the native hashes"
# Wine's Universal C Runtime never expands a pattern such as *.js, but it logs the request for that: mode 2.
WINEDEBUG=trace+msvcrt expect 0 --version
notes "_configure_narrow_argv (2)"
# The interpreter stops this before the stack ends.
echo 'const f = () => JSON.parse("[".repeat(100000)); f(); export const roles = {};' >deep.js
expect 2 run deep.js
notes "$("$native" run deep.js 2>&1 | head -1)"
rm deep.js

echo "Paths and line ends"
sed 's/$/\r/' raft.js >"$folder/élection.js"
expect 0 run "$absolute\\élection.js" --json
prints "$("$native" run raft.js --json | grep '"trace_hash"')"
"$native" run lock-gc-pause --trace native.jsonl >/dev/null
echo old >"$folder/événements.jsonl"
expect 0 run lock-gc-pause --trace "$folder\\événements.jsonl"
cmp -s native.jsonl "$folder/événements.jsonl" || fail "a file is replaced by the native program's bytes"
expect 2 run lock-gc-pause --trace 'missing\é.jsonl'
notes 'missing\é.jsonl: cannot be written: No such file or directory'
"$native" show lock-gc-pause --json | netsplit_exe run - >"$work/out" 2>"$work/err" || fail "a scenario is read from standard input"

echo "Searches"
expect 1 verify lock-fenced --set fencing=off --runs 2000 --out "$folder\\échec.json"
"$native" run "$folder/échec.json" >"$work/out" 2>"$work/err"
prints "✗"
expect 3 check 2pc-commit --crashes 1 --states 200 --save "$absolute\\état" --save-every 1ms
expect 3 check 2pc-commit --crashes 1 --states 400 --save "$absolute\\état" --save-every 1ms --resume
# Each thread reads the script, and destroys its interpreter when it ends.
sweep=(sweep lease_lock.js --count 200 --threads 2 --faults none)
expect 1 "${sweep[@]}" --out "$folder\\série.jsonl"
truncate -s -20 "$folder/série.jsonl"
expect 1 "${sweep[@]}" --out "$folder\\série.jsonl" --resume
"$native" "${sweep[@]}" --out native-sweep.jsonl >/dev/null 2>&1
cmp -s <(sort native-sweep.jsonl) <(sort "$folder/série.jsonl") || fail "a resumed sweep has the native program's blocks"

echo "Histories and pictures"
sed 's/$/\r/' "$root/tests/fuzz/seeds/history_fuzz/registers.edn" >"$folder/opérations.edn"
same 1 judge "$folder/opérations.edn"
for type in svg png; do
  expect 0 draw lock-gc-pause -o "$absolute\\schéma.$type"
  "$native" draw lock-gc-pause -o "native.$type" >/dev/null 2>&1
  cmp -s "native.$type" "$folder/schéma.$type" || fail "the $type file equals the native program's"
done
! find . -name '*.part' -o -name '*.old' | grep . || fail "no temporary file is left"

echo "Share links"
link=$("$native" link lock-gc-pause)
link_with_code=$("$native" link raft.js)
expect 0 run "$link"
prints "Reproduced: all"
expect 2 run "$link_with_code"
notes NETSPLIT_TRUST_LINKS=1
# The challenge's own script was read before the submission, so it needs no consent.
same 1 grade break-lost-response "$("$native" link break-lost-response)"
NETSPLIT_TRUST_LINKS=1 expect 0 run "$link_with_code"
prints "Reproduced: all"

echo "Tests of real programs"
expect 254 test -w echo --bin raft.js
notes WSL
run=store/echo/20250301T120005.000Z
mkdir -p $run && echo '{:valid? true}' >$run/results.edn
expect 0 serve
prints "2025-03-01 12:00:05"

echo "The desktop app"
wineserver -k && wineserver -w  # Wine looks for a display when it starts
cat >"$work/desktop" <<'END'
timeout -s KILL 300 wine "$@"
status=$?
wineserver -k && wineserver -w
exit "$status"
END
# shellcheck disable=SC2317  # `expect` calls it
desktop_exe() { xvfb-run -a -s '-screen 0 1600x1000x24 -noreset' bash "$work/desktop" "$programs/netsplit-desktop.exe" "$@"; }
netsplit=desktop_exe
expect 0 "$link" --language en --mirror --screenshot "$absolute\\fenêtre.png"
prints '"toast":"Reproduced: all'
# A blank picture of this size compresses to a few kilobytes.
[ "$(stat -c %s "$folder/fenêtre.png")" -gt 40000 ] || fail "the screenshot is not blank"
[ -z "${NETSPLIT_SCREENSHOT-}" ] || cp "$folder/fenêtre.png" "$NETSPLIT_SCREENSHOT"
expect 0 "$absolute\\élection.js" --language en --mirror
prints Raft
expect 2 "$link_with_code" --language en --mirror
notes NETSPLIT_TRUST_LINKS=1

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
