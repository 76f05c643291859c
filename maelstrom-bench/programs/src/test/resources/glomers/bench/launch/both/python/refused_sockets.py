#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# refused: sockets
import socket
import sys

from reply import reply

server = socket.create_server(("127.0.0.1", 0))
for line in sys.stdin:
    print(reply(line), flush=True)
