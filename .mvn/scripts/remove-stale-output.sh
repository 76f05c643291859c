#!/bin/sh
# Deletes the modules' compiled classes and copied resources if a source file has disappeared or a POM has changed since
# the last build, and those of one module if its sources have changed. Maven would otherwise keep the old files, and put
# them into the jars. Run it in the workspace's root.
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

# Usage: has_changed SOURCES IGNORED_SUBFOLDER
# Maven misses a source that is older than its class, such as a restored backup, or a file that was saved while javac ran.
# Their status change time (ctime) is later than the start of the last build. Maven compares resources by their content.
has_changed() {
  [ -n "$(find -L "$1" \( -path "$1/$2" -o -path "$1/main/resources" -o -path "$1/test/resources" \) -prune \
    -o -cnewer "$inputs" -print 2> /dev/null)" ]
}

removed=$(comm -23 "$inputs" "$inputs.new" 2> /dev/null) || removed=unknown
for output in ./*/target maelstrom-*/*/target; do
  [ -f "${output%target}pom.xml" ] || continue
  sources=${output%target}src
  [ "$output" != ./maelstrom-bench/target ] || sources=maelstrom-bench/cli/src # cli builds into its parent's folder
  if [ -n "$removed" ] || has_changed "$sources" test; then
    rm -rf "$output/classes" "$output/test-classes" "$output"/generated-*sources "$output/maven-status" \
      "$output/dependency-maven-plugin-markers"
  elif has_changed "$sources" main; then
    rm -rf "$output/test-classes"
  fi
  [ -z "$removed" ] || [ "$removed" = "$lenient" ] || rm -rf "$output/site"
done
mv "$inputs.new" "$inputs"
