#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import os
import select

from reply import reply

poll = select.poll()
poll.register(0, select.POLLIN)
rest = b""
while True:
    for descriptor, _ in poll.poll(100):
        *lines, rest = (rest + os.read(descriptor, 65536)).split(b"\n")
        for line in lines:
            print(reply(line), flush=True)
