# Decides whether a build is up to date. `sources` and `outputs` list its paths, and the file `record` holds their checksums.
# shellcheck shell=sh disable=SC2016,SC2086,SC2154

on_files() {
  paths=$1 && shift
  # Editors, Finder and Python create files of their own.
  find -L $paths -type f ! -name '.*.sw?' ! -name '*[~#]' ! -name .DS_Store ! -name '*.pyc' -exec "$@" {} + 2> /dev/null
}

checksum() { on_files "$1" cksum | LC_ALL=C sort | cksum; }
is_up_to_date() { [ -s "$record" ] && [ "$(checksum "$sources" && checksum "$outputs")" = "$(cat "$record")" ]; }
begin_build() { mkdir -p "${record%/*}" && checksum "$sources" > "$record.start"; }

# Checksums miss an edit that was undone. The record stays empty if a source's status change time lies between the start and now.
end_build() {
  [ -f "$record.start" ] && : > "$record" || return 0
  next_older='LC_ALL=C QUOTING_STYLE=literal ls -Lct "$@" | grep -A 1 -Fx "$1"'
  on_files "$sources" sh -c "$next_older" sh "./$record" "./$record.start" | grep -qvF "./$record" ||
    { cat "$record.start" && checksum "$outputs"; } > "$record"
}
