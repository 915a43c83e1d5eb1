# Helpers for the tests that drive a real window through the X server. Requires: $1 is the program.
# shellcheck shell=bash disable=SC2317  # `eventually` calls the functions
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
command -v xdotool >/dev/null || { skip "this test needs xdotool"; exit 77; }
cd "$work" || exit 1
export XDG_CONFIG_HOME=$work/config HOME=$work
window=

# eventually WHAT COMMAND...: the limit of two minutes is only a guard against hangs.
eventually() {
  local what=$1 deadline=$((SECONDS + 120))
  shift
  until "$@"; do
    if [ "$SECONDS" -ge "$deadline" ]; then
      fail "$what${window:+ (the title is: $(xdotool getwindowname "$window"))}"
      exit 1
    fi
    sleep 0.1
  done
}
has_window() { window=$(xdotool search --onlyvisible --class '^netsplit$'); }
has_ended() { ! kill -0 "$program" 2>/dev/null; }
# `xdotool key ctrl+q` releases Ctrl first, which a slow frame would take for a plain Q.
control() { xdotool keydown ctrl key "$1" keyup ctrl sleep 0.2; }

# open_window ARGUMENT...: starts the program, and gives its window the keyboard.
open_window() {
  "$netsplit" "$@" >out 2>err &
  program=$!
  trap 'kill -KILL "$program" 2>/dev/null; rm -rf "$work"' EXIT
  eventually "the window opens" has_window
  xdotool windowfocus --sync "$window"
}
