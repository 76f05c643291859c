"""Finds the calls of the program's own code, and reports them to the bench."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Iterator
from types import FrameType
from typing import Any, NamedTuple

from lockstep import bench

MAX_CALLS = 8
PRELUDE = os.path.dirname(__file__)
STANDARD_LIBRARY = os.path.dirname(os.__file__)
# Maelstrom's own library, which programs copy instead of installing it.
COURSE_LIBRARY = os.sep + "maelstrom.py"

# The files that is_own() has found to belong to a library.
library_files: set[str] = set()


class Call(NamedTuple):
    line: int
    function: str
    file: str


def report(*fields: object) -> None:
    """Sends an event in an a frame."""
    bench.say(b"a", "\t".join(map(str, fields)).encode(errors="replace"))  # type: ignore[no-untyped-call]


def report_stack(calls: list[Call], *fields: object) -> None:
    """Sends an event with its stack."""
    for call in calls[:MAX_CALLS]:
        report("call", *call)
    report(*fields)


def of_thread(frame: FrameType | None) -> Iterator[FrameType]:
    """Yields a frame and its callers, up to the event loop if the frame runs in one."""
    while frame and not (frame.f_code.co_name == "_run_once" and not is_own(frame)):
        yield frame
        frame = frame.f_back


def of_coroutine(coroutine: Any) -> list[FrameType]:
    """Returns the frames of a suspended coroutine and of those that it awaits, innermost first."""
    frames = []
    while frame := getattr(coroutine, "cr_frame", None):
        frames.append(frame)
        coroutine = coroutine.cr_await
    return frames[::-1]


def is_own(frame: FrameType) -> bool:
    file = frame.f_code.co_filename
    if file in library_files:
        return False
    if file.endswith(COURSE_LIBRARY):
        return frame.f_globals.get("__name__") == "__main__"
    if file.startswith((PRELUDE, STANDARD_LIBRARY, "<")) or _is_installed(file):
        library_files.add(file)
        return False
    return True


def _is_installed(file: str) -> bool:
    """Returns whether a file is in an installed package, other than one that holds the main script."""
    above, folder, below = file.rpartition("-packages" + os.sep)
    return bool(folder) and not "".join(sys.argv[:1]).startswith(above + folder + below.split(os.sep)[0])


def own_calls(frames: Iterable[FrameType]) -> list[Call]:
    return [Call(frame.f_lineno or 0, frame.f_code.co_name, frame.f_code.co_filename) for frame in frames if is_own(frame)]


def awaits_lock(frames: list[FrameType]) -> bool:
    """Returns whether a coroutine's frames end in one of asyncio's locks."""
    return bool(frames) and frames[0].f_code.co_name == "acquire" and not is_own(frames[0])
