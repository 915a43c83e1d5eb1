# shellcheck shell=bash
# Installs the compilers that are newer than Debian's into the project's cache. prerequisites.sh sources this file.

toolchains=$PWD/.cache/toolchains
emscripten_version=4.0.9  # the newest one on conda-forge
emsdk_url=https://github.com/emscripten-core/emsdk.git

# install_from_conda NAME PACKAGE…: installs these packages from conda-forge into $toolchains/NAME, unless they are there.
# The record includes the folder, because installed programs stop working when the project is moved.
install_from_conda() {
  local prefix=$toolchains/$1 record="$toolchains/$*"
  if [[ $(cat "$prefix/packages.txt" 2>/dev/null) == "$record" ]]; then return; fi
  rm -rf "$prefix"
  micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "${@:2}" &&
    echo "$record" >"$prefix/packages.txt"
}

# use_toolchain NAME PACKAGE…: installs these packages from conda-forge, and puts their programs first on PATH.
use_toolchain() {
  [[ $(uname -sm) == 'Linux x86_64' ]] || die "this command needs Linux on x86-64."
  has_command micromamba || die "this command needs micromamba (https://mamba.readthedocs.io), to install ${*:2}."
  say "Using ${*:2} from conda-forge"
  install_from_conda "$@" || die "micromamba could not install ${*:2}."
  PATH=$toolchains/$1/bin:$PATH
}

# conda-forge's Emscripten depends on Binaryen 117, which rejects the options that Emscripten passes to it.
install_emscripten_from_conda() {
  local root=$toolchains/conda-emscripten/lib/emscripten-$emscripten_version
  has_command micromamba &&
    install_from_conda conda-binaryen binaryen=121 &&
    install_from_conda conda-emscripten "emscripten=$emscripten_version" &&
    echo "BINARYEN_ROOT = r'''$toolchains/conda-binaryen'''" >>"$root/.emscripten" &&
    ln -s "$root" "$toolchains/emscripten"
}

install_emscripten_with_emsdk() {
  local emsdk=$toolchains/emsdk
  rm -rf "$emsdk"
  GIT_TERMINAL_PROMPT=0 git clone --quiet --depth 1 --branch "$emscripten_version" "$emsdk_url" "$emsdk" &&
    "$emsdk/emsdk" install "$emscripten_version" &&
    "$emsdk/emsdk" activate "$emscripten_version" &&
    ln -s "$emsdk/upstream/emscripten" "$toolchains/emscripten"
}

# Each installer creates the link $toolchains/emscripten last, so that no build uses an interrupted installation.
install_emscripten() {
  local advice="git clone $emsdk_url && emsdk/emsdk install $emscripten_version && emsdk/emsdk activate $emscripten_version"
  advice="(cd ~ && $advice) && . ~/emsdk/emsdk_env.sh"
  if [[ $(package_manager) == brew ]]; then advice='brew install emscripten'; fi
  say "Installing Emscripten $emscripten_version into .cache/toolchains, which takes 2 GB"
  mkdir -p "$toolchains"
  rm -f "$toolchains/emscripten"
  { install_emscripten_from_conda || install_emscripten_with_emsdk; } >"$(log emscripten)" 2>&1 ||
    die "Emscripten could not be installed: see $(log emscripten). To install it yourself, run: $advice"
}

# Puts an Emscripten that is new enough first on PATH, and installs one if there is none.
need_emscripten() {
  local root folder
  root=$(cmake -P cmake/find_emscripten.cmake)
  if [[ -z $root ]]; then
    install_emscripten
    root=$(cmake -P cmake/find_emscripten.cmake)
  fi
  [[ -n $root ]] || die "the installed Emscripten does not start. Delete .cache/toolchains, and run this command again."
  PATH=$root:$PATH
  for folder in build/web build/web-debug; do  # CMake cannot change the compiler of a configured build
    if ! grep -qsF "\"$root/em++\"" $folder/CMakeFiles/*/CMakeCXXCompiler.cmake; then
      rm -rf $folder/CMakeCache.txt $folder/CMakeFiles
    fi
  done
}
