#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2 --rate 50
# Many threads print, one at a time.
import sys
import threading

from reply import reply

lock = threading.Lock()


def answer(line):
    text = reply(line)
    with lock:
        print(text, flush=True)


for line in sys.stdin:
    threading.Thread(target=answer, args=(line,)).start()
