#!/bin/sh
# Builds programs until all are up to date. A PROGRAM is a module's folder, `bench`, or `all` for the complete build, which alone
# trains the bench's ahead-of-time cache. build.mk provides the constants MODULES, BENCH, CORE_SOURCES, BENCH_SOURCES, OWN_SOURCES
# and MVN.
#
# Usage, in the repository's root:  build.sh PROGRAM...
# shellcheck shell=dash source=/dev/null
. .mvn/scripts/build-lock.sh
. .mvn/scripts/checksums.sh

record_of() {
  local program="$1"
  echo "target/built-$program"
}

jar_of() {
  local program="$1"
  case $program in
    all | bench) echo "$BENCH" ;;
    *) echo "$program/target/$program.jar" ;;
  esac
}

sources_of() {
  local program="$1"
  case $program in
    all) echo "$CORE_SOURCES $BENCH_SOURCES $OWN_SOURCES" ;;
    bench) echo "$CORE_SOURCES $BENCH_SOURCES" ;;
    *)
      if is_own_module "$program"; then
        echo "$CORE_SOURCES */pom.xml */src/main" # it may depend on any other module
      else
        echo "$CORE_SOURCES $program/pom.xml $program/src/main"
      fi
      ;;
  esac
}

# Succeeds for a module that a reader has added.
is_own_module() {
  local program="$1"
  case " all bench $MODULES " in
    *" $program "*) return 1 ;;
    *) return 0 ;;
  esac
}

outputs_of() {
  local program="$1"
  case $program in
    all) echo "$BENCH ${BENCH%.jar}.aot" ;;
    *) jar_of "$program" ;;
  esac
}

are_built() {
  local program
  for program in "$@"; do
    [ -x "$(jar_of "$program")" ] || return 1
    is_up_to_date "$(record_of "$program")" "$(sources_of "$program")" "$(outputs_of "$program")" || return 1
  done
}

# Runs Maven with the remaining arguments, and records the checksums of the PROGRAMS that it produces. Exits if Maven fails.
package() {
  local programs="$1" program starts
  shift
  # The lock does not exclude every other build. With a shared start file, this build could record sources that it has never read.
  mkdir -p target && starts=$(mktemp -d target/build-start.XXXXXXXX) || exit
  for program in $programs; do
    rm -f "$(record_of "$program")"
    begin_build "$starts/$program" "$(sources_of "$program")"
  done
  if ! $MVN package "$@" 2>&1 | sh .mvn/scripts/maven-progress.sh; then
    rm -rf "$starts"
    exit 1
  fi
  for program in $programs; do
    end_build "$starts/$program" "$(record_of "$program")" "$(sources_of "$program")" "$(outputs_of "$program")"
  done
  rm -rf "$starts"
}

announce() {
  local text="$1"
  echo "$text" | sh .mvn/scripts/wrap-prose.sh
}

build() {
  local program="$1"
  case $program in
    all)
      announce 'Building all programs. This takes about a minute, or up to three minutes the first time.'
      package "all bench $MODULES" -DskipTests
      ;;
    bench)
      announce 'Building the bench. This takes about 30 seconds, or up to two minutes the first time.'
      package bench -Dmaven.test.skip --also-make --projects maelstrom-bench/cli
      ;;
    *)
      announce "Building $program."
      package "$program" -Dmaven.test.skip --also-make --projects "$program"
      ;;
  esac
  if [ ! -x "$(jar_of "$program")" ]; then
    echo "Maven built no executable $(jar_of "$program")." >&2
    if is_own_module "$program"; then
      echo "The POM needs its folder's name as its artifactId, and the plugins of echo/pom.xml." >&2
    fi
    exit 1
  fi
}

# This check needs no lock, because a jar that another build is rewriting does not have the checksum in its record.
are_built "$@" && exit 0
acquire_build_lock
# A file that is saved during one build can outdate any program, so each round ends with a check of all programs.
for _ in 1 2 3; do
  for program in "$@"; do
    are_built "$program" || build "$program"
  done
  are_built "$@" && exit 0
done
echo "The sources changed during each of three builds. Stop whatever writes them, and try again." >&2
exit 1
