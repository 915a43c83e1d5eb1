# The FetchContent recipe of docs/protocols-cpp.md builds and runs the first protocol of that page.
#   fetch_content_test.sh GIT_URL COMMIT PROJECT_FOLDER
# shellcheck source=tests/cli/prelude.sh
. tests/cli/prelude.sh
# shellcheck source=tests/docs/own_project.sh
. tests/docs/own_project.sh
project=$3
mkdir -p "$project"
write_own_project "$project"

recipe=$(block cmake <(sed -n '/^### With FetchContent/,$p' docs/protocols-cpp.md))
recipe=${recipe/<repository URL>/\"$1\"}
recipe=${recipe/<commit>/$2}
installed=$(<"$project/CMakeLists.txt")
while IFS= read -r line; do
  if [[ $line == find_package* ]]; then echo "$recipe"; else echo "$line"; fi
done <<<"$installed" >"$project/CMakeLists.txt"

cmake -S "$project" -B "$project/build" -DCMAKE_BUILD_TYPE=Release -DNETSPLIT_CACHE="$PWD/.cache/deps" || exit 1
cmake --build "$project/build" || exit 1

netsplit=$project/build/my-netsplit
expect 0 run "$project/echo-lost.json"
prints 'heard (liveness): violated (reproduced)'
expect 1 run "$project/echo-lost.json" --set retry=on
prints 'heard (liveness): holds, but a violation was expected'
netsplit=xvfb-run
expect 0 -a "$project/build/my-netsplit-desktop" "$project/echo-lost.json" --mirror
prints '"heard"'

exit "$((failures > 0))"
