# Every command that a report prints runs when it is pasted into a shell, whatever the files are named.
#   pasted_commands_test.sh PROGRAM
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
mkdir "$work/bin" "$work/files"
ln -s "$netsplit" "$work/bin/netsplit"
cd "$work/files" || exit 1

# pastes STATUS VERB: the last report has a command "netsplit VERB …", which ends with STATUS in sh.
pastes() {
  local command status
  command=$(LC_ALL=C sed -n "s/^.* \(netsplit $2 .*\)/\1/p" "$work/out" | tail -1)
  [ -n "$command" ] || fail "expected to print a command: netsplit $2"
  PATH="$work/bin:$PATH" sh -c "$command" >/dev/null 2>"$work/err" </dev/null
  status=$?
  [ "$status" = "$1" ] || fail "$command ended with $status, expected $1"
}

cat >"$work/design.js" <<'END'
import { Client, design } from "netsplit/parts";
export class Shop { seen = false; Go() { this.seen = true; } }
export const scenario = design({ user: Client.with({ call: ({ shop }) => shop.Go({}) }), shop: Shop });
export const always = { unseen: ({ parts }) => parts.shop.seen ? "The shop was called." : undefined };
END

pieces=(' ' '  ' "'" '"' "\$x" '`' "\\" '*' '?' '[a]' '(' ')' '{a,b}' '&' ';' '|' '<' '#' '~' '!' '=' '%s' 'é' $'\t' $'\e' $'\xc2\x9b')
# Some file systems accept only UTF-8.
if touch $'\xe9' 2>/dev/null; then pieces+=($'\xe9'); fi
for seed in 1 2 3 4; do
  start=$([ "$seed" = 1 ] && echo - || echo a)
  random_text 16 "${pieces[@]}"
  name=$start$text
  mkdir -- "$name"
  cp -- "$work/design.js" "$name/d.js"

  expect 1 verify --runs 20 --threads 1 --out="$name" -- "$name"
  pastes 0 run
  expect 1 verify --runs 20 --threads 1 --out="$name.json" -- "$name/d.js"
  pastes 0 run
  expect 1 check --threads 1 --out="$name.json" -- "$name/d.js"
  pastes 0 run
  expect 1 fuzz --runs 5 --threads 1 --out="$name.json" -- "$name/d.js"
  pastes 0 run
  pastes 1 fuzz
  expect 1 sweep --count 3 --ignore-model --threads 1 -- "$name/d.js"
  pastes 1 sweep
  pastes 0 run
  expect 0 draw --what sequence -o steps.md -- "$name/d.js"
  sed 's/^/ /' steps.md >"$work/out"
  pastes 1 run
  expect 0 new -- "$name.js"
  sed 's/$/ --runs 200 --threads 1/' "$work/out" >"$work/created" && mv "$work/created" "$work/out"
  pastes 1 verify
done

# The command replays the file, and not the built-in scenario of the same name.
expect 1 check "$work/design.js" --threads 1 --out lock-fenced
prints "netsplit run ./lock-fenced"

exit "$((failures > 0))"
