# shellcheck shell=bash
# What ./dev needs on the machine. `need GROUP…` installs what is missing with apt-get or Homebrew; on other systems it
# lists what is missing and exits. Written for Bash 3.2, the version that macOS ships.

. cmake/toolchains.sh

# Columns: group, how to detect it, Debian package, Homebrew formula, description. "-" means not needed on that system.
prerequisites() {
  cat <<'END'
build    command:cmake               cmake                cmake                CMake 4.4 or newer
build    command:ninja               ninja-build          ninja                Ninja
build    command:git                 git                  git                  Git
build    command:patch               patch                gpatch               patch
build    command:ccache              ccache               ccache               ccache
build    command:pyftsubset          fonttools            fonttools            fontTools (pyftsubset)
build    header:nlohmann/json.hpp    nlohmann-json3-dev   nlohmann-json        nlohmann/json
build    header:doctest/doctest.h    doctest-dev          doctest              doctest
build    header:CLI/CLI.hpp          libcli11-dev         cli11                CLI11
build    font:Inter-Regular          fonts-inter          font-inter           the Inter font
build    font:JetBrainsMono-Regular  fonts-jetbrains-mono font-jetbrains-mono  the JetBrains Mono font
build    package                     ca-certificates      -                    CA certificates
build    package                     xz-utils             -                    xz
native   command:c++                 g++                  -                    GCC 16 or Clang 22, or newer
native   header:zlib.h               zlib1g-dev           -                    zlib
native   header:GLFW/glfw3.h         libglfw3-dev         glfw                 GLFW 3.3 or newer
native   header:GL/gl.h              libgl-dev            -                    OpenGL
web      command:python3             python3              python               Python, for Emscripten
web      command:node                nodejs               node                 Node.js 26 or newer
web      command:npm                 npm                  node                 npm
browser  browser                     chromium             google-chrome        Chromium or Chrome
tests    command:xvfb-run            xvfb                 -                    Xvfb
tests    command:xauth               xauth                -                    xauth
tests    command:xdotool             xdotool              -                    xdotool
tests    command:xclip               xclip                -                    xclip
tests    command:curl                curl                 curl                 curl
tests    command:parallel            parallel             parallel             GNU parallel
tests    package                     libgl1-mesa-dri      -                    Mesa
tests    package                     libpangocairo-1.0-0  pango                Pango
tests    package                     fonts-dejavu-core    -                    the DejaVu fonts
tests    package                     fonts-wqy-microhei   -                    a Chinese font
tests    package                     -                    coreutils            GNU coreutils
tests    package                     -                    gnu-sed              GNU sed
postgres package                     postgresql           postgresql@17        PostgreSQL
servers  command:redis-server        redis-server         redis                Redis
servers  command:etcd                etcd-server          -                    etcd
shells   command:zsh                 zsh                  -                    Zsh
shells   command:fish                fish                 fish                 fish
lint     package                     clang-tidy-22        llvm@22              clang-tidy 22
lint     command:shellcheck          shellcheck           shellcheck           ShellCheck
lint     package                     pyflakes3            flake8               Pyflakes
sanitize package                     clang-22             llvm@22              Clang 22
sanitize package                     libclang-rt-22-dev   -                    Clang's sanitizer runtimes
sanitize package                     lld-22               -                    LLD
make     command:make                make                 -                    Make
matrix   command:firefox             firefox-esr          -                    Firefox
matrix   command:WebKitWebDriver     webkit2gtk-driver    -                    WebKitGTK and its WebDriver
bench    header:benchmark/benchmark.h libbenchmark-dev    google-benchmark     Google Benchmark
bench    package                     time                 gnu-time             GNU time
pictures command:mogrify             imagemagick          imagemagick          ImageMagick
format   command:clang-format        clang-format         clang-format         clang-format
package  package                     dpkg-dev             -                    dpkg-shlibdeps
package  command:file                file                 -                    file
cross    package                     mingw-w64-common     -                    the licences of MinGW-w64
emulate  command:wine                wine                 -                    Wine
emulate  package                     wine64               -                    Wine for 64-bit programs
emulate  command:qemu-aarch64        qemu-user            -                    QEMU
emulate  command:unzip               unzip                -                    unzip
END
}

has_command() { command -v "$1" >/dev/null; }

# Prints apt, brew or none.
package_manager() {
  if [[ $(uname -s) == Darwin ]]; then
    if has_command brew; then echo brew; else echo none; fi
  elif has_command apt-get && has_command dpkg-query; then
    echo apt
  else
    echo none
  fi
}

has_header() {
  local prefix IFS=:
  for prefix in ${CMAKE_PREFIX_PATH-} /usr /usr/local /opt/homebrew; do
    if [[ -f $prefix/include/$1 ]]; then return 0; fi
  done
  return 1
}

has_font() {
  [[ -n $(find /usr/share/fonts /usr/local/share/fonts "${HOME-}/.local/share/fonts" "${HOME-}/Library/Fonts" /Library/Fonts \
    -name "$1.[ot]tf" 2>/dev/null) ]]
}

# The same places as tests/web/browser.mjs searches.
has_browser() {
  local name
  for name in "${CHROMIUM:-chromium}" chromium-browser google-chrome google-chrome-stable \
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"; do
    if has_command "$name"; then return 0; fi
  done
  return 1
}

