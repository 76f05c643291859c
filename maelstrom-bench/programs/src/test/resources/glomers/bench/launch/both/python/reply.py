"""What the programs beside it have in common: the answer to a request."""

import json


def reply(line, **more):
    request = json.loads(line)
    body = request["body"]
    if "echo" in body:
        more["echo"] = body["echo"]
    body = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **more}
    return json.dumps({"src": request["dest"], "dest": request["src"], "body": body})
