#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 3
import os
import sys

from reply import reply

again = os.dup(1)
again_file = open(again, "w", buffering=1)


def in_parts(line):
    print(line[:20], end="")
    sys.stdout.writelines([line[20:], "\n"])
    sys.stdout.flush()


ways = [
    lambda line: print(line, flush=True),
    lambda line: os.write(1, line.encode() + b"\n"),
    lambda line: os.writev(1, [line.encode(), b"\n"]),
    lambda line: (sys.stdout.buffer.write(line.encode() + b"\n"), sys.stdout.buffer.flush()),
    lambda line: sys.__stdout__.write(line + "\n") and sys.__stdout__.flush(),
    lambda line: os.write(again, line.encode() + b"\n"),
    lambda line: print(line, file=again_file),
    in_parts,
]
for number, line in enumerate(sys.stdin):
    ways[number % len(ways)](reply(line))
