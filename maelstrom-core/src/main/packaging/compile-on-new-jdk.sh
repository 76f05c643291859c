#!/bin/sh
# Compiles all modules in a second Maven that runs on JDK 25. A Maven on an older Java would start a cold javac twice for
# each module, which takes about three times the processor time.
#
# The profile older-java passes the first Maven's request in variables whose names start with BUILD_. Lists have the
# form [a, b].

case ${BUILD_GOALS:?} in
  *clean*)
    echo "Compiling each module separately, because clean would delete the classes. To save time, run clean on its own."
    exit
    ;;
esac

# shellcheck source=/dev/null
. "${0%/*}/find-jdk.sh"
find_jdk javac || exit
set -f # the lists below are split into words, which are not file patterns

items() {
  echo "${1#*\[}" | tr '],' '  '
}

# The first Maven builds the website, if the profile asks for it.
set -- --quiet --batch-mode -Dsite.phase=none "-Dmaven.repo.local=${BUILD_REPOSITORY:?}"
[ "${BUILD_OFFLINE:?}" = offline=false ] || set -- "$@" --offline
[ ! -f "${BUILD_SETTINGS:-}" ] || set -- "$@" --settings "$BUILD_SETTINGS"
[ ! -f "${BUILD_GLOBAL_SETTINGS:-}" ] || set -- "$@" --global-settings "$BUILD_GLOBAL_SETTINGS"
for profile in $(items "${BUILD_PROFILES:?}"); do
  [ "$profile" = older-java ] || set -- "$@" --activate-profiles "$profile"
done
for profile in $(items "${BUILD_INACTIVE_PROFILES:?}"); do
  set -- "$@" --activate-profiles "!$profile"
done
for project in $(items "${BUILD_PROJECTS:?}"); do
  set -- "$@" --also-make --projects "$project"
done
for project in $(items "${BUILD_EXCLUDED_PROJECTS:?}"); do
  set -- "$@" --projects "!$project"
done

# Properties can configure a proxy or skip the tests. Maven's launcher exports its command line.
for word in $(echo " ${MAVEN_CMD_LINE_ARGS:-}" | sed -E 's/ (-D|--define)[ =]/ -D/g'); do
  case $word in
    -Dmaven.repo.local=* | -Dsite.phase=* | -Dtest=*) ;;
    -D?* | -U | --update-snapshots | -N | --non-recursive) set -- "$@" "$word" ;;
  esac
done

phase=test-compile
[ "$BUILD_GOALS" != 'goals=[compile]' ] || phase=compile

echo "Maven runs on an older Java, so a second Maven compiles all modules with ${jdk:?}."
# A large young generation lets the syntax trees of a module die before they are copied.
JAVA_HOME=$jdk MAVEN_OPTS="-Xmn512m --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}" \
  "${BUILD_MAVEN_HOME:?}/bin/mvn" "$@" "$phase" ||
  echo "The second Maven failed. The first continues, and compiles each remaining module separately."
