#!/bin/sh
# Fails, and says what to do, if there is no JDK 25 or newer on this machine.
. "${0%/*}/../../maelstrom-core/src/main/packaging/find-jdk.sh"
find_jdk javac || {
  ask_for_jdk "The build"
  exit 1
}
