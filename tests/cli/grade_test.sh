#!/usr/bin/env bash
# netsplit grade, solve and list --challenges.   grade_test.sh PROGRAM
# shellcheck disable=SC2034  # the prelude uses it
netsplit=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
root=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/prelude.sh
. "$root/tests/cli/prelude.sh"
cd "$work" || exit 1

expect 0 list --challenges
prints "Break it"
prints "fix-double-charge"

cat >homework.json <<'END'
{"netsplit": 2, "protocol": "lease_lock", "parameters": {"lease": "5s", "fencing": "off"}, "until": "12s",
 "nodes": [{"name": "alice", "role": "client"}, {"name": "bob", "role": "client"},
           {"name": "lock", "role": "lock_service"}, {"name": "storage", "role": "storage"}],
 "script": [{"at": "500ms", "request": "lock_and_write", "node": "alice"}, {"at": "1s", "request": "lock_and_write", "node": "bob"}],
 "challenge": {"kind": "break_it", "goal": "Break it.", "property": "no_stale_write", "moves": {"pause": {}}}}
END
expect 0 solve homework.json --out solved.json
prints "Result: the best solution found has 1 move"
prints "Goal: Break it."
grep -q '"solution"' solved.json || fail "solve --out stored no solution"

expect 0 solve fix-slow-page
prints "A solution may change these parameters:"
prints "the parameter \"batch\". A lower cost is better, and the cost must not exceed 16."
prints "The fix was tested with 1 workload. No violation was found in "

# link_with MOVES [SED-EXPRESSION]
link_with() {
  sed -e "s/\"script\": \[/&$1, /" -e "${2-}" homework.json >attempt.json
  "$netsplit" link attempt.json --no-run --page https://example.org/
}
pause='{"at": "515ms", "pause": "alice"}, {"at": "9s", "resume": "alice"}'
good=$(link_with "$pause")
extra=$(link_with "$pause"', {"at": "10s", "pause": "bob"}' 's/"pause": {}/"pause": {"count": 2}/')
short_lease=$(link_with "$pause" 's/"5s"/"4s"/')
weakened=$(link_with '{"at": "515ms", "pause": "alice"}' 's/no_stale_write/all_answered/')

expect 0 grade solved.json "$good"
prints "Result: the submission solved the challenge"
prints "Par, the score of the best known solution, is 1 move."
expect 0 grade solved.json "$good" --csv -
[ "$(head -c 20 "$work/out" | grep -c 'name,solved')" = 1 ] || fail "--csv - prints only the table"
grep -q 'reason,source$' "$work/out" || fail "--csv - ends its lines with a plain line feed"
expect 0 grade solved.json "$good" --junit -
[ "$(head -c 5 "$work/out")" = '<?xml' ] || fail "--junit - prints only the XML"
[ ! -e - ] || fail "a file named - was written"

printf '%s\r\n' 'Time;First name;Last name;Solution' "1;=1+1;<b>;$good" "2;\"Extra; move\";;$extra" "3;Lease;;$short_lease" \
  "4;Weakened;;$weakened" "5;Damaged;;${good:0:80}" '6;Empty;;' "7;\"Stray quote;;$good" >class.csv
printf '8;Jürgen;;%s\r\n' "$good" >>class.csv
expect 1 grade homework.json class.csv --csv grades.csv --junit grades.xml
prints "Result: 3 of 8 submissions solved the challenge"
for row in "'=1+1 <b>,yes,1,solved," '"Extra; move",no,,rejected,Move 3 (pause at 10s)' 'Lease,no,,rejected,The challenge does not allow' \
  'Weakened,no,,failed,' 'Damaged,no,,rejected,' 'Empty,no,,rejected,' 'Jürgen,yes,1,solved,'; do
  grep -qF -- "$row" grades.csv || fail "grades.csv lacks the row $row"
done
grep -qF 'name="=1+1 &lt;b&gt;"' grades.xml || fail "the JUnit file does not keep a name as text"
grep -qF 'tests="8" failures="5"' grades.xml || fail "the JUnit file has wrong totals"

