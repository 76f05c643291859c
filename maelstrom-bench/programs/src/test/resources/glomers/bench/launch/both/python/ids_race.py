#!/usr/bin/env python3
# bench: -w unique-ids --node-count 1 --time-limit 1 --rate 1000 --concurrency 20
# fails: duplicate-id
# Two threads read one counter while the first waits for the disk.
import os
import sys
import tempfile
import threading

from reply import reply

lock, log, counter = threading.Lock(), tempfile.TemporaryFile(buffering=0), 0


def answer(line):
    global counter
    number = counter
    log.write(b".")
    os.fsync(log.fileno())
    counter = number + 1
    with lock:
        print(reply(line, id=number), flush=True)


for line in sys.stdin:
    threading.Thread(target=answer, args=(line,)).start()
