#!/bin/sh
# Asks a module's program about its steps. Only the program knows them all, including former names and a reader's own steps.
#
# Usage:  steps.sh default MODULE       prints the default step; nothing if the program has no steps, or is not built
#         steps.sh check MODULE STEP    fails, and lists the steps, if the program rejects STEP
program=$2/target/$2.jar
usage_status=2

# A reader's own program may ignore --help, and would then wait for messages from the terminal.
exec < /dev/null

# The help lists the steps, separated by commas, below the line that introduces --step.
list_steps() {
  "$program" --help 2> /dev/null | sed -n '/^Select a step/{n;s/^ *//p;}'
}

if [ "$1" = default ]; then
  list_steps | sed 's/.* //'
  exit
fi

"$program" --step "$3" --help > /dev/null 2>&1
[ $? = $usage_status ] || exit 0
steps=$(list_steps)
if [ -n "$steps" ]; then
  printf '%s\n' "$2 has no step '$3'. Set STEP to one of:" "  $steps" >&2
else
  echo "$2 has only one solution. Leave out STEP." >&2
fi
exit $usage_status
