#!/usr/bin/env python3
# bench: -w echo --node-count 2 --time-limit 2
# Starts the node in its own place, as "poetry run" does.
import os

os.chdir(os.path.join(os.path.dirname(os.path.abspath(__file__)), "launched"))
os.environ["STARTED_BY"] = "shell"
os.execvp("python3", ["python3", "node.py"])
