# The program as its user meets it: exit statuses, what goes to which stream, and one sentence for
# whatever is wrong.   cli_test.sh PROGRAM
netsplit=$1
. "$(dirname "$0")/prelude.sh"
unset NO_COLOR

prints_no() { ! grep -qF -e "$1" "$work/out" || fail "expected not to print: $1"; }

# refuses 'sentence' arguments…: status 2, nothing but that one line on standard error.
refuses() {
  local sentence="netsplit: $1"
  shift
  expect 2 "$@"
  [ "$(cat "$work/err")" = "$sentence" ] || fail "netsplit $*: expected: $sentence"
  [ ! -s "$work/out" ] || fail "netsplit $*: expected nothing on standard output"
}

cat >"$work/lock.json" <<'JSON'
{"protocol": "lease_lock", "parameters": {"lease": "5s"},
 "nodes": [{"name": "alice", "role": "client"}, {"name": "bob", "role": "client"},
           {"name": "lock", "role": "lock_service"}, {"name": "storage", "role": "storage"}],
 "seed": 7, "until": "20s",
 "script": [{"at": "100ms", "request": "lock_and_write", "node": "alice"},
            {"at": "200ms", "request": "lock_and_write", "node": "bob"},
            {"at": "500ms", "pause": "alice"}, {"at": "9s", "resume": "alice"}],
 "expect": {"no_stale_write": "violated", "one_believer": "violated"}}
JSON
lock=$work/lock.json

# Variants side by side: what a scenario names, others, and changed parameters.
expect 0 compare lock-gc-pause
prints "* no_stale_write"
prints "* writes             2                    1"
prints "  message delays: Length of the longest chain of messages in a successful operation"
prints "  unavailable: Total time during which some client was waiting"
expect 0 compare lock-gc-pause lamport --set lease=2s --set fencing=token,check_lease=true --seed 9
prints "fencing=token,check_lease=true"
prints "lamport"
prints "(seed 9)"
expect 0 compare lock-gc-pause --json
prints '"differs": true'
refuses "\"$lock\" has no default scenario to compare with; give a second scenario, or --set key=value" compare "$lock"
refuses '--set: there is no parameter "leese"; did you mean "lease"?' compare lock-gc-pause --set leese=2s

# Every scenario of the library ends as it expects, and tells its story.
expect 0 list
expect 0 list --ids
ids=$(sed '/^retry-storm$/q' "$work/out")  # of the scripts, which come last, one: tests/script has them all
[ -n "$ids" ] || fail "the library is empty"
for id in $ids; do
  expect 0 show "$id"
  expect 0 show "$id" --json
  cp "$work/out" "$work/$id.json"
  expect 0 run "$id"
  prints "Trace  "
  hash=$(grep '^Trace  ' "$work/out")
  link=$(sed -n 's/^Link   \(#v1\..*\)/\1/p' "$work/out")
  expect 0 run "$work/$id.json" --quiet
  prints "$hash"
  expect 0 run "$link" --quiet
  prints "Replay Reproduced: all "
  expect 0 unlink "$link"
  cmp -s "$work/out" "$work/$id.json" || fail "$id: unlink prints another scenario than show --json"
done

# The whole library in one table.
expect 0 run --all
grep -qE '^Result: all [0-9]+ scenarios ran as expected$' "$work/out" || fail "every scenario runs as expected"
prints "no_stale_write, one_believer: violated, as expected"
expect 0 run --all --json
prints "\"id\": \"lock-gc-pause\""
expect 2 run --all "$lock"
expect 2 run --all --seed 3

# A story, a verdict, a witness, the price.
expect 0 run "$lock"
prints "alice     is paused"
prints "no_stale_write (safety): violated (reproduced)"
prints "Why: storage accepted alice's write with token 1 after a write with token 2."
prints "Violating event: #"
prints "messages sent"
prints "← #"
if grep -q "$(printf '\033')" "$work/out"; then fail "no colours where no terminal is"; fi
expect 0 run "$lock" --quiet
prints_no "is paused"

