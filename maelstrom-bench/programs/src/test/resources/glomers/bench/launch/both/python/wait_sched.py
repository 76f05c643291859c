#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import sched
import sys

from reply import reply

for line in sys.stdin:
    scheduler, said = sched.scheduler(), []
    scheduler.enter(0.02, 1, said.append, ("second",))
    scheduler.enter(0.01, 1, said.append, ("first",))
    scheduler.run()
    assert said == ["first", "second"]
    print(reply(line), flush=True)
