#!/usr/bin/env bash
# Virtual time models timers and signals, and hands over to real time at its limits.   facilities_test.sh PROGRAM
# shellcheck source=tests/maelstrom/prelude.sh
. "$(dirname "$0")/prelude.sh"
require_virtual_time
ulimit -n 1024

echo_test=(test --seed 1 -w echo --node-count 1 --rate 50 --time-limit 0.2 --shrink-time 0)
node=("${python[@]:0:2}" "$root/tests/maelstrom/facilities.py")
says() { cat out err | grep -qF -e "$1"; }

# is_modelled FACILITY
is_modelled() {
  expect 0 "${echo_test[@]}" "${node[@]}" "$1"
  ! says "real time" || fail "$1 must run in virtual time"
}
for facility in timerfd timerfd_readiness timerfd_sharing alarm interrupted_read posix_timer child_signals \
  futexes full_socket writable_log redirected_output idle_server other_clocks probes; do
  is_modelled $facility
done

for mode in "" nonblocking_log; do
  expect 0 "${echo_test[@]}" "${node[@]}" $mode log_burst
  awk 'NR <= 3000 { print $1 }' store/latest/node-logs/n0.log | cmp -s - <(seq 0 2999) ||
    fail "a burst of output must arrive complete and in order: $mode"
done

# On a terminal, the tracer's thread reads the real clock, which traps. Each burst takes up to 0.1 s of real time.
python3 -c 'import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) != 0)' "$netsplit" test --seed 1 -w echo --node-count 12 \
  --time-limit 1 "${node[@]}" log_burst >out 2>err </dev/null || fail "a test must run on a terminal"
prints "Running: "

# The node logs its clock, which counts every reading, so the log shows any difference between two runs.
for run in 1 2; do
  expect 0 "${echo_test[@]}" "${node[@]}" posix_timer timerfd_readiness alarm interrupted_read child_signals
  cp store/latest/node-logs/n0.log "log-$run"
done
cmp -s log-1 log-2 || fail "a run with timers and signals must repeat"

expect 0 test --seed 1 -w echo --node-count 1 --time-limit 60 --nemesis clock --nemesis-interval 2 "${node[@]}" timerfd_skew
stored node-logs/n0.log ECANCELED
stored node-logs/n0.log "followed a jump"

# needs_real_time FACILITY CAUSE
needs_real_time() {
  expect 0 "${echo_test[@]}" "${node[@]}" "$1"
  says "$2" || fail "$1 must be reported as: $2"
  says "runs again in real time" || fail "$1 must run again in real time"
}
needs_real_time tcp "opens a network connection (connect)"
needs_real_time udp "sends a datagram over the network (UDP)"
needs_real_time unix_socket "connects to a Unix socket (connect)"
needs_real_time socket_timeout "sets a timeout on a socket (SO_RCVTIMEO)"
needs_real_time semaphore "uses a System V semaphore (semtimedop)"
needs_real_time inotify "uses notifications of changes to files (inotify_add_watch)"
needs_real_time priority_lock "uses a lock with priority inheritance"
needs_real_time file_lock "is blocked in a wait for a file lock"
needs_real_time sendfile "uses a copy within the kernel (sendfile)"
needs_real_time exec_in_thread "from a thread other than the main thread (execve)"

expect 255 "${echo_test[@]}" "${node[@]}" probes crash
prints "exited with status 3"
! says "real time" || fail "a call that was only probed must not cause a run in real time"

expect 255 "${echo_test[@]}" "${node[@]}" zombies
prints "left more than 500 of them behind"
! says "real time" || fail "a program that piles up processes must not run in real time"

# The smallest 32-bit program, which exits with status 7.
python3 - >small <<'END'
import struct, sys
base, code = 0x8048000, bytes.fromhex("b801000000" "bb07000000" "cd80")
sys.stdout.buffer.write(struct.pack("<4s3B9xHHIIIIIHHH6x", b"\x7fELF", 1, 1, 1, 2, 3, 1, base + 84, 52, 0, 0, 52, 32, 1)
                        + struct.pack("<8I", 1, 0, base, base, 96, 96, 5, 4096) + code)
END
chmod +x small
./small 2>err
if [ $? = 7 ]; then
  expect 255 "${echo_test[@]}" --bin small
  says "is a 32-bit program" || fail "a 32-bit program must be reported"
  prints "exited with status 7"
else
  skip "32-bit programs, which this kernel does not run"
fi
finish
