# Collects what a test run left out. A test reports a skipped part by printing a line "SKIPPED: what and why".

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
    sub(/^SKIPPED: /, "") { print "  " (name == "" ? stage : name " (" stage ")") ": " $0 }' "$2" >>"${NETSPLIT_SKIPPED:-/dev/null}"
}

list_skipped() {
  if [[ -s $NETSPLIT_SKIPPED ]]; then
    echo "Skipped:"
    sort -u "$NETSPLIT_SKIPPED"
  else
    echo "No test reported that it was skipped."
  fi
}
