# The npm package, installed outside the checkout.   package_test.sh TARBALL
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
# shellcheck source=tests/packaging/release.sh
. "$(dirname "$0")/../packaging/release.sh"
tarball=$(readlink -f "$1")
root=$PWD

publish "$tarball" "$(basename "$tarball")"
run_action macOS ARM64 "$release_tag" || fail "the GitHub Action installs the package where the binary does not run"
prints "${release_tag#v} (commit "
printf '#!/bin/sh\n' >"$work/binary"
publish "$work/binary" netsplit-linux-x86_64
NETSPLIT_SCENARIOS=hook.netsplit.ts run_action Linux X64 "$release_tag" || fail "the GitHub Action installs the binary for real code"
[ -d "$(sed -n 's/^NETSPLIT_TOOLS=//p' "$work/env")/../esbuild" ] || fail "the GitHub Action gives the binary its tools"

mkdir "$work/a project"
cd "$work/a project" || exit
npm install --prefer-offline --ignore-scripts --no-audit --prefix . "$tarball" >"$work/out" 2>"$work/err" || fail "npm installs the tarball"
npx --offline netsplit run lock-gc-pause >"$work/out" 2>"$work/err" || fail "npx runs it"
prints "no_stale_write (safety): violated, as expected"
netsplit=$PWD/node_modules/.bin/netsplit

# Every experiment has the trace hash of the native program. The output is far larger than a pipe's buffer.
"$netsplit" run --all --json 2>"$work/err" | cat >"$work/out"
hashes=$(sed -n 's/^ *{".*", "\([0-9a-f]*\)"},$/\1/p' "$root"/tests/golden/*_hashes.h)
[ "$(wc -l <<<"$hashes")" -gt 100 ] || fail "the golden hashes are read"
for hash in $hashes; do prints "\"$hash\""; done

expect 2 run --no-such-option
expect 0 help serve
prints "--port"
expect 0 help
prints "serve [--port N]"
expect 0 --help
prints "serve [--port N]"
! grep -q $'\e' "$work/out" || fail "a file gets no terminal colours"
"$netsplit" show lock-gc-pause --json | "$netsplit" run - >"$work/out" 2>"$work/err" || fail "it reads standard input"

# A shard takes its number from the environment, and the threads that cannot be started are not missed.
sweep=(sweep lock-fenced --set fencing=off --seeds 1..300 --threads 2)
for shard in 0 1; do JOB_COMPLETION_INDEX=$shard JOB_COMPLETIONS=2 expect 1 "${sweep[@]}" --out "shard-$shard.jsonl"; done
prints "shard 2 of 2"
expect 1 merge shard-0.jsonl shard-1.jsonl --out merged.jsonl
expect 1 "${sweep[@]}" --out whole.jsonl
cmp -s merged.jsonl whole.jsonl || fail "the shards add up to the whole sweep"
head -c 3000 "$root/tests/released/sweep.jsonl" >half.jsonl
expect 1 "${sweep[@]}" --out half.jsonl --resume
cmp -s half.jsonl "$root/tests/released/sweep.jsonl" || fail "it resumes a sweep of the native program"

# A project's own handler, with only what the package brings.
cp -r "$root"/tests/project/shop/{app,lib,prisma,tsconfig.json} .
npm install --prefer-offline --ignore-scripts --no-audit "stripe@$(node -p "require('$root/tests/project/shop/package.json').dependencies.stripe")" \
  >"$work/out" 2>"$work/err" || fail "npm installs Stripe's client"
expect 0 new hook.netsplit.ts --for app/api/webhooks/stripe/route.ts
expect 0 run hook.netsplit.ts
prints "$(cat "$root/tests/project/shop/trace_hash.txt")"
expect 1 verify hook.netsplit.ts --runs 100
prints "User.credits is 10, but would be 5 if each request ran once."

# Code from a link runs in the page's interpreter module, and gives the same run as from a file.
package=$PWD/node_modules/netsplit
chatty=$root/tests/cli/verdicts/chatty.js
expect 0 run "$chatty"
cp "$work/out" from_file
link=$(sed -n 's/^Link  *//p' from_file)
# shellcheck disable=SC2317  # `expect` calls it
with_fault() { node "$root/tests/npm/faulty_interpreter.mjs" "$package" "$@"; }
netsplit=with_fault expect 0 none run "$link"
notes "instance 1"
diff <(grep -v '^Link' from_file) <(grep -vE '^(Link|Replay)' "$work/out") || fail "a link's run is its file's"

# After the link, the library's scripts run there too. Each has its own instance, and the native trace hash.
expect 0 list --ids
read -r -d '' -a experiments <"$work/out"
netsplit=with_fault expect 0 none run "$link" "${experiments[@]}" --json
notes "instance 10"
for hash in $hashes; do prints "\"$hash\""; done

# An instance that crashes or sends invalid data causes an error, and never an abort.
crashed="this needs more stack or memory than the interpreter has"
netsplit=with_fault expect 1 trap run "$link"
prints "$crashed"
netsplit=with_fault expect 1 unknown_node run "$link"
prints "the sandboxed interpreter sent invalid data"
netsplit=with_fault expect 1 unknown_callback run "$link"
prints "served (liveness): violated"
netsplit=with_fault expect 0 stray_callback run "$link"
for fault in long_list negative_size; do
  netsplit=with_fault expect 2 "$fault" run "$link"
  notes "$crashed"
done
netsplit=with_fault expect 2 overflow run "$link"
notes "failed while it was calling the simulator"

# Without the module, only trusted code runs.
mv "$package/site/netsplit-interpreter.wasm" .
expect 2 run "$link"
notes "runs in a sandbox, which cannot be started"
[ "$(wc -l <"$work/err")" = 1 ] || fail "the error is one line"
expect 2 grade fix-lost-request "$root/scenarios/challenges/fix-lost-request.js"
notes "runs in a sandbox, which cannot be started"
expect 0 run "$chatty"
NETSPLIT_TRUST_LINKS=1 expect 0 run "$link"
mv netsplit-interpreter.wasm "$package/site"
expect 1 grade fix-lost-request "$root/scenarios/challenges/fix-lost-request.js"

expect 2 serve --port 99999
"$netsplit" serve --port 0 >served &
server=$!
for _ in {1..300}; do
  if [ -s served ]; then break; fi
  sleep 0.1
done
url=$(grep -o 'http://[^ ]*' served)
curl --silent --fail --noproxy '*' "$url" | grep -q '<canvas' || fail "serve serves the page"
curl --silent --fail --noproxy '*' "${url}netsplit.wasm" | cmp -s - node_modules/netsplit/site/netsplit.wasm ||
  fail "serve serves the page's program"
curl --silent --fail --noproxy '*' --location "${url}learn/lamport" | cmp -s - node_modules/netsplit/site/learn/lamport/index.html ||
  fail "serve serves the lessons as articles"
expect 2 serve --port "$(grep -oE '[0-9]+/$' <<<"$url" | tr -d /)"
grep -q "the port is in use" "$work/err" || fail "a second server says that the port is in use"
kill "$server"

# The native command line's own tests of folders, JUnit, pictures and JavaScript protocols.
cd "$root" || exit
for name in run_many draw script terminal; do
  bash "tests/cli/${name}_test.sh" "$netsplit" || failures=$((failures + 1))
done

exit "$((failures > 0))"
