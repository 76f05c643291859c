"""Recognizes a program that may measure time by counting the iterations of its loop.

Slowing such a loop down would delay its retries, and fail a correct node. The test errs on the side of leaving a loop alone.
"""

from __future__ import annotations

import ast
import functools
import sys

from lockstep import stacks


def may_count() -> bool:
    """Returns whether any of the program's own calls on the current stack may count iterations."""
    return any(_may_count_at(call.file, call.line) for call in stacks.own_calls(stacks.of_thread(sys._getframe())))


@functools.lru_cache
def _may_count_at(file: str, line: int) -> bool:
    """Returns whether the line is inside a counting for loop, or its file has a condition that tests a counter or a remainder."""
    try:
        with open(file, "rb") as source:
            nodes = list(ast.walk(ast.parse(source.read())))
    except (OSError, SyntaxError, ValueError):
        return True
    if any(_counts(node.iter) and node.lineno < line <= (node.end_lineno or 0) for node in nodes if isinstance(node, ast.For)):
        return True
    counters = {_name(target) for node in nodes for target in _counted_by(node)} - {None}
    conditions = [node for node in nodes if isinstance(node, (ast.Compare, ast.BoolOp))] + [node.test for node in nodes if hasattr(node, "test")]
    return any(isinstance(part, ast.Mod) or _name(part) in counters for condition in conditions for part in ast.walk(condition))


def _counts(iterable: ast.expr) -> bool:
    return isinstance(iterable, ast.Call) and _name(iterable.func) in ("range", "count", "cycle", "repeat")


def _counted_by(node: ast.AST) -> list[ast.expr]:
    """Returns the variables that a statement changes by a fixed step, as in n += 1 or n = (n + 1) % PERIOD."""
    if isinstance(node, ast.AugAssign) and _is_fixed(node.value):
        return [node.target]
    if isinstance(node, ast.Assign) and any(isinstance(part, ast.BinOp) and _is_fixed(part.right) for part in ast.walk(node.value)):
        return node.targets
    return []


def _is_fixed(step: ast.expr) -> bool:
    return isinstance(step.value, (int, float)) if isinstance(step, ast.Constant) else (_name(step) or "").isupper()


def _name(node: ast.AST) -> str | None:
    """Returns the name of a variable, of an attribute, or of the collection that a subscript selects from."""
    return _name(node.value) if isinstance(node, ast.Subscript) else getattr(node, "id", None) or getattr(node, "attr", None)
