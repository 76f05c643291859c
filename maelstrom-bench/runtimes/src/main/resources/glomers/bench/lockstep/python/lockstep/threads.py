"""Threads take turns: one runs until it waits, and then the seed decides which goes on."""

import _random
import _signal
import _thread
import errno
import functools
import itertools
import os
import sys
import time

from lockstep import bench
from lockstep.bench import NEVER, due_in, instead

SWITCHES = 0.1  # how often another thread goes on where one takes a lock or prints

_allocate, _start = _thread.allocate_lock, _thread.start_new_thread
_sleep, _processor_time, _kill, _process = time.sleep, time.process_time, os.kill, os.getpid
_chance = _random.Random(0)
_signals = []  # that the main thread has to handle
_handled = 0  # how many it has
_alarm = NEVER, 0  # when it rings, and after how many seconds again


class Task:
    """A thread, and what it waits for."""

    is_over, is_daemon, number, owes_switch = False, True, 0, False

    def __init__(self, ident=None):
        self.ident, self.check, self.due, self.for_input = ident, None, 0, False
        self.turn = _allocate()
        self.turn.acquire()

    def is_done(self):
        return self.is_over

    def _set_done(self):
        self.is_over = True

    def join(self, timeout=None):
        until(self.is_done, due_in(timeout))


_main = _current = Task(_thread.get_ident())  # the real one, which holds the locks of imports that are under way
_tasks = [_main]
_count = 1


def _next():
    """Whose turn it is. While all wait, the bench lets time pass."""
    global _alarm
    while True:
        if _alarm[0] <= bench.now:
            _signals.append(_signal.SIGALRM)
            _alarm = due_in(_alarm[1]) if _alarm[1] else NEVER, _alarm[1]
        for_input, due = False, _alarm[0]
        first = int(_chance.random() * len(_tasks)) if len(_tasks) > 1 else 0
        for task in _tasks[first:] + _tasks[:first]:
            task.answer = task.check and task.check()
            if task.answer or task.due <= bench.now or _signals and task is _main:
                return task
            for_input |= task.for_input
            if task.due < due:
                due = task.due
        bench.wait(for_input, due)


def until(check=None, due=NEVER, for_input=False):
    """Waits until a check says more than no, or it is late enough; returns what it has said."""
    global _current, _handled
    bench.begin()
    own = _current
    own.check, own.due, own.for_input = check, due, for_input
    while True:
        _current = _next()
        if _current is not own:
            _current.turn.release()
            own.turn.acquire()
        while own is _main and _signals:
            bench.flush()  # it may die of it
            _handled += 1
            _kill(_process(), _signals.pop(0))
        if own.answer or own.due <= bench.now:
            return own.answer


def is_alone() -> bool:
    """Returns whether there is no other thread and no alarm."""
    return len(_tasks) == 1 and _alarm[0] == NEVER


def may_switch():
    if len(_tasks) > 1 and _chance.random() < SWITCHES:
        until(due=0)


def postpone_switch() -> None:
    """Decides on a switch where the interpreter cannot make one. resume_switch() makes it."""
    _current.owes_switch |= len(_tasks) > 1 and _chance.random() < SWITCHES


def resume_switch() -> None:
    if _current.owes_switch:
        _current.owes_switch = False
        until(due=0)


class Lock:
    """The real one, but others go on while one waits for it."""

    def __init__(self):
        self._real = _allocate()

    def __getattr__(self, name):
        return getattr(self._real, name)

    def acquire(self, blocking=True, timeout=-1):
        if timeout != -1 and (timeout < 0 or not blocking):
            self._real.acquire(blocking, timeout)  # it raises the error
        may_switch()
        free = self._real.acquire(False)
        return free or blocking and until(lambda: self._real.acquire(False), due_in(timeout))

    __enter__ = acquire

    def __exit__(self, *error):
        self._real.release()


