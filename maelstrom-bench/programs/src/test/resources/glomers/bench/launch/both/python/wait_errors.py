#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# A timeout that has passed is an error, and not for ever.
import select
import sys
import threading
import time
import unittest

from reply import reply


class Node(unittest.TestCase):
    clock = time.monotonic


node = Node()
for line in sys.stdin:
    node.assertRaises(ValueError, select.select, [sys.stdin], [], [], -0.5)
    node.assertRaises(ValueError, threading.Lock().acquire, timeout=-0.5)
    before = node.clock(), time.process_time()
    time.sleep(0.3)
    assert node.clock() - before[0] >= 0.3 > time.process_time() - before[1]
    print(reply(line), flush=True)
