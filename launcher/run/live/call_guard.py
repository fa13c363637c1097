"""Blames a user's policy or estimator if a live peer freezes or dies while it calls that plug-in.

The next leader would call the same code, and be lost as well. So this host gives up a plug-in that freezes a peer for
longer than the call's time limit, or that has killed a peer twice. Calls of that plug-in then fail at once, and the
team goes on.
"""

from __future__ import annotations

import os
import signal
from collections import Counter
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Final

from agents.core.call_status import CALLS, FROZEN_S, Call, CallWatch, dump_stacks
from launcher.run.live.watched_process import KEEPS_LOCK, describe_death

LONGEST_FREEZE_S: Final = 30.0
"""A frozen peer is restarted after this time at the latest, even if its call has a longer time limit."""

MOST_DEATHS: Final = 2
"""A plug-in is given up when this many peers have died in its calls. A rare crash must not end all planning."""

SLOWER: Final = 2.0
"""At the end of a run, an open call counts as hung if it has lasted this many times as long as the longest earlier
call."""


class CallGuard:
    """Watches the calls of the peers on this host.

    Args:
        folder: the folder of the run.
        names: the peers on this host.
        blame: is called with a peer, a plug-in, and a verb phrase that says what the plug-in has done.
    """

    def __init__(self, folder: Path, names: Iterable[str], blame: Callable[[str, str, str], None]) -> None:
        self._watches = {name: CallWatch(folder / CALLS / name) for name in names}
        self._blame = blame
        self._blamed: dict[str, Call] = {}
        """Peer → the last call that has frozen the peer's present process."""
        self._deaths = Counter[str]()

    def look(self, name: str, pid: int, passed_s: float) -> None:
        """Check a peer's process, which has run for ``passed_s`` seconds since the last check."""
        watch = self._watches[name]
        call = watch.look(passed_s)
        if call is None or watch.frozen_s < FROZEN_S:
            return

        if call != self._blamed.get(name):
            if name not in self._blamed:
                dump_stacks(pid)
            self._blamed[name] = call
            self._blame(name, call.who, f"{KEEPS_LOCK} for {FROZEN_S:g} s; logs/{name}.log shows the call")
        elif watch.frozen_s >= min(call.patience_s or LONGEST_FREEZE_S, LONGEST_FREEZE_S) or watch.is_given_up(
            call.who
        ):
            watch.give_up(call.who, f"{call.who} {KEEPS_LOCK}, and is not called again")
            os.kill(pid, signal.SIGKILL)

    def note_end(self, name: str, status: int | None) -> None:
        """Note that a peer's process has ended. ``status`` is None if the process was killed on purpose."""
        watch = self._watches[name]
        call = watch.look()
        frozen = self._blamed.pop(name, None)
        watch.clear()
        if call is None or call == frozen or status is None:
            return

        self._blame(name, call.who, describe_death(status))
        self._deaths[call.who] += 1
        if self._deaths[call.who] >= MOST_DEATHS:
            watch.give_up(call.who, f"{call.who} {describe_death(status)}, and is not called again")

    def conclude(self) -> None:
        """Blame the calls that still hang when the run ends. A call's time limit may be longer than the whole run."""
        for name, watch in self._watches.items():
            if (call := watch.look()) is None or call == self._blamed.get(name):
                continue
            if watch.lasted_s >= max(FROZEN_S, SLOWER * call.longest_s):
                self._blame(name, call.who, f"had not returned for {watch.lasted_s:.0f} s when the run ended")
