#!/bin/sh
# bench: -w echo --node-count 1 --time-limit 2
cd "$(dirname "$0")" && PYTHONPATH=.. STARTED_BY=shell exec python3 node.py
