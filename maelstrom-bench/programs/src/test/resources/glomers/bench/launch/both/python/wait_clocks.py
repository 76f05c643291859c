#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# A lease on each clock that there is: all of them go on while it sleeps, and by as much.
import sys
import time

from reply import reply

clocks = [time.monotonic, time.perf_counter, time.time, lambda: time.monotonic_ns() / 1e9, lambda: time.time_ns() / 1e9]
for name in "CLOCK_MONOTONIC", "CLOCK_REALTIME", "CLOCK_BOOTTIME":
    if hasattr(time, name):
        clocks.append(lambda clock=getattr(time, name): time.clock_gettime(clock))
        clocks.append(lambda clock=getattr(time, name): time.clock_gettime_ns(clock) / 1e9)
for line in sys.stdin:
    begin = [clock() for clock in clocks]
    time.sleep(0.05)
    assert all(clock() - start >= 0.049 for clock, start in zip(clocks, begin))
    while time.clock_gettime(time.CLOCK_MONOTONIC) < begin[0] + 0.06:
        pass
    print(reply(line), flush=True)
