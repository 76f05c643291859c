#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
from reply import reply

try:
    while True:
        print(reply(input()), flush=True)
except EOFError:
    pass
