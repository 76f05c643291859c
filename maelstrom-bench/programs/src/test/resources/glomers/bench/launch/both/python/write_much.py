#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# More than a pipe holds, on both streams.
import sys

from reply import reply

for line in sys.stdin:
    sys.stderr.write(" " * 70_000 + "\n")
    print(reply(line) + " " * 200_000, flush=True)
