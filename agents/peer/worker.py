"""Runs the computations of a live peer, such as its plans, while the peer has no urgent work."""

from __future__ import annotations

import signal
import threading
import traceback
from collections.abc import Callable
from queue import SimpleQueue
from typing import Final, NoReturn

from agents.core.records import LogLine
from agents.core.role import Compute, JobDone
from agents.peer.right_of_way import RightOfWay
from agents.user_logs import stamp_thread

GIVE_UP: Final = signal.Signals.SIGRTMAX

LOOK_S: Final = 1.0
"""Time between two checks of the running job."""

PATIENCE_LOOKS: Final = 30
"""Number of checks of the same job after which it counts as hanging. Checks are counted, and not seconds, because the
process may be suspended."""


class PlanOverdue(BaseException):
    """Interrupts a plan. Like KeyboardInterrupt, it does not derive from Exception, so retry loops miss it."""


class Worker:
    """Runs jobs one after the other in the main thread (:mod:`agents.peer.right_of_way` says why).

    The worker reports a job that seems to hang. If that job is a plan, the worker raises PlanOverdue in the job. Each
    report doubles the time limit, so a plan that is only slow succeeds in the end.

    Args:
        right_of_way: pauses a job while more urgent threads work.
        deliver: takes the result of each job.
        now: returns the mission time, seconds.
        record: stores a record with its mission time. Any thread may call it.
    """

    def __init__(
        self,
        right_of_way: RightOfWay,
        deliver: Callable[[JobDone], None],
        now: Callable[[], float],
        record: Callable[[float, LogLine], None],
    ) -> None:
        self._right_of_way = right_of_way
        self._deliver = deliver
        self._now = now
        self._record = record
        self._jobs: SimpleQueue[Compute] = SimpleQueue()
        self._running: Compute | None = None
        self._overdue: Compute | None = None

    def execute(self, compute: Compute) -> None:
        """Queue a job. Any thread may call this."""
        self._jobs.put(compute)

    def serve(self) -> NoReturn:
        """Run jobs until the process ends. Main thread only."""
        signal.signal(GIVE_UP, self._give_up)
        ended = threading.Event()
        threading.Thread(target=self._watch, args=(ended,), name="job watch", daemon=True).start()
        try:
            while True:
                self._deliver(self._run(self._jobs.get()))
        finally:
            ended.set()

    def _run(self, compute: Compute) -> JobDone:
        result = None
        failure = ""
        with self._right_of_way.yielding():
            begun_s = self._now()
            stamp_thread()
            try:
                self._running = compute
                result = compute.function(*compute.arguments)
                self._running = None
            except BaseException as problem:  # a policy may even call sys.exit
                self._running = None
                traceback.print_exc()
                failure = f"{type(problem).__name__}: {problem}"
        return JobDone(compute.job, result, self._now() - begun_s, failure)

    def _watch(self, ended: threading.Event) -> None:
        seen = None
        checks = 0
        patience = PATIENCE_LOOKS
        while not ended.wait(LOOK_S):
            running = self._running
            checks = checks + 1 if running is seen else 0
            seen = running
            if running is None or checks < patience:
                continue
            patience *= 2
            text = f"the job '{running.job}' has run for {checks * LOOK_S:g} s, and this peer's other jobs wait for it"
            self._record(self._now(), LogLine(level="warning", text=text))
            from agents.leader.leadership import PLANNING  # imported late, because a router has no jobs

            if running.job == PLANNING and (main := threading.main_thread().ident) is not None:
                self._overdue = running
                signal.pthread_kill(main, GIVE_UP)  # a real signal also ends a wait for a socket or a lock

    def _give_up(self, *_: object) -> None:
        if self._running is not None and self._running is self._overdue:
            raise PlanOverdue("the plan took too long, and was interrupted")
