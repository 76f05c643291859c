#!/bin/sh
# Fails, and names the possible values, if one of make's variables has a wrong value.
#
# Usage, in the repository's root:  check-variables.sh NAME=VALUE...
max_integer=2147483647

# Usage: reject CHOICES [LINE...]
reject() {
  printf '%s\n' "$name must be $1, not '$value'." >&2
  shift
  [ $# = 0 ] || printf '%s\n' "$@" >&2
  exit 2
}

# Usage: is_between TEXT MIN MAX
is_between() {
  [ "$1" -ge "$2" ] 2> /dev/null && [ "$1" -le "$3" ]
}

reject_module() {
  set --
  for tests in */src/test/java maelstrom-*/*/src/test/java; do
    # Only `make site` builds the website.
    case $tests in '*'* | *'/*/'* | maelstrom-bench/web/*) continue ;; esac
    set -- "$@" "  ${tests%/src/test/java}"
  done
  reject "a directory with tests" "Choose one of:" "$@"
}

for assignment; do
  name=${assignment%%=*}
  value=${assignment#*=}
  [ -n "$value" ] || continue
  case $name in
    DISK) [ "$value" = 1 ] || reject "1 or unset" ;;
    TIME | TIME_LIMIT) is_between "$value" 1 $max_integer || reject "a positive integer (seconds)" ;;
    SEEDS) is_between "$value" 1 $max_integer || reject "a positive integer" ;;
    PORT) is_between "$value" 0 65535 || reject "an integer from 0 to 65535" ;;
    MODULE)
      case $value in
        *[:,]*) ;; # Maven checks its own selectors
        *) [ -d "$value/src/test/java" ] || reject_module ;;
      esac
      ;;
  esac
done
