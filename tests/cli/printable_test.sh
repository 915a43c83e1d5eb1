# Every report is valid UTF-8 without control characters, whatever a script returns or logs.
#   printable_test.sh PROGRAM
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
cd "$work" || exit 1

# The well-formed sequences of RFC 3629, without C0 (but for the tab), DEL and C1.
t=$'[\x80-\xbf]'
character=$'[\t -~]|\xc2[\xa0-\xbf]|[\xc3-\xdf]'$t$'|\xe0[\xa0-\xbf]'$t$'|\xed[\x80-\x9f]'$t
character+=$'|[\xe1-\xec\xee\xef]'$t$t$'|\xf0[\x90-\xbf]'$t$t$'|[\xf1-\xf3]'$t$t$t$'|\xf4[\x80-\x8f]'$t$t
is_printable() { ! LC_ALL=C grep -aqvE "^($character)*\$" "$1" || fail "$1 is not printable: $2"; }

# reports STATUS arguments…: checks both streams, and the files whose names start with "report".
reports() {
  local file
  expect "$@"
  for file in out err report*; do
    [ ! -e "$file" ] || is_printable "$file" "netsplit ${*:2}, with \"$text\""
  done
  cat out report* 2>/dev/null | grep -aq 'marker' || fail "netsplit ${*:2} does not show the script's text"
  rm -f report*
}

pieces=('\ud83d' '\ude00' '\ud83d\ude00' '\u009b' '\u0085' '\u001b[2J' '\u0007' '\u007f' '\0' '\r' '\r\n'
  '\u00ff' '\uffff' '\u20ac' '\u005c' '\"' '<' '`' ' ')
for seed in 1 2 3; do
  random_text 60 "${pieces[@]}"
  cat >design.js <<END
import { Client, design } from "netsplit/parts";
const text = "marker $text";
const sent = text.toWellFormed(); // a message cannot hold half of a surrogate pair
export class Shop {
  seen = "";
  Go(ctx, from, { note }) {
    this.seen = note;
    console.log(text);
    throw new Failure(note);
  }
}
export const scenario = design({ user: Client.with({ call: ({ shop }) => shop.Go({ note: sent }) }), shop: Shop });
export const always = { unseen: ({ parts }) => parts.shop.seen ? text : undefined };
END
  reports 1 run design.js --trace report.jsonl
  reports 1 run design.js --json
  reports 1 run design.js design.js --junit report.xml
  reports 1 verify design.js --runs 20 --threads 1 --markdown report.md --junit report.xml --out report.json
  reports 1 verify design.js --runs 20 --threads 1 --json
  reports 1 check design.js --threads 1
  reports 1 sweep design.js --count 2 --ignore-model --threads 1 --out report.jsonl
  reports 0 draw design.js --what sequence -o report.md
  reports 0 draw design.js --what sequence -o report.svg
done

# On a terminal, the only escape sequences are Netsplit's own colours.
if script -qec true /dev/null >/dev/null 2>&1 </dev/null; then # util-linux's syntax
  script -qec "TERM=xterm NO_COLOR= '$netsplit' run design.js" /dev/null </dev/null >terminal
  grep -aq $'\e\\[0m' terminal || fail "a terminal gets no colours"
  LC_ALL=C sed -e $'s/\e\\[[0-9;]*m//g' -e $'s/\r$//' terminal >out
  is_printable out "a terminal, with \"$text\""
else
  skip "colours on a terminal: there is no script command of util-linux"
fi

exit "$((failures > 0))"
