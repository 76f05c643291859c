"""A correct echo node with non-blocking STDIN. It replies to echoes when a read finds no input."""
import json
import os
import sys
import time

held = []
os.set_blocking(0, False)


def reply(message):
    body = message["body"]
    body = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)


while True:
    if line := sys.stdin.readline():
        message = json.loads(line)
        if message["body"]["type"] == "init":
            reply(message)
        else:
            held.append(message)
    elif held:
        reply(held.pop(0))
    else:
        time.sleep(0.01)
