#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# Each request passes through all that threads wait for.
import queue
import sys
import threading

from reply import reply

barrier = threading.Barrier(3)
full = threading.Semaphore(0)
condition = threading.Condition()
ready = []


def worker():
    while True:
        barrier.wait()
        with condition:
            ready.append(threading.current_thread().name)
            condition.notify_all()
        full.release()


for number in range(2):
    threading.Thread(target=worker, name="worker %d" % number, daemon=True).start()
for line in sys.stdin:
    barrier.wait()
    with condition:
        assert condition.wait_for(lambda: len(ready) == 2, timeout=10)
        assert sorted(ready) == ["worker 0", "worker 1"]
        ready.clear()
    assert full.acquire(timeout=10) and full.acquire(timeout=10) and not full.acquire(timeout=0.01)
    event = threading.Event()
    timer = threading.Timer(0.02, event.set)
    timer.start()
    assert event.wait(10)
    timer.join()
    assert not timer.is_alive() and threading.active_count() == 3
    answers = queue.SimpleQueue()
    thread = threading.Thread(target=lambda: answers.put(reply(line)))
    thread.start()
    print(answers.get(), flush=True)
    thread.join(10)
    assert thread not in threading.enumerate()
