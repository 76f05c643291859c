#!/bin/sh
# bench: -w echo --node-count 2 --time-limit 2
# The node then reads what is beside it.
cd "$(dirname "$0")" && STARTED_BY=$(cat words.txt) exec python3 node.py
