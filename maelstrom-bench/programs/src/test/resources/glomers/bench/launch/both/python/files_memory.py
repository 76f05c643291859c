#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# Files in other shapes: mapped into memory, locked, compressed, structured.
import csv
import fcntl
import gzip
import json
import mmap
import pickle
import sys
import tempfile
import zipfile

from reply import reply

for line in sys.stdin:
    with tempfile.TemporaryDirectory() as folder:
        with open(folder + "/map", "w+b") as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            file.write(bytes(100))
            file.flush()
            with mmap.mmap(file.fileno(), 0) as memory:
                memory[:5] = b"hello"
            file.seek(0)
            assert file.read(5) == b"hello"
        with gzip.open(folder + "/log.gz", "wt") as file:
            file.write(line)
        with zipfile.ZipFile(folder + "/log.zip", "w") as archive:
            archive.write(folder + "/log.gz", "log.gz")
        with gzip.open(folder + "/log.gz", "rt") as file:
            assert file.read() == line
        with open(folder + "/state", "wb") as file:
            pickle.dump({"line": line}, file)
        with open(folder + "/state", "rb") as file:
            assert pickle.load(file) == {"line": line}
        with open(folder + "/table.csv", "w", newline="") as file:
            csv.writer(file).writerow([1, "two"])
        with open(folder + "/table.csv", newline="") as file:
            assert list(csv.reader(file)) == [["1", "two"]]
        with open(folder + "/state.json", "w") as file:
            json.dump(json.loads(line), file)
    print(reply(line), flush=True)
