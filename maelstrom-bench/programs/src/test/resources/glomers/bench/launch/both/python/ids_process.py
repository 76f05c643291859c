#!/usr/bin/env python3
# bench: -w unique-ids --node-count 3 --time-limit 4 --rate 50 --nemesis kill --nemesis-interval 1
# The number of the process and a counter: unique on one machine.
import os
import sys

from reply import reply

for number, line in enumerate(sys.stdin):
    print(reply(line, id="%d-%d" % (os.getpid(), number)), flush=True)
