#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# fails: n0 exited with status 143
# A usual way to end: the process sends itself the signal that others would send it.
import os
import signal
import sys

from reply import reply

for number, line in enumerate(sys.stdin):
    print(reply(line), flush=True)
    if number == 3:
        os.kill(os.getpid(), signal.SIGTERM)
