"""Streams and files. A node's files are its own, in a folder of the bench's; of the machine's it can only read."""

import _imp
import _posixsubprocess
import _io
import _pyio
import _socket
import builtins
import io
import os
import posix
import select
import stat
import sys
from types import FunctionType, MethodType

from lockstep import bench, clock
from lockstep.bench import direct, due_in, instead, refuse, unread
from lockstep.threads import may_switch, until

_select = select.select
_outputs = {}  # the kinds of frames, by inode and device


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
    if os.fsdecode(path).startswith((sys.prefix, sys.base_prefix)):
        return path
    bench.begin()
    if os.fsdecode(path).split("/")[:3] == ["", "proc", str(bench.number)]:
        return os.fsdecode(path).replace(str(bench.number), "self", 1)
    return _own(path) if _exists(_own(path)) else path


def changed(path):
    """Where a file is that is to be made or changed."""
    bench.begin()
    check_disk()
    place = _own(path)
    if place is not path and not _exists(place):
        if _exists(os.path.dirname(os.path.abspath(os.fsdecode(path)))):
            _make(os.path.dirname(place))
        if os.path.isfile(path):
            with _io.open(path, "rb") as old, _io.open(place, "wb") as new:
                new.write(old.read())
    return place


def check_disk():
    trouble = bench.keeps_files and bench.ask(b"c")
    if trouble:
        raise OSError(trouble, os.strerror(trouble))


def mapped(place):
    def act(real, *words, **named):
        if named.get("dir_fd") is None:
            words = [place(word) if isinstance(word, (str, bytes, os.PathLike)) else word for word in words or "."]
        return real(*words, **named)

    return act


def open_descriptor(real, path, flags, mode=0o777, *, dir_fd=None):
    if dir_fd is None:
        path = (changed if flags & (os.O_WRONLY | os.O_RDWR | os.O_CREAT) else seen)(path)
    return real(path, flags, mode, dir_fd=dir_fd)


def open_in_c(real, path, *words, **named):
    """Databases."""
    if bench.keeps_files:
        refuse("databases with --keep-files")()
    name = os.fsdecode(path)
    if named.get("uri") and name.startswith("file:") and "memory" not in name:
        from urllib.parse import quote, unquote, urlsplit

        path = "file:%s?%s" % (quote(changed(unquote(urlsplit(name).path))), urlsplit(name).query)
    elif name and not name.startswith((":", "file:")):
        path = changed(path)
    return real(path, *words, **named)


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
    """Others may write between two writes, as on a machine: print() writes the end of the line by itself."""

    def write(self, text):
        may_switch()
        return super().write(text)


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
    return until(lambda: bench.feed() or check(), due_in(seconds), True)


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


def select_(real, readers, writers, others, timeout=None):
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
    buffering = 1 if number and (usual.line_buffering or usual.write_through) else -1
    stream = open(number, "w" if number else "r", buffering, usual.encoding, usual.errors, closefd=False)
    setattr(sys, name, stream)
    setattr(sys, "__" + name + "__", stream)

instead(os, "stat lstat access listdir scandir readlink chdir", mapped(seen))
instead(os, "mkdir rmdir remove unlink rename replace link symlink chmod chown utime truncate mkfifo", mapped(changed))
instead(os, "open", open_descriptor)
instead(os, "read readv", read)
instead(os, "write", write)
instead(os, "writev", lambda real, descriptor, texts: os.write(descriptor, b"".join(texts)))
instead(os, "fsync fdatasync", fsync)
instead(os, "pipe pipe2 dup eventfd", first)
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
