#!/bin/sh
# Filters Maven's output down to its progress, its errors and the compiler's warnings. Fails unless the build succeeded.
#
# Usage:  mvn --batch-mode … | maven-progress.sh
status=1
while read -r line; do
  case $line in
    *' Building '*']') echo "  ${line#* Building }" ;;
    '[ERROR]'* | '[WARNING]'*.java:*) echo "$line" >&2 ;;
    *'BUILD SUCCESS') status=0 ;;
  esac
done
exit $status
