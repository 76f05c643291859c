#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2 --rate 20
import os
import select
import threading
import time

from reply import reply

source = open(0, "rb", 0, closefd=False)


def look():
    time.sleep(0.3)
    select.select([0], [], [], 0.2)  # while the other thread waits in a read


threading.Thread(target=look, daemon=True).start()
line, count = b"", 0
while True:
    count += 1
    line += os.read(0, 1) if count > 2000 and count % 2 else source.read(1)
    if line.endswith(b"\n"):
        print(reply(line), flush=True)
        line = b""