def start_joinable_thread(action, handle=None, daemon=True):
    """Starts a thread, which waits for its turn."""
    global _count
    bench.begin()
    _count += 1
    task = handle or Task()
    taken = {other.ident for other in _tasks}  # as on a machine, the identifier of a thread that has ended comes again
    ident = next(free for free in itertools.count(bench.number << 20) if free not in taken)
    task.ident, task.number, task.is_daemon, task.end = ident, _count, daemon, Lock()
    _tasks.append(task)

    def run():
        global _current
        nonlocal action
        task.turn.acquire()
        try:
            action()
        except SystemExit:
            pass
        except BaseException:
            sys.excepthook(*sys.exc_info())
        action = None  # what dies with it dies now
        task.is_over = True
        if task.end.locked():
            task.end.release()
        _tasks.remove(task)
        _current = _next()
        _current.turn.release()

    _start(run, ())
    return task


def start_new_thread(action, arguments, named={}):
    return start_joinable_thread(lambda: action(*arguments, **named)).ident


def kill(real, process, number):
    """The main thread handles a signal when it is its turn."""
    if process != bench.number:
        raise ProcessLookupError(errno.ESRCH, os.strerror(errno.ESRCH))
    if number:
        _signals.append(number)
        until(due=0)


def setitimer(real, which, seconds, interval=0.0):
    """While a program computes, no time passes."""
    global _alarm
    bench.begin()
    if which == _signal.ITIMER_REAL:
        _alarm = due_in(seconds) if seconds else NEVER, interval
    return 0.0, 0.0


def pause(real):
    before = _handled
    until(lambda: _handled > before)


def sigwait(real, signals, *timeout):
    due = due_in(*timeout or [None])
    return real(signals, *timeout and [0]) if until(lambda: _signal.sigpending() & set(signals), due) else None


@bench.at_begin.append
def _begin():
    _chance.seed(bench.seed)
    _start(_watch, ())


def _watch():
    """Stops a node that waits for what the bench does not know. The system stops one that computes for too long."""
    _signal.pthread_sigmask(_signal.SIG_BLOCK, _signal.valid_signals())
    turn = used = asleep = 0
    while asleep < bench.MAX_STEP_SECONDS:
        _sleep(1)
        before, used = used, _processor_time()
        if bench.is_waiting or bench.turns != turn:
            turn, asleep = bench.turns, 0
            _setitimer(_signal.ITIMER_PROF, bench.MAX_STEP_SECONDS)
        else:
            asleep = asleep + 1 if used - before < 0.01 else 0
    _kill(_process(), _signal.SIGPROF)


_setitimer = _signal.setitimer
_thread.allocate_lock = _thread.LockType = _thread.lock = Lock
_thread.start_new_thread = start_new_thread
_thread.get_ident = lambda: _current.ident
_thread.get_native_id = lambda: bench.number + (_current.number << 16)
_thread._set_sentinel = lambda: _current.end  # Python waits for it until 3.12
_thread._ThreadHandle, _thread.start_joinable_thread = Task, start_joinable_thread  # and for these since 3.13
_thread._make_thread_handle = lambda ident: next(task for task in _tasks if task.ident == ident)
_thread._get_main_thread_ident = lambda: _main.ident
_thread._shutdown = lambda: until(lambda: all(task.is_daemon for task in _tasks))
_thread.interrupt_main = _signal.raise_signal = lambda number=_signal.SIGINT: os.kill(os.getpid(), number)
instead(os, "kill", kill)
instead(_signal, "setitimer", setitimer)
instead(_signal, "pause", pause)
instead(_signal, "sigwait sigwaitinfo sigtimedwait", sigwait)
instead(_signal, "alarm", lambda real, seconds: int(_signal.setitimer(_signal.ITIMER_REAL, seconds)[0]))
_main.end = Lock()
sys.modules["_queue"] = None  # it waits in C
for name in "threading", "queue", "selectors":
    sys.modules.pop(name, None)  # the machine's own start may have imported them too early
import threading

_thread.RLock = functools.RLock = threading._CRLock = threading._PyRLock
Lock.__module__ = _thread.RLock.__module__ = "_thread"  # trio asks
