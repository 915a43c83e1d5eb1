# What a command writes: whole or not at all, by one at a time, and never lost without a word.
#   files_test.sh PROGRAM
netsplit=$(readlink -f "$1")
. "$(dirname "$0")/prelude.sh"
refuses() {
  local sentence="netsplit: $1"
  shift
  expect 2 "$@"
  [ "$(cat "$work/err")" = "$sentence" ] || fail "netsplit $*: expected: $sentence"
}
same() { cmp -s "$1" "$2" || fail "$3"; }
# until_there FILE TEXT PROCESS: waits for the text, or for the process to be over.
until_there() {
  until grep -q "$2" "$1" 2>/dev/null; do kill -0 "$3" 2>/dev/null || break; done
}

long=(sweep lock-fenced --set fencing=off --count 80000)
expect 1 "${long[@]}" --out "$work/whole"

# Two writers of one file: the second is refused, or waits and finds it done.
"$netsplit" "${long[@]}" --out "$work/two" >/dev/null 2>&1 &
first=$!
until_there "$work/two" '"block":3,' "$first"
kill -STOP "$first"  # whatever else the machine does, it is not done before the second comes
refuses "--out $work/two: another process is writing it; choose another file, or wait until that process has finished" \
  "${long[@]}" --out "$work/two"
"$netsplit" "${long[@]}" --out "$work/two" --resume >"$work/out" 2>"$work/err" &
second=$!
until_there "$work/err" "waiting for that process" "$second"
kill -CONT "$first"
wait "$second"
[ $? = 1 ] || fail "the second goes on when the first is done"
grep -q "waiting for that process before resuming" "$work/err" || fail "the second says that it waits"
wait "$first"
same "$work/whole" "$work/two" "two writers of one file leave it whole"

# Killed, it leaves no lock behind, and SIGTERM loses not even a block that is done.
for signal in KILL TERM INT; do
  rm -f "$work/killed"
  # In the background of a script Ctrl-C is not heard.
  env --default-signal=INT "$netsplit" "${long[@]}" --out "$work/killed" >/dev/null 2>"$work/err" &
  wait_for=$!
  until_there "$work/killed" '"block":20,' "$wait_for"
  kill -"$signal" "$wait_for"
  wait "$wait_for" 2>/dev/null
  status=$?
  case $signal-$status in KILL-137 | TERM-143 | INT-130) ;; *) fail "$signal ended it with $status" ;; esac
  if [ "$signal" != KILL ]; then
    grep -qF "netsplit: interrupted; repeat the command with --resume to continue $work/killed" "$work/err" || fail "$signal is told"
    [ "$(tail -c 1 "$work/killed" | od -An -tx1)" = " 0a" ] || fail "$signal left half a line"
  fi
  expect 1 "${long[@]}" --out "$work/killed" --resume
  [ -z "$(sweep_notes)" ] || fail "nobody is waited for after $signal"
  same "$work/whole" "$work/killed" "ended by $signal and resumed"
done

# A sweep's file without its last line end keeps its last block.
head -c -1 "$work/whole" >"$work/cut"
expect 1 merge "$work/cut"
same "$work/whole" "$work/out" "a last line without its end counts"
expect 1 "${long[@]}" --out "$work/cut" --resume
same "$work/whole" "$work/cut" "a last line without its end is gone on from"

# A check that is ended keeps what it has explored.
check=(check lock-gc-pause --repeats 1 --crashes 1 --threads 1 --states 400000 --allow-undecided --json)
expect 0 "${check[@]}"
cp "$work/out" "$work/answer"
"$netsplit" "${check[@]}" --save "$work/kept" --save-every 50ms >/dev/null 2>&1 &
first=$!
until [ -s "$work/kept" ]; do kill -0 "$first" 2>/dev/null || break; done
refuses "--save $work/kept: another process is writing it; choose another file, or wait until that process has finished" \
  "${check[@]}" --save "$work/kept"
