#!/bin/sh
# Breaks the lines of its input between words, but only for a terminal.
if [ -t 1 ] && command -v fmt > /dev/null; then
  exec fmt -w 80
fi
exec cat
