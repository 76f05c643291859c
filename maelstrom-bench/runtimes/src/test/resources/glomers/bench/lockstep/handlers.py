"""A broadcast node with a shared writer and no handler functions. Its argument selects a bug; see SourceLinesTest."""

from __future__ import annotations

import json
import sys
from queue import Queue
from threading import Thread

output: Queue[object] = Queue()
values: list[int] = []


def write() -> None:
    while True:
        print(json.dumps(output.get()), flush=True)


Thread(target=write, daemon=True).start()
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    if body["type"] == "init":
        nodes = body["node_ids"]
    elif body["type"] == "gossip":
        values = body["values"]  # overwrite
    elif body["type"] == "read":
        reply["messages"] = values
    elif body["type"] == "broadcast":
        if sys.argv[1] == "crash":
            values[0] = body["message"]  # crash
        for node in nodes:
            output.put({"src": message["dest"], "dest": node, "body": {"type": "gossip", "values": [body["message"]]}})
    if "msg_id" in body:
        output.put({"src": message["dest"], "dest": message["src"], "body": reply})
