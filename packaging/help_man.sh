#!/bin/sh
# Converts the --help text on standard input to roff, without its first line (the summary).
#   help_man.sh SH   a heading of the help becomes a section
#   help_man.sh SS   a heading of the help becomes a subsection
set -eu
sed -e 1d -e 's/\\/\\e/g' -e 's/-/\\-/g' | awk -v macro="$1" '
  function text(line) { print (line ~ /^[.\047]/ ? "\\&" : "") line }
  function heading(name) {
    if (verbatim) print ".fi"
    print "." macro " " (macro == "SH" ? toupper(name) : name)
    verbatim = name == "Examples"
    if (verbatim) print ".nf"
  }
  /^Usage: / { heading("Synopsis"); text(substr($0, 8)); after_usage = 1; next }
  /^[A-Z][a-z ]*:$/ { heading(substr($0, 1, length($0) - 1)); after_usage = 0; next }
  verbatim { text(substr($0, 3)); next }
  /^$/ { next }
  /^  [^ ]/ {
    row = substr($0, 3)
    match(row, /  +/)
    print ".TP\n\\fB" substr(row, 1, RSTART - 1) "\\fR"
    text(substr(row, RSTART + RLENGTH))
    next
  }
  after_usage { heading("Description"); after_usage = 0 }
  { sub(/^ +/, ""); text($0) }
  END { if (verbatim) print ".fi" }
'
