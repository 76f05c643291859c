#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
import logging
import logging.handlers
import os
import queue
import sys
import tempfile
import warnings

from reply import reply

folder = tempfile.mkdtemp()
file = logging.handlers.RotatingFileHandler(os.path.join(folder, "node.log"), maxBytes=2000, backupCount=2)
later = queue.Queue()
logging.basicConfig(
    level=logging.DEBUG,
    format="%(asctime)s %(relativeCreated)d %(process)d %(threadName)s %(message)s",
    handlers=[file, logging.StreamHandler(), logging.handlers.QueueHandler(later)],
)
listener = logging.handlers.QueueListener(later, logging.StreamHandler())
listener.start()
for line in sys.stdin:
    logging.info("heard %s", line.strip())
    warnings.warn("only once")
    with open(file.baseFilename) as log:
        assert line.strip() in log.read()
    print(reply(line), flush=True)
