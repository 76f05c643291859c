#!/bin/sh
# Points a symbolic link at a JDK 25 or later, which gives the POM a fixed path to it. Says how to install one if there is none.
#
# Usage:  link-jdk.sh LINK
link=$1
jdk=
# shellcheck source=/dev/null
. "${0%/*}/need-jdk.sh"

# JAVA_HOME may be a relative path, or the link itself.
jdk=$(CDPATH='' cd "$jdk" && pwd -P) || exit
if [ "$(readlink "$link")" != "$jdk" ]; then
  mkdir -p "${link%/*}" && ln -sfn "$jdk" "$link"
fi
