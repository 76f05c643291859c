#!/usr/bin/env python3
# bench: -w echo --node-count 2 --time-limit 2
import asyncio
import sys

from reply import reply


async def main():
    loop = asyncio.get_running_loop()
    reader = asyncio.StreamReader()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    transport, protocol = await loop.connect_write_pipe(asyncio.streams.FlowControlMixin, sys.stdout)
    writer = asyncio.StreamWriter(transport, protocol, reader, loop)

    async def answer(line):
        await asyncio.sleep(0.01)
        writer.write(reply(line).encode() + b"\n")
        await writer.drain()

    tasks = set()
    while True:
        line = await reader.readline()
        if not line:
            return
        task = asyncio.create_task(answer(line))
        tasks.add(task)
        task.add_done_callback(tasks.discard)


asyncio.run(main())
