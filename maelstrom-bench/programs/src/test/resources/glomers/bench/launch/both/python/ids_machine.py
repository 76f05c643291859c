#!/usr/bin/env python3
# bench: -w unique-ids --node-count 3 --time-limit 2 --rate 50
# fails: duplicate-id
# All nodes are on one machine.
import sys
import uuid

from reply import reply

machine = uuid.getnode()
for count, line in enumerate(sys.stdin):
    print(reply(line, id=f"{machine}-{count}"), flush=True)
