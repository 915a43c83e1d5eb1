# sweep, merge and shrink as their user meets them: on threads, in shards, killed and resumed, under
# GNU parallel, and as batch engines start them.   sweep_test.sh PROGRAM
netsplit=$(readlink -f "$1")
. "$(dirname "$0")/prelude.sh"
# refuses 'sentence' arguments…: status 2, nothing but that one line on standard error.
refuses() {
  local sentence="netsplit: $1"
  shift
  expect 2 "$@"
  [ "$(cat "$work/err")" = "$sentence" ] || fail "netsplit $*: expected: $sentence"
  [ ! -s "$work/out" ] || fail "netsplit $*: expected nothing on standard output"
}
same() { cmp -s "$1" "$2" || fail "$3"; }

unfenced=(sweep lock-fenced --set fencing=off --count 3000)

# What holds is status 0, what is violated is status 1, with a command and a link that show it.
expect 0 sweep lock-fenced --count 1000
prints "Required  no_stale_write, all_answered"
prints "Total     1,000 seeds, "
prints "Result: no unexpected violation in 1,000 seeds"
expect 1 "${unfenced[@]}"
prints "no_stale_write is violated at "
[ "$(grep -c '^Seed ' "$work/out")" = 3 ] || fail "three seeds to open"
link=$(sed -n "s/^ *netsplit run '\(.*\)'/\1/p" "$work/out" | head -1)
again=$(sed -n 's/^ *netsplit \(sweep .* --seeds .*\)/\1/p' "$work/out" | head -1)
expect 0 run "$link" --quiet
prints "no_stale_write (safety): violated (reproduced)"
prints "Replay Reproduced: all "
# shellcheck disable=SC2086
expect 1 $again
prints "Total     1 seed, "
grep -qF "$link" "$work/out" || fail "the same seed has the same link"
expect 1 "${unfenced[@]}" --json
prints '"first_failing": ['
prints '"trace_hash": "'
expect 0 "${unfenced[@]}" --property all_answered
prints "no_stale_write (safety): violated in "
expect 0 sweep lock-fenced --set fencing=off --count 300 --faults duplicate,clock_step --property all_answered
prints "Injected  clock_step, duplicate"

# The script's own faults, moved: the command says so, and finds the seed again.
expect 1 sweep lock-fenced --set fencing=off --count 300 --faults none --vary-script
prints "Injected  variations of the scheduled faults"
again=$(sed -n 's/^ *netsplit \(sweep .* --seeds .*\)/\1/p' "$work/out" | head -1)
link=$(sed -n "s/^ *netsplit run '\(.*\)'/\1/p" "$work/out" | head -1)
case $again in *" --vary-script "*) ;; *) fail "the command that finds a seed again leaves it out" ;; esac
# shellcheck disable=SC2086
expect 1 $again
grep -qF "$link" "$work/out" || fail "the same seed has the same link, when varied too"
expect 0 run "$link" --quiet
expect 0 shrink "$link"
expect 0 sweep lock-fenced --count 300 --vary-script --json
prints '"vary_script": true'

# The answer does not depend on threads, and --out - is the file.
expect 1 "${unfenced[@]}" --threads 1 --out "$work/whole"
expect 1 "${unfenced[@]}" --threads 3 --out "$work/three"
same "$work/whole" "$work/three" "three threads write what one writes"
expect 1 "${unfenced[@]}" --out -
same "$work/whole" "$work/out" "--out - prints the file alone"

# Shards, in any order, are the whole.
for i in 3 1 2; do expect 1 "${unfenced[@]}" --shard $i/3 --out "$work/shard-$i"; done
expect 1 merge "$work"/shard-{2,3,1} "$work/shard-2"
same "$work/whole" "$work/out" "three shards merge into the whole"
expect 1 merge "$work"/shard-{1,2,3} --out "$work/merged"
prints "Total     3,000 seeds, "
same "$work/whole" "$work/merged" "merge --out writes the whole"
refuses "seeds 101..200, 401..500, 701..800, 1001..1100, 1301..1400 and 5 more are missing; the files together must cover 1..3000" \
  merge "$work/shard-1" "$work/shard-3"
