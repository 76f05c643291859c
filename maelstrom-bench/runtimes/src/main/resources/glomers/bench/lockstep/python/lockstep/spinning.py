"""Recognizes a spinning loop that does nothing but poll, by tracing the lines that it executes while no input arrives.

Such a loop can be slowed down. Any other loop may measure time by counting its iterations, so that slowing it down would delay
its retries, and fail a correct node.
"""

from __future__ import annotations

import ast
import functools
import sys
from types import FrameType
from typing import Any

from lockstep import stacks

# Each line is a file name and a line number.
_polling_lines: set[tuple[str, int]] = set()
_idle_lines: set[tuple[str, int]] = set()

_does_more = False
_is_tracing = False
_suspended_trace: Any = None


def only_polls() -> bool:
    """Returns whether the loop has done nothing but poll. The first call after an input starts the tracing, and returns False."""
    global _is_tracing, _suspended_trace
    if _is_tracing or _does_more:
        return _is_tracing
    for frame in filter(_is_traced, stacks.of_thread(sys._getframe())):
        _polling_lines.add((frame.f_code.co_filename, frame.f_lineno))
        frame.f_trace, frame.f_trace_lines = _trace, True
    _is_tracing, _suspended_trace = True, sys.gettrace()
    sys.settrace(_trace)
    return False


def stop_tracing() -> None:
    global _is_tracing
    if _is_tracing:
        _is_tracing = False
        sys.settrace(_suspended_trace)


def _is_traced(frame: FrameType) -> bool:
    """Returns whether a frame is outside the prelude and the standard library. An installed package may contain the loop."""
    file = frame.f_code.co_filename
    return not file.startswith(stacks.PRELUDE) and ("-packages" in file or not file.startswith((stacks.STANDARD_LIBRARY, "<frozen")))


def _trace(frame: FrameType, event: str, _argument: object) -> Any:
    global _does_more
    if not _is_tracing or not _is_traced(frame):
        return None
    line = frame.f_code.co_filename, frame.f_lineno
    if event == "line" and line not in _idle_lines:
        _idle_lines.add(line)
        try:
            _does_more = _may_count()
        except (OSError, SyntaxError, ValueError):
            _does_more = True  # the source is not available
        if _does_more:
            stop_tracing()
    return _trace


def _may_count() -> bool:
    """Returns whether the idle lines make another call, do arithmetic, iterate, or read a variable that they increment."""
    nodes = [(file, line, node) for file, line in _idle_lines for node in _nodes_of(file) if getattr(node, "lineno", 0) == line]
    read = {_name(node) for _, _, node in nodes if isinstance(getattr(node, "ctx", None), ast.Load)}
    # A handler may also use the counter as its clock.
    comparisons = [node for file in {file for file, _ in _idle_lines} for node in _nodes_of(file) if isinstance(node, ast.Compare)]
    read |= {_name(part) for comparison in comparisons for part in ast.walk(comparison)}
    return any(
        (isinstance(node, ast.Call) and (file, line) not in _polling_lines)
        or isinstance(node, ast.BinOp)
        or (isinstance(node, ast.For) and (file, node.body[0].lineno) in _idle_lines)
        or (isinstance(node, ast.AugAssign) and _name(node.target) in read)
        for file, line, node in nodes
    )


@functools.lru_cache
def _nodes_of(file: str) -> list[ast.AST]:
    with open(file, "rb") as source:
        return list(ast.walk(ast.parse(source.read())))


def _name(node: ast.AST) -> str | None:
    """Returns the name of a variable, of an attribute, or of the collection that a subscript selects from."""
    return _name(node.value) if isinstance(node, ast.Subscript) else getattr(node, "id", None) or getattr(node, "attr", None)
