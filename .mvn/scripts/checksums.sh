# Decides whether a build is up to date. A successful build writes a record: a file with the checksums of its sources and outputs.
# SOURCES and OUTPUTS are lists of files, folders and patterns, separated by spaces.
# shellcheck shell=dash

# Runs a command with the files under PATHS as further arguments. A long list of files takes several runs.
run_on_files() {
  local paths="$1"
  shift
  # Editors, Finder and Python create files of their own.
  # shellcheck disable=SC2086 # the list must be split
  find -L $paths -type f ! -name '.*.sw?' ! -name '*[~#]' ! -name .DS_Store ! -name '*.pyc' -exec "$@" {} + 2> /dev/null
}

# Prints one checksum of the names and contents of all files under PATHS.
checksum() {
  local paths="$1"
  run_on_files "$paths" cksum | LC_ALL=C sort | cksum
}

is_up_to_date() {
  local record="$1" sources="$2" outputs="$3"
  [ -s "$record" ] && [ "$(checksum "$sources" && checksum "$outputs")" = "$(cat "$record")" ]
}

# Saves the checksum of the sources that the build is about to read in the file START, whose time marks the start of the build.
begin_build() {
  local start="$1" sources="$2"
  mkdir -p "${start%/*}"
  checksum "$sources" > "$start"
}

# Writes the record of a successful build. If a source was saved during the build, the record stays empty, so that the build is
# repeated. Checksums alone would miss an edit that the compiler has read, and that was then undone.
end_build() {
  local start="$1" record="$2" sources="$3" outputs="$4"
  [ -f "$start" ] || return 0
  : > "$record" # its time marks the end of the build
  if ! was_saved_between "./$start" "./$record" "$sources"; then
    { cat "$start" && checksum "$outputs"; } > "$record"
  fi
}

# Succeeds if a source was saved after the file START and before the file END. `find -cnewer` would be simpler, but BusyBox lacks it.
was_saved_between() {
  local start="$1" end="$2" sources="$3"
  list_newest_first "$sources" "$start" "$end" | has_line_between "$start" "$end"
}

# Succeeds if the input has a line between the lines ONE and OTHER. They may come in either order, because files with equal times are
# sorted by name. The pair occurs once for each run of `ls`.
has_line_between() {
  local one="$1" other="$2" line markers=0
  while IFS= read -r line; do
    if [ "$line" = "$one" ] || [ "$line" = "$other" ]; then
      markers=$((markers + 1))
    elif [ $((markers % 2)) = 1 ]; then
      return 0
    fi
  done
  return 1
}

# Lists the files under PATHS and the remaining arguments by their status change time, which even `cp -p` and `mv` update.
list_newest_first() (
  paths=$1
  shift
  export LC_ALL=C QUOTING_STYLE=literal
  run_on_files "$paths" ls -Lct "$@"
)
