#!/bin/sh
# Queries a module's program for its steps. Only the program knows them all, including a reader's own steps.
#
# Usage:  steps.sh default MODULE               prints the default step, if the program has steps
#         steps.sh rejects MODULE OPTION...     prints something, if the default step rejects the options or their values
#         steps.sh check MODULE STEP            fails, and lists the steps, if the program rejects STEP
#         steps.sh disk MODULE NODES OPTION...  fails, and lists the steps with a disk, if the options select a step without one
action=$1 module=$2 program=$2/target/$2.jar saved=$2/target/steps.txt input=/dev/null
shift 2

# Only core's launcher is known to reply. Any other program may never exit, so it is not started.
[ -x "$program" ] && grep -Erqs '^[^/*]*glomers\.core\.runtime\.(Nodes|\*)' "$module/src/main" || exit 0
[ "$action" = check ] || [ "$action" = disk ] || grep -Erqs '^[^/*]*(runtime\.Step|Step[.(])' "$module/src/main" || exit 0

# Adds an unknown option, and prints the error about the first wrong argument. After an error, unlike after --help, the launcher
# also ends a reader's own threads. If the program blocks before that, its JVM exits after 12 s.
time_limit='-XX:SelfDestructTimer=0.2 -XX:+UnlockDiagnosticVMOptions -XX:GuaranteedSafepointInterval=1000'
first_error() {
  { sleep 3 > /dev/null 2>&1 && echo "Waiting up to 12 s for $program to reply."; } >&2 &
  GLOMERS_JVM_OPTIONS="${GLOMERS_JVM_OPTIONS-} $time_limit" "$program" "$@" --probe 2>&1 < "$input" | grep -aE '^unknown |self-destruct'
  kill $! 2> /dev/null
}
accepts() {
  first_error "$@" | grep -q '^unknown option --probe;'
}
[ -n "$(find "$saved" -newer "$program" -size +1c 2> /dev/null)" ] || printf '%s\n' "$(first_error --step '?')" > "$saved"
steps=$(sed -n 's/^unknown step .*; known: //p' "$saved")

case $action in
  default) echo "${steps##* }" ;;
  rejects)
    [ -n "$steps" ] || exit 0
    error=$(first_error "$@")
    # An error about a value can have any wording. The options caused it if the query succeeds without them.
    [ -n "$error" ] || ! accepts || error='wrong value'
    echo "$error" | grep -v '^unknown option --probe;'
    ;;
  check)
    case $(grep -q '^unknown ' "$saved" && first_error --step "$1") in
      'unknown step '*) printf '%s\n' "$module has no step '$1'. Set STEP to one of:" "  $steps" >&2 && exit 2 ;;
      'unknown option --step;'*) echo "$module has only one solution. Leave out STEP." >&2 && exit 2 ;;
    esac
    ;;
  disk)
    grep -q '^unknown ' "$saved" || exit 0
    scratch=$module/target/probe
    mkdir -p "$scratch" && trap 'rm -rf "$scratch"' EXIT
    # A step may use its disk only in a cluster of some size, so this query sends the scenario's init. The launcher rejects an
    # option without a value before it reads any input, so this query passes --probe twice, as an option and as its value.
    # first_error appends the second --probe.
    ids=$(awk -v count="$1" 'BEGIN { for (i = 1; i < count + 0; i++) printf ",\"n%d\"", i }')
    shift
    input=$scratch/init.json
    echo '{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"'"$ids"']}}' > "$input"
    first_error "$@" --data "$scratch" --probe | grep -q '^unknown option --data;' || exit 0
    with_disk=
    for step in $(echo "$steps" | tr -d ,); do
      if accepts --step "$step" --data "$scratch" --probe; then with_disk=${with_disk:+$with_disk or }$step; fi
    done
    echo "This solution of $module has no disk. Leave out DISK${with_disk:+, or set STEP to $with_disk}." >&2
    exit 2
    ;;
esac
