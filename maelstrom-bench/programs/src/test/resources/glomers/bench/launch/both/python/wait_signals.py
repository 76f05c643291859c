#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# A thread answers. The main thread waits for signals, those of a clock and its own.
import os
import signal
import sys
import threading

from reply import reply

rings = []
signal.signal(signal.SIGALRM, lambda *_: rings.append("alarm"))
signal.signal(signal.SIGTERM, lambda *_: rings.append("end"))


def read():
    for line in sys.stdin:
        print(reply(line), flush=True)


threading.Thread(target=read, daemon=True).start()
signal.setitimer(signal.ITIMER_REAL, 0.1, 0.1)
while len(rings) < 2:
    signal.pause()
signal.setitimer(signal.ITIMER_REAL, 0)
assert set(rings) == {"alarm"}, rings
rings.clear()
os.kill(os.getpid(), 0)
os.kill(os.getpid(), signal.SIGTERM)
assert rings == ["end"], rings
threading.Timer(0.2, os.kill, (os.getpid(), signal.SIGTERM)).start()
while len(rings) < 2:
    signal.pause()
while True:
    signal.pause()
