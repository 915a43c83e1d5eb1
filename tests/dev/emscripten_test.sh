# How ./dev finds or installs Emscripten. Nothing is downloaded: micromamba, emsdk and Emscripten are local stand-ins.
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
bin=$work/bin
project="$work/my project"
cache=$project/.cache/toolchains
version=$(sed -n 's/^emscripten_version=\([0-9.]*\).*/\1/p' cmake/toolchains.sh)
unset EMSDK
: >"$work/err"

# script FILE BODY
script() {
  printf '#!%s\n%s\n' "$BASH" "$2" >"$1"
  chmod +x "$1"
}

# make-emscripten FOLDER VERSION
# shellcheck disable=SC2016  # the stand-in expands these variables
script "$work/make-emscripten" 'mkdir -p "$1"
echo "\"$2\"" >"$1/emscripten-version.txt"
printf "#!/bin/sh\necho \"%s\"\n" "$1" >"$1/em-config"
chmod +x "$1/em-config"'

# Git clones this repository in place of the real emsdk.
git init -q "$work/emsdk"
script "$work/emsdk/emsdk" "echo \"emsdk \$*\" >>'$work/calls'
[ -e '$work/offline' ] && exit 1
[ \$1 != install ] || '$work/make-emscripten' \"\${0%/*}/upstream/emscripten\" \$2"
git -C "$work/emsdk" add emsdk
git -C "$work/emsdk" -c user.name=test -c user.email=test@example.org commit -q -m 'A stand-in'
git -C "$work/emsdk" tag "$version"
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=url.file://$work/emsdk.insteadOf
export GIT_CONFIG_VALUE_0=https://github.com/emscripten-core/emsdk.git

new_machine() {
  local name
  rm -rf "$bin" "$project" "$work/offline"
  mkdir -p "$bin" "$project/cmake"
  cp cmake/{prerequisites.sh,toolchains.sh,find_emscripten.cmake} "$project/cmake"
  : >"$work/calls"
  for name in cat chmod cmake git grep ln mkdir rm uname; do ln -s "$(command -v $name)" "$bin"; done
}
with_emscripten() {
  "$work/make-emscripten" "$work/system" "$1"
  ln -s "$work/system/em-config" "$bin"
}
with_micromamba() {
  script "$bin/micromamba" "echo \"micromamba \${*: -1}\" >>'$work/calls'
mkdir -p \"\$5\"
[[ \${*: -1} != emscripten=* ]] || { '$work/make-emscripten' \"\$5/lib/emscripten-$version\" $version; exit $1; }"
}

# needs STATUS: prints the folder that ./dev has put first on PATH.
# shellcheck disable=SC2317  # the sourced file calls these functions
needs() {
  (
    set -euo pipefail
    cd "$project"
    PATH=$bin
    # shellcheck source=/dev/null
    . cmake/prerequisites.sh
    say() { echo "$*"; }
    die() { echo "$*" && exit 1; }
    log() { echo "$work/log"; }
    need_emscripten
    echo "uses ${PATH%%:*}"
  ) >"$work/out" 2>&1
  [ $? = "$1" ] || fail "need_emscripten ends with status $1"
}
calls_are() { [ "$(paste -s -d ';' "$work/calls")" = "$1" ] || fail "expected the calls '$1', and not: $(cat "$work/calls")"; }

new_machine && with_micromamba 0 && with_emscripten 7.0.1
needs 0
prints "uses $work/system"
calls_are ''

new_machine && with_micromamba 0 && with_emscripten 3.1.6
needs 0
prints "uses $cache/conda-emscripten/lib/emscripten-$version"
grep -qF "$cache/conda-binaryen" "$cache/emscripten/.emscripten" || fail "Emscripten is configured with the newer Binaryen"
needs 0
calls_are "micromamba binaryen=121;micromamba emscripten=$version"

# A build folder that was configured with another Emscripten is configured again.
compiler=$project/build/web/CMakeFiles/4.4/CMakeCXXCompiler.cmake
mkdir -p "${compiler%/*}"
echo "set(CMAKE_CXX_COMPILER \"$cache/conda-emscripten/lib/emscripten-$version/em++\")" >"$compiler"
needs 0
[ -e "$compiler" ] || fail "a build with the same Emscripten stays configured"
echo 'set(CMAKE_CXX_COMPILER "/usr/share/emscripten/em++")' >"$compiler"
needs 0
[ ! -e "$compiler" ] || fail "a build with another Emscripten loses its configuration"

new_machine
needs 0
prints "uses $cache/emsdk/upstream/emscripten"
needs 0
calls_are "emsdk install $version;emsdk activate $version"

# micromamba fails after it has written the files, and they are not used.
new_machine && with_micromamba 1
needs 0
prints "uses $cache/emsdk/upstream/emscripten"

new_machine && with_micromamba 1 && : >"$work/offline"
needs 1
prints 'Emscripten could not be installed'
grep -qE "run: (brew install emscripten|.*emsdk install $version)" "$work/out" || fail "the message names a command"

new_machine
"$work/make-emscripten" "$work/activated/upstream/emscripten" 5.0.0
EMSDK=$work/activated needs 0
prints "uses $work/activated/upstream/emscripten"

exit "$((failures > 0))"
