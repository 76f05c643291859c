#!/usr/bin/env python3
# bench: -w echo --node-count 2 --time-limit 2
import sys

from reply import reply

for line in sys.stdin:
    print(reply(line), flush=True)
