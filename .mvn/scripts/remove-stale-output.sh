#!/bin/sh
# Deletes the modules' compiled classes and copied resources if a source file has disappeared or a POM has changed since
# the last build. Maven would otherwise keep the old files, and put them into the jars. Run it in the workspace's root.
#
# Usage:  remove-stale-output.sh [true]        true means that this build fails on a compiler warning
set -eu
export LC_ALL=C

inputs=target/build-inputs.txt
mkdir -p target
for pom in pom.xml ./*/pom.xml maelstrom-*/*/pom.xml; do
  [ "$pom" != ./practice/pom.xml ] || continue
  cksum "$pom"
  sources=${pom%pom.xml}src
  # Editors and Python create and delete files of their own.
  [ ! -d "$sources" ] || find "$sources" -type f ! -name '.*.sw?' ! -name '*~' ! -name '*.pyc'
done > "$inputs.new"
# A strict build lacks this line. It therefore compiles the output of any other build again, and sees the warnings.
lenient='warnings are allowed'
[ "${1-}" = true ] || echo "$lenient" >> "$inputs.new"
sort -o "$inputs.new" "$inputs.new"

removed=$(comm -23 "$inputs" "$inputs.new" 2> /dev/null) || removed=unknown
if [ -n "$removed" ]; then
  for output in ./*/target maelstrom-*/*/target; do
    [ -f "${output%target}pom.xml" ] || continue
    rm -rf "$output/classes" "$output/test-classes" "$output"/generated-*sources "$output/maven-status" \
      "$output/dependency-maven-plugin-markers"
    [ "$removed" = "$lenient" ] || rm -rf "$output/site"
  done
fi
mv "$inputs.new" "$inputs"
