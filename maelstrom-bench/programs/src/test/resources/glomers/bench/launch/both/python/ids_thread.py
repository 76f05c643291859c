#!/usr/bin/env python3
# bench: -w unique-ids --node-count 1 --time-limit 2 --rate 50
# fails: duplicate-id
# A thread gets the identifier of one that has ended.
import sys
import threading

from reply import reply

for line in sys.stdin:
    thread = threading.Thread(target=lambda: print(reply(line, id=threading.get_ident()), flush=True))
    thread.start()
    thread.join()
