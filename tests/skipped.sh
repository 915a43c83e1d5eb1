# Collects what a test run left out. A test reports a skipped part by printing a line "SKIPPED: what and why".
# A repetition that belongs to the matrix on every machine is reported as "MATRIX: what and which entry".

# Starts an empty list, unless the calling script has already started one.
collect_skipped() {
  if [[ -n ${NETSPLIT_SKIPPED-} ]]; then return; fi
  NETSPLIT_SKIPPED=$(mktemp)
  export NETSPLIT_SKIPPED
  trap 'rm -f "$NETSPLIT_SKIPPED"' EXIT
}

# note_skipped STAGE LOG: adds the skipped parts in a log. A log of ctest also gives the name of each test.
note_skipped() {
  LC_ALL=C awk -v stage="$1" '
    /^[0-9]+\/[0-9]+ Test: / { name = $3 }
    /^(SKIPPED|MATRIX): / { $1 = $1 "  " (name == "" ? stage : name " (" stage ")") ":"; print }' "$2" >>"${NETSPLIT_SKIPPED:-/dev/null}"
}

list_skipped() {
  if grep -q '^MATRIX:' "$NETSPLIT_SKIPPED"; then
    echo "Left to ./dev test --matrix, on every machine:"
    sed -n 's/^MATRIX://p' "$NETSPLIT_SKIPPED" | sort -u
  fi
  if grep -q '^SKIPPED:' "$NETSPLIT_SKIPPED"; then
    echo "Skipped:"
    sed -n 's/^SKIPPED://p' "$NETSPLIT_SKIPPED" | sort -u
  else
    echo "No test reported that it was skipped."
  fi
}
