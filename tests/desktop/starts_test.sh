# The desktop program opens its window, stays up, and still responds afterwards.   starts_test.sh PROGRAM
# shellcheck source=tests/desktop/prelude.sh
. "$(dirname "$0")/prelude.sh"

# shellcheck disable=SC2317  # `eventually` calls it
quits() { control q && has_ended; }

open_window --settings "$work/settings"
sleep 5
! has_ended || fail "the program ended by itself"
eventually "Ctrl+Q ends the program" quits
wait "$program" || fail "the program ended with status $?"
exit "$((failures > 0))"
