"""Streams and files. A node's files are its own, in a folder of the bench's; of the machine's it can only read."""

import _imp
import _posixsubprocess
import _io
import _pyio
import _socket
import builtins
import io
import itertools
import os
import posix
import select
import stat
import sys
from types import FunctionType, MethodType

from lockstep import bench, clock, threads
from lockstep.bench import direct, due_in, instead, refuse, unread
from lockstep.threads import may_switch, until

FSYNC_SECONDS = 1e-4  # where files are not kept

_select = select.select
_outputs = {}  # the kinds of frames, by inode and device
_changed = set()  # places in the node's folder: if nothing is there any more, the machine's file does not show either
_opened = {}  # paths, by their descriptors


# ------------------------------------------------------------------------------------------ places


def _exists(path):
    try:
        return bool(posix.stat(path))
    except OSError:
        return False


def _make(folder):
    if not _exists(folder):
        _make(os.path.dirname(folder))
        posix.mkdir(folder)


def _own(path):
    place = os.path.abspath(os.fsdecode(path))
    is_device = place.startswith(("/dev/", "/proc/")) and not place.startswith("/dev/shm")
    return path if is_device or place.startswith(bench.folder) else bench.folder + place


def seen(path):
    """Where a file is that is to be read."""
    if not bench.number and os.fsdecode(path).startswith((sys.prefix, sys.base_prefix)):
        return path  # modules look at their own files when they are imported
    bench.begin()
    if os.fsdecode(path).split("/")[:3] == ["", "proc", str(bench.number)]:
        return os.fsdecode(path).replace(str(bench.number), "self", 1)
    place = _own(path)
    return place if place in _changed or _exists(place) else path


def changed(path):
    """Where a file is that is to be made or changed."""
    bench.begin()
    check_disk()
    place = _own(path)
    if place is not path and seen(path) is path:
        if os.path.isdir(os.path.dirname(os.path.abspath(path))):
            _make(os.path.dirname(place))
        if os.path.isdir(path):
            _make(place)
        elif os.path.isfile(path):
            with _io.open(path, "rb") as old, _io.open(place, "wb") as new:
                new.write(old.read())
    _changed.add(place)
    return place


def whole(path):
    """The same for what is to be removed or renamed: a folder needs all that is in it."""
    if changed(path) is not path and os.path.isdir(path) and not os.path.islink(path):
        for name in os.listdir(path):
            whole(os.path.join(path, name))
    return changed(path)


def check_disk():
    trouble = bench.keeps_files and bench.ask(b"c")
    if trouble:
        raise OSError(trouble, os.strerror(trouble))


def _within(folder, path):
    return path if folder is None else os.path.join(_opened.get(folder, ""), os.fsdecode(path))


def mapped(place):
    def act(real, *words, **named):
        words = [*words, *(named.pop(name) for name in ("path", "src", "dst") if name in named)]
        if words and isinstance(words[0], int) and real.__name__ in ("chmod", "chown", "fchmod", "fchown", "utime"):
            return None  # the file may be the machine's
        folders = [named.pop("src_dir_fd", None) or named.pop("dir_fd", None), named.pop("dst_dir_fd", None)]
        for i, word in enumerate(words[:2]):
            if isinstance(word, (str, bytes, os.PathLike)) and not (i and "xattr" in real.__name__):
                words[i] = place(_within(folders[i], word))
        return real(*words, **named)

    return act


class Entry:
    """One of the node's files in a folder, under the path by which the node knows it."""

    def __init__(self, real, folder):
        self._real, self.path = real, os.path.join(folder, real.name)

    def __getattr__(self, name):
        return getattr(self._real, name)

    def __fspath__(self):
        return self.path


class Entries(itertools.chain):
    """What scandir gives."""

    def __enter__(self):
        return self

    __exit__ = close = lambda *_: None


def listed(real, path="."):
    """The node's files in a folder, and those of the machine's that it has not changed."""
    if path is None or isinstance(path, int) or seen(path) is path:
        return real(path)
    own, is_scan = list(real(seen(path))), real.__name__ == "scandir"
    named = [(each, each.path if is_scan else os.path.join(path, each)) for each in real(path)] if _exists(path) else []
    others = [each for each, name in named if seen(name) is name]
    return Entries([Entry(each, path) for each in own], others) if is_scan else own + others


def symlink(real, src, dst, target_is_directory=False, *, dir_fd=None):
    real(changed(src) if os.path.isabs(src) else src, changed(_within(dir_fd, dst)))


