#!/bin/sh
# Generates the desktop program's man page from --help.   desktop_man.sh PROGRAM VERSION >netsplit-desktop.1
set -eu
help=$("$1" --help)

cat <<END
.TH NETSPLIT-DESKTOP 1 "" "netsplit $2"
.SH NAME
netsplit\-desktop \- interactive simulator for distributed protocols
$(printf '%s\n' "$help" | sh "$(dirname "$0")/help_man.sh" SH)
.SH ENVIRONMENT
The language is taken from \fBLC_ALL\fR, \fBLC_MESSAGES\fR or \fBLANG\fR, whichever is set first.
.SH SEE ALSO
.BR netsplit (1)
END
