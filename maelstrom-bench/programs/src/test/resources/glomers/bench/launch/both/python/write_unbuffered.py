#!/usr/bin/env -S python3 -u
# bench: -w echo --node-count 1 --time-limit 2
import sys

from reply import reply

for line in sys.stdin:
    sys.stdout.buffer.write(reply(line).encode() + b"\n")