def open_descriptor(real, path, flags, mode=0o777, *, dir_fd=None):
    path = _within(dir_fd, path)
    may_switch()
    descriptor = real((changed if flags & (os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC) else seen)(path), flags, mode)
    _opened[descriptor] = os.fsdecode(os.path.abspath(path))
    return descriptor


def open_in_c(real, database, *words, **named):
    """Databases."""
    if bench.keeps_files:
        refuse("databases with --keep-files")()
    name = os.fsdecode(database)
    if named.get("uri") and name.startswith("file:") and ":memory:" not in name and "mode=memory" not in name:
        from urllib.parse import quote, unquote, urlsplit

        place = seen if "mode=ro" in name else changed
        database = "file:%s?%s" % (quote(place(unquote(urlsplit(name).path))), urlsplit(name).query)
    elif name and not name.startswith((":", "file:")):
        database = changed(database)
    return real(database, *words, **named)


def load(real, module):
    real(module)
    instead(module, {"_sqlite3": "connect", "_gdbm": "open", "_dbm": "open"}.get(module.__name__, ""), open_in_c)


# ----------------------------------------------------------------------------------------- streams


class File(io.FileIO):
    read, readall = io.RawIOBase.read, io.RawIOBase.readall  # by the method below

    def __init__(self, file, mode="r", closefd=True, opener=None):
        super().__init__(file, mode, closefd, opener or (lambda path, flags: os.open(path, flags, 0o666)))
        if closefd and file in (0, 1, 2):
            forget(file)  # it will be closed

    def readinto(self, target):
        if self.fileno() == 0 and awaits_directly():
            size = min(len(target), len(unread))
            target[:size], unread[:size] = unread[:size], b""
            return size
        await_input(self.fileno())
        return super().readinto(target)

    def write(self, text):
        return write(posix.write, self.fileno(), text)


class Text(io.TextIOWrapper):
    """Other threads may write between two writes, unless print() makes both and the first stays in the buffer."""

    has_flushed = False
    is_first_of_print = False  # shared by all streams

    def write(self, text):
        caller = sys._getframe().f_back  # None while the interpreter reports an uncaught exception
        if caller and caller.f_code is printing.__code__ and not (self.has_flushed or Text.is_first_of_print):
            threads.postpone_switch()
        else:
            may_switch()
        Text.is_first_of_print = False
        self.has_flushed = self.write_through or len(text) >= self._CHUNK_SIZE
        return super().write(text)


def printing(real, *words, **named):
    """CPython keeps the interpreter lock during print(), except while it writes to the descriptor."""
    Text.is_first_of_print = True
    real(*words, **named)
    threads.resume_switch()


def forget(*descriptors):
    """These go through their pipes from now on."""
    bench.begin()
    for descriptor in descriptors:
        direct.pop(descriptor, None)


def ready(descriptor):
    return _select([descriptor], [], [], 0)[0]


def awaits_directly():
    """Waits for input past the pipe; says no if the program uses that, or has begun to meanwhile."""
    bench.begin()
    return 0 in direct and os.get_blocking(0) and until(lambda: unread or 0 not in direct, for_input=True) and 0 in direct


def until_input(check, seconds=None):
    forget(0)  # it may wait for the pipe
    if seconds == 0:
        clock.nanos()  # who asks again and again lets time pass
    answer = until(lambda: bench.feed() or check(), due_in(seconds), True)
    if seconds == 0:
        # An event loop polls between its callbacks, and a pause would delay other threads and alarms.
        is_alone = threads.is_alone() and not {"asyncio", "trio"} & sys.modules.keys()
        bench.polls = bench.polls + 1 if is_alone and not answer else 0
        if bench.polls > 2 and bench.is_polling():
            until(due=bench.now + 1)  # the loop does not sleep, so end its turn here
    return answer


def await_input(descriptor):
    if not descriptor or not ready(descriptor):
        until_input(lambda: ready(descriptor), None if os.get_blocking(descriptor) else 0)


def read(real, descriptor, what):
    await_input(descriptor)
    return real(descriptor, what)


def write(real, descriptor, text):
    kind = direct.get(descriptor) or bench.begin() or _outputs.get(os.fstat(descriptor)[1:3])
    if kind:
        return bench.say(kind, bytes(text))
    if bench.keeps_files and stat.S_ISREG(os.fstat(descriptor).st_mode):
        check_disk()
    return real(descriptor, text)


def fsync(real, descriptor):
    """Takes a while; the bench says how long."""
    if bench.keeps_files:
        inode = os.fstat(descriptor if isinstance(descriptor, int) else descriptor.fileno()).st_ino
        until(due=bench.ask(b"s", inode.to_bytes(8, "big")))
    else:
        until(due=due_in(FSYNC_SECONDS))


