#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# refused: other processes
import multiprocessing
import sys

from reply import reply


def work(number):
    return number * number


if __name__ == "__main__":
    for line in sys.stdin:
        with multiprocessing.Pool(1) as pool:
            assert pool.map(work, [1, 2]) == [1, 4]
        print(reply(line), flush=True)
