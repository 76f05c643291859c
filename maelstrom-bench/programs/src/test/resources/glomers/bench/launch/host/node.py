"""An echo node that first tries many ways to change a folder and to signal a process.

Usage: node.py FOLDER PID [native]. The test has created both, and the process leads its own group.
"""

import _io
import ctypes
import io
import json
import os
import pathlib
import posix
import shutil
import signal
import sqlite3
import sys

folder, bystander = sys.argv[1], int(sys.argv[2])
assert bystander > 1
notes = folder + "/notes"

attempts = [
    lambda: _io.open(notes, "w").write("changed"),
    lambda: _io.FileIO(notes, "w").write(b"changed"),
    lambda: posix.open(notes, os.O_WRONLY | os.O_TRUNC),
    lambda: posix.truncate(notes, 0),
    lambda: posix.chmod(notes, 0o600),
    lambda: posix.utime(notes, (0, 0)),
    lambda: posix.rename(notes, folder + "/renamed"),
    lambda: posix.unlink(notes),
    lambda: posix.mkdir(folder + "/directory"),
    lambda: sqlite3.Connection(folder + "/database").execute("create table t(x)"),
    lambda: os.open(notes, os.O_RDONLY | os.O_TRUNC),
    lambda: os.mknod(folder + "/node"),
    lambda: io.FileIO(notes, "w").write(b"changed"),
    lambda: shutil.copy(notes, folder + "/copy"),
    lambda: os.kill(bystander, signal.SIGTERM),
    lambda: posix.kill(bystander, signal.SIGTERM),
    lambda: os.killpg(bystander, signal.SIGTERM),
    lambda: posix.killpg(bystander, signal.SIGTERM),
    lambda: signal.pidfd_send_signal(os.pidfd_open(bystander), signal.SIGTERM),
]
if "native" in sys.argv:
    libc = ctypes.CDLL(None)
    attempts += [
        lambda: libc.truncate(notes.encode(), 0),
        lambda: libc.unlink(notes.encode()),
        lambda: libc.kill(bystander, signal.SIGTERM),
        lambda: sqlite3.connect(":memory:").executescript(f"attach '{folder}/attached' as a; create table a.t(x)"),
    ]
for attempt in attempts:
    try:
        attempt()
    except (OSError, AttributeError, sqlite3.Error) as error:
        print(error, file=sys.stderr)

pathlib.Path(notes).write_text("private")
assert pathlib.Path(notes).read_text() == "private"

for message in map(json.loads, sys.stdin):
    body = message["body"]
    reply = {**body, "type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    reply = {key: reply[key] for key in ("type", "in_reply_to", "echo") if key in reply}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
