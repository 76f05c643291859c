#!/usr/bin/env python3
# bench: -w echo --node-count 2 --time-limit 2
# Starts the node beside itself and waits for its end, as "npm start" does.
import os
import subprocess
import sys

folder = os.path.join(os.path.dirname(os.path.abspath(__file__)), "launched")
sys.exit(subprocess.call([sys.executable, "node.py"], cwd=folder, env={**os.environ, "STARTED_BY": "shell"}))
