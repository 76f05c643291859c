# Decides whether a build is up to date. `sources` and `outputs` list its paths, and the file `record` holds their checksums.
# shellcheck shell=sh disable=SC2016,SC2086,SC2154

on_files() {
  paths=$1 && shift
  # Editors, Finder and Python create files of their own.
  find -L $paths -type f ! -name '.*.sw?' ! -name '*[~#]' ! -name .DS_Store ! -name '*.pyc' -exec "$@" {} + 2> /dev/null
}

checksum() { on_files "$1" cksum | LC_ALL=C sort | cksum; }
is_up_to_date() { [ -f "$record" ] && [ "$(checksum "$sources" && checksum "$outputs")" = "$(cat "$record")" ]; }
begin_build() { mkdir -p "${record%/*}" && checksum "$sources" > "$record.start"; }

# Checksums miss an edit that was undone, so nothing is recorded if a source has a later status change time than the start.
end_build() {
  newest=$(on_files "$sources" sh -c 'LC_ALL=C ls -Lct "$@" | head -n 1' sh "./$record.start" | sort -u)
  if [ "$newest" = "./$record.start" ]; then cat "$record.start" && checksum "$outputs"; fi > "$record"
}