# Neither a title, nor a missing heading, nor a folder makes a row disappear.
mkdir sheets
printf '%s\n' 'Homework 3, spring' 'Student;File name;Link' "007;a.txt;$good" >sheets/titled.csv
printf '%s\n' 'Ann,none yet' "Doe, Jane,$good" "Cy,$good" "Di,$good" >sheets/bare.csv
expect 1 grade homework.json sheets --csv sheets.csv
prints "Result: 4 of 5 submissions solved the challenge"
grep -q "^'007,yes," sheets.csv || fail "a name that looks like a number did not stay text"

# The link to the assignment may stand in a title, in a column or in a student's message.
assignment=$("$netsplit" link homework.json --no-run --page https://example.org/)
for title in "Assignment;$assignment;;" "Sheet 3;;;$assignment" "Model solution;;;$good" 'Course name;Systems;Spring;2026'; do
  printf '%s\n' "$title" 'Nachname;score;Matrikel;Abgabe' "Ann;7;001;$good" '   ' $' ;\t;\xc2\xa0; ' "Bob;;002;$good" >titled.csv
  expect 0 grade homework.json titled.csv --csv grades.csv
  prints "Result: 2 of 2 submissions solved the challenge"
  grep -q 'source,Nachname,score 2,Matrikel' grades.csv || fail "the table's other headings were not kept"
  grep -qF "row 3\",Ann,7,'001" grades.csv || fail "the table's other cells were not kept"
done
printf '%s\n' "Ann,$good" 'Student 2,no link' "Cy,$good" >headless.csv
expect 1 grade homework.json headless.csv
prints "Result: 2 of 3 submissions solved the challenge"
printf '%s\n' 'Name,First,Second' "Ann,$assignment,$good" "Bob,$assignment," >first.csv
printf '%s\n' 'Name,First,Second' "Ann,$good,$assignment" "Bob,,$assignment" >second.csv
for table in first.csv second.csv; do
  expect 1 grade homework.json $table
  prints "Result: 1 of 2 submissions solved the challenge"
  prints "the row has no link"
done
printf '%s\n' 'Name,First,Second' "Ann,$extra,$good" >ambiguous.csv
expect 2 grade homework.json ambiguous.csv
notes 'the solutions may be in "First" and "Second"'
printf '%s\n' "My solution: $good" "> Please solve $assignment" >mail.txt
expect 0 grade homework.json mail.txt
printf '%s\n' "Either $extra" "or $good" >mail.txt
expect 1 grade homework.json mail.txt
prints "several different attempts"

sed -e 's/console.log(.*/this.store(ctx);/' -e 's/^  /\t/' -e 's/$/ \r/' "$root/scenarios/challenges/fix-lost-request.js" >spaces.js
expect 0 grade fix-lost-request spaces.js

mkdir -p scripts/late
cp "$root/scenarios/challenges/fix-double-charge.js" scripts/unchanged.js
sed '/END your code/i\  start(ctx) { ctx.after(1, "spin"); }\n  spin(ctx) { for (let i = 0; i < 300000; i++); ctx.after(1, "spin"); }' \
  scripts/unchanged.js >scripts/late/endless.js
sed 's/spin(ctx) {/turns = 0;\n  & this.turns++;/' scripts/late/endless.js >scripts/late/slow.js
head -c 300 /dev/zero >scripts/zeros.bin
expect 1 grade fix-double-charge scripts --time 2s --csv grades.csv
grep -qE '^late/endless.js,no,,(failed,"The run takes more|undecided)' grades.csv || fail "an endless script was not stopped"
grep -q '^late/slow.js,no,,undecided,' grades.csv || fail "a slow script did not stop at the time limit"
grep -q '^zeros.bin,no,,rejected,' grades.csv || fail "a binary file was not rejected"
grep -q '^unchanged.js,no,' grades.csv || fail "the submission after an endless one was not graded"

expect 2 grade lock-gc-pause "$good"
notes 'has no "challenge" section'
expect 2 grade homework.json clas.csv
notes 'there is no file or folder "clas.csv"'
expect 2 grade homework.json class.csv --csv class.csv
notes 'which the command reads'
expect 2 grade homework.json class.csv --junit homework.json
notes 'which the command reads'
printf '%s\n' "\"Ann,$good" "Bob,$good" "Cy\",$good" >quote.csv
expect 2 grade homework.json quote.csv
notes 'is there a stray quote?'
echo "name,link" >empty.csv
expect 2 grade homework.json empty.csv
notes 'expected a column of share links'

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
