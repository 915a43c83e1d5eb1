#!/usr/bin/env bash
# `netsplit serve` lists the stored runs and opens one.   serve_test.sh PROGRAM
# shellcheck source=tests/maelstrom/prelude.sh
. "$(dirname "$0")/prelude.sh"
unset DISPLAY WAYLAND_DISPLAY

expect 2 serve
notes 'run "netsplit test" first'
expect 0 test --seed 7 -w echo --node-count 1 --time-limit 0.5 "${cpp[@]}"
expect 1 test --seed 8 -w unique-ids --node-count 2 --time-limit 1 --rate 20 "${cpp[@]}" unique-ids counter
# A run of Maelstrom, and one that was interrupted.
mkdir -p 'store/<b>/20240102T030405.678+0100' store/echo/20230101T000000.000Z
echo '{:perf {:valid? true}, :valid? :unknown}' >'store/<b>/20240102T030405.678+0100/results.edn'
touch 'store/<b>/20240102T030405.678+0100/history.edn'

expect 0 serve --port 8080
notes "have no effect"
grep -qE '^1 .* unique-ids +8 +invalid: duplicated$' out || fail "the newest run comes first"
grep -qE '^2 .* echo +7 +valid$' out || fail "the valid run is listed"
grep -qE '^3 +2024-01-02 03:04:05 +<b> +unknown$' out || fail "Maelstrom's run is listed"
grep -qE '^4 .* no results$' out || fail "the interrupted run is listed"
prints "store/index.html"
! grep -qF '<b>' store/index.html || fail "a folder's name stays text"
python3 - <<'END' || fail "every link of the index leads to a file"
import os, re, urllib.parse
links = re.findall('href="([^"]*)"', open("store/index.html", encoding="utf-8").read())
assert len(links) > 20 and all(os.path.exists("store/" + urllib.parse.unquote(link)) for link in links)
END
echo mine >store/index.html
expect 0 serve
[ "$(cat store/index.html)" = mine ] || fail "the user's own index.html is kept"

mkdir store/echo/99990101T000000.000Z  # a test that is still running
expect 0 serve latest
rmdir store/echo/99990101T000000.000Z
prints "✗ duplicated"
prints "Result: invalid"
prints "netsplit-desktop store/unique-ids/"
expect 0 serve 3
prints "history.edn"
expect 2 serve 4
notes "the test did not finish"
for run in 0 5 nowhere; do expect 2 serve $run; done

# With a display, the desktop app beside the program opens the run.
mkdir bin
cp "$netsplit" bin/netsplit
printf '%s\n' '#!/bin/sh' 'echo "opened $*"' >bin/netsplit-desktop
chmod +x bin/netsplit-desktop
netsplit=$work/bin/netsplit PATH=$work/bin:$PATH DISPLAY=:99 expect 0 serve 2
grep -qE '^opened /.*/store/echo/.*/run.json$' out || fail "the desktop app is started"
finish