# Every run instead of one: what is found is a file that ends as it expects, on any number of threads.
expect 0 check lock-gc-pause --repeats 1 --threads 1 --out "$work/found.json"
prints "Explored     40,415 states and 116,509 transitions to depth 24,"
prints "; exhaustive within the bounds"
prints "no_stale_write (safety): violated, as expected"
prints "Why: storage accepted bob's write with token 1 after a write with token 2."
prints " s: storage receives Write(value="
lists_under all_answered "✓ Properties that hold within the bounds"
prints "For liveness, the check assumes partial synchrony: eventually, messages arrive before timeouts expire."
[ "$(grep -c "does not advance clocks" "$work/out")" = 1 ] || fail "the verdicts share one note about clocks"
prints "These handlers read the clock: lock_service (Acquire, Release, lease_over), client (ask_again, lock_and_write)."
grep -q '^Liveness .* no infinite loop that violates all_answered$' "$work/out" || fail "Liveness names the proved property"
found=$(sed -n 's/^Link   no_stale_write: //p' "$work/out")
expect 0 run "$work/found.json"
prints "no_stale_write (safety): violated (reproduced)"
expect 0 run "$found" --quiet
prints "Reproduced: all"
expect 0 check lock-gc-pause --repeats 1 --threads 1 --json
cp "$work/out" "$work/one.json"
expect 0 check lock-gc-pause --repeats 1 --threads 3 --json
cmp -s "$work/out" "$work/one.json" || fail "three threads find something else than one"
prints '"stop": "complete"'
prints '"states": 40415'
expect 1 check lock-fenced --repeats 1 --set fencing=off
prints "no_stale_write (safety): violated, which was not expected"
prints "stopped at a violation"
expect 1 check lock-fenced --repeats 1 --set fencing=off --out -
cp "$work/out" "$work/found.json"
expect 0 run "$work/found.json"
expect 3 check lamport --states 1000 --out "$work/none.json"
prints "File   not written: no counterexample was found"
[ ! -e "$work/none.json" ] || fail "a file for nothing"
expect 3 check lock-fenced --repeats 1 --crashes 1 --states 50000
prints "state limit reached"
lists_under no_stale_write "? Undecided" 'The search stopped before it could reach a verdict. The lines marked "Exhaustive" list the runs that it did cover in full'
grep -qE '^Exhaustive   all runs with at most [0-9]+ timer firings? in total and no faults \(.*handle[dr].*\)$' "$work/out" ||
  fail "the report names the smaller bound that was explored exhaustively"
expect 3 check lamport --states 1000
lists_under vector_exact "? Not checked" "The protocol's properties read the trace of a single run"
# With symmetry the same is found among fewer states; what was interrupted goes on as if it had not been.
cat >"$work/alike.json" <<'JSON'
{"protocol": "lease_lock",
 "nodes": [{"name": "alice", "role": "client"}, {"name": "bob", "role": "client"},
           {"name": "lock", "role": "lock_service"}, {"name": "storage", "role": "storage"}],
 "script": [{"at": 0, "request": "lock_and_write", "node": ["alice", "bob"]}],
 "expect": {"no_stale_write": "violated", "one_believer": "violated"}}
JSON
expect 0 check "$work/alike.json" --repeats 1 --symmetry
prints "interchangeable nodes: {alice, bob}; one state stands for up to 2 permutations"
prints " s: storage receives Write(value="
lists_under answers_true "✓ Properties that hold within the bounds"
prints "The check does not advance clocks, so it can miss a bug that depends on clock readings."
expect 3 check lock-gc-pause --repeats 1 --json --save "$work/kept" --states 20000
prints '"stop": "states"'
expect 0 check lock-gc-pause --repeats 1 --json --save "$work/kept" --resume
cmp -s "$work/out" "$work/one.json" || fail "what went on answers otherwise than what was not interrupted"
refuses "--save $work/kept: the file already exists; choose a new file, or add --resume to continue from it" \
  check lock-gc-pause --save "$work/kept"
refuses "--save $work/kept: the checkpoint belongs to another check; expected the same scenario, parameters and bounds" \
  check lock-gc-pause --repeats 2 --save "$work/kept" --resume
head -c 5000 "$work/kept" >"$work/cut"
refuses "--save $work/cut: the checkpoint is damaged or truncated, or the protocol has changed; delete it to restart" \
  check lock-gc-pause --repeats 1 --save "$work/cut" --resume
