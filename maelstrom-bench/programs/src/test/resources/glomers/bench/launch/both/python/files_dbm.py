#!/usr/bin/env python3
# bench: -w g-set --node-count 2 --time-limit 3
# Each node keeps its own set in a database, and tells the other ones of each element.
import dbm
import json
import os
import shelve
import sys
import tempfile

from reply import reply

path = os.path.join(tempfile.mkdtemp(), "set")
with dbm.open(path + "-plain", "n") as plain:
    plain["key"] = "value"
    assert plain["key"] == b"value"
with shelve.open(path) as database:
    for line in sys.stdin:
        request = json.loads(line)
        body = request["body"]
        if body["type"] == "init":
            me, others = body["node_id"], [node for node in body["node_ids"] if node != body["node_id"]]
        elif "element" in body:
            database[str(body["element"])] = True
            for node in others if body["type"] == "add" else []:
                tell = {"type": "tell", "msg_id": 0, "element": body["element"]}
                print(json.dumps({"src": me, "dest": node, "body": tell}), flush=True)
        if body["type"] != "tell_ok":
            found = {"value": [int(key) for key in database]}
            print(reply(line, **found if body["type"] == "read" else {}), flush=True)
