#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# All that the manual of asyncio waits with.
import asyncio
import signal
import sys

from reply import reply


async def main():
    loop, lines, rung = asyncio.get_running_loop(), asyncio.Queue(), asyncio.Event()
    loop.add_reader(0, lambda: lines.put_nowait(sys.stdin.buffer.raw.readline()))
    loop.add_signal_handler(signal.SIGALRM, rung.set)
    while True:
        line = await lines.get()
        try:
            await asyncio.wait_for(asyncio.Event().wait(), 0.01)
            assert False
        except asyncio.TimeoutError:
            pass
        called = loop.create_future()
        loop.call_later(0.01, called.set_result, "called")
        assert await asyncio.gather(called, asyncio.sleep(0.01, "slept")) == ["called", "slept"]
        tasks = [loop.create_task(asyncio.sleep(seconds)) for seconds in (0.01, 99)]
        done, pending = await asyncio.wait(tasks, timeout=9, return_when=asyncio.FIRST_COMPLETED)
        assert len(done) == len(pending) == 1 and pending.pop().cancel()
        signal.setitimer(signal.ITIMER_REAL, 0.01)
        await asyncio.wait_for(rung.wait(), 5)
        rung.clear()
        print(reply(line), flush=True)


asyncio.run(main())
