# How ./dev installs prerequisites on each kind of system. The systems are simulated: PATH holds only stand-ins that
# record how they were called.   prerequisites_test.sh DEV
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
bin=$work/bin

stand_in() {
  printf '#!/bin/sh\n%s\n' "$2" >"$bin/$1"
  chmod +x "$bin/$1"
}
records() { stand_in "$1" "echo \"$1 \$*\" >>'$work/calls'; ${2-}"; }
called() { grep -qE -e "$1" "$work/calls" || fail "expected a call like: $1"; }

# machine SYSTEM USER_ID: it has the build tools, but neither Python nor CLI11 nor Xvfb.
machine() {
  local name
  rm -rf "$bin"
  mkdir "$bin"
  : >"$work/calls"
  for name in cat awk tee env; do ln -s "$(command -v "$name")" "$bin"; done
  for name in ninja git patch ccache pyftsubset npm curl; do stand_in "$name" :; done
  stand_in uname "echo $1"
  stand_in id "echo $2"
  stand_in cmake 'echo cmake version 4.4.0'
  stand_in node 'echo v26.1.0'
}
with_apt() {
  records apt-get
  stand_in dpkg-query 'printf installed'
}

# needs STATUS GROUP…
# shellcheck disable=SC2317  # the sourced file calls these functions
needs() {
  (
    set -euo pipefail
    PATH=$bin
    # shellcheck source=/dev/null
    . cmake/prerequisites.sh
    say() { echo "$*"; }
    die() { echo "$*" && exit 1; }
    log() { echo "$work/log"; }
    has_header() { [ "$1" != CLI/CLI.hpp ]; }
    has_font() { :; }
    need_emscripten() { :; }  # see emscripten_test.sh
    has_service() { [ -e "$bin/$1.service" ]; }
    need "${@:2}"
  ) >"$work/out" 2>&1
  [ $? = "$1" ] || fail "need ${*:2} ends with status $1"
}
: >"$work/err"

machine Linux 1000 && with_apt && records sudo '"$@"'
needs 0 build web
called '^sudo .*apt-get .*install --no-install-recommends libcli11-dev python3$'

machine Linux 0 && with_apt
needs 0 build web
called '^apt-get .*install --no-install-recommends libcli11-dev python3$'

machine Linux 1000 && with_apt
needs 1 build web
prints 'As root, run: apt-get install libcli11-dev python3'

# The installation adds the services of Redis and etcd; the service of PostgreSQL was there before.
machine Linux 0 && with_apt && records service && records update-rc.d && : >"$bin/postgresql.service"
records apt-get ": >'$bin/redis-server.service'; : >'$bin/etcd.service'"
needs 0 servers
called '^apt-get .*install --no-install-recommends redis-server etcd-server$'
for name in redis-server etcd; do
  called "^service $name stop$"
  called "^update-rc.d $name disable$"
done
if grep -q postgresql "$work/calls"; then fail "an existing service is left alone"; fi

# Another program holds first the lock of the package lists, and then that of dpkg, each for two attempts.
machine Linux 0 && with_apt && records sleep
records apt-get "case \$($(command -v grep) -c '' <'$work/calls') in
  1 | 3) echo 'E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)' >&2; exit 100 ;;
  6 | 8) echo 'E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 7 (dpkg)' >&2; exit 100 ;;
esac"
needs 0 build
prints 'Waiting for another program to release /var/lib/apt/lists/lock;'
prints 'Waiting for another program to release /var/lib/dpkg/lock-frontend;'
[ "$(grep -c Waiting "$work/out") $(grep -c ^sleep "$work/calls")" = "2 4" ] || fail "each wait is announced once"

machine Linux 0 && with_apt && records sleep && records apt-get 'echo "E: Unable to locate package" >&2; exit 100'
needs 1 build
if grep -q ^sleep "$work/calls"; then fail "another error of apt-get is not waited for"; fi

machine Linux 0 && with_apt && stand_in cmake 'echo cmake version 3.25.1'
needs 1 build
prints 'CMake 4.4 or newer is needed, and this system has 3.25'

machine Darwin 501 && records brew
needs 0 build web tests
called '^brew install cli11 python parallel$'

machine Linux 1000
needs 1 build web
prints 'CLI11 (Debian: libcli11-dev)'
prints 'Python, for Emscripten'
[ "$(wc -l <"$work/out")" = 3 ] || fail "only what is missing is named"

exit "$((failures > 0))"
