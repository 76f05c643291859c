#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import os

from reply import reply

rest = b""
while True:
    *lines, rest = (rest + os.read(0, 50)).split(b"\n")
    for line in lines:
        os.write(1, reply(line).encode() + b"\n")
