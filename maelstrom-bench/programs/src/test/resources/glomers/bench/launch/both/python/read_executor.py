#!/usr/bin/env python3
# bench: -w echo --node-count 2 --time-limit 2
import asyncio
import sys

from reply import reply


async def tick(ticks):
    while True:
        await asyncio.sleep(0.1)
        ticks.append(None)


async def main():
    ticks = []
    ticker = asyncio.create_task(tick(ticks))
    loop = asyncio.get_running_loop()
    while True:
        line = await loop.run_in_executor(None, sys.stdin.readline)
        if not line:
            break
        print(reply(line), flush=True)
    ticker.cancel()


asyncio.run(main())
