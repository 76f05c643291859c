#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import os
import stat
import sys

from reply import reply

assert stat.S_ISFIFO(os.fstat(0).st_mode) and stat.S_ISFIFO(os.fstat(1).st_mode) and not os.isatty(0)
with open(0, "rb", 0) as source, open("/dev/stdout", "w") as target:
    line = b""
    while True:
        line += source.read(1)
        if line.endswith(b"\n"):
            target.write(reply(line) + "\n")
            target.flush()
            line = b""
