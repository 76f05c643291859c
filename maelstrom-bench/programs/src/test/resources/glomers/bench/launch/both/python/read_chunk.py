#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 1 --rate 1000 --concurrency 20
# fails: Extra data
# One read may bring several lines.
import os

from reply import reply

while True:
    print(reply(os.read(0, 65536)), flush=True)
