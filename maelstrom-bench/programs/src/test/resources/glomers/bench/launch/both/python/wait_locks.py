#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# Locks refuse what they have to.
import sys
import threading

from reply import reply

lock, reentrant = threading.Lock(), threading.RLock()


def complains(action):
    try:
        action()
    except RuntimeError:
        return True


def elsewhere(action):
    answers = []
    thread = threading.Thread(target=lambda: answers.append(action()))
    thread.start()
    thread.join()
    return answers[0]


for line in sys.stdin:
    assert complains(lock.release) and complains(reentrant.release)
    with lock, reentrant, reentrant:
        assert lock.locked() and not lock.acquire(blocking=False) and not lock.acquire(timeout=0.01)
        assert reentrant.acquire(timeout=1)
        reentrant.release()
        assert elsewhere(lambda: complains(reentrant.release))
        assert not elsewhere(lambda: reentrant.acquire(timeout=0.01))
    assert elsewhere(lambda: lock.acquire()) and lock.locked()
    lock.release()
    print(reply(line), flush=True)
