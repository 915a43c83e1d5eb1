#!/usr/bin/env bash
# A program that breaks the protocol gets one clear message and status 255.   bad_programs_test.sh PROGRAM
# shellcheck source=tests/maelstrom/prelude.sh
. "$(dirname "$0")/prelude.sh"
require_virtual_time

# reports MESSAGE OPTION…
reports() {
  expect 255 test --seed 1 -w echo --node-count 1 --time-limit 1 --shrink-time 0 "${@:2}"
  prints "$1"
  prints "Result: the program failed"
}

reports 'n0 did not respond to "init" within 10 s' "${python[@]}" mute
reports "n0 exited with status 1" "${python[@]}" exit
prints "RuntimeError: the disk is full"
reports "n0 wrote an invalid message on line 2 of its standard output" "${python[@]}" chatter
prints "got a message!"
reports '"dest" is "n99"' "${python[@]}" stranger
reports 'invalid response to "echo": expected a field "echo"' "${python[@]}" incomplete
reports "wrote more than 16 MiB to standard output" "${python[@]}" flood
expect 255 test --seed 1 -w kafka --node-count 1 --concurrency 100 --rate 100 --time-limit 1 --shrink-time 0 "${python[@]}"
prints 'expected the field "offsets" to map keys to integers'

script() { printf '%s\n' "$@" >script && chmod +x script; }
script '#!/no/such/interpreter'
reports "its interpreter does not exist" --bin script
script 'no first line'
reports "a script that starts with #!" --bin script
script '#!/bin/sh' 'kill -SEGV $$'
reports "was killed by signal 11" --bin script
script '#!/bin/sh' 'printf "{}"; sleep 100'
reports "does not end with a newline" --bin script
script '#!/bin/sh' 'read -r _' "echo '{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\"}}'" 'sleep 100'
reports 'ignored, because it lacks an integer "in_reply_to"' --bin script
finish
