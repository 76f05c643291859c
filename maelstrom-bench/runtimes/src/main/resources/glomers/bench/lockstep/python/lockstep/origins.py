"""Reports the events from which the bench derives the origin of each message.

A task is a thread, an asyncio task, a callback of the event loop, or a job of an executor. A trace function observes
the few library functions that start and wake tasks. It replaces none of them, so the run stays the same.
"""

from __future__ import annotations

import itertools
import re
import sys
from _thread import get_ident  # the real one, not yet replaced
from collections import defaultdict
from collections.abc import Callable, Iterator
from types import FrameType
from typing import Any
from weakref import WeakKeyDictionary

from lockstep import stacks
from lockstep.stacks import report

_numbers: Iterator[int] = itertools.count(1)


class Task:
    def __init__(self) -> None:
        self.number = next(_numbers)
        # The calls that continue the task's own stack, such as those that started the task.
        self.outer_calls: list[stacks.Call] = []
        # The lines that the task has reported since it last parsed a message.
        self.reached: set[tuple[str, int]] = set()


running: dict[int, Task] = defaultdict(Task)  # by thread
coroutines: WeakKeyDictionary[Any, Task] = WeakKeyDictionary()

# A copy of the task that handed over a callback, a job or an item, by that object's address.
_senders: dict[int, Task] = {}


def begin() -> None:
    sys.modules["threading"].settrace(_trace)
    sys.settrace(_trace)


def _current() -> Task:
    return running[get_ident()]


def _calls(frame: FrameType) -> list[stacks.Call]:
    return (stacks.own_calls(stacks.of_thread(frame)) + _current().outer_calls)[: stacks.MAX_CALLS]


def _hand_over(carrier: object) -> Task:
    task = _senders[id(carrier)] = Task()
    report("start", task.number, _current().number)
    return task


def _take_over(carrier: object) -> None:
    if sender := _senders.pop(id(carrier), None):
        report("wake", _current().number, sender.number)


def _on_return(frame: FrameType, action: Callable[[Any], object]) -> Any:
    """Returns a frame's trace function, which passes the frame's result to an action."""

    def trace(_frame: FrameType, event: str, result: object) -> Any:
        if event == "return":
            action(result)
            _frame.f_trace = None  # the action may refer to the frame

    frame.f_trace_lines = False
    return trace


def _run_as(task: Task, frame: FrameType) -> Any:
    outer = _current()
    running[get_ident()] = task
    return _on_return(frame, lambda _: running.update({get_ident(): outer}))


def _parse(frame: FrameType) -> None:
    """Recognizes a message by the ID with which the bench starts each line of input."""
    if match := re.compile(r'\{"id":(\d+),.*"dest"').match(frame.f_locals["s"], frame.f_locals["idx"]):
        _current().outer_calls = []
        _current().reached.clear()
        report("parse", _current().number, match[1])
        # The function that parses a message often handles it too, without ever returning.
        for outer in filter(stacks.is_own, stacks.of_thread(frame)):
            outer.f_trace, outer.f_trace_lines = _reach, True


def _reach(frame: FrameType, _event: str, _argument: object) -> Any:
    """Traces a function of the program itself."""
    task, line = _current(), (frame.f_code.co_filename, frame.f_lineno)
    if line not in task.reached:
        task.reached.add(line)
        stacks.report_stack(stacks.own_calls(stacks.of_thread(frame)), "reach", task.number)


def _return_to_library(frame: FrameType) -> None:
    """Makes a return statement count as the sender, because the course's library sends the reply that a handler returns."""
    _current().outer_calls = stacks.own_calls([frame])
    _reach(frame, "return", None)


def _output(frame: FrameType) -> None:
    if frame.f_locals["kind"] == b"o":
        stacks.report_stack(_calls(frame), "write", _current().number)


def _block(frame: FrameType) -> None:
    if frame.f_locals["for_input"]:
        report("reset", _current().number)


def _schedule(frame: FrameType) -> None:
    job = frame.f_locals["self"]
    task = _hand_over(job)
    task.outer_calls = _calls(frame)
    if type(job).__name__ == "TimerHandle":
        report("timer", task.number)


