# ./dev test --matrix: other toolchains, other browsers, and the repetitions that .ci/run leaves out.
# ./dev sources this file. Each function matrix_NAME is one entry, and docs/building.md describes them.

matrix_entries=(run clang macos fetch sources wasm sweeps fixes proofs servers new_servers browsers screens
  sanitizers packages)
long_sweeps='^((protocols/.*|script/challenge_library_test)\.slow|core/commuting_steps_test|scenarios/remedies_test'
long_sweeps+='|script/(library_sweep|small_setups)_test|ui/lessons_played_test)$'

# enter_clone NAME: changes to a separate clone, whose last commit holds the working tree with its uncommitted changes.
# The clone is reused, so that a second run rebuilds only what has changed.
enter_clone() {
  local top=$PWD clone=$PWD/build/matrix/$1 tree commit
  [[ -e .git ]] || die "this entry of the matrix needs a git clone of Netsplit."
  mkdir -p .cache/deps
  [[ -d $clone ]] || git clone --quiet . "$clone"
  tree=$(export GIT_DIR=$clone/.git GIT_WORK_TREE=$top GIT_INDEX_FILE=$clone/.git/snapshot && git add --all && git write-tree)
  cd "$clone" || exit
  commit=$(git -c user.name=matrix -c user.email=matrix@example.org commit-tree -p HEAD -m 'Working tree' "$tree")
  git checkout --quiet --force -B matrix "$commit"
  mkdir -p .cache
  ln -sfn "$top/.cache/deps" .cache/deps
}

# Starts ./dev run on a free port, and downloads the page, its program, the manual and the lessons from it.
check_dev_run() {
  local server url status=0
  : >"$(log run)"
  ./dev run --port 0 >>"$(log run)" 2>&1 &
  server=$!
  until url=$(grep '^http://127' "$(log run)"); do
    kill -0 "$server" 2>/dev/null || { cat "$(log run)"; die "./dev run failed."; }
    sleep 1
  done
  curl --fail --silent --show-error --noproxy '*' --fail-early --retry 300 --retry-delay 2 --retry-all-errors \
    "$url"{,netsplit.wasm,netsplit-worker.wasm,learn/,docs/pagefind/pagefind.js} >/dev/null || status=$?
  kill "$server"
  return "$status"
}

matrix_run() {
  enter_clone run
  DISPLAY='' WAYLAND_DISPLAY='' check_dev_run
}

matrix_clang() {
  use_toolchain clang clangxx=22 libcxx-devel=22 cli11 doctest nlohmann_json zlib glfw libgl-devel
  # shellcheck disable=SC2154  # cmake/toolchains.sh sets the folder
  export CC=clang CXX=clang++ CXXFLAGS=-stdlib=libc++ CMAKE_PREFIX_PATH=$toolchains/clang
  enter_clone clang
  test_tier dev quick
}

# Nothing here can run the program. Without Apple's frameworks, only the command line can be linked.
matrix_macos() {
  local folder=build/matrix/macos objects
  need bench
  use_toolchain zig zig=0.13
  cmake -S . -B $folder -G Ninja --toolchain tests/matrix/macos_toolchain.cmake -D CMAKE_BUILD_TYPE=None --log-level=NOTICE
  # doctests-selected would compile its files a second time. Dear ImGui's own GLFW code needs Cocoa.
  objects=$(ninja -C $folder -t targets all | sed -n '/doctests-selected\.dir\//d; /imgui_glfw\.dir\//d; s/\.o: .*/.o/p')
  # shellcheck disable=SC2086  # one word for each object
  cmake --build $folder --target netsplit $objects -- -k 0
  [[ $(od -An -N8 -tx4 $folder/netsplit) == ' feedfacf 0100000c' ]] || die "$folder/netsplit is not a Mach-O program for arm64."
}

matrix_fetch() {
  need make  # the recipe uses CMake's default generator
  enter_clone fetch
  bash tests/matrix/fetch_content_test.sh "file://$PWD" "$(git rev-parse HEAD)" "$PWD/build/own-project"
}

matrix_sources() {
  need bench
  configure dev
  configure web-quick
  check_sources --all
}

matrix_wasm() {
  build web --target doctests-slow
  run_ctest web -LE '^(web|npm)$'
}

