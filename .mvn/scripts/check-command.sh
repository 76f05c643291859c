#!/bin/sh
# Fails, and prints the right command, if make would ignore a word that selects what to test: a file without FILE=, or FILE, STEP
# or ARGS in another case. make would otherwise test our default solution, and report it as valid.
#
# Usage, in the repository's root:  check-command.sh TARGETS WORD...
# TARGETS lists the known targets, separated by spaces. Each WORD is a goal or an assignment from make's command line.
targets=$1
shift

command='make'
problem=
unknown=
has_path=
has_file=

# Appends a word to the right command. Usage: append PREFIX VALUE
append() {
  case $2 in
    *[!A-Za-z0-9_./,:=+-]*) command="$command $1'$(printf '%s\n' "$2" | sed "s/'/'\\\\''/g")'" ;;
    *) command="$command $1$2" ;;
  esac
}

for word; do
  case $word in
    FILE) ;; # the path follows without its equals sign
    *=*)
      [ -n "${word#*=}" ] || continue
      name=${word%%=*}
      case $name in
        [Ff][Ii][Ll][Ee]) right_name=FILE has_file=1 ;;
        [Ss][Tt][Ee][Pp]) right_name=STEP ;;
        [Aa][Rr][Gg][Ss]) right_name=ARGS ;;
        *) right_name=$name ;;
      esac
      [ "$name" = "$right_name" ] || problem="make would ignore $name=, because the variable is called $right_name."
      append "$right_name=" "${word#*=}"
      ;;
    *)
      case " $targets " in
        *" $word "*) append '' "$word" ;;
        *)
          # make splits a path at its spaces.
          unknown="${unknown:+$unknown }$word"
          case $word in */* | *.[A-Za-z]*) has_path=1 ;; esac
          [ ! -e "$word" ] && [ ! -e "$unknown" ] || has_path=1
          ;;
      esac
      ;;
  esac
done

if [ -n "$has_path" ] && [ -n "$has_file" ]; then
  printf '%s\n' "There is no target '$unknown'. FILE takes one path; quote it if it contains spaces." >&2
  exit 2
elif [ -n "$has_path" ]; then
  problem="There is no target '$unknown'. To check your own node, name it with FILE."
  append FILE= "$unknown"
elif [ -n "$unknown" ]; then
  command="$command $unknown"
fi

[ -z "$problem" ] || {
  printf '%s\n' "$problem Run:" "  $command" >&2
  exit 2
}