# What another version of the program has kept stays as it is, under a name that nothing had.
expect 3 check lock-gc-pause --repeats 1 --json --save "$work/before" --states 20000
printf 0 | dd of="$work/before" bs=1 seek=23 conv=notrunc 2>/dev/null # "netsplit check 0"
cp "$work/before" "$work/as-it-was"
echo mine >"$work/before.old"
expect 3 check lock-gc-pause --repeats 1 --save "$work/before" --resume --states 20000
prints "state limit reached"
[ "$(cat "$work/err")" = "netsplit: --save $work/before: the checkpoint was written by another version of Netsplit and cannot be resumed; the file was renamed to $work/before.old2, and the check starts again" ] ||
  fail "the check begins anew, and says so"
cmp -s "$work/before.old2" "$work/as-it-was" || fail "what another version has kept is still there"
[ "$(cat "$work/before.old")" = mine ] || fail "a file of that name stays"
expect 0 check lock-gc-pause --repeats 1 --json --save "$work/before" --resume
cmp -s "$work/out" "$work/one.json" || fail "what began anew can be gone on with"
[ ! -s "$work/err" ] || fail "there is nothing to say of it"
# So does what was kept of a protocol that comes to something else today: whole, and yet it does not fit.
if ! command -v python3 >/dev/null; then
  skip "the checkpoint of a changed protocol, which needs python3"
else
  expect 3 check lock-gc-pause --repeats 1 --json --save "$work/other" --states 20000
  python3 - "$work/other" <<'PYTHON'