def select_(real, readers, writers, others, timeout=None):
    if timeout and timeout < 0:
        real(readers, writers, others, timeout)  # it raises the error

    def check():
        answer = real(readers, writers, others, 0)
        return any(answer) and answer

    return until_input(check, timeout) or ([], [], [])


class Poll:
    """The real one, but for its waiting. It is made when it is needed: selectors only looks whether it could be."""

    def __init__(self, make, units):
        self._make, self._units = make, units

    def __getattr__(self, name):
        if name != "_real":
            return getattr(self._real, name)
        bench.begin()
        self._real = self._make()
        return self._real

    def close(self):
        if "_real" in vars(self):
            self._real.close()

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.close()

    def poll(self, timeout=None, *most, **named):
        return until_input(lambda: self._real.poll(0, *most, **named), timeout and timeout / self._units) or []


class Socket(_socket.socket):
    """Only pairs of them, within a node."""

    __slots__ = ()
    connect = connect_ex = bind = sendto = refuse("sockets")


def receiving(name, real):
    def receive(self, *words):
        seconds = self.gettimeout()
        if seconds != 0 and not until_input(lambda: ready(self), seconds):
            raise _socket.timeout("timed out")
        return real(self, *words)

    return receive


for name in "recv", "recv_into", "recvfrom", "recvfrom_into", "recvmsg", "recvmsg_into":
    setattr(Socket, name, receiving(name, getattr(_socket.socket, name)))


@bench.at_begin.append
def _begin():
    _outputs.update({os.fstat(descriptor)[1:3]: direct[descriptor] for descriptor in (1, 2)})
    _make(bench.folder)
    os.environ["TMPDIR"] = bench.folder
    if bench.starts_here:
        posix.chdir(bench.folder)


def first(real, *words, **named):
    """What nodes cannot share is made by each."""
    bench.begin()
    return real(*words, **named)


_classes = {**vars(io), "FileIO": File, "TextIOWrapper": Text}
_open = FunctionType(getattr(_pyio.open, "__func__", _pyio.open).__code__, {**vars(_pyio), **_classes})
_open.__defaults__ = "r", -1, None, None, None, True, None
builtins.open = io.open = MethodType(FunctionType.__call__, _open)  # a class can keep it without making a method of it
io.FileIO = File

for number, name in enumerate(("stdin", "stdout", "stderr")):
    usual = getattr(sys, name)
    buffering = 1 if number and usual.line_buffering else -1
    stream = open(number, "w" if number else "r", buffering, usual.encoding, usual.errors, closefd=False)
    if number and usual.write_through:  # python -u
        stream = Text(File(number, "w", closefd=False), usual.encoding, usual.errors, write_through=True)
    setattr(sys, name, stream)
    setattr(sys, "__" + name + "__", stream)

instead(os, "stat lstat statvfs access readlink getxattr listxattr", mapped(seen))
instead(os, "mkdir remove unlink link chmod chown lchown fchmod fchown utime truncate mkfifo mknod setxattr removexattr", mapped(changed))
instead(builtins, "print", printing)
instead(os, "symlink", symlink)
instead(os, "rmdir rename replace", mapped(whole))
instead(os, "listdir scandir", listed)
instead(os, "chdir", lambda real, path: bench.begin() or real(path if _exists(path) else seen(path)))
instead(os, "open", open_descriptor)
instead(os, "read readv", read)
instead(os, "write", write)
instead(os, "writev", lambda real, descriptor, texts: os.write(descriptor, b"".join(texts)))
instead(os, "fsync fdatasync", fsync)
instead(os, "pipe pipe2 dup eventfd getcwd", first)
instead(os, "dup2 closerange", lambda real, *words, **named: forget(0, 1, 2) or real(*words, **named))
instead(os, "close", lambda real, descriptor: descriptor in direct and forget(descriptor) or real(descriptor))
instead(os, "fork forkpty execv execve posix_spawn posix_spawnp system", refuse("other processes"))
instead(_posixsubprocess, "fork_exec", refuse("other processes"))
instead(_socket, "getaddrinfo gethostbyname gethostbyname_ex gethostbyaddr getnameinfo", refuse("sockets"))
instead(_socket, "socketpair", first)
instead(_imp, "exec_dynamic", load)
instead(select, "select", select_)
instead(select, "poll", lambda real: Poll(real, 1000))
instead(select, "epoll", lambda real, *words, **named: Poll(lambda: real(*words, **named), 1))
for name in "kqueue", "devpoll":
    if hasattr(select, name):
        delattr(select, name)
_socket.socket = _socket.SocketType = Socket
