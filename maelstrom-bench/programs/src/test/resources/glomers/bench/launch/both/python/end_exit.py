#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# fails: n0 exited with status 3
# What runs at the end runs, and what it prints arrives.
import atexit
import sys

from reply import reply

line = ""
atexit.register(lambda: print("last words of", line[:10], file=sys.stderr))
for number, line in enumerate(sys.stdin):
    print(reply(line), flush=True)
    if number == 3:
        sys.exit(3)
