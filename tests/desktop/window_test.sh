# A real window, driven through the X server: pasting, reloading, the title, and closing.
#   window_test.sh PROGRAM
# shellcheck disable=SC2317  # `eventually` calls the functions
# shellcheck source=tests/desktop/prelude.sh
. "$(dirname "$0")/prelude.sh"
command -v xclip >/dev/null || { skip "this test needs xclip"; exit 77; }
export NETSPLIT_PAGE=https://example.org/lab/

is_titled() { [ "$(xdotool getwindowname "$window")" = "$1 - Netsplit" ]; }
keys() { xdotool key --delay 200 "$@"; }
protocol() { printf 'export const title = "%s";\nexport class Node {}\n' "$1"; }
has_shared_title() {
  xdotool mousemove --window "$window" 610 24 sleep 0.3 click 1 sleep 0.5 key Escape  # Share
  xclip -selection clipboard -o >link.txt 2>/dev/null
  grep -q '^https://example.org/lab/#/design/v1\.' link.txt &&
    "$netsplit" "$(cat link.txt)" --size 300x300 --mirror | grep -q "\"$1\""
}

expect 0 lamport --size 300x300 --do theme:light --do wait:1 --mirror
[ ! -e config ] || fail "--mirror wrote settings"

printf 'export class {' >'my #1.js'
open_window 'my #1.js' --size 700x500 --language en --reduced-motion
eventually "the error is printed" grep -q 'my #1.js: code: line 1' err
protocol Fixed >'my #1.js'
eventually "saving a fix opens the file" is_titled 'my #1.js'
protocol Reloaded >'my #1.js'
eventually "the file is reloaded, and Share copies a URL" has_shared_title Reloaded

xclip -selection clipboard <link.txt >/dev/null 2>&1
control v
eventually "a pasted URL is opened" is_titled Reloaded

xdotool mousemove --window "$window" 500 24 sleep 0.3 click 1 sleep 0.5  # Break it by hand
keys n x Return
eventually "a crash is an unsaved change" is_titled '*Reloaded'
control q
keys Escape
control z
eventually "Escape cancels the closing" is_titled Reloaded
control y
eventually "redo brings the unsaved change back" is_titled '*Reloaded'
control q
keys Tab Return
eventually "Discard closes the window" has_ended
wait "$program" || fail "the program ended with status $?"
grep -qF "my #1.js" config/netsplit/recent-files || fail "the file is remembered"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
