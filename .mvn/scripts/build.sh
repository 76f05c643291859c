#!/bin/sh
# Builds programs until all are up to date. A PROGRAM is one of the MODULES, `bench`, or `all` for the complete build, which alone
# trains the bench's ahead-of-time cache. build.mk provides the variables.
#
# Usage, in the repository's root:  build.sh PROGRAM...
# shellcheck disable=SC2034,SC2086,SC2153 source=/dev/null
. .mvn/scripts/checksums.sh
only='-Dmaven.test.skip --also-make --projects'

select_program() {
  record=target/built-$1 jar=$1/target/$1.jar sources="$CORE_SOURCES $1/pom.xml $1/src/main"
  case $1 in all | bench) jar=$BENCH sources="$CORE_SOURCES $BENCH_SOURCES" ;; esac
  if [ $1 = all ]; then outputs="$jar ${jar%.jar}.aot"; else outputs=$jar; fi
}

build() {
  results=$1 options="$only $1" text="Building $1."
  case $1 in
    all) results="all bench $MODULES" options=-DskipTests text='Building all programs. This takes about a minute, or up to three minutes the first time.' ;;
    bench) options="$only maelstrom-bench/cli" text='Building the bench. This takes about 30 seconds, or up to two minutes the first time.' ;;
  esac
  echo "$text" | eval "$WRAP_PROSE"
  for each in $results; do select_program $each && rm -f $record && begin_build; done
  eval "$MVN package $options" 2>&1 | sh .mvn/scripts/maven-progress.sh || exit
  for each in $results; do select_program $each && end_build; done
}

# A file that is saved during one build can outdate any program, so another round follows each round that has built something.
for round in 1 2 3 4; do
  is_done=true
  for program; do
    select_program $program && [ -x $jar ] && is_up_to_date && continue
    [ $round != 4 ] || { echo "The sources changed during each of three builds. Stop whatever writes them, and try again." >&2; exit 1; }
    is_done=false && build $program
  done
  if $is_done; then break; fi
done
