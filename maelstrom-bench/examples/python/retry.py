#!/usr/bin/env python3
"""Tells its neighbours each value, and repeats it until they confirm it."""
import json
import sys
import threading
import time

me, neighbours, values = None, [], set()
unconfirmed = {}  # by the message's number: whom it tells what
count = 0
lock = threading.Lock()  # for all of these, and for STDOUT


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def learn(value, source):
    global count
    if value not in values:
        values.add(value)
        for neighbour in neighbours:
            if neighbour != source:
                count += 1
                unconfirmed[count] = neighbour, value
                send(neighbour, type="gossip", message=value, msg_id=count)


def repeat():
    while True:
        time.sleep(0.5)  # not while it handles a message: it would hear nothing
        with lock:
            for number, (neighbour, value) in unconfirmed.items():
                send(neighbour, type="gossip", message=value, msg_id=number)


threading.Thread(target=repeat, daemon=True).start()
for line in sys.stdin:
    message = json.loads(line)
    src, body, reply = message["src"], message["body"], {}
    with lock:
        if body["type"] == "gossip_ok":
            unconfirmed.pop(body["in_reply_to"], None)
            continue
        if body["type"] == "init":
            me = body["node_id"]
        elif body["type"] == "topology":
            neighbours = body["topology"][me]
        elif body["type"] == "read":
            reply["messages"] = list(values)
        else:
            learn(body["message"], src)
        send(src, type=body["type"] + "_ok", in_reply_to=body["msg_id"], **reply)
