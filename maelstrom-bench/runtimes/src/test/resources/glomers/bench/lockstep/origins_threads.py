#!/usr/bin/env python3
"""An echo node that sends messages in every way whose origin the bench records. See OriginsTest."""

from __future__ import annotations

import sys
import time
from json import dumps, loads
from queue import Queue
from threading import Lock, Thread
from typing import Any

results: dict[int, Queue[int]] = {}
jobs: Queue[int] = Queue()
output = Lock()


def emit(dest: str, **body: object) -> None:
    with output:
        print(dumps({"src": "n0", "dest": dest, "body": body}), flush=True)


def work() -> None:
    while jobs.get():
        emit("n0", type="job")  # job


def handle(number: int, src: str, body: dict[str, Any]) -> None:
    if body["type"] == "init":
        Thread(target=work).start()
        emit(src, type="init_ok", in_reply_to=body["msg_id"])
    elif body["type"] == "error":
        results[body["in_reply_to"]].put(number)
    elif body["type"] == "echo":
        result = results[number] = Queue()
        emit("lin-kv", type="read", key=0, msg_id=number, input=number)  # read
        received = result.get()
        emit("n0", type="resumed", input=received)  # resumed
        jobs.put(number)
        time.sleep(0.001)
        emit("n0", type="late", input=received)  # late
        result.get()  # wait


for message in map(loads, sys.stdin):
    Thread(target=handle, args=(message["id"], message["src"], message["body"])).start()
