#!/bin/sh
# Filters Maven's output down to its errors and the compiler's warnings. On a terminal, one more line shows the module that is
# being built, and is erased before any other output. Fails unless the build succeeded.
#
# Usage:  mvn --batch-mode … 2>&1 | maven-progress.sh
is_terminal=false
if [ -t 1 ] && [ "${TERM-}" != dumb ]; then
  is_terminal=true
fi

# Replaces the progress line. Without a text, only erases it.
show_progress() {
  if $is_terminal; then
    printf '\r\033[K%s' "${1-}"
  fi
}
trap 'show_progress; exit 130' INT

status=1
started=0
is_muted=false
while IFS= read -r line; do
  case $line in
    '[INFO] Building '*']')
      # Maven's own numbers are out of order in a parallel build.
      started=$((started + 1))
      total=${line##*/}
      name=${line#* Building }
      show_progress "  [$started/$total ${name%% [0-9]*.[0-9]*}"
      ;;
    *'BUILD SUCCESS') status=0 ;;
    # Maven repeats the compiler's errors after its verdict.
    '[ERROR] COMPILATION ERROR'*) is_muted=true ;;
    *'BUILD FAILURE') is_muted=false ;;
    # Only advice on Maven's own flags follows.
    '[ERROR] To see the full stack trace'*) is_muted=true ;;
    '[ERROR] ' | '[ERROR] -> [Help '*) ;;
    '[ERROR]'* | '[WARNING]'*.java:* | [![]*)
      if ! $is_muted; then
        show_progress
        printf '%s\n' "$line" >&2
      fi
      ;;
  esac
done
show_progress
exit $status
