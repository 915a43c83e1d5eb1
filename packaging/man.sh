#!/bin/sh
# Generates the man page from --help.   man.sh PROGRAM VERSION >netsplit.1
set -eu
program=$1
roff() { sh "$(dirname "$0")/help_man.sh" "$1"; }

cat <<END
.TH NETSPLIT 1 "" "netsplit $2"
.SH NAME
netsplit \- deterministic simulation and model checking for distributed protocols
END
overview=$("$program" --help)
printf '%s\n' "$overview" | roff SH
for command in $(printf '%s\n' "$overview" | sed '1,/^Commands:/d; /^$/,$d' | awk '/^  [a-z]/ { print $1 }'); do
  help=$("$program" "$command" --help)
  printf '.SH NETSPLIT %s\n' "$(echo "$command" | tr '[:lower:]' '[:upper:]')"
  printf '%s\n' "$help" | sed -n '1s/$/./p'
  printf '%s\n' "$help" | roff SS
done
cat <<END
.SH SEE ALSO
.BR netsplit\-desktop (1)
END
