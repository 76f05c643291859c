#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import socket
import sys
import threading

from reply import reply

here, there = socket.socketpair()


def read():
    for line in sys.stdin:
        here.sendall(line.encode())


threading.Thread(target=read, daemon=True).start()
for line in there.makefile():
    print(reply(line), flush=True)