import struct, sys
data = open(sys.argv[1], "rb").read()
words = list(struct.unpack("<%dQ" % (len(data) // 8), data))
words[6] ^= 0x100  # in the state of a node
low = (1 << 64) - 1
total = 0
for word in words[:-1]:
    total ^= word
    total = (total ^ total >> 30) * 0xBF58476D1CE4E5B9 & low
    total = (total ^ total >> 27) * 0x94D049BB133111EB & low
    total ^= total >> 31
words[-1] = total
open(sys.argv[1], "wb").write(struct.pack("<%dQ" % len(words), *words))
PYTHON
  cp "$work/other" "$work/as-it-was"
  expect 0 check lock-gc-pause --repeats 1 --json --save "$work/other" --resume
  cmp -s "$work/out" "$work/one.json" || fail "a check that began anew answers like any other"
  [ "$(cat "$work/err")" = "netsplit: --save $work/other: the protocol has changed since the checkpoint was written; the file was renamed to $work/other.old, and the check starts again" ] ||
    fail "the protocol has changed, and the check says so"
  cmp -s "$work/other.old" "$work/as-it-was" || fail "what was kept of the protocol of before is still there"
fi
# What is no check at all is left alone.
echo "dear diary" >"$work/diary"
refuses "--save $work/diary: not a checkpoint; expected a file that --save wrote with this version" \
  check lock-gc-pause --save "$work/diary" --resume
[ "$(cat "$work/diary")" = "dear diary" ] && [ ! -e "$work/diary.old" ] || fail "a diary is no check"
refuses "--resume requires --save FILE" check lock-gc-pause --resume
refuses '--drops many: expected a whole number from 0 to 1000' check lock-fenced --drops many
refuses '--memory 3: expected a size such as 512MiB or 4GiB' check lock-fenced --memory 3
refuses '--time: "5" is not a duration; expected a number with a unit, such as "120ms", "1.5s", "40us", "2min" or "25h"' \
  check lock-fenced --time 5

# A recorded history: what does not fit is named, drawn, and where it stands in the file is said.
cat >"$work/history.log" <<'LOG'
INFO  jepsen.util - 0 :invoke :write 3
INFO  jepsen.util - 0 :ok :write 3
INFO  jepsen.util - 1 :invoke :cas [3 4]
INFO  jepsen.util - 1 :info :cas :timed-out
INFO  jepsen.util - 2 :invoke :read nil
INFO  jepsen.util - 2 :ok :read 4
LOG
expect 0 judge "$work/history.log"
prints "history.log: 3 operations, checked against the cas-register model."
prints "Linearizable."
printf 'INFO x - 2 :invoke :read nil\nINFO x - 2 :ok :read 3\n' >>"$work/history.log"
expect 1 judge "$work/history.log" --picture "$work/history.svg"
prints "Not linearizable."
prints "  line 7, process 2: read 3"
prints "The value 3, written by process 0 (line 1), is stale: process 2 read the newer value 4 (line 5) before process 2's read (line 7) began."
prints "the value at that point could only be 4."
grep -q 'data-operation="3"' "$work/history.svg" || fail "judge --picture"
for name in history.png history.PNG; do
  expect 1 judge "$work/history.log" --picture "$work/$name"
  [ "$(head -c 4 "$work/$name" | tail -c 3)" = PNG ] || fail "judge --picture $name wrote no PNG"
done
expect 2 judge "$work/history.log" --picture "$work/history.jpg"
notes 'expected a name that ends in .svg or .png'
expect 0 draw lamport --size 200x150 -o "$work/upper.PNG"
[ "$(head -c 4 "$work/upper.PNG" | tail -c 3)" = PNG ] || fail "draw -o upper.PNG wrote no PNG"
expect 1 judge "$work/history.log" --order
prints "     2  line 3, process 1: cas 3 to 4"
expect 1 judge "$work/history.log" --json
prints '"ruling": "not_linearizable"'
prints '"operation": "read 3"'
"$netsplit" judge - <"$work/history.log" >"$work/out" 2>"$work/err"
[ $? = 1 ] || fail "a history from standard input"
prints "standard input: 4 operations"
mkdir -p "$work/store/latest"
printf '{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :x 1]]}\n' >"$work/store/latest/history.edn"
printf '{:process 0, :type :ok, :f :txn, :value [[:r :x [1]] [:append :x 1]]}\n' >>"$work/store/latest/history.edn"
expect 1 judge "$work/store"
prints "latest/history.edn: 1 operation, checked against the list-append model."
prints "Invalid: the history violates the strict-serializable consistency model."
refuses "$work: this folder has no history; expected history.edn, history.txt, jepsen.log, or client-*/operations.json" \
  judge "$work"
refuses "--consistency serialisable: did you mean \"serializable\"?" \
  judge "$work/store" --consistency serialisable
# A store that was copied has no links, and the history of a key is beside the whole one.
for test in rabbit/20310506T070809.123Z hare/20310507T070809.123Z; do
  mkdir -p "$work/copied/$test/independent/7"
  cp "$work/history.log" "$work/copied/$test/history.txt"
done
expect 1 judge "$work/copied"
prints "copied/hare/20310507T070809.123Z/history.txt: 4 operations"
expect 1 judge "$work/copied/rabbit"
prints "copied/rabbit/20310506T070809.123Z/history.txt: 4 operations"
expect 1 judge "$work/copied/rabbit/20310506T070809.123Z/independent"
prints "20310506T070809.123Z/history.txt: 4 operations"
{ head -c 64 "$work/history.log"; echo; cat "$work/history.log"; } >"$work/cut.log"
refuses "$work/cut.log:2: the line ends early; expected process, type, function and value" \
  judge "$work/cut.log"
refuses "$work/history.log:1: a queue does not support the operation \"write\"" \
  judge "$work/history.log" --model queue
refuses "--model qeue: there is no such model; did you mean \"queue\"?" judge "$lock" --model qeue
# A store that Maelstrom or netsplit test wrote has node logs, and started empty.
mkdir "$work/maelstrom"
printf '0 :invoke :txn [[:r 1 nil]]\n0 :ok :txn [[:r 1 777]]\n' >"$work/maelstrom/history.txt"
expect 0 judge "$work/maelstrom"
expect 1 judge "$work/maelstrom" --starts-empty
mkdir "$work/maelstrom/node-logs"
expect 1 judge "$work/maelstrom"
prints "garbage-read"
# Fifteen exchanges that may have happened, and a read that none of them explains: a limit stops it.
{
  for i in $(seq 0 14); do echo "x - $((i + 10)) :invoke :cas [$((i % 4)) $(((i * 7 + 1) % 4))]"; done
  printf 'x - 0 :invoke :write 0\nx - 0 :ok :write 0\nx - 0 :invoke :read nil\nx - 0 :ok :read 9\n'
} >"$work/hard.log"
expect 1 judge "$work/hard.log"
prints "line 18, process 0: read 9"
expect 1 judge "$work/hard.log" --states 3
prints "Unknown: the search reached its limit (--states or --memory)."
# The clients of a run record one too.
expect 0 judge lock-gc-pause
prints "2 operations, checked against the register model."
expect 0 judge "$lock"
refuses "lamport: no client has invoked an operation in this run" judge lamport

# A verdict that is not as expected is status 1, not an error.
expect 1 run "$lock" --set fencing=token
prints "no_stale_write (safety): holds, but a violation was expected"
[ ! -s "$work/err" ] || fail "an unexpected verdict is no error"
sed 's/"expect".*/"stagings": []}/' "$lock" >"$work/silent.json"
expect 1 run "$work/silent.json"
prints "which was not expected"
expect 0 run "$work/silent.json" --until 400ms

# Options change the run; the same options give the same run.
expect 0 run "$lock" --seed 8 --quiet
prints "seed 8"
expect 0 run "$lock" --json
prints '"as_expected": true'
prints '"trace_hash": "'
echo '[]' >"$work/empty.json"
expect 1 run "$lock" --script "$work/empty.json"
"$netsplit" run - --quiet <"$lock" >"$work/out" 2>"$work/err" || fail "a scenario from standard input"
"$netsplit" run "$lock" --script - --quiet <"$work/empty.json" >"$work/out" 2>"$work/err"
[ $? = 1 ] || fail "a script from standard input"

# A lesson is held against the run that it was written for, and against no other.
expect 0 run lock-gc-pause --quiet
prints_no "Lesson"
expect 0 show lock-gc-pause --json
cp "$work/out" "$work/lesson.json"
expect 0 run "$work/lesson.json" --quiet
prints "Lesson OK: the lab's guided lesson for this scenario matches this run"
sed 's/"disk.value"/"disk.valu"/' tests/released/lock-gc-pause.json >"$work/lesson.json"
expect 0 run "$work/lesson.json" --quiet
prints "Lesson mismatch: the lab's guided lesson for this scenario differs from this run:"
prints '    ✗ lesson[5].reveal.field: storage has no field "disk.valu" at 7.651036s; did you mean "disk.value"?'
expect 0 run "$work/lesson.json" --json
prints '"lesson_flaws": ['
expect 0 run "$work/lesson.json" --seed 7
prints_no "Lesson"
expect 1 run "$work/lesson.json" --set fencing=token
expect 0 link "$work/lesson.json"
expect 0 run "$(cat "$work/out")"
prints_no "Lesson"

# The trace: one event a line, as many as the report counts.
expect 0 run "$lock" --trace "$work/trace.jsonl" --json
lines=$(wc -l <"$work/trace.jsonl")
prints "\"events\": $lines,"
grep -q '^{"event":0,"step":1,"at_us":0,"kind":"start","node":"alice",' "$work/trace.jsonl" ||
  fail "the first line of the trace"
expect 0 run "$lock" --trace -
[ "$(wc -l <"$work/out")" = "$lines" ] || fail "--trace - prints the trace alone"

# Links.
expect 0 link "$lock" --page https://example.org/netsplit/
link=$(cat "$work/out")
case $link in https://example.org/netsplit/#v1.*) ;; *) fail "link --page: $link" ;; esac
expect 0 run "$link" --quiet
prints "Reproduced"
expect 0 run "$link" --json
prints '"reproduced": true'
prints '"comparison": "Reproduced: all '
# lock-gc-pause, of which the link says one step, one event and a hash of zeros.
expect 1 run "#v1.76LZ28NhHlSRARoAN3LA-oBJEVhmgfO6IahRWARKqEqOjkq1AA" --quiet
prints "Replay Differs at event #0: this run does not match the run recorded in the share link."
expect 1 run "#v1.76LZ28NhHlSRARoAN3LA-oBJEVhmgfO6IahRWARKqEqOjkq1AA" --json
prints '"reproduced": false'
expect 0 link "$lock" --no-run
[ "$(wc -c <"$work/out")" -lt "${#link}" ] || fail "a link without a hash is shorter"
# Cut where whole bytes end: anywhere else the last character may also be one that was never made.
payload=${link#*#v1.}
refuses "the link is truncated; copy the whole link" \
  unlink "#v1.${payload:0:$(((${#payload} - 4) / 4 * 4))}"
refuses "the link is damaged: its checksum does not match; ask for it again" unlink "${link/v1.??/v1.AA}"
refuses "the link was made by a later version of Netsplit: it is version 2, and this program reads up to 1" \
  run "#v2.abc"
refuses "this is not a Netsplit share link; a share link begins with \"#v1.\"" unlink hello

# One sentence for whatever is wrong.
expect 2
prints "Usage: netsplit"
refuses "there is no command \"lst\"; did you mean \"list\"?" lst
refuses "the program has no option \"--verion\"; did you mean \"--version\"?" --verion
refuses "\"netsplit run\" has no option \"--sead\"; did you mean \"--seed\"?" run "$lock" --sead 3
refuses "\"netsplit show\" does not take \"x\"; \"netsplit show --help\" shows what it takes" show lock-gc-pause x
refuses 'no scenario matches "xylophone"; "netsplit list" without arguments lists all scenarios' list xylophone
expect 0 list split brain --ids
[ "$(head -1 "$work/out")" = partition-split-brain ] || fail "a topic finds $(head -1 "$work/out") first"
# The search covers everything that the window's search finds.
for found in ticketmaster=seat-booking uber=ride-dispatch 'log repair=raft-partition' 'charge carol=break-double-charge' \
  'first protocol=(Template' 'primer=(Essay'; do
  expect 0 list "${found%=*}"
  prints "${found#*=}"
done
refuses "\"netsplit run\" needs a scenario (its id, a file or a link), or --all" run
refuses "there is no scenario and no file \"lock-gc-pase\"; did you mean \"lock-gc-pause\"?" run lock-gc-pase
refuses "$work: this is a folder; expected a file" show "$work"
refuses "--seed x: expected a whole number from 0 to 18446744073709551615" run "$lock" --seed x
refuses "--until 2000h: expected a duration from \"1us\" to \"1000000s\"" run "$lock" --until 2000h
refuses '--set: there is no parameter "leas"; did you mean "lease"?' run "$lock" --set leas=3s
refuses '--set: "lease": expected key=value, such as "lease=5s"' run "$lock" --set lease
refuses "$work/none.json: cannot be read: No such file or directory" run "$lock" --script "$work/none.json"
refuses "--trace $work/none/t: cannot be written: No such file or directory" run "$lock" --trace "$work/none/t"
refuses "there is no completion for \"csh\"; expected one of \"bash\", \"zsh\", \"fish\"" completion csh
sed 's/"seed"/"sed"/' "$lock" >"$work/bad.json"
refuses "$work/bad.json: there is no key \"sed\"; did you mean \"seed\"?" run "$work/bad.json"
sed 's/one_believer/one_beliver/' "$lock" >"$work/bad.json"
refuses "expect: there is no property \"one_beliver\"; did you mean \"one_believer\"?" run "$work/bad.json"
head -c 1000 /dev/urandom >"$work/noise"
expect 2 run "$work/noise"
expect 0 --help
expect 0 --version
expect 0 run --help

# Completion scripts are sound where their shell is at hand.
for shell in bash zsh fish; do
  expect 0 completion "$shell"
  prints "no-run"
  if command -v "$shell" >/dev/null; then
    "$shell" -n "$work/out" 2>"$work/err" || fail "the completion script for $shell"
  else
    skip "the completion script for $shell, which is not installed"
  fi
done

if command -v zsh >/dev/null; then
  "$netsplit" completion zsh >"$work/completion.zsh"
  zsh -f -c "autoload -U compinit && compinit -D -u && source '$work/completion.zsh' && print \$_comps[netsplit]" \
    >"$work/out" 2>"$work/err"
  prints "_netsplit"
  [ ! -s "$work/err" ] || fail "source <(netsplit completion zsh)"
fi

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
