#!/bin/sh
# Usage: describe-step.sh MODULE STEP SIMPLER
#
# Reads the table of steps in a module's lesson, and prints which step runs, where its source is, and which simpler step
# also passes. An empty STEP means the default, which is the table's last row. SIMPLER may be empty too.

awk -v module="$1" -v step="$2" -v simpler="$3" '
/^\| step \|/ { in_table = 1 }
/^$/ { in_table = 0 }

# A row starts with: | [`name`](source) |
in_table && /^\| \[`/ {
  split($0, fields, /[`()]/)
  last = fields[2]
  source[last] = module "/" fields[4]
  position[last] = ++count
}

END {
  if (step == "") {
    step = last
  }
  if (step == "") {
    print "the source is in " module "/src/main/java"
  } else if (!(step in source)) {
    print "step " step
  } else if (simpler != "" && position[simpler] < position[step]) {
    print "step " step ", in " source[step] "; the simpler STEP=" simpler " also passes"
  } else {
    print "step " step ", in " source[step]
  }
}
' "$1/README.md"
