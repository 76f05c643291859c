#!/usr/bin/env python3
# bench: -w g-set --node-count 1 --time-limit 3
import json
import os
import sqlite3
import sys
import tempfile

from reply import reply

database = sqlite3.connect(os.path.join(tempfile.mkdtemp(), "set.db"))
database.execute("create table elements (element integer)")
for line in sys.stdin:
    body = json.loads(line)["body"]
    if body["type"] == "add":
        with database:
            database.execute("insert into elements values (?)", (body["element"],))
    found = {"value": [element for element, in database.execute("select * from elements")]}
    print(reply(line, **found if body["type"] == "read" else {}), flush=True)
