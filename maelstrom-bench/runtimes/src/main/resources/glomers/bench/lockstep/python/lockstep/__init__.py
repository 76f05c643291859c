"""Runs a program in lockstep with the bench, which lets time pass and input come.

Each part leaves Python's own functions in place, and replaces only what they wait for, or where they get the time,
chance and files from. Modules that are imported later, and the program, find only that."""

from lockstep import bench, threads, clock, chance, files, guard
import sys

for name in "random", "selectors", "pathlib", "tempfile", "shutil", "socket":
    sys.modules.pop(name, None)  # the machine's own start may have imported them too early
