#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# The main thread sleeps on a pipe until another one wakes it.
import os
import sys
import threading

from reply import reply

source, target = os.pipe()
lines = []


def read():
    for line in sys.stdin:
        lines.append(line)
        os.write(target, b".")


threading.Thread(target=read, daemon=True).start()
while os.read(source, 1):
    print(reply(lines.pop(0)), flush=True)
