#!/usr/bin/env python3
"""An echo node that reads and writes in an executor, as Maelstrom's library does. See OriginsTest."""

from __future__ import annotations

import asyncio
import json
import sys
from typing import Any


async def main() -> None:
    loop = asyncio.get_running_loop()
    results: dict[int, asyncio.Future[int]] = {}
    jobs: asyncio.Queue[int] = asyncio.Queue()
    output = asyncio.Lock()
    tasks = []

    async def emit(dest: str, **body: object) -> None:
        async with output:
            await loop.run_in_executor(None, lambda: print(json.dumps({"src": "n0", "dest": dest, "body": body}), flush=True))

    async def work() -> None:
        while await jobs.get():
            await emit("n0", type="job")  # job

    async def handle(number: int, src: str, body: dict[str, Any]) -> None:
        if body["type"] == "init":
            tasks.append(asyncio.create_task(work()))
            await emit(src, type="init_ok", in_reply_to=body["msg_id"])
        elif body["type"] == "error":
            results[body["in_reply_to"]].set_result(number)
        elif body["type"] == "echo":
            results[number] = loop.create_future()
            await emit("lin-kv", type="read", key=0, msg_id=number, input=number)  # read
            received = await asyncio.wait_for(results[number], 1)
            await emit("n0", type="resumed", input=received)  # resumed
            jobs.put_nowait(number)
            await asyncio.sleep(0.001)
            await emit("n0", type="late", input=received)  # late
            await loop.create_future()  # wait

    while line := await loop.run_in_executor(None, sys.stdin.readline):
        message = json.loads(line)
        tasks.append(asyncio.create_task(handle(message["id"], message["src"], message["body"])))


asyncio.run(main())
