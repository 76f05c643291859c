"""The time. None passes while a node computes, so each look at a clock takes a little."""

import datetime
import gc
import sys
import time

from lockstep import bench, threads
from lockstep.bench import instead

MAX_AHEAD = 100_000  # nanoseconds by which a node may be ahead of all others

_ahead = 0
_used = 0  # processor time


def nanos():
    global _ahead, _used
    if not bench.number:
        if sys._getframe(2).f_globals.get("__name__") == "logging":
            return 0  # it notes when it was loaded
        bench.begin()
    bench.looks += 1
    step = 1_000 if bench.looks <= 1_000 else MAX_AHEAD  # who looks that often is waiting
    _ahead, _used = max(_ahead, bench.now) + step, _used + step
    if _ahead - bench.now > MAX_AHEAD:
        threads.until(due=_ahead)
    return _ahead


def sleep(real, seconds):
    if seconds < 0:
        real(seconds)  # it raises the error
    elif not seconds:
        nanos()  # a loop of these has to let time pass
    bench.begin()
    threads.until(due=bench.due_in(seconds))


def clock_gettime_ns(real, clock):
    return time.time_ns() if clock == time.CLOCK_REALTIME else nanos()


instead(time, "monotonic perf_counter", lambda real: nanos() / 1e9)
instead(time, "monotonic_ns perf_counter_ns", lambda real: nanos())
instead(time, "process_time thread_time", lambda real: nanos() and _used / 1e9)
instead(time, "process_time_ns thread_time_ns", lambda real: nanos() and _used)
instead(time, "time", lambda real: (nanos() + bench.wall_offset) // bench.wall_tick * bench.wall_tick / 1e9)
instead(time, "time_ns", lambda real: (nanos() + bench.wall_offset) // bench.wall_tick * bench.wall_tick)
instead(time, "sleep", sleep)
instead(time, "clock_gettime_ns", clock_gettime_ns)
instead(time, "clock_gettime", lambda real, clock: time.clock_gettime_ns(clock) / 1e9)
instead(time, "localtime gmtime ctime", lambda real, seconds=None: real(time.time() if seconds is None else seconds))
instead(time, "asctime", lambda real, *moment: real(*moment or [time.localtime()]))
instead(time, "strftime", lambda real, form, *moment: real(form, *moment or [time.localtime()]))

# The methods of these classes look at the machine's clock. Extensions in C use the classes, so these have to stay.
_date, _datetime = (gc.get_referents(vars(kind))[0] for kind in (datetime.date, datetime.datetime))
_date["today"] = classmethod(lambda kind: kind.fromtimestamp(time.time()))
_datetime["now"] = classmethod(lambda kind, tz=None: kind.fromtimestamp(time.time(), tz))
_datetime["utcnow"] = classmethod(lambda kind: kind.fromtimestamp(time.time(), datetime.timezone.utc).replace(tzinfo=None))
(getattr(sys, "_clear_internal_caches", None) or sys._clear_type_cache)()


@bench.at_begin.append
def _tell_logging():
    if "logging" in sys.modules:
        sys.modules["logging"]._startTime = time.time() if sys.version_info < (3, 13) else time.time_ns()
