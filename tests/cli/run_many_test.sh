# Several scenarios in one command, as a CI job runs them.
#   run_many_test.sh PROGRAM
netsplit=$(readlink -f "$1")
. "$(dirname "$0")/prelude.sh"

mkdir -p "$work/mine/deep"
"$netsplit" show lock-fenced --json >"$work/mine/fenced.json"
sed 's/"no_stale_write": "violated"/"no_stale_write": "holds"/' \
  <("$netsplit" show lock-gc-pause --json) >"$work/mine/deep/paused <&> \"so\".json"

expect 0 run lock-fenced lamport
prints "Result: all 2 scenarios ran as expected"

expect 1 run "$work/mine" --junit "$work/verdicts.xml"
prints "Result: 1 of 2 scenarios did not run as expected"
prints "✗ $work/mine/deep/paused"
python3 - "$work/verdicts.xml" "$work/mine" <<'END' || fail "the XML is what CI servers read"
import sys, xml.etree.ElementTree as xml
suites = xml.parse(sys.argv[1]).getroot()
assert (suites.get("tests"), suites.get("failures"), suites.get("errors")) == ("2", "1", "0")
failed = [case for case in suites.iter("testcase") if case.find("failure") is not None]
assert [case.get("name") for case in failed] == [sys.argv[2] + '/deep/paused <&> "so".json']
failure = failed[0].find("failure")
message = failure.get("message")
assert message.startswith("no_stale_write (safety): violated, which was not expected: "), message
assert "netsplit run " in failure.text and "#v1." in failure.text
END

# One that cannot be run does not keep the others from running.
echo '{"netsplit": 2, "protocol": "lease_lok"}' >"$work/mine/broken.json"
expect 2 run "$work/mine" --json
prints '"error": "'
prints '"title": "Fencing tokens"'
mkdir "$work/empty"
expect 2 run "$work/empty"
grep -q "there is no scenario in this folder" "$work/err" || fail "an empty folder is told"

# A script each; and a limit leaves the verdict open.
echo '[{"at": "1s", "crash": "lock"}]' >"$work/crash.json"
echo '[]' >"$work/nothing.json"
expect 1 run lock-fenced --script "$work/crash.json" --script "$work/nothing.json" --set fencing=off
prints "2 scenarios"
expect 3 run gossip lamport --steps 40
prints "undecided"

exit "$((failures > 0))"
