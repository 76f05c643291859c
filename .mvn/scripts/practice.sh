#!/bin/sh
# Copies each module's starter to ./practice, which Git ignores, and makes that folder a Maven project for an IDE. An existing file
# is the reader's work, and is kept.
#
# Usage, in the repository's root:  practice.sh CHALLENGE:MODULE...
set -eu

exists() {
  [ -e "$1" ] || [ -L "$1" ]
}

mkdir -p practice
echo "The starters are in ./practice. These commands check them:"
previous=
for pair; do
  challenge=${pair%%:*}
  module=${pair#*:}
  # The challenges of a module share its starter.
  [ "$module" != "$previous" ] || continue
  previous=$module

  for starter in "$module"/starter/*.java; do
    copy=practice/${starter##*/}
    if exists "$copy"; then
      remark='  # your file was kept'
    else
      remark=
      cp "$starter" "$copy"
    fi
    printf '  make %-2s FILE=%s%s\n' "$challenge" "$copy" "$remark"
  done
done

exists practice/glomers || ln -s ../maelstrom-core/src/main/java/glomers practice/glomers
if [ ! -e practice/pom.xml ]; then
  jackson_version=$(sed -n 's,.*<jackson.version>\(.*\)<.*,\1,p' pom.xml)
  sed "s/JACKSON_VERSION/$jackson_version/" maelstrom-core/src/main/packaging/practice-pom.xml > practice/pom.xml
fi
echo "For completion and core's sources, open the folder practice in your IDE."
