#!/usr/bin/env bash
# Every relative link in the manual leads to a file and, if it has an anchor, to a heading of that
# file. Every page of the manual that a source file names exists.
cd "$(dirname "$0")/../.." || exit 1
failures=0
links=0

fail() {
  echo "FAILED: $1"
  failures=$((failures + 1))
}

outside_code() { awk '/^ *```/ { inside = !inside; next } !inside' "$1"; }

# The anchors that GitHub gives to the page's headings.
anchors() { outside_code "$1" | sed -n 's/^#\{1,\} //p' | tr '[:upper:]' '[:lower:]' | tr -cd 'a-z0-9 _\n-' | tr ' ' -; }

# check WHERE FILE[#ANCHOR]
check() {
  local file=${2%%#*}
  links=$((links + 1))
  if [ ! -e "$file" ]; then
    fail "$1 refers to $file, which does not exist"
  elif [[ $2 == *.md#* ]] && ! grep -qxF -- "${2#*#}" <(anchors "$file"); then
    fail "$1 refers to $2, but that page has no such heading"
  fi
}

for page in README.md CONTRIBUTING.md docs/*.md; do
  while IFS= read -r target; do
    [[ $target == \#* ]] && target=${page##*/}$target
    check "$page" "$(dirname "$page")/$target"
  done < <(outside_code "$page" | grep -oE '\]\([^):]+\)' | sed 's/^](//; s/)$//' | sort -u)
done
while IFS=: read -r source target; do
  check "$source" "$target"
done < <(grep -roIE --exclude-dir=node_modules 'docs/[a-z-]+\.md(#[a-z-]+)?' cli cmake core packaging tests ui web dev | sort -u)

[ "$links" -gt 100 ] || fail "only $links links were found"
[ "$failures" = 0 ]
