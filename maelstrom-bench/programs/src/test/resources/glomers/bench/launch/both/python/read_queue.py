#!/usr/bin/env python3
# bench: -w echo --node-count 2 --time-limit 2
import queue
import sys
import threading

from reply import reply

lines = queue.Queue()


def read():
    for line in sys.stdin:
        lines.put(line)


threading.Thread(target=read, daemon=True).start()
while True:
    try:
        print(reply(lines.get(timeout=0.2)), flush=True)
        lines.task_done()
    except queue.Empty:
        lines.join()
