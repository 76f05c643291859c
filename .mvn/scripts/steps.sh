#!/bin/sh
# Asks a module's program about its steps. Only the program knows them all, including former names and a reader's own steps.
#
# Usage:  steps.sh default MODULE [OPTION...]   prints the default step, if the program has one that accepts the options
#         steps.sh check MODULE STEP            fails, and lists the steps, if the program rejects STEP
action=$1 module=$2 program=$2/target/$2.jar
shift 2

# Only core's launcher is known to reply. Any other program may never exit, so it is not started.
main_class=$(grep -as -m 1 '^main_class=' "$program" | cut -d "'" -f 2 | tr . /)
grep -qs '^[^/*]*Nodes\.run(' "$module/src/main/java/$main_class.java" || exit 0

# Prints the error about the first wrong argument, which is at the latest --probe. After an error, unlike after --help, the launcher
# also ends a reader's own threads. If the program blocks before that, its JVM exits after 0.2 minutes.
time_limit='-XX:SelfDestructTimer=0.2 -XX:+UnlockDiagnosticVMOptions -XX:GuaranteedSafepointInterval=1000'
first_error() {
  GLOMERS_JVM_OPTIONS="${GLOMERS_JVM_OPTIONS-} $time_limit" "$program" "$@" --probe 2>&1 < /dev/null | grep -a '^unknown '
}
steps=$(first_error --step '?' | sed -n 's/^unknown step .*; known: //p')

if [ "$action" = check ]; then
  case $(first_error --step "$1") in
    'unknown step '*) printf '%s\n' "$module has no step '$1'. Set STEP to one of:" "  $steps" >&2 && exit 2 ;;
    'unknown option --step;'*) echo "$module has only one solution. Leave out STEP." >&2 && exit 2 ;;
  esac
elif [ -z "$steps" ] || [ $# = 0 ] || first_error "$@" | grep -q '^unknown option --probe;'; then
  echo "${steps##* }"
else
  echo "The default step of $module does not accept the scenario's options, so make leaves them out: $*" >&2
fi
