"""Watches a child process that calls a user's policy or estimator outside a live team, and kills it if a call hangs."""

from __future__ import annotations

import os
import signal
import sys
import time
from typing import Final

from agents.core.call_status import FROZEN_S, CallWatch, describe_end, dump_stacks

LOOK_S: Final = 0.2
"""Time between two checks. A longer gap counts as only two such periods, because this process may have been
suspended."""

GRACE_S: Final = 3.0
"""Time beyond a call's limit before the child is killed. The child may end the call itself in this time."""

KEEPS_LOCK: Final = "has kept the interpreter's lock"


class WatchedProcess:
    """Watches one child process.

    Args:
        pid: the child's process id. Nobody else may wait for it.
        watch: reads the file in which the child posts its calls.
    """

    def __init__(self, pid: int, watch: CallWatch) -> None:
        self._pid = pid
        self._watch = watch
        self._looked_s = time.monotonic()
        self._status: int | None = None
        self._hang = ""
        self._has_warned = False

    def follow(self, watch: CallWatch) -> None:
        """Read the child's calls from another file from now on."""
        self._watch = watch

    def look(self) -> bool:
        """Kill the process if a call is overdue, and return whether it still runs. Call this several times a second."""
        if self._status is None and (ended := os.waitpid(self._pid, os.WNOHANG))[0]:
            self._status = os.waitstatus_to_exitcode(ended[1])
        if self._status is None and (passed_s := time.monotonic() - self._looked_s) >= LOOK_S:
            self._looked_s += passed_s
            self._check_call(min(passed_s, 2.0 * LOOK_S))
        return self._status is None

    def kill(self) -> None:
        """End the process, unless it has ended."""
        if self._status is None:
            os.kill(self._pid, signal.SIGKILL)  # the process is not reaped yet, so its id is still valid
            self.wait()

    def wait(self) -> int:
        """Wait for the process, and return its exit status. A negative status is minus the number of a signal."""
        if self._status is None:
            self._status = os.waitstatus_to_exitcode(os.waitpid(self._pid, 0)[1])
        return self._status

    def describe_loss(self) -> str:
        """Describe, as a verb phrase, the failure of the call in which the process ended."""
        return self._hang or describe_death(self.wait())

    def _check_call(self, passed_s: float) -> None:
        if (call := self._watch.look(passed_s)) is None:
            return

        is_frozen = self._watch.frozen_s >= FROZEN_S
        if is_frozen and not self._has_warned:
            self._has_warned = True
            print(f"Warning: {call.who} {KEEPS_LOCK} for {FROZEN_S:g} s.", file=sys.stderr, flush=True)

        if call.patience_s is not None and self._watch.lasted_s >= call.patience_s + GRACE_S:
            self._hang = f"has not returned within {call.patience_s:g} s"
            self._hang += f", {KEEPS_LOCK}" if is_frozen else ""
            dump_stacks(self._pid)
            self.kill()


def describe_death(status: int) -> str:
    """Describe, as a verb phrase, a call during which its process ended with this status."""
    return f"was running when its process {describe_end(status)}"
