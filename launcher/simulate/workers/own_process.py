"""Runs a mission with a user's code in a process of its own, so that it shares no state with any other mission.

If that process dies or freezes in a call of a policy or an estimator, the mission runs once more. In this second run,
that call and all later calls fail without reaching the plug-in. So the mission still gets its figures. It also gets a
failure that names the plug-in, as if the plug-in had raised an exception.

Short missions of one job share a process, which imports the user's modules anew for each. Some modules can be imported
only once. So a mission that raises or dies after others first runs again in a fresh process, before anybody is blamed.
"""

from __future__ import annotations

import gc
import os
import pickle
import signal
import sys
import tempfile
import time
import traceback
from collections.abc import Callable, Sequence
from contextlib import suppress
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Final, TypeAlias

from agents.core.call_status import CallWatch, describe_end, post_calls
from agents.peer.runtime import tie_to
from launcher.run.live.watched_process import LOOK_S, WatchedProcess
from launcher.simulate.workers.user_modules import UserModules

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


def answer_in_own_process(tasks: Sequence[Task], pipe: Connection, scratch: Path) -> list[tuple[str, bytes]]:
    """Run missions in a fork, and send their progress. In the fork, this call ends by raising SystemExit.

    Returns:
        The answers, up to the first that is no ``result``. If the fork dies outside a call of a policy or an estimator,
        the answer is ``killed``, with a sentence.
    """
    boards = [Path(tempfile.mkdtemp(dir=scratch), "calls") for _ in tasks]
    answers: list[tuple[str, bytes]] = []
    while len(answers) < len(tasks) and all(kind == "result" for kind, _ in answers):
        answers += _answer_some(tasks[len(answers) :], boards[len(answers) :], pipe)
    return answers


def _answer_some(tasks: Sequence[Task], boards: Sequence[Path], pipe: Connection) -> list[tuple[str, bytes]]:
    """Return the answers of one fork. There is none if its first mission has to run again without its plug-in."""
    pid, results = _fork(tasks, boards, pipe)
    process = WatchedProcess(pid, CallWatch(boards[0]))
    answers = []
    with results:
        for board in boards:
            watch = CallWatch(board)
            process.follow(watch)
            if (payload := _attend(process, results, pipe)) is None:
                break
            answers.append(payload)
    _await_exit(process)

    if payload is not None:
        return answers

    call = watch.look()
    if not answers:
        if call is None:
            return [("killed", f"the process of a mission {describe_end(process.wait())}".encode())]
        # A plug-in that is not deterministic may fail at an earlier call each time.
        first = 0 if watch.is_given_up(call.who) else call.number
        watch.give_up(call.who, f"{call.who} {process.describe_loss()}, and is not called again", first)
    watch.clear()
    return answers


def _fork(tasks: Sequence[Task], boards: Sequence[Path], callers: Connection) -> tuple[int, Connection]:
    reading, writing = Pipe(duplex=False)
    runner = os.getpid()
    if pid := os.fork():
        writing.close()
        return pid, reading

    tie_to(runner)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)  # the user's code may end its own forks by this signal
    callers.close()
    reading.close()
    with writing:
        _serve(tasks, boards, writing)
    gc.unfreeze()  # the last collection has to reach the user's files
    sys.exit(0)  # os._exit would leave the user's files unwritten


def _serve(tasks: Sequence[Task], boards: Sequence[Path], results: Connection) -> None:
    """Answer the first mission, and as many further ones as run well after it."""
    modules = UserModules()
    for number, (task, board) in enumerate(zip(tasks, boards, strict=True)):
        if number and not modules.forget():
            return

        post_calls(board)
        kind, payload = answer(task, results)
        if kind == "result" or not number:
            results.send((kind, payload))
        if kind != "result":
            return


def _attend(process: WatchedProcess, results: Connection, pipe: Connection) -> tuple[str, bytes] | None:
    """Pass on the progress of a process, and return its answer; None if the process has ended without an answer."""
    with suppress(EOFError):
        while process.look() or results.poll():
            if results.poll(LOOK_S):
                kind, payload = results.recv()
                if kind != "share":
                    return kind, payload
                pipe.send((kind, payload))
    return None


def _await_exit(process: WatchedProcess) -> None:
    ends_s = time.monotonic() + EXIT_S
    while process.look() and time.monotonic() < ends_s:
        time.sleep(0.01)
    process.kill()
