#!/usr/bin/env python3
# bench: -w unique-ids --node-count 3 --time-limit 2 --rate 50
# fails: duplicate-id
# The hash of a number is the number, in every process.
import sys

from reply import reply

for number, line in enumerate(sys.stdin):
    print(reply(line, id=hash(number)), flush=True)
