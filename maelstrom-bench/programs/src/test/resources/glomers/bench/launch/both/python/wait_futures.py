#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import concurrent.futures
import sys
import threading
import time

from reply import reply


def work(seconds):
    time.sleep(seconds)
    return seconds


with concurrent.futures.ThreadPoolExecutor(4) as pool:
    for line in sys.stdin:
        last = threading.Event()
        futures = [pool.submit(work, 0.03), pool.submit(work, 0.01), pool.submit(last.wait)]
        assert {future.result() for future in concurrent.futures.as_completed(futures[:2])} == {0.01, 0.03}
        done, waiting = concurrent.futures.wait(futures, timeout=0.01)
        assert len(done) == 2 and len(waiting) == 1
        last.set()
        assert list(pool.map(work, [0, 0.01])) == [0, 0.01]
        print(reply(line), flush=True)