sed '$s/"steps":/"steps":1/' "$work/shard-2" >"$work/liar"
refuses "$work/liar and $work/shard-2 have different results for seeds 2801..2900; they may come from different versions of Netsplit" \
  merge "$work"/shard-{1,2,3} "$work/liar"

# As batch engines start it.
for i in 0 1 2; do
  JOB_COMPLETION_INDEX=$i JOB_COMPLETIONS=3 "$netsplit" "${unfenced[@]}" --out "$work/k$i" >/dev/null
  same "$work/shard-$((i + 1))" "$work/k$i" "an Indexed Job's part $i"
  SLURM_ARRAY_TASK_ID=$((10 + 5 * i)) SLURM_ARRAY_TASK_MIN=10 SLURM_ARRAY_TASK_STEP=5 \
    SLURM_ARRAY_TASK_COUNT=3 "$netsplit" "${unfenced[@]}" --out "$work/s$i" >/dev/null
  same "$work/shard-$((i + 1))" "$work/s$i" "a Slurm array's part $i"
done
JOB_COMPLETION_INDEX=1 JOB_COMPLETIONS=3 "$netsplit" "${unfenced[@]}" --shard 1/1 --out "$work/k" >/dev/null
same "$work/whole" "$work/k" "--shard comes before the environment"
JOB_COMPLETION_INDEX=1 refuses \
  "JOB_COMPLETION_INDEX is set but JOB_COMPLETIONS is not; set both, or use --shard i/n" "${unfenced[@]}"
JOB_COMPLETION_INDEX=3 JOB_COMPLETIONS=3 refuses \
  "JOB_COMPLETION_INDEX 3: expected a whole number from 0 to 2" "${unfenced[@]}"
SLURM_ARRAY_TASK_ID=9 SLURM_ARRAY_TASK_MIN=1 SLURM_ARRAY_TASK_COUNT=3 refuses \
  "SLURM_ARRAY_TASK_ID 9 is outside the array of 3 tasks that starts at 1; use an array without gaps, or --shard i/n" \
  "${unfenced[@]}"

# Cut off anywhere, and resumed: nothing is lost, nothing is done twice.
for bytes in 0 10 5000 5001 70000; do
  head -c "$bytes" "$work/whole" >"$work/cut"
  expect 1 "${unfenced[@]}" --out "$work/cut" --resume
  prints "Total     3,000 seeds, "
  same "$work/whole" "$work/cut" "resumed after $bytes bytes"
done
long=(sweep lock-fenced --set fencing=off --count 60000)
"$netsplit" "${long[@]}" --out "$work/killed" >/dev/null 2>&1 &
process=$!
until grep -q '"block":40,' "$work/killed" 2>/dev/null; do
  kill -0 "$process" 2>/dev/null || break
done
kill -KILL "$process" 2>/dev/null
wait "$process" 2>/dev/null
expect 1 "${long[@]}" --out "$work/killed" --resume
expect 1 "${long[@]}" --out "$work/long"
same "$work/long" "$work/killed" "killed and resumed"
refuses "--out $work/whole: the file already exists; choose a new file, or add --resume to continue it" \
  "${unfenced[@]}" --out "$work/whole"
refuses "$work/shard-1 belongs to a different sweep or shard; resume with the original options" \
  "${unfenced[@]}" --out "$work/shard-1" --resume
refuses "$work/whole was written with different parameters or a different version of this scenario; use the same ones, or a new file" \
  sweep lock-fenced --count 3000 --out "$work/whole" --resume
refuses "$work/whole belongs to a different sweep or shard; resume with the original options" \
  "${unfenced[@]}" --vary-script --out "$work/whole" --resume
expect 1 "${unfenced[@]}" --vary-script --out "$work/varied"
refuses "$work/varied belongs to a different sweep or shard; resume with the original options" \
  "${unfenced[@]}" --out "$work/varied" --resume
refuses "$work/varied and $work/whole belong to different sweeps: the faults differ" merge "$work/whole" "$work/varied"
expect 1 merge "$work/varied"
same "$work/varied" "$work/out" "a varied sweep's file is read as it was written"