kill -TERM "$first" 2>/dev/null
wait "$first"
[ -s "$work/kept" ] || fail "SIGTERM saves a check"
[ ! -e "$work/kept.part" ] || fail "half a save is left behind"
expect 0 "${check[@]}" --save "$work/kept" --resume
same "$work/out" "$work/answer" "a check that was ended and resumed answers as one that was not"

# Standard output is checked like any file.
if [ -w /dev/full ]; then
  for words in "list" "run lock-gc-pause" "run lock-gc-pause --trace -" "run --all" "show lock-gc-pause" \
    "compare lock-gc-pause" "sweep lock-fenced --count 100 --out -" "draw lock-gc-pause -o -" \
    "link lock-gc-pause" "completion bash" "judge lock-gc-pause" "merge $work/whole" "--help" "--version"; do
    # shellcheck disable=SC2086
    "$netsplit" $words >/dev/full 2>"$work/err"
    [ $? = 2 ] || fail "netsplit $words > /dev/full"
    grep -qF "netsplit: standard output cannot be written: No space left on device" "$work/err" ||
      fail "netsplit $words > /dev/full says nothing"
  done
  refuses "--trace /dev/full: cannot be written: No space left on device" run lock-gc-pause --trace /dev/full
fi

# What stood there is replaced by a whole file or not at all, and what cannot be written is printed.
no_room() { (trap '' XFSZ && ulimit -f 1 && exec "$netsplit" "$@") >"$work/pipe" 2>"$work/err"; }
mkfifo "$work/pipe"
for words in "run lock-gc-pause --trace" "merge $work/whole --out" "draw lock-gc-pause -o"; do
  place="$work/before.svg"
  echo before >"$place"
  cat "$work/pipe" >"$work/out" &
  # shellcheck disable=SC2086
  no_room $words "$place"
  [ $? = 2 ] || fail "netsplit $words: a file that has no room"
  wait $!
  [ "$(cat "$place")" = before ] || fail "netsplit $words: what stood there is half replaced"
  [ ! -e "$place.part" ] || fail "netsplit $words: half a file is left behind"
  case $words in
    run*) ;;
    *)
      grep -q "cannot be written: File too large; printing to standard output instead" "$work/err" || fail "netsplit $words: says so"
      [ "$(wc -c <"$work/out")" -gt 10000 ] || fail "netsplit $words: the result is printed"
      ;;
  esac
done

# Where a result will go is tried before the work begins.
for words in "check lock-gc-pause --out" "shrink lock-gc-pause --out" "merge $work/whole --out" \
  "draw lock-gc-pause -o" "sweep lock-fenced --out" "check lock-gc-pause --save" "judge lock-gc-pause --picture"; do
  # shellcheck disable=SC2086
  expect 2 $words "$work/none/f.svg"
  grep -q "$work/none/f.svg: cannot be written: No such file or directory" "$work/err" || fail "netsplit $words: where to"
done

# Links are followed, rights stay, and what is no file is written as it is.
echo before >"$work/real.svg"
chmod 640 "$work/real.svg"
ln -s real.svg "$work/link.svg"
expect 0 draw lock-gc-pause --what network -o "$work/link.svg"
[ -L "$work/link.svg" ] && head -c 4 "$work/real.svg" | grep -q '<svg' || fail "a link is followed"
[ "$(stat -c %a "$work/real.svg")" = 640 ] || fail "a file's rights stay"
expect 0 shrink "$("$netsplit" link lock-gc-pause)" --out /dev/null

# Too little memory is a sentence.
cat >"$work/large.json" <<'JSON'
{"netsplit": 2, "protocol": "gossip", "nodes": [{"name": "n", "role": "peer", "count": 1000000}]}
JSON
for words in "run" "draw -o $work/a.svg" "compare --set period=2s" "link"; do
  # shellcheck disable=SC2086
  set -- $words
  command=$1
  shift
  expect 2 "$command" "$work/large.json" "$@" --memory 40MiB
  [ "$(cat "$work/err")" = "netsplit: --memory 40MiB: memory limit exceeded; raise the limit or try a smaller run" ] ||
    fail "netsplit $command --memory 40MiB"
done
refuses '--memory 3: expected a size such as 512MiB or 4GiB' run lock-gc-pause --memory 3

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
