#!/bin/sh
# Deletes the modules' compiled classes and copied resources if a source file has disappeared or a POM has changed since
# the last build. Maven would otherwise keep the old files, and put them into the jars. Also deletes the classes of a module
# if its sources have changed, or if its build was interrupted. Run it in the workspace's root.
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

# Usage: has_changed_outside SOURCES SUBFOLDER
# Maven misses a source that is older than its class, such as a restored backup, or a file that was saved while javac ran.
# Their status change time (ctime) is later than the start of the last build. Maven compares resources by their content.
has_changed_outside() {
  [ -n "$(find -L "$1" \( -path "$1/$2" -o -path "$1/main/resources" -o -path "$1/test/resources" \) -prune \
    -o -cnewer "$inputs" -print 2> /dev/null)" ]
}

# Maven would reuse a class or a jar that an interrupted build has only begun to write.
may_be_incomplete() {
  [ -e target/interrupted ] && [ -n "$(find "$1" \( -name '*.class' -o -name '*.jar' \) -newer "$inputs")" ]
}

removed=$(comm -23 "$inputs" "$inputs.new" 2> /dev/null) || removed=unknown
for output in ./*/target maelstrom-*/*/target; do
  [ -f "${output%target}pom.xml" ] || continue
  sources=${output%target}src
  [ "$output" != ./maelstrom-bench/target ] || sources=maelstrom-bench/cli/src # cli builds into its parent's folder
  is_stale=false
  if [ -n "$removed" ] || may_be_incomplete "$output"; then is_stale=true; fi

  # A mere recompilation would keep the classes that Maven has not recorded, such as those of an IDE.
  if $is_stale || has_changed_outside "$sources" test; then
    rm -rf "$output/classes" "$output/generated-sources" "$output"/maven-status/*/compile "$output/dependency-maven-plugin-markers"
  fi
  if $is_stale || has_changed_outside "$sources" main; then
    rm -rf "$output/test-classes" "$output/generated-test-sources" "$output"/maven-status/*/testCompile
  fi
  [ -z "$removed" ] || [ "$removed" = "$lenient" ] || rm -rf "$output/site"
done
mv "$inputs.new" "$inputs"
rm -f target/interrupted
