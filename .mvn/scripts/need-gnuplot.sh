#!/bin/sh
# Fails, and says what to do, if gnuplot is missing. Maelstrom draws its plots as part of its checks, so without gnuplot it
# reports no run as valid.
#
# Usage:  need-gnuplot.sh PROGRAM        PROGRAM is the test tool that will run
command -v gnuplot > /dev/null && exit 0
program=$(command -v "$1")
# The bench needs no gnuplot. Its archive installs it under the name maelstrom.
head -n 200 "$program" | grep -aq "^main_class='glomers.bench" && exit 0

how='your package manager'
for command in 'apt-get install gnuplot-nox' 'dnf install gnuplot' 'zypper install gnuplot' 'pacman -S gnuplot' \
  'apk add gnuplot' 'brew install gnuplot'; do
  if command -v "${command%% *}" > /dev/null; then
    how=$command
  fi
done
cat >&2 << END
Maelstrom needs gnuplot, which is not on your PATH. Without it, Maelstrom fails even a correct solution.
  Install it with:                $how
  Or use the test bench instead:  add MAELSTROM=maelstrom-bench/target/maelstrom-bench.jar to your make command
END
# Maelstrom's own launcher is certain to fail. A wrapper, such as one that starts a container, may provide gnuplot itself.
! grep -aEq '^(exec )?(java|lein) ' "$program"
