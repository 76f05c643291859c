#!/usr/bin/env python3
# bench: -w unique-ids --node-count 2 --time-limit 3 --rate 100
# fails: duplicate-id
# Each node hands out the names that it owns. But each process has a salt of its own for the hashes of texts.
import itertools
import json
import sys

from reply import reply

for line in sys.stdin:
    body = json.loads(line)["body"]
    if body["type"] == "init":
        nodes, me = body["node_ids"], body["node_id"]
        names = (name for name in map(str, itertools.count()) if nodes[hash(name) % len(nodes)] == me)
        print(reply(line), flush=True)
    else:
        print(reply(line, id=next(names)), flush=True)
