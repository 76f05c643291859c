"""Reports where the threads and the asyncio tasks of a node wait."""

from __future__ import annotations

import sys
from collections.abc import Callable
from types import FrameType

from lockstep import origins, stacks

# What a thread waits for, by the function of the module threading that takes the lock.
REASONS = {"acquire": "MUTEX", "wait": "CONDITION"}


def skip_queries(receive: Callable[[], bytes], end_reply: Callable[[], None]) -> bytes:
    """Replies to the bench's queries, and returns the start of the next turn."""
    while (turn := receive())[8:12] == b"\xff\xff\xff\xff":
        for calls, task, reason in sorted(_waits()):
            if calls and reason:
                stacks.report_stack(calls, "wait", task, reason)
        end_reply()
    return turn


def _waits() -> list[tuple[list[stacks.Call], int, str]]:
    waits = []
    for thread, frame in sys._current_frames().items():
        frames = list(stacks.of_thread(frame))
        waits.append((stacks.own_calls(frames), origins.running[thread].number, _reason(frames)))
    for coroutine, task in origins.coroutines.items():
        frames = stacks.of_coroutine(coroutine)
        waits.append((stacks.own_calls(frames), task.number, "MUTEX" if stacks.awaits_lock(frames) else "AWAIT"))
    return waits


def _reason(frames: list[FrameType]) -> str:
    """Returns what a thread waits for without a timeout, or an empty string."""
    for depth, inner in enumerate(frames[:-1]):
        caller = frames[depth + 1]
        if (inner.f_globals.get("__name__"), inner.f_code.co_name) == ("threading", "join"):
            return "OTHER_THREADS" if inner.f_locals["timeout"] is None else ""
        is_lock = inner.f_code.co_filename.startswith(stacks.PRELUDE) and inner.f_code.co_name == "acquire"
        if is_lock and inner.f_locals.get("timeout") == -1:
            reason = "MUTEX" if stacks.is_own(caller) else REASONS.get(caller.f_code.co_name)
            if reason:
                return reason
    return ""
