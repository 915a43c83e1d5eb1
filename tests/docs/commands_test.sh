#!/usr/bin/env bash
# Runs the netsplit commands that the manual shows, and compares their output with the page.
#   commands_test.sh PROGRAM [PAGE...]
#
# Each page runs in its own empty folder, from top to bottom:
#   - A command is a line "$ netsplit ..." in a console block, or "netsplit ..." in an sh block.
#     It must exit with 0, or with N if its comment says "exit status N".
#   - The other lines of a console block must appear in the output, in that order. "…" matches any
#     text, and differences in spacing and in elapsed time are ignored.
#   - The argument '#v1.…' stands for the first share link that the previous command printed.
#   - A block after <!-- file: NAME --> is saved as NAME, and a diff block after
#     <!-- edit: NAME --> is applied to NAME. A file that starts with #! is made executable.
netsplit=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
root=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/prelude.sh
. "$root/tests/cli/prelude.sh"
shift
if [ $# = 0 ]; then
  set -- "$root"/docs/{learn,teach,designs,tutorial,stuck,verify,checking,counterexamples,searching,judging}.md
  (cd "$work" && "$netsplit" test -w echo --node-count 1 --time-limit 0.1 --bin "$root/tests/maelstrom/node.py" >out 2>err)
  if command -v python3 >/dev/null && ! grep -qE 'ptrace is not permitted|restricts ptrace|needs Linux' "$work/err"; then
    set -- "$@" "$root/docs/programs.md"
  else
    skip 'the commands of docs/programs.md, which need Python and virtual time'
  fi
fi

normalize() { sed -E 's/ +/ /g; s/^ //; s/ $//; s/, in [0-9.]+ m?s;/, in TIME;/; s/^Took .*/Took TIME/'; }

run_command() {
  local command=$1 wanted=0 link word words=()
  [[ $command =~ \ \#\ .*exit\ status\ ([0-9]) ]] && wanted=${BASH_REMATCH[1]}
  link=$(grep -o '#v1\.[A-Za-z0-9_-]*' "$work/out" | head -1)
  while IFS= read -r word; do
    [ "$word" = '#v1.…' ] && word=$link
    words+=("$word")
  done < <(xargs printf '%s\n' <<<"${command%% \# *}")
  expect "$wanted" "${words[@]:1}"
  normalize <"$work/out" >"$work/unmatched"
  commands=$((commands + 1))
}

# Finds the line in the output, after the previous match.
match_line() {
  local pattern found
  pattern=$(normalize <<<"$1" | sed 's/[.[\*^$]/\\&/g; s/…/.*/g')
  [ -z "$pattern" ] || [ "$pattern" = '.*' ] && return
  if found=$(grep -nx -m1 -e "$pattern" "$work/unmatched"); then
    tail -n "+$((${found%%:*} + 1))" "$work/unmatched" >"$work/rest"
    mv "$work/rest" "$work/unmatched"
  else
    fail "$page:$number shows a line that is not printed, or is out of order: $1"
  fi
}

apply_diff() {
  local file=$1 diff=$2 text old new
  text=$(<"$file")
  old=$(sed -n 's/^[- ]//p' <<<"$diff")
  new=$(sed -n 's/^[+ ]//p' <<<"$diff")
  if [[ $text == *"$old"* ]]; then
    printf '%s\n' "${text%%"$old"*}$new${text#*"$old"}" >"$file"
  else
    fail "$page:$number: the diff does not apply to $file"
  fi
}

# Reads the page from standard input.
test_page() {
  local line language='' action='' file='' block='' number=0 commands=0
  local marker='^<!-- (file|edit): ([^ /]+) -->$'
  while IFS= read -r line; do
    number=$((number + 1))
    if [ -z "$language" ]; then
      [[ $line =~ $marker ]] && action=${BASH_REMATCH[1]} file=${BASH_REMATCH[2]}
      [[ $line == '```'* ]] && language=${line:3} language=${language:-text} block=''
    elif [ "$line" = '```' ]; then
      [ "$action" = file ] && printf '%s' "$block" >"$file"
      [ "$action" = file ] && [[ $block == '#!'* ]] && chmod +x "$file"
      [ "$action" = edit ] && apply_diff "$file" "$block"
      language='' action=''
    else
      case $language:$line in
        'console:$ netsplit '* | 'sh:netsplit '*) run_command "${line#\$ }" ;;
        console:*) match_line "$line" ;;
        *) block+=$line$'\n' ;;
      esac
    fi
  done
  [ "$commands" -gt 0 ] || fail "$page shows no command"
  echo "$page: $commands commands"
}

start=$PWD
for page in "$@"; do
  [[ $page == /* ]] || page=$start/$page
  cd "$(mktemp -d "$work/page.XXXXXX")" || exit 1
  : >"$work/out"
  : >"$work/err"
  : >"$work/unmatched"
  test_page <"$page" || exit 1
done

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