# has_package MANAGER NAME. Without a package manager this cannot be known, and the tests that need it will say so.
has_package() {
  case $1 in
    apt) [[ $(dpkg-query -W -f='${db:Status-Status}' "$2" 2>/dev/null) == installed ]] ;;
    brew) brew list "$2" >/dev/null 2>&1 ;;
  esac
}

# missing MANAGER GROUP…: prints "PACKAGE DESCRIPTION" for each prerequisite that the machine lacks.
missing() {
  local manager=$1 groups=" ${*:2} " system group probe debian homebrew description package
  system=$(uname -s)
  while read -r group probe debian homebrew description; do
    if [[ $system == Darwin ]]; then package=$homebrew; else package=$debian; fi
    if [[ $groups != *" $group "* || $package == - ]]; then continue; fi
    case $probe in
      package) has_package "$manager" "$package" ;;
      browser) has_browser ;;
      *) "has_${probe%%:*}" "${probe#*:}" ;;
    esac </dev/null || echo "$package $description"
  done < <(prerequisites)
}

has_service() { [[ -e /etc/init.d/$1 ]]; }

# Runs an apt-get command, and repeats it while another program holds a lock of apt or dpkg, as the automatic updates do
# after a boot. The option DPkg::Lock::Timeout would wait only for dpkg's lock, and not for that of the package lists.
run_apt() {
  local waits=0
  until "$@" 2>&1 | tee "$(log apt)" |
    awk '/^(Get:|Unpacking |Setting up )/ && ++n % 20 == 0 { printf "."; fflush() } END { if (n >= 20) print "" }'; do
    [[ $(<"$(log apt)") =~ Could\ not\ get\ lock\ (/[-/[:alnum:]]+) ]] || return 1
    ((waits++ > 0)) || say "Waiting for another program to release ${BASH_REMATCH[1]}; press Ctrl-C to stop"
    sleep 3
  done
}

# Debian starts a server when its package is installed, and at every boot. The tests start their own servers, so a service
# that this installation adds is stopped and disabled. A service that the machine already had is left alone.
install_with_apt() {
  local as_root=(env) name absent_services='' status=0
  for name in postgresql redis-server etcd; do has_service $name || absent_services+=" $name"; done
  if [[ $(id -u) != 0 ]]; then
    has_command sudo || die "these packages are missing. As root, run: apt-get install $*"
    as_root=(sudo env)
  fi
  as_root+=(LC_ALL=C)  # run_apt reads the messages
  run_apt "${as_root[@]}" apt-get -qq update || die "apt-get could not be run: see $(log apt). As root, run: apt-get install $*"
  run_apt "${as_root[@]}" DEBIAN_FRONTEND=noninteractive apt-get -q -y -o Dpkg::Use-Pty=0 install --no-install-recommends "$@" ||
    status=$?
  for name in $absent_services; do
    has_service "$name" || continue
    { "${as_root[@]}" service "$name" stop && "${as_root[@]}" update-rc.d "$name" disable; } >>"$(log apt)" 2>&1 ||
      die "the new service $name could not be stopped and disabled: see $(log apt)."
  done
  ((status == 0)) || die "the packages could not be installed: see $(log apt)."
}

# require_version NAME MINIMUM OUTPUT: OUTPUT is what the program's --version printed.
require_version() {
  [[ $3 =~ ([0-9]+)\.([0-9]+) ]] || return 0
  ((BASH_REMATCH[1] * 1000 + BASH_REMATCH[2] >= ${2%.*} * 1000 + ${2#*.})) ||
    die "$1 $2 or newer is needed, and this system has ${BASH_REMATCH[0]}. Install a newer one and put it first on PATH."
}

need() {
  local manager lacking packages=() package description formula names=Debian llvm=/usr/lib/llvm-22
  manager=$(package_manager)
  if [[ $manager == brew ]]; then  # Homebrew keeps these off PATH; the tests need them instead of Apple's
    for formula in coreutils gnu-sed; do PATH=$(brew --prefix)/opt/$formula/libexec/gnubin:$PATH; done
    llvm=$(brew --prefix)/opt/llvm@22
  fi
  if [[ " $* " =~ \ (lint|sanitize)\  ]]; then PATH=$llvm/bin:$PATH; fi
  lacking=$(missing "$manager" "$@")
  if [[ -n $lacking && $manager == none ]]; then
    if [[ $(uname -s) == Darwin ]]; then names=Homebrew; fi
    echo "dev: neither apt-get nor Homebrew was found. Install the following, then run this command again:" >&2
    while read -r package description; do echo "  $description ($names: $package)"; done <<<"$lacking" >&2
    exit 1
  elif [[ -n $lacking ]]; then
    while read -r package description; do packages+=("$package"); done <<<"$lacking"
    say "Installing ${packages[*]}"
    if [[ $manager == apt ]]; then install_with_apt "${packages[@]}"; else brew install "${packages[@]}"; fi
  fi
  if [[ " $* " == *" build "* ]]; then require_version CMake 4.4 "$(cmake --version)"; fi
  if [[ " $* " == *" web "* ]]; then
    require_version Node.js 26.0 "$(node --version)"
    need_emscripten
  fi
}
