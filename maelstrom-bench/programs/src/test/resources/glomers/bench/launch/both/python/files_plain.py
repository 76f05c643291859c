#!/usr/bin/env python3
# bench: -w echo --node-count 2 --time-limit 2
# All nodes use the same names below a folder of their own.
import glob
import os
import pathlib
import shutil
import sys
import tempfile

from reply import reply

with tempfile.TemporaryDirectory() as name:
    folder = pathlib.Path(name)
    os.chdir(folder)
    for line in sys.stdin:
        pathlib.Path("a/b").mkdir(parents=True)
        with open("a/b/log", "a+") as log:
            log.write(line)
            log.flush()
            os.fsync(log.fileno())
            log.seek(0)
            assert log.read() == line
        os.replace("a/b/log", "a/log")
        assert glob.glob("**/log", recursive=True) == ["a/log"] and os.path.getsize("a/log") == len(line)
        assert (folder / "a" / "log").read_text() == line and sorted(os.listdir()) == ["a"]
        shutil.copytree("a", "c")
        descriptor = os.open("c/log", os.O_RDWR | os.O_APPEND)
        os.write(descriptor, b"more")
        assert os.pread(descriptor, 4, len(line)) == b"more" and os.fstat(descriptor).st_size == len(line) + 4
        os.close(descriptor)
        try:
            open("c/log", "x")
            assert False
        except FileExistsError:
            pass
        assert [names for _, _, names in os.walk("c")] == [["log"], []]
        shutil.rmtree("a")
        shutil.rmtree(folder / "c")
        with tempfile.NamedTemporaryFile("w+") as file, tempfile.TemporaryFile() as other:
            other.write(b"x")
            file.write("x")
            file.flush()
            assert os.path.exists(file.name) and open(file.name).read() == "x"
        print(reply(line), flush=True)
