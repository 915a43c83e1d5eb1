# shellcheck shell=bash disable=SC2154  # $work comes from tests/cli/prelude.sh
# Runs the GitHub Action's step against a release in a local folder.

release_tag=v$(sed -n 's/^project(netsplit VERSION \([0-9.]*\) .*/\1/p' CMakeLists.txt)
release=$work/owner/netsplit/releases/download/$release_tag

# publish FILE NAME
publish() {
  mkdir -p "$release"
  cp "$1" "$release/$2"
  (cd "$release" && sha256sum netsplit* >SHA256SUMS)
}

# run_action OS ARCH TAG: the folder that it adds to PATH is written to $work/path.
run_action() {
  : >"$work/path"
  RUNNER_OS=$1 RUNNER_ARCH=$2 NETSPLIT_TAG=$3 NETSPLIT_REPOSITORY=owner/netsplit GITHUB_SERVER_URL=file://$work \
    RUNNER_TEMP=$work GITHUB_PATH=$work/path GITHUB_ENV=$work/env bash packaging/action/install.sh >"$work/out" 2>"$work/err"
}
