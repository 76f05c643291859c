#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import os
import selectors
import sys

from reply import reply

os.set_blocking(0, False)
selector = selectors.DefaultSelector()
selector.register(sys.stdin, selectors.EVENT_READ)
while True:
    for _ in selector.select(timeout=0.5):
        for line in sys.stdin:
            print(reply(line), flush=True)
