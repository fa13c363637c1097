"""Runs a mission with a user's code in a process of its own, so that it shares no state with any other mission.

If that process dies or freezes in a call of a policy or an estimator, the mission runs once more. In this second run,
that call and all later calls fail without reaching the plug-in. So the mission still gets its figures. It also gets a
failure that names the plug-in, as if the plug-in had raised an exception.
"""

from __future__ import annotations

import os
import pickle
import signal
import sys
import tempfile
import time
import traceback
from collections.abc import Callable
from contextlib import suppress
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Final, TypeAlias

from agents.call_board import CallWatch, describe_end, post_calls
from agents.runtime import tie_to
from launcher.run.live.watched_process import LOOK_S, WatchedProcess

EXIT_S: Final = 10.0
"""Time that a process gets after its mission, in which the user's code may close its files."""

Task: TypeAlias = Callable[[Callable[[float], None]], object]
"""A mission. It gets a function by which it may report its finished share."""


def answer(task: Task, pipe: Connection) -> tuple[str, bytes]:
    """Run a mission here, and send its progress. Return ``result`` or ``raised``, with the pickled object."""
    try:
        return "result", pickle.dumps(task(lambda share: pipe.send(("share", share))))
    except Exception as problem:
        problem.add_note(traceback.format_exc())
        return "raised", pickle.dumps(problem)


def answer_in_own_process(task: Task, pipe: Connection, scratch: Path) -> None:
    """Run a mission in a fork, and send its progress and its answer. In the fork, this call ends by raising SystemExit.

    If the fork dies outside a call of a policy or an estimator, the answer is ``killed``, with a sentence.
    """
    board = Path(tempfile.mkdtemp(dir=scratch), "calls")
    watch = CallWatch(board)

    while True:
        process, results = _fork(task, board, watch, pipe)
        with results:
            payload = _attend(process, results, pipe)
        if payload is not None:
            _await_exit(process)
            pipe.send(payload)
            return

        if (call := watch.look()) is None:
            pipe.send(("killed", f"the process of a mission {describe_end(process.wait())}".encode()))
            return

        # A plug-in that is not deterministic may fail at an earlier call each time.
        first = 0 if watch.is_given_up(call.who) else call.number
        watch.give_up(call.who, f"{call.who} {process.describe_loss()}, and is not called again", first)
        watch.clear()


def _fork(task: Task, board: Path, watch: CallWatch, callers: Connection) -> tuple[WatchedProcess, Connection]:
    reading, writing = Pipe(duplex=False)
    runner = os.getpid()
    if pid := os.fork():
        writing.close()
        return WatchedProcess(pid, watch), reading

    tie_to(runner)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)  # the user's code may end its own forks by this signal
    callers.close()
    reading.close()
    post_calls(board)
    writing.send(answer(task, writing))
    sys.exit(0)  # os._exit would leave the user's files unwritten


def _attend(process: WatchedProcess, results: Connection, pipe: Connection) -> tuple[str, bytes] | None:
    """Pass on the progress of a process, and return its answer; None if the process has ended without an answer."""
    with suppress(EOFError):
        while process.look() or results.poll():
            if results.poll(LOOK_S):
                kind, payload = results.recv()
                if kind != "share":
                    return kind, payload
                pipe.send((kind, payload))
    _await_exit(process)
    return None


def _await_exit(process: WatchedProcess) -> None:
    ends_s = time.monotonic() + EXIT_S
    while process.look() and time.monotonic() < ends_s:
        time.sleep(0.01)
    process.kill()
