"""Changes a folder of the machine's, which holds the files log and old/log."""

import contextlib
import glob
import os
import shutil
import sqlite3
import sys

data = sys.argv[1]
os.chdir(data)
open("new", "x").close()
assert sorted(glob.glob("**", recursive=True)) == ["log", "new", "old", "old/log"]
shutil.copy2("log", "copy")
os.replace(src="copy", dst="new")
assert open("new").read() == "left"
sqlite3.connect(database=f"file:{data}/memory.db?mode=rwc", uri=True).execute("create table t(x)")

os.utime(os.open("log", os.O_RDONLY), (0, 0))
if "rename" in sys.argv:
    with contextlib.suppress(OSError):
        os.rmdir("old")
        sys.exit("a folder with a file in it was removed")
    os.rename("old", "older")
    assert open("older/log").read() == "left" and not os.path.exists("old/log")
else:
    open("old/new", "x").close()

os.unlink("log", dir_fd=os.open(data, os.O_RDONLY))
assert not os.path.exists("log")
with open("log", "a+") as log:
    assert log.tell() == 0

shutil.rmtree(data)
os.mkdir(data)
assert os.listdir(data) == [] and not os.path.exists(data + "/old/log")
print("all is as on a machine", file=sys.stderr)
