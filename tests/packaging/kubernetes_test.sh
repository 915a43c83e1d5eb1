# The shell command of the Kubernetes Job, run by sh as a pod would.   kubernetes_test.sh PROGRAM
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
netsplit=$work/netsplit
install -m 755 "$1" "$netsplit"
export PATH=$work:$PATH JOB_COMPLETION_INDEX=0 JOB_COMPLETIONS=2
result=$work/sweep-0.jsonl
script=$(sed -n "/^ *- |\$/,/^ *resources:/{//d; s#/results#$work#; p}" packaging/batch/netsplit-sweep.job.yaml)

# Kubernetes sends SIGTERM to the shell only.
sh -c "$script" >"$work/out" 2>"$work/err" &
shell=$!
for _ in {1..600}; do
  if [ -s "$result" ]; then break; fi
  sleep 0.1
done
kill -TERM "$shell"
wait "$shell"
[ $? = 143 ] || fail "a terminated pod fails, so that Kubernetes starts it again"
[ -s "$result" ] || fail "the sweep keeps the seeds it has finished"
if ! flock --nonblock "$result" true; then
  fail "the sweep stops with the shell"
  pkill -f -- "--out $result"
fi

rm "$result"
sh -c "${script/--seeds 1..100000000/--set fencing=off --seeds 1..300}" >"$work/out" 2>"$work/err" ||
  fail "a violation is a result, and the pod succeeds"
grep -q no_stale_write "$result" || fail "the violation is in the file"
! sh -c "${script/lock-fenced/no-such-scenario}" >"$work/out" 2>"$work/err" || fail "bad input fails the pod"

exit "$((failures > 0))"
