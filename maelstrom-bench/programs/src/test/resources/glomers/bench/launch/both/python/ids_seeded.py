#!/usr/bin/env python3
# bench: -w unique-ids --node-count 3 --time-limit 2 --rate 50
# fails: duplicate-id
import random
import sys

from reply import reply

random.seed(1)
for line in sys.stdin:
    print(reply(line, id=random.getrandbits(64)), flush=True)
