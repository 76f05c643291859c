#!/bin/sh
# Fails if the test tool is missing. Also says how to install the missing programs that Maelstrom starts, and fails if Maelstrom
# would reject a correct solution without them.
#
#   git       Maelstrom logs the current commit before every test.
#   gnuplot   Maelstrom draws its plots as part of its checks.
#   dot       Maelstrom's checker of transactions draws every dependency cycle, also one that the consistency model allows.
#
# Usage:  need-programs.sh TOOL [FLAG...]
#
# TOOL is the test tool that will run, and the FLAGs are those of its test. Without flags, the check covers all scenarios.
tool=$(command -v "$1")
case $tool in
  '' | */*) ;;
  *) exit 0 ;; # a builtin of the shell, such as echo, has no file
esac
if [ ! -f "$tool" ] || [ ! -x "$tool" ]; then
  cat >&2 << END
Cannot find the program $1.
Set MAELSTROM to the path of Maelstrom's script, unset it to use the test bench,
or download Maelstrom with: make maelstrom
END
  exit 1
fi
shift
# The bench needs none of them. Its archive installs it under the name maelstrom.
head -n 200 "$tool" | grep -aq "^main_class='glomers.bench" && exit 0

missing=
is_fatal=false
for program in git gnuplot; do
  command -v "$program" > /dev/null || missing="$missing $program" is_fatal=true
done
if ! command -v dot > /dev/null; then
  case "$* " in
    # A single node causes a cycle only if it interleaves transactions.
    *txn-*'--node-count 1 '*) missing="$missing graphviz" ;;
    ' ' | *txn-*) missing="$missing graphviz" is_fatal=true ;;
  esac
fi
[ -n "$missing" ] || exit 0

how='your package manager'
for command in 'apt-get install' 'dnf install' 'zypper install' 'pacman -S' 'apk add' 'brew install'; do
  if command -v "${command%% *}" > /dev/null; then
    how=$command$missing
  fi
done
cat >&2 << END
Maelstrom needs these packages, which are missing:$missing. Without them, it can fail even a correct solution.
  Install them with:              $(echo "$how" | sed '/^apt-get/s/gnuplot/gnuplot-nox/')
  Or use the test bench instead:  add MAELSTROM=maelstrom-bench/target/maelstrom-bench.jar to your make command
END
# Only Maelstrom's own launcher is certain to fail. A wrapper, such as one that starts a container, may provide the programs itself.
! { $is_fatal && grep -aEq '^(exec )?(java|lein) ' "$tool"; }
