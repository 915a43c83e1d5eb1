#!/usr/bin/env bash
# netsplit grade reads a class as forms and spreadsheets save it.   class_files_test.sh PROGRAM
# shellcheck disable=SC2034  # the prelude uses it
netsplit=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
root=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/prelude.sh
. "$root/tests/cli/prelude.sh"
cd "$work" || exit 1

# The solution of break-double-charge that docs/teach.md shows.
link='https://example.org/#v1.iMNNgYOalwRsOgAdll-alJOqCzSsKJ2AqUbQ8hCRuSGtOER9DC1OUQqFxFxI_WVqUAtPAOZGpmCTIJWuSW1sbS0A'

# grades FILE NAMES: the file has exactly these students, separated by "|", and whether each passes.
grades() {
  "$netsplit" grade break-double-charge "$1" --csv - >"$work/out" 2>"$work/err"
  local found
  found=$(tail -n +2 "$work/out" | grep -E '^[^,]*,(yes|no),' | cut -d, -f1,2 | paste -s -d '|' -)
  [ "$found" = "$2" ] || fail "$1 has the students $found, expected $2"
}
# table NAMES LINE…
table() {
  printf '%s\r\n' "${@:2}" >class.csv
  grades class.csv "$1"
}

# Google Forms, Microsoft Forms and Moodle.
table 'Dupont Zoé,yes|Martin Léo,yes' 'Horodateur;Nom;Prénom;Lien' \
  "08/01/2027 10:00;Dupont;Zoé;$link" "08/01/2027 10:01;Martin;Léo;$link"
grep -q 'source,Horodateur,Nom,Prénom' "$work/out" || fail "the table's columns were not kept"
table '山田,yes|佐藤,no' '"タイムスタンプ","氏名","リンク"' \
  "\"2027/01/08 10:00:00 午前 GMT+9\",\"山田\",\"$link\"" '"2027/01/08 10:01:00 午前 GMT+9","佐藤",""'
table 'Ann,yes|Bob,yes' 'ID,Start time,Email,Name,Your name,Topics,Answer' \
  "1,1/8/27 10:00:00,anonymous,,Ann,a;b;,$link" "2,1/8/27 10:01:00,anonymous,,Bob,a;c;,$link"
table 'Ruiz Ana,yes|Gil Eva,yes|Paz Leo,no' 'Apellidos,Nombre,Estado,Comenzado el,"Calificación/10,00",Respuesta 1' \
  "Ruiz,Ana,Finalizado,8 de enero de 2027 10:00,\"10,00\",\"$link [1]" '' 'Links:' "[1] $link\"" \
  "Gil,Eva,Finalizado,8 de enero de 2027 10:01,\"10,00\",$link" 'Paz,Leo,Finalizado,8 de enero de 2027 10:02,"0,00",-'
table 'Ana Red,yes|Eva Red,yes|Leo Blue,no' 'Nombre,Team name,Enlace' "Ana,Red,$link" "Eva,Red,$link" 'Leo,Blue,'

# Titles, and headings that no column of numbers gives away.
table 'Иван,yes' 'Имя,Ссылка' "Иван,$link"
notes 'row 1 is the heading, and is not graded: "Имя", "Ссылка"'
table 'Ann,yes' 'Table 1' 'Kurs;Systeme' '' 'Ime;Veza' "Ann;$link"
notes 'row 2 is above the heading, and is not graded: "Kurs", "Systeme"'
table 'Ann,yes' 'Qui;Lien (avant le 15/01/2027)' "Ann;$link"
table 'Ann,yes|Bob,yes' 'sep=|' 'Wer|Was' "Ann|$link" 'Wer|Was' "Bob|$link"

# Without a heading, a first student without a link is still a student.
for answer in '' - 'none yet' https://example.org/; do
  table 'Ann,no|Bob,yes' "Ann,$answer" "Bob,$link"
done
table 'Student Ann,no|Bob,yes' '08/01/2027 10:00,Student Ann,No link' "08/01/2027 10:01,Bob,$link"
table 'Ann,no|Bob,yes|Cy,no' 'Ann,Ill' "Bob,$link" 'Cy,Ill'

# Excel's "Unicode Text" is UTF-16 with tabs, in a file named .txt. A student's message is no table.
as_utf16() { node -e 'process.stdout.write(Buffer.from(process.argv[1], "utf16le"))' "$1"; }
sheet=$'Nom\tLien\r\n'"Zoé"$'\t'"$link"$'\r\n'"Léo"$'\t'"$link"$'\r\n'
as_utf16 $'\xef\xbb\xbf'"$sheet" >unicode.txt
grades unicode.txt 'Zoé,yes|Léo,yes'
printf '%s\n' 'Hello,' "my solution, $link" 'Thanks, Ann' >message.txt
grades message.txt 'message.txt,yes'

as_utf16 "$sheet" >unmarked.csv
expect 2 grade break-double-charge unmarked.csv
notes 'UTF-16 without a byte-order mark'
printf 'name;link\n\xc8\xe2\xe0\xed;%s\n' "$link" >cp1251.csv
expect 2 grade break-double-charge cp1251.csv
notes 'cp1251.csv: the file is not UTF-8 (line 2 has an invalid byte)'
notes '"CSV UTF-8" in Excel'
touch class.numbers
expect 2 grade break-double-charge class.numbers
notes 'expected CSV'

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
