# What is installed and packaged of the build in which the program stands.   packages_test.sh PROGRAM
build=$(dirname "$1")
. "$(dirname "$0")/../cli/prelude.sh"

for package in netsplit netsplit-desktop; do
  DESTDIR=$work/$package cmake --install "$build" --component $package --prefix /usr >"$work/out" 2>"$work/err" ||
    fail "$package is installed"
  [ "$(ls "$work/$package/usr/bin")" = $package ] || fail "$package has its program alone"
  [ -s "$work/$package/usr/share/doc/$package/copyright" ] || fail "$package has a copyright file"
done
for file in bash-completion/completions/netsplit zsh/vendor-completions/_netsplit fish/vendor_completions.d/netsplit.fish; do
  grep -q sweep "$work/netsplit/usr/share/$file" || fail "$file completes"
done
gzip -dc "$work"/*/usr/share/man/man1/*.gz >"$work/out"
prints '.SH NETSPLIT SWEEP'
prints '\-\-junit'
prints '\fB\-\-screenshot FILE\fR'

# A server needs no window system and no fonts.
ldd "$work/netsplit/usr/bin/netsplit" >"$work/out"
! grep -Eq 'GL|glfw|X11|pango|fontconfig' "$work/out" || fail "netsplit is linked with what only a window needs"

# The packages name who made them, or nobody.
printf 'include("%s/packaging/contact.cmake")\nnetsplit_contact(who)\nmessage("[${who}]")\n' "$PWD" >"$work/who.cmake"
who() { (cd "$work" && env -i PATH="$PATH" HOME="$work" GIT_CONFIG_NOSYSTEM=1 "$@" cmake -P who.cmake >out 2>&1); }
who
prints '[]'
printf '[user]\nname = Ann\nemail = ann@example.org\n' >"$work/.gitconfig"
who
prints '[Ann <ann@example.org>]'
who DEBEMAIL='Ben B <ben@example.org>'
prints '[Ben B <ben@example.org>]'
who DEBEMAIL=cy@example.org DEBFULLNAME=Cy
prints '[Cy <cy@example.org>]'

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
