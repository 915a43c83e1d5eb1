# No output option replaces a file that the command reads.   inputs_test.sh PROGRAM
netsplit=$(readlink -f "$1")
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
mkdir "$work/files" "$work/files/designs"
cp "$(dirname "$0")/searches/retry-never-faulted.js" "$work/files/d.js"
cd "$work/files" || exit 1

# keeps FILE arguments…: the command is refused before it reports anything, and FILE is unchanged.
keeps() {
  cp "$1" "$work/before"
  expect 2 "${@:2}"
  notes "which the command reads; choose another file"
  [ "$(wc -l <"$work/err")" = 1 ] || fail "netsplit ${*:2} gives one message"
  [ ! -s "$work/out" ] || fail "netsplit ${*:2} is refused before its work"
  cmp -s "$1" "$work/before" || fail "netsplit ${*:2} keeps $1"
  cp "$work/before" "$1"
}

# Every output option.
for words in "verify --runs 50 --regression --out" "verify --runs 50 --junit" "verify --runs 50 --markdown" "run --trace" \
  "check --states 100 --out" "check --states 100 --resume --save" "fuzz --runs 50 --out" "shrink --out" \
  "sweep --count 5 --resume --out"; do
  read -ra words <<<"$words"
  keeps d.js "${words[0]}" d.js "${words[@]:1}" d.js
done
echo '{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}' >history.edn
ln -s history.edn history.svg
keeps history.edn judge history.edn --picture history.svg
keeps history.edn judge . --picture history.svg
"$netsplit" show break-lock --json >challenge.json
keeps challenge.json solve challenge.json --out challenge.json
expect 0 sweep lock-fenced --count 5 --out sweep.jsonl
keeps sweep.jsonl merge sweep.jsonl --out sweep.jsonl

# Other names of the same file.
ln -s d.js symbolic.svg
ln d.js hard.xml
ln -s . here
for name in symbolic.svg hard.xml here/d.js designs/../d.js "$PWD/d.js"; do
  keeps d.js verify d.js --runs 50 --junit "$name"
done
keeps d.js draw d.js -o symbolic.svg
cp d.js report.part
keeps report.part verify report.part --runs 50 --junit report
# shellcheck disable=SC2094  # the command must refuse to write its standard input
"$netsplit" verify - --runs 50 --out d.js <d.js >"$work/out" 2>"$work/err"
notes "which the command reads"

# Files that the input names, also when its turn comes last.
echo 'export const unused = 1;' >library.js
{ echo 'import "./library.js";' && cat d.js; } >importer.js
ln -s library.js library.xml
keeps library.js verify importer.js --runs 50 --out library.js
keeps library.js verify lock-fenced importer.js --runs 50 --junit library.xml
keeps library.js run lock-fenced importer.js --junit library.xml
keeps library.js verify importer.js --watch --markdown library.xml
expect 1 verify importer.js --runs 50 --regression --out test.json
keeps importer.js run test.json --trace importer.js
keeps library.js shrink lock-gc-pause --regression --code importer.js --out library.js
echo '[]' >schedule.txt
keeps schedule.txt run lock-fenced --script schedule.txt --trace schedule.txt
keeps schedule.txt run lock-fenced --script schedule.txt --junit schedule.txt
cp d.js designs/one.js
ln designs/one.js one.xml
keeps designs/one.js verify designs --runs 50 --junit one.xml
keeps designs/one.js grade break-lock designs --csv designs/one.js

# Two outputs.
for words in "verify d.js --runs 50 --out new --junit here/new" "check d.js --states 100 --save new --out ./new"; do
  # shellcheck disable=SC2086  # the words are separate arguments
  expect 2 $words
  notes "names the same file"
done
expect 1 verify d.js --runs 50 --out /dev/null --junit /dev/null

# A command still replaces its own earlier output, even in a folder that it searches.
expect 1 verify designs --runs 50 --out designs
expect 1 verify designs --runs 50 --out designs
expect 0 sweep lock-fenced --count 5 --out sweep.jsonl --resume

exit "$((failures > 0))"
