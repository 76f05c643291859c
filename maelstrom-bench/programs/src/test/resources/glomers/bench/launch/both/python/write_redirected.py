#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import os
import sys
import tempfile

from reply import reply

network = os.fdopen(os.dup(1), "w", 1)
os.dup2(2, 1)
print("only a log", flush=True)

os.close(2)
with tempfile.TemporaryFile("w+") as log:
    assert log.fileno() == 2
    print("in a file", file=sys.stderr, flush=True)
    log.seek(0)
    assert log.read() == "in a file\n"

for line in sys.stdin:
    print(reply(line), file=network)
