#!/usr/bin/env python3
"""Keeps all values in a file. With the argument "forget" it does not wait until they are on the disk."""
import json
import os
import sys

me, values, file = None, [], None
for line in sys.stdin:
    message = json.loads(line)
    body, reply = message["body"], {}
    if body["type"] == "init":
        me = body["node_id"]
        if os.path.exists("values"):
            with open("values") as known:
                values = [int(value) for value in known.read().split("\n")[:-1]]
        file = open("values", "a")
    elif body["type"] == "broadcast":
        values.append(body["message"])
        print(body["message"], file=file, flush=True)
        if "forget" not in sys.argv:
            os.fsync(file.fileno())
    elif body["type"] == "read":
        reply["messages"] = values
    reply.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({"src": me, "dest": message["src"], "body": reply}), flush=True)
