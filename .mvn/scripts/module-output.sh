#!/bin/sh
# Lets Maven compile a module from empty output, unless it is up to date.
#
# Usage:  module-output.sh discard VERSION IS_STRICT    in the workspace's root, before the build
#         module-output.sh record VERSION               in a module, after it has been compiled
# shellcheck shell=dash disable=SC2086 source=/dev/null
. "${0%/*}/checksums.sh"
action=$1 version=$2

visit_module() {
  local out=target
  [ -d src ] || return 0
  case $PWD in */maelstrom-bench/cli) out=../target ;; esac
  visit $out/main.cksum src/main "$out/classes $out/*-$version.jar" "$out/generated-sources $out/maven-status/*/compile $out/*-markers"
  visit $out/test.cksum src/test "$out/test-classes $out/*-$version-tests.jar" "$out/generated-test-sources $out/maven-status/*/testCompile"
}

visit() {
  local record="$1" sources="pom.xml ../pom.xml ../../pom.xml $2" outputs="$3" intermediates="$4"
  local start="$record.start" # the name is fixed, because the two actions are separate processes
  if [ $action = record ]; then
    end_build "$start" "$record" "$sources" "$outputs"
    return
  fi
  if $hides_warnings || ! is_up_to_date "$record" "$sources" "$outputs"; then
    rm -rf $outputs $intermediates $record
  fi
  begin_build "$start" "$sources"
}

if [ $action = record ]; then visit_module; exit; fi
# A strict build must compile the output of any other build again, to see the warnings.
if [ "$3" = true ] && [ ! -e target/strict ]; then hides_warnings=true; else hides_warnings=false; fi
for module in $(sed -n 's,.*<module>\(.*\)</module>.*,\1,p' pom.xml) maelstrom-bench/*; do
  [ ! -f $module/pom.xml ] || (cd ./$module && visit_module)
done
if [ "$3" = true ]; then mkdir -p target && touch target/strict; else rm -f target/strict; fi
