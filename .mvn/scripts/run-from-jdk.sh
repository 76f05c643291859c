#!/bin/sh
# Runs a program of a JDK 25 or later. Says how to install one if there is none.
#
# Usage:  run-from-jdk.sh PROGRAM [ARGUMENT...]
program=$1
shift
jdk=
# shellcheck source=/dev/null
. "${0%/*}/../../maelstrom-core/src/main/packaging/find-jdk.sh"

if ! find_jdk javac; then
  # Maven appends this advice to a long line of its own.
  echo >&2
  ask_for_jdk "The build"
  exit 1
fi
exec "$jdk/bin/$program" "$@"
