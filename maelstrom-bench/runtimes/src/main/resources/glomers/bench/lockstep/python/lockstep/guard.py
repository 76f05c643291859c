"""Stops the changes to files and the signals that bypass the functions which the prelude replaces.

Python raises an audit event in the C implementation of each such operation, whichever name the
program has called it by. Native extensions raise none, so only Landlock can stop those.
"""

from __future__ import annotations

import errno
import os
import posix
import sys
from typing import Any

from lockstep import bench

# The module bench has no type annotations.
refuse: Any = bench.refuse
instead: Any = bench.instead

WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC

# The positions of the arguments that name a file to be changed, by event.
CHANGED_PATHS = {
    "os.chflags": (0,),
    "os.chmod": (0,),
    "os.chown": (0,),
    "os.link": (0, 1),
    "os.mkdir": (0,),
    "os.remove": (0,),
    "os.removexattr": (0,),
    "os.rename": (0, 1),
    "os.rmdir": (0,),
    "os.setxattr": (0,),
    "os.symlink": (1,),
    "os.truncate": (0,),
    "os.utime": (0,),
}
PROCESS_EVENTS = {"os.exec", "os.posix_spawn", "os.system"}
EVENTS = {*CHANGED_PATHS, *PROCESS_EVENTS, "open", "sqlite3.connect", "os.kill", "os.killpg"}


def _require_own(path: str | bytes | int) -> None:
    if isinstance(path, int):
        return  # the descriptor was checked when it was opened
    absolute = os.path.abspath(os.fsdecode(path))
    is_device = absolute.startswith(("/dev/", "/proc/")) and not absolute.startswith("/dev/shm")
    if not is_device and not (bench.folder and absolute.startswith(_own_folders())):
        raise PermissionError(errno.EACCES, "Simulated nodes cannot change the host's files", path)


def _own_folders() -> tuple[str, ...]:
    """Returns the node's folder under both of its names, because macOS links /var to /private/var."""
    return bench.folder, "/private" + bench.folder


def _no_such_process(*_: object) -> None:
    raise ProcessLookupError(errno.ESRCH, os.strerror(errno.ESRCH))


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event not in EVENTS:
        return
    if event == "open":
        # Without a mode, the event comes from os.open. With a mode, it may precede a call of os.open.
        if arguments[2] & WRITE_FLAGS and not (arguments[1] and _is_redirected()):
            _require_own(arguments[0])
    elif event == "sqlite3.connect":
        name = os.fsdecode(arguments[0])
        if name and not any(mark in name for mark in (":memory:", "mode=memory", "mode=ro")):
            _require_own(name[len("file:") :] if name.startswith("file:") else name)
    elif event in PROCESS_EVENTS:
        refuse("other processes")()
    elif event in CHANGED_PATHS:
        for position in CHANGED_PATHS[event]:
            _require_own(arguments[position])
    elif event == "os.killpg" or arguments[0] != posix.getpid():
        _no_such_process()


def _is_redirected() -> bool:
    """Returns whether the file is being opened by the prelude's class, whose opener redirects the path."""
    caller = sys._getframe(2).f_code
    return caller.co_name == "__init__" and os.path.dirname(caller.co_filename) == os.path.dirname(__file__)


def _signal_group(_real: object, group: int, number: int) -> None:
    """Signals a process group. The node is the only member of the only group that it can see."""
    if group not in (0, os.getpid(), os.getpgrp()):
        _no_such_process()
    os.kill(os.getpid(), number)


instead(os, "killpg", _signal_group)
instead(os, "pidfd_open", _no_such_process)
sys.addaudithook(_audit)
