# The static Linux binary runs on its own, outside the checkout.   static_test.sh PROGRAM
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
golden=$(sed -n 's/.*{"lock-gc-pause", "\(.*\)"},/\1/p' tests/golden/trace_hashes.h)
netsplit=$work/netsplit
install -m 755 "$1" "$netsplit"
cd "$work" || exit

readelf --program-headers --dynamic "$netsplit" >out 2>err || fail "readelf reads the binary"
! grep -Eq 'INTERP|NEEDED' out || fail "the binary needs no loader and no shared library"

expect 0 run lock-gc-pause
prints "${golden:?}"
expect 0 --version
grep -Eqx '[0-9]+\.[0-9]+\.[0-9]+ \(commit [0-9a-z-]+\)' out || fail "--version names the release and the commit"
expect 1 sweep lock-fenced --set fencing=off --seeds 1..300 --threads 2
expect 0 new mine.js
expect 1 run mine.js  # the starter protocol has a bug to find
prints "violated"

# It cannot load Pango, and says so when a picture needs it.
"$netsplit" show lock-gc-pause --json | sed 's/alice/東京/g' >tokyo.json
expect 0 draw tokyo.json -o tokyo.png
grep -q "Latin fonts only" err || fail "draw says which letters it cannot paint"

exit "$((failures > 0))"
