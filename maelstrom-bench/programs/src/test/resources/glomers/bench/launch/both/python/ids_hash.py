#!/usr/bin/env python3
# bench: -w unique-ids --node-count 3 --time-limit 2 --rate 50
# Python salts the hash of a text anew in each process.
import sys

from reply import reply

for number, line in enumerate(sys.stdin):
    print(reply(line, id=hash("id %d" % number)), flush=True)