# What a sweep of a corrected protocol begins anew: the results of before are kept beside it.
anew() {
  [ "$(sweep_notes)" = "netsplit: --out $1: the protocol has changed since this file was written; the file was renamed to $2, and the sweep starts over" ] ||
    fail "the sweep begins anew, and says so: $1"
  cmp -s "$2" "$work/as-it-was" || fail "the results of before are still there: $2"
  same "$work/whole" "$1" "begun anew"
}
other_behaviour='s/"behaviour":"[0-9a-f]*"/"behaviour":"0123456789abcdef"/'
head -c 70000 "$work/whole" | sed "$other_behaviour" >"$work/before"
cp "$work/before" "$work/as-it-was"
echo mine >"$work/before.old"
expect 1 "${unfenced[@]}" --out "$work/before" --resume
anew "$work/before" "$work/before.old2"
[ "$(cat "$work/before.old")" = mine ] || fail "a file of that name stays"
# A property that there was not yet is a correction, too.
head -c 70000 "$work/whole" | sed '1s/,"all_answered"//g' >"$work/fewer"
cp "$work/fewer" "$work/as-it-was"
expect 1 "${unfenced[@]}" --out "$work/fewer" --resume
anew "$work/fewer" "$work/fewer.old"
# A file that does not say how the protocol behaved: it is gone on with when its seeds come out as before.
silent='s/"behaviour":"[0-9a-f]*",//'
sed "$silent" "$work/whole" >"$work/silent"
head -c 70000 "$work/silent" >"$work/cut"
expect 1 "${unfenced[@]}" --out "$work/cut" --resume
same "$work/silent" "$work/cut" "a file of before is gone on with"
[ -z "$(sweep_notes)" ] || fail "there is nothing to say of it"
head -c 70000 "$work/silent" | sed '/"block":0,/s/"steps":/"steps":1/' >"$work/cut"
cp "$work/cut" "$work/as-it-was"
expect 1 "${unfenced[@]}" --out "$work/cut" --resume
anew "$work/cut" "$work/cut.old"
# Put together, such files say so; results that do not belong together are refused.
sed "$silent" "$work/shard-2" >"$work/silent-2"
expect 1 merge "$work/shard-1" "$work/silent-2" "$work/shard-3"
same "$work/silent" "$work/out" "with a file of before"
[ "$(cat "$work/err")" = "netsplit: $work/silent-2 does not record the protocol's version; if the protocol changed between these sweeps, the merged results are not valid" ] ||
  fail "a merge with a file of before says so"
sed "$other_behaviour" "$work/shard-2" >"$work/other-2"
refuses "$work/other-2 and $work/shard-1 were written with different versions of the protocol; repeat the older sweep" \
  merge "$work/shard-1" "$work/other-2" "$work/shard-3"

# Two shards through GNU parallel, as docs/searching.md shows it.
if parallel --version 2>/dev/null | grep -q "GNU parallel"; then
  (cd "$work" && parallel --will-cite -j 2 \
    "'$netsplit' ${unfenced[*]} --shard {}/2 --threads 1 --resume --out part-{}.jsonl || [ \$? = 1 ]" \
    ::: 1 2) >"$work/out" 2>"$work/err" || fail "GNU parallel"
  expect 1 merge "$work"/part-{1,2}.jsonl
  same "$work/whole" "$work/out" "two shards through GNU parallel"
else
  skip "shards through GNU parallel, which is not installed"