matrix_sweeps() {
  build dev --target slow_tests
  run_ctest dev -R "$long_sweeps"
  NETSPLIT_VISITS=10 run_ctest dev -R '^ui/random_visitor_test.slow$'
}

matrix_fixes() {
  build dev --target netsplit
  NETSPLIT_REPETITIONS=1 run_ctest dev -R '^challenges/mutations_test$'
}

# The tests run directly, because they exceed ctest's time limit.
matrix_proofs() {
  build dev --target netsplit doctests-quick
  NETSPLIT_DESIGNS=200 build/dev/doctests/doctests-quick --test-case='design reductions: *,proof audit: *,variations: *'
  (cd tests/designs && cmake -D NPM=npm -P ../../cmake/npm_ci.cmake)
  NETSPLIT_REWRITES=8 NETSPLIT=$PWD/build/dev/netsplit node tests/designs/rewrites_test.mjs
}

# Node runs the tests directly, because a long run can exceed ctest's time limit.
matrix_servers() {
  local name
  need postgres servers
  build dev --target netsplit
  for name in core/real_code tests/project/shop; do (cd "$name" && npm ci --ignore-scripts); done
  for name in parts/{redis,etcd,postgres} project/{unit/postgres_steps,fixes}; do
    NETSPLIT_LONG=1 NETSPLIT=$PWD/build/dev/netsplit node "tests/${name}_test.mjs" | tee "$(log servers)"
    note_skipped servers "$(log servers)"
  done
}

# The tests of real code on the newest PostgreSQL and Redis, which Debian 12 lacks.
matrix_new_servers() {
  local name
  use_toolchain servers postgresql=18 redis-server
  build dev --target netsplit
  for name in core/real_code tests/project/shop; do (cd "$name" && npm ci --ignore-scripts); done
  for name in tests/project/{unit/{schema,postgres_steps,postgrest,redis_server},exact,redis,sql_clients,supabase}_test.mjs; do
    NETSPLIT_SERVERS=$toolchains/servers/bin NETSPLIT=$PWD/build/dev/netsplit node "$name"
  done
}

matrix_browsers() {
  need matrix
  use_toolchain geckodriver geckodriver
  build dev --target netsplit
  build web --target site
  (cd tests/matrix && cmake -D NPM=npm -P ../../cmake/npm_ci.cmake)
  xvfb-run -a -s '-screen 0 1600x1000x24 -noreset' node --test --test-reporter=spec tests/matrix/browsers_test.mjs
}

# This entry also repeats the quick page tests, which ./dev test runs before wasm-opt.
matrix_screens() {
  build dev --target netsplit-desktop
  build web --target site
  NETSPLIT_REPETITIONS=1 run_ctest web -L web
}

matrix_sanitizers() {
  need sanitize
  NETSPLIT_REPETITIONS=1 build asan
  run_ctest asan
  NETSPLIT_WALKS=10 run_ctest asan -R '^ui/random_controls_test$'
}

matrix_packages() {
  local packages=build/release/packages
  package --all
  need emulate
  (cd tests/web && cmake -D NPM=npm -P ../../cmake/npm_ci.cmake)
  bash tests/matrix/packages_test.sh $packages build/release/netsplit | tee "$(log packages)"
  note_skipped packages "$(log packages)"
  bash tests/matrix/windows_test.sh $packages/netsplit-windows-x86_64.zip build/release/netsplit
}

# test_matrix PATTERN: runs the entries whose name matches, and continues after a failure.
test_matrix() {
  local entry selected=() results=() started_s status failed=0
  for entry in "${matrix_entries[@]}"; do
    if [[ $entry =~ ${1:-.} ]]; then selected+=("$entry"); fi
  done
  ((${#selected[@]})) || refuse "no entry of the matrix matches '$1'; expected one of: ${matrix_entries[*]}"
  need build native web browser tests
  for entry in "${selected[@]}"; do
    say "Matrix: $entry"
    started_s=$SECONDS
    # Bash ignores `set -e` inside a command whose status is tested, so the status is read afterwards.
    set +e
    (set -e; "matrix_$entry")
    status=$?
    set -e
    if ((status)); then status=FAILED failed=1; else status=passed; fi
    results+=("$entry: $status in $((SECONDS - started_s)) s")
  done
  say "Results of the matrix"
  printf '  %s\n' "${results[@]}"
  list_skipped
  return "$failed"
}
