#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import fileinput

from reply import reply

for line in fileinput.input():
    print(reply(line), flush=True)
