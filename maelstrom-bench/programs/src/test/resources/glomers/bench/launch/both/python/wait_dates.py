#!/usr/bin/env python3
# bench: -w echo --node-count 1 --time-limit 2
# Everything that tells the date tells the same.
import copy
import pickle
import sys
import time
from datetime import date, datetime, timedelta, timezone

from reply import reply


class Stamp(datetime):
    pass


for line in sys.stdin:
    seconds = time.time()
    moments = [
        datetime.now(timezone.utc),
        datetime.now().astimezone(),
        datetime.today().astimezone(),
        datetime.utcnow().replace(tzinfo=timezone.utc),
        Stamp.now(timezone.utc),
        datetime.fromtimestamp(time.mktime(time.localtime()) + 0.5, timezone.utc),
        datetime.strptime(time.strftime("%Y-%m-%d %H:%M:%S +0000", time.gmtime()), "%Y-%m-%d %H:%M:%S %z"),
        datetime.strptime(time.ctime(), "%a %b %d %H:%M:%S %Y").astimezone(),
    ]
    assert all(abs(moment.timestamp() - seconds) < 5 for moment in moments), (seconds, moments)
    assert abs(date.today() - date.fromtimestamp(seconds)) <= timedelta(days=1)
    assert type(datetime.now()) is datetime and isinstance(Stamp.now(), Stamp)
    assert pickle.loads(pickle.dumps(moments)) == copy.deepcopy(moments) == moments
    print(reply(line), flush=True)
