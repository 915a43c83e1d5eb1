#!/usr/bin/env bash
# A teacher's own problem: solve names its mistakes, and link hands it out without its solutions.
# homework_test.sh PROGRAM
# shellcheck disable=SC2034  # the prelude uses it
netsplit=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
root=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/prelude.sh
. "$root/tests/cli/prelude.sh"
cd "$work" || exit 1

# edited FILE STATEMENTS: prints the file after JavaScript has changed `file` and its `challenge`.
edited() {
  node -e "const file = JSON.parse(fs.readFileSync(0)); const { challenge } = file; $2; console.log(JSON.stringify(file))" <"$1"
}
# own_copy ID: saves the built-in challenge as mine.json, under another id.
own_copy() {
  "$netsplit" show "$1" --json >built-in.json
  edited built-in.json 'file.id = "mine"' >mine.json
}
# unlinks: saves the scenario of the first link that the program has printed as handout.json.
unlinks() { "$netsplit" unlink "$(grep -oE '#v1\.[A-Za-z0-9_-]+' "$work/out" | head -1)" >handout.json 2>/dev/null || fail "no link"; }
has_no_solution() {
  unlinks
  ! grep -qE '"(solution|tempting|say|explanation)":' handout.json || fail "$1 gives the answer away"
  grep -q '"hints":' handout.json || fail "$1 lacks the hints"
}

for id in break-double-charge fix-lost-request rate-limiter; do
  own_copy $id
  expect 0 link mine.json --with-solution
  unlinks
  grep -q '"solution":' handout.json || fail "--with-solution left out the solution of $id"
  expect 0 link mine.json
  notes 'no solution'
  has_no_solution "the link to a copy of $id"
done

# The students answer in the handout, and the teacher grades against the file with the solutions.
for attempt in '0 increment:atomic' '1 increment:checked'; do
  edited handout.json "challenge.answer = { round: 2, steps: { request: ['${attempt#* }'] } }" >attempt.json
  expect "${attempt% *}" grade mine.json "$("$netsplit" link attempt.json 2>/dev/null)"
done

expect 0 link rate-limiter
notes 'opens the built-in challenge rate-limiter'
edited built-in.json 'challenge.goal = "Another goal"' >same-id.json
expect 0 link same-id.json
has_no_solution "the link to a changed problem with a built-in id"

# shellcheck disable=SC2016  # $& is JavaScript's
edited mine.json 'file.code = file.code.replace("withinLimit({ parts: { tab } }) {", "$& // with increment")' >needs-steps.json
expect 2 link needs-steps.json
notes 'invalid without its solutions'

edited mine.json 'challenge.steps.push(challenge.steps[0])' >repeated.json
expect 2 solve repeated.json
notes 'the id "get" is used twice, here and in challenge.steps[0]'
edited mine.json 'challenge.steps[2].options[1].after = ["expire"]; challenge.steps[3].round = 1;
  for (const option of challenge.steps[3].options) option.after = ["increment:checked"]' >cycle.json
expect 2 solve cycle.json
notes '"after" forms a cycle'
# No solution needs these steps, so the problem can still be played.
edited mine.json 'challenge.rounds.length = 1; delete challenge.rounds[0].tempting; challenge.steps[0].after = ["set"]' >unused.json
expect 1 solve unused.json --samples 0
prints '"get" after "set:plain" after "get"'
prints '✓ solution'
expect 0 link unused.json

own_copy break-double-charge
expect 0 run mine.json --json
has_no_solution "the link in the report of run"
"$netsplit" draw mine.json --what sequence -o run.md && cp run.md "$work/out"
has_no_solution "the link in the Markdown of draw"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
