#!/usr/bin/env python3
"""Gives all values to all others, again and again. It uses whatever could make two runs of a seed differ."""
import datetime
import json
import queue
import random
import sys
import threading
import time
import uuid

me, peers, values = None, [], set()
lock, outbox = threading.Lock(), queue.Queue()


def send(dest, **body):
    outbox.put({"src": me, "dest": dest, "body": body})


def write():
    while True:
        print(json.dumps(outbox.get()), flush=True)


def gossip():
    while True:
        time.sleep(0.2 + random.random() / 10)
        with lock:
            known = list(values)
        for peer in random.sample(peers, len(peers)):
            send(peer, type="gossip", values=known, tag=f"{uuid.uuid4()} {datetime.datetime.now()} {hash('a')}")


for action in write, gossip:
    threading.Thread(target=action, daemon=True).start()
for line in sys.stdin:
    message = json.loads(line)
    body, reply = message["body"], {}
    with lock:
        if body["type"] == "init":
            me = body["node_id"]
            peers = [node for node in body["node_ids"] if node != me]
        elif body["type"] == "broadcast":
            values.add(body["message"])
        elif body["type"] == "gossip":
            values.update(body["values"])
        elif body["type"] == "read":
            reply["messages"] = list(values)
    if "msg_id" in body:
        send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **reply)
