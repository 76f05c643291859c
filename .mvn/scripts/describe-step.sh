#!/bin/sh
# Usage: describe-step.sh MODULE STEP SIMPLER
#
# Reads the table of steps in a module's lesson, and prints which step runs and where its source is. For the last step, it adds which
# simpler step also passes; a step in between may fail. STEP is empty if the step is unknown, or if the module has none.
# SIMPLER may be empty too.

# A reader's own module may have no lesson.
lesson=$1/README.md
[ -f "$lesson" ] || lesson=/dev/null

awk -v module="$1" -v step="$2" -v simpler="$3" '
# A row starts with: | [`name`](source) |
/^\| \[`/ {
  split($0, fields, /[`()]/)
  name = fields[2]
  source[name] = module "/" fields[4]
  last = name
}

END {
  if (step == "") {
    print "the source is in " module "/src/main/java"
  } else if (!(step in source)) {
    print "step " step
  } else if (simpler != "" && simpler != step && step == last) {
    print "step " step ", in " source[step] "; the simpler STEP=" simpler " also passes"
  } else {
    print "step " step ", in " source[step]
  }
}
' "$lesson"
