#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# Asks whether there is more before it reads a line, and does something else every now and then.
import select
import sys

from reply import reply

idle = 0
while True:
    readable, writable, _ = select.select([sys.stdin], [sys.stdout], [], 0.05)
    assert writable == [sys.stdout]
    if not readable:
        readable, _, _ = select.select([sys.stdin], [], [], 0.05)
        idle += 1
    if readable:
        print(reply(sys.stdin.buffer.raw.readline()), flush=True)