fi
# The Slurm script, with the machine's part played by this one.
mkdir "$work/slurm"
(cd "$work/slurm" && for i in 1 2; do
  PATH="$(dirname "$netsplit"):$PATH" SLURM_ARRAY_TASK_ID=$i SLURM_ARRAY_TASK_MIN=1 \
    SLURM_ARRAY_TASK_COUNT=2 SLURM_CPUS_PER_TASK=1 SCENARIO=lock-fenced SEEDS=1..3000 \
    OPTIONS="--set fencing=off" bash "$OLDPWD/packaging/batch/netsplit-sweep.sbatch"
done) >"$work/out" 2>"$work/err" || fail "the Slurm script"
expect 1 merge "$work"/slurm/sweep-*.jsonl
same "$work/whole" "$work/out" "two tasks of the Slurm script"
# One of them alone, submitted again.
rm "$work/slurm/sweep-2.jsonl"
(cd "$work/slurm" && PATH="$(dirname "$netsplit"):$PATH" SHARDS=2 SLURM_ARRAY_TASK_ID=2 SLURM_ARRAY_TASK_MIN=2 \
  SLURM_ARRAY_TASK_COUNT=1 SCENARIO=lock-fenced SEEDS=1..3000 OPTIONS="--set fencing=off" \
  bash "$OLDPWD/packaging/batch/netsplit-sweep.sbatch") >"$work/out" 2>"$work/err" || fail "a Slurm task again"
expect 1 merge "$work"/slurm/sweep-*.jsonl
same "$work/whole" "$work/out" "a Slurm task that is submitted again keeps its shard"

# Shrinking.
expect 0 shrink "$link" --out "$work/small.json"
prints "Result: no_stale_write is still violated with "
prints "Shrinking tried "
prints " (was "
small=$(sed -n 's/^Link   \(#v1\..*\)/\1/p' "$work/out")
expect 0 run "$work/small.json" --quiet
prints "no_stale_write (safety): violated (reproduced)"
hash=$(grep '^Trace  ' "$work/out")
expect 0 run "$small" --quiet
prints "$hash"
prints "Replay Reproduced: all "
[ "$(grep -c '"at"' "$work/small.json")" -le 6 ] || fail "the smallest run has a few inputs"
expect 0 shrink "$work/small.json" --json
prints '"finished": true'
refuses '"all_answered" is not violated in this run, so there is nothing to shrink' \
  shrink lock-gc-pause --property all_answered
refuses "this run violates no property, so there is nothing to shrink" shrink vector

# One sentence for whatever is wrong.
refuses "--seeds 5: expected FIRST..LAST with FIRST <= LAST, such as 1..100000" sweep lock-fenced --seeds 5
refuses "--seeds 5..4: expected FIRST..LAST with FIRST <= LAST, such as 1..100000" \
  sweep lock-fenced --seeds 5..4
refuses "--count 0: expected a whole number from 1 to 18446744073709551615" sweep lock-fenced --count 0
refuses "--seeds and --count cannot be used together" sweep lock-fenced --seeds 1..2 --count 3
refuses "--shard 0/2: expected i/n with i from 1 to n, such as 2/8" sweep lock-fenced --shard 0/2
refuses "--shard 2: expected i/n with i from 1 to n, such as 2/8" sweep lock-fenced --shard 2
refuses "--threads 0: expected a whole number from 1 to 256" sweep lock-fenced --threads 0
refuses "--faults: unknown fault kind \"crahs\"; did you mean \"crash\"?" sweep lock-fenced --faults crahs
refuses "there is no property \"no_stale_writ\"; did you mean \"no_stale_write\"?" \
  sweep lock-fenced --property no_stale_writ
refuses "--resume needs --out FILE, the sweep file to resume" sweep lock-fenced --resume
refuses "--out $work/none/f: cannot be written: No such file or directory" sweep lock-fenced --out "$work/none/f"
refuses "$work/none: cannot be read: No such file or directory" merge "$work/none"
refuses "$work: this is a folder; expected a file" merge "$work"
for command in sweep merge shrink; do
  expect 0 $command --help
  prints "--out"
done

# A faulty system's sweep says how many seeds violate it, and gives a command that shows one.
expect 0 sweep lock-gc-pause --count 100
prints "no_stale_write (safety): violated in 22 of 100 seeds"
prints "Example   seed 2 violates no_stale_write; for details and a share link, run:"
prints "netsplit sweep lock-gc-pause --seeds 2..2"
expect 0 sweep lock-gc-pause --seeds 2..2
prints "Seed 2: no_stale_write is violated at "
prints "netsplit run '#v1."

# What blocks for ever is not shrunk to a run that merely stops early.
expect 3 check 2pc-blocking --states 30000 --out "$work/blocked.json"
expect 0 shrink "$work/blocked.json" --out -
prints '"crash"'

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
