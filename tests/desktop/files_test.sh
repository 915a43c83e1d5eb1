# What the desktop program writes: pictures with everybody's names, files whole or not at all.
#   files_test.sh PROGRAM
netsplit=$1
. "$(dirname "$0")/../cli/prelude.sh"
names=$(dirname "$0")/../cli/limits/names-of-the-world.json
still=(--size 390x600 --reduced-motion --at 0s)

# Boxes would look the same with the letters in another order.
sed 's/서울/울서/' "$names" >"$work/names-of-the-world.json"
expect 0 "$names" "${still[@]}" --screenshot "$work/one.png"
expect 0 "$work/names-of-the-world.json" "${still[@]}" --screenshot "$work/other.png"
! cmp -s "$work/one.png" "$work/other.png" || fail "two Korean names look the same"

echo before >"$work/before.png"
(trap '' XFSZ && ulimit -f 1 && exec "$netsplit" "$names" "${still[@]}" --screenshot "$work/before.png") 2>"$work/err"
grep -q 'before.png: cannot be written' "$work/err" || fail "a file that has no room is told"
[ "$(cat "$work"/before.png*)" = before ] || fail "half a file is left"

expect 2 lamport --mirror --scale large
notes --scale
expect 2 lamport --screenshot
notes --screenshot
expect 2 lamport --screenshot "$work/window.svg"
notes "ends in .png"
expect 2 --no-such-option
notes --no-such-option
expect 0 --do theme:light lamport --size=300x300 --mirror
prints lamport

"$netsplit" --help >/dev/full 2>"$work/err"
[ $? = 2 ] || fail "standard output is checked"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
