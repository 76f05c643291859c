#!/usr/bin/env python3
# bench: -w unique-ids --node-count 3 --time-limit 2 --rate 100
import os
import random
import secrets
import sys
import uuid

from reply import reply

ways = [
    uuid.uuid1,
    uuid.uuid4,
    secrets.token_hex,
    lambda: os.urandom(12).hex(),
    lambda: random.getrandbits(64),
    random.random,
    lambda: random.SystemRandom().random(),
    lambda: random.Random().random(),
]
for number, line in enumerate(sys.stdin):
    print(reply(line, id=str(ways[number % len(ways)]())), flush=True)
