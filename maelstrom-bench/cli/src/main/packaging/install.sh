#!/bin/sh
# Copies the bench below a prefix such as ~/.local, so that it keeps working after `make clean`, or removes it again:
#   install.sh PREFIX JAR
#   install.sh --remove PREFIX
set -e

remove=
if [ "$1" = --remove ]; then
  remove=1
  shift
fi
# Not every shell expands the tilde in PREFIX=~/tools.
case $1 in
  \~ | \~/*) prefix=$HOME${1#\~} ;;
  /*) prefix=${1%/} ;;
  *) prefix=$PWD/${1%/} ;;
esac
home=$prefix/share/maelstrom-bench
command=$prefix/bin/maelstrom-bench
completions=$prefix/share/bash-completion/completions

rm -f "$command" "$completions/maelstrom-bench" "$home/maelstrom-bench.jar" "$home/maelstrom-bench.aot"
if [ -n "$remove" ]; then
  [ ! -d "$home" ] || rmdir "$home"
  echo "Removed $command"
  exit 0
fi

mkdir -p "$home" "$prefix/bin" "$completions" 2> /dev/null || {
  echo "Cannot create folders in $prefix. Set PREFIX to a writable directory." >&2
  exit 1
}
# The JVM may reject an ahead-of-time cache whose jar has another modification time.
cp -p "$2" "$home/maelstrom-bench.jar"
[ ! -f "${2%.jar}.aot" ] || cp -p "${2%.jar}.aot" "$home/maelstrom-bench.aot"
ln -s ../share/maelstrom-bench/maelstrom-bench.jar "$command"
"$command" completion > "$completions/maelstrom-bench"

echo "Installed $command"
case :$PATH: in
  *:"$prefix/bin":* | *:"$prefix/bin/":*) ;;
  *)
    echo "$prefix/bin is not on your PATH. Run this line, and add it to your shell's profile:"
    echo "  export PATH=\"$prefix/bin:\$PATH\""
    ;;
esac
echo "In the repository of your solutions, run: maelstrom-bench 1"