def _run_job(frame: FrameType) -> Any:
    return _run_as(_senders.pop(id(frame.f_locals["self"]), Task()), frame)


def _run_callback(frame: FrameType) -> Any:
    """Runs a callback of the event loop, which may be the next step of an asyncio task."""
    handle = frame.f_locals["self"]
    task = sender = _senders.pop(id(handle), Task())
    owner: Any = getattr(handle._callback, "__self__", None)
    if hasattr(type(owner), "get_coro") and hasattr(coroutine := owner.get_coro(), "cr_frame"):
        task = coroutines.setdefault(coroutine, sender)
        if task is not sender and not stacks.awaits_lock(stacks.of_coroutine(coroutine)):
            report("wake", task.number, sender.number)
    return _run_as(task, frame)


def _notify(frame: FrameType) -> None:
    for waiter in itertools.islice(frame.f_locals["self"]._waiters, frame.f_locals["n"]):
        _hand_over(waiter)


def _wait(frame: FrameType) -> Any:
    def resume(is_notified: object) -> None:
        if is_notified is False:
            report("timer", _current().number)
        elif "waiter" in frame.f_locals and not _is_starting_thread(frame):
            _take_over(frame.f_locals["waiter"])

    return _on_return(frame, resume)


def _is_starting_thread(frame: FrameType) -> bool:
    """Returns whether Thread.start() waits for the new thread, which is not traced yet."""
    return any(outer.f_code.co_name == "start" and outer.f_globals is frame.f_globals for outer in stacks.of_thread(frame))


def _put(frame: FrameType) -> None:
    _hand_over(frame.f_locals["item"])


def _get(frame: FrameType) -> Any:
    return _on_return(frame, _take_over)


# What to do when a function of the standard library or of the prelude is called, by its module and its name.
_HOOKS: dict[tuple[str, str], Callable[[FrameType], Any]] = {
    ("json.decoder", "raw_decode"): _parse,
    ("lockstep.bench", "say"): _output,
    ("lockstep.clock", "sleep"): lambda _: report("timer", _current().number),
    ("lockstep.threads", "until"): _block,
    ("threading", "start"): _schedule,
    ("threading", "notify"): _notify,
    ("threading", "wait"): _wait,
    ("queue", "_put"): _put,
    ("queue", "_get"): _get,
    ("asyncio.queues", "_put"): _put,
    ("asyncio.queues", "_get"): _get,
    ("asyncio.events", "__init__"): _schedule,
    ("asyncio.events", "_run"): _run_callback,
    ("concurrent.futures.thread", "__init__"): _schedule,
}
_OBSERVED_NAMES = {"run", *(name for _, name in _HOOKS)}


def _is_super_call(frame: FrameType) -> bool:
    """Returns whether the caller overrides this method in the same module, and has therefore run the hook already."""
    caller = frame.f_back
    if not caller or caller.f_globals is not frame.f_globals or caller.f_code.co_name != frame.f_code.co_name:
        return False
    return caller.f_locals.get("self") is frame.f_locals.get("self")


def _trace(frame: FrameType, _event: str, _argument: object) -> Any:
    code = frame.f_code
    if code.co_filename in stacks.library_files and code.co_name not in _OBSERVED_NAMES:
        return None  # nearly all calls end here, so this test comes first
    if hook := _HOOKS.get((frame.f_globals.get("__name__", ""), frame.f_code.co_name)):
        return None if _is_super_call(frame) else hook(frame)
    if not (caller := frame.f_back):
        return None
    if frame.f_code.co_name == "run" and caller.f_code.co_name in ("_bootstrap_inner", "_worker") and not stacks.is_own(caller):
        return _run_job(frame) if "self" in frame.f_locals else None
    if caller.f_code.co_filename.endswith(stacks.COURSE_LIBRARY) and stacks.is_own(frame) and not stacks.is_own(caller):
        return _on_return(frame, lambda _: _return_to_library(frame))
    if stacks.is_own(frame) and not frame.f_code.co_name.startswith("<"):
        frame.f_trace_lines = False
        return _reach
    return None
