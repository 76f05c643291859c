#!/bin/sh
# Fails if Maven's -Dtest names a class that does not exist. Surefire cannot check this, because it sees one module at a
# time, and most modules have no matching class. Wildcards, exclusions and method names are not checked.
#
# Usage, in the repository's root:  check-test-names.sh 'ATest,glomers.echo.BTest#method'
set -f
IFS=', '
status=0
for name in $1; do
  class=${name%%[#$]*}
  class=${class%.java}
  class=${class%.class}
  case $class in '' | *[!A-Za-z0-9_./]*) continue ;; esac
  if [ -z "$(find . -path "*/src/test/*/$(echo "$class" | tr . /).java")" ]; then
    echo "-Dtest names $class, but no module has such a test class. Correct the name." >&2
    status=1
  fi
done
exit $status
