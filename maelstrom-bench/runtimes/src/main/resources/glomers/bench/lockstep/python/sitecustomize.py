"""Python imports this before any program, however it is started. The program then runs in lockstep with the bench."""

import os
import stat
import sys

UNTESTED_VERSION = 78

is_launcher = os.path.basename(getattr(sys, "argv", [""])[0]) in ("poetry", "pipenv", "pdm", "hatch")
is_asked_by_launcher = "LOCKSTEP_LAUNCHED" in os.environ and stat.S_ISFIFO(os.fstat(1).st_mode)
if is_launcher:
    os.environ.update(LOCKSTEP_LAUNCHED="1")  # it only starts the node, and is left alone
elif not is_asked_by_launcher:
    if not (3, 8) <= sys.version_info[:2] <= (3, 15):
        os.write(2, ("Python %d.%d" % sys.version_info[:2]).encode())
        os._exit(UNTESTED_VERSION)
    sys.dont_write_bytecode = False  # the next interpreter need not compile it again
    import lockstep

    sys.dont_write_bytecode = True
sys.path.remove(os.path.dirname(__file__))
ours = sys.modules.pop("sitecustomize")
try:
    import sitecustomize  # the machine's own
except ImportError:
    sys.modules["sitecustomize"] = ours
