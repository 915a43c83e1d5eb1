#!/usr/bin/env bash
# The second step of action.yml. It verifies each scenario, and adds the reports to the job summary.
set -uo pipefail

read -ra options <<<"$NETSPLIT_OPTIONS"
report=$(mktemp "$RUNNER_TEMP/netsplit.XXXXXX")
token=$RANDOM$RANDOM$RANDOM
worst=0

verify() {
  local status
  : >"$report.md"
  netsplit verify "$1" --markdown "$report.md" ${options[@]+"${options[@]}"} >"$report" 2>&1 </dev/null
  status=$?
  # A report quotes the scenario, so the runner must not read it as commands.
  echo "::stop-commands::$token"
  cat "$report"
  echo "::$token::"
  if [ -s "$report.md" ]; then cat "$report.md"; else sed 's/^/    /' "$report"; fi >>"$GITHUB_STEP_SUMMARY"
  printf '\n---\n\n' >>"$GITHUB_STEP_SUMMARY"
  # An error outranks a violation, which outranks an undecided result.
  case $worst:$status in
    *:0 | 2:* | 1:3) ;;
    *) worst=$status ;;
  esac
}

while read -r line; do
  [ -n "$line" ] || continue
  if [[ $line == *'**'* ]] && ! shopt -s globstar 2>/dev/null; then
    echo "::error::A pattern with ** needs Bash 4 or newer. Name a folder, or use one pattern for each depth."
    exit 2
  fi
  # The shell expands the pattern, and keeps it if nothing matches. An empty IFS keeps its spaces.
  IFS=
  for scenario in $line; do verify "$scenario"; done
  unset IFS
done <<<"$NETSPLIT_SCENARIOS"
exit "$worst"
