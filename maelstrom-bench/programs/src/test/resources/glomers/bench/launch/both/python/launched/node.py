import os
import sys

sys.path.append("..")

from reply import reply

with open("words.txt") as words:
    assert os.environ["STARTED_BY"] in words.read()
for line in sys.stdin:
    print(reply(line), flush=True)
