"use strict";

/* A node in Python to begin with, for each workload: it answers its own clients, and tells nobody else. */

const OWN_NODES = {
  echo: ["", `    elif verb == "echo":
        reply = {"echo": body["echo"]}`],
  "unique-ids": ["count = 0", `    elif verb == "generate":
        count += 1
        reply = {"id": f"{me}-{count}"}`],
  broadcast: ["values = []", `    elif verb == "broadcast":
        values.append(body["message"])
    elif verb == "read":
        reply = {"messages": values}`],
  "g-counter": ["total = 0", `    elif verb == "add":
        total += body["delta"]
    elif verb == "read":
        reply = {"value": total}`],
  "g-set": ["values = []", `    elif verb == "add":
        values.append(body["element"])
    elif verb == "read":
        reply = {"value": values}`],
  kafka: ["logs, committed = {}, {}", `    elif verb == "send":
        log = logs.setdefault(body["key"], [])
        reply = {"offset": len(log)}
        log.append(body["msg"])
    elif verb == "poll":
        reply = {"msgs": {key: [[i, msg] for i, msg in enumerate(logs.get(key, [])) if i >= start]
                          for key, start in body["offsets"].items()}}
    elif verb == "commit_offsets":
        committed.update(body["offsets"])
    elif verb == "list_committed_offsets":
        reply = {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}`],
  "txn-rw-register": ["registers = {}", `    elif verb == "txn":
        done = []
        for what, key, value in body["txn"]:
            if what == "w":
                registers[key] = value
            done.append([what, key, registers.get(key)])
        reply = {"txn": done}`],
};

function ownNode(workload) {
  const [state, handlers] = OWN_NODES[workload] ?? ["", "    # elif verb == …: reply = …"];
  return `import json, sys

me = None
${state}${state === "" ? "" : "\n"}
def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    verb, reply = body["type"], {}
    if verb == "init":
        me = body["node_id"]
${handlers}
    if "msg_id" in body:
        send(message["src"], {"type": verb + "_ok", "in_reply_to": body["msg_id"], **reply})
`;
}
