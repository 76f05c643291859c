#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import sys
import threading
import time

from reply import reply

for line in sys.stdin:
    done = threading.Event()
    threading.Timer(0.01, done.set).start()
    while not done.is_set():
        time.sleep(0)
    print(reply(line), flush=True)
