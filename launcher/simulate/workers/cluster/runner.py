"""A process that runs the jobs of one command, one after the other, for a thread of a worker.

Missions cannot share a process with other threads, and only a process can be ended at any moment.
"""

from __future__ import annotations

import gc
import pickle
import signal
import sys
import traceback
from contextlib import suppress
from functools import lru_cache, partial
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Final

from agents.runtime import tie_to
from launcher.simulate.workers.cluster.packing import unpack

KEPT: Final = 3
"""Shared objects that are kept with their tables. On a large floor each takes more than 100 MB."""


def serve(pipe: Connection, folder: Path) -> None:
    """Answer each job with ``share`` any number of times, and then with ``result`` or ``raised``."""
    sys.path.insert(0, str(folder))  # before any older copy on this machine
    shared = lru_cache(KEPT)(partial(unpack, folder=folder))
    with suppress(EOFError, BrokenPipeError):
        while True:
            packed, call, tells = pipe.recv()
            try:
                own = shared(packed)
                run, arguments = pickle.loads(call)
                more = [lambda share: pipe.send(("share", share))] * tells
                pipe.send(("result", pickle.dumps(run(own, *arguments, *more))))
            except Exception as problem:
                problem.add_note(traceback.format_exc())
                pipe.send(("raised", pickle.dumps(problem)))
            gc.collect()


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the worker ends this process
    tie_to(int(sys.argv[1]))
    serve(Connection(int(sys.argv[2])), Path(sys.argv[3]))
