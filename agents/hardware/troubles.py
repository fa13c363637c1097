"""Reports each fault of a driver once when it begins and once when it is over, however often it recurs.

While a fault lasts, each new reason for it is reported too. For example, a program that was silent at first may now
send unreadable messages.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final, Literal

from agents.core.records import LogLine, Mishap

QUIET_S: Final = 2.0
"""Time without a recurrence after which a fault is over."""

LASTS_S: Final = 2.0
"""A fault counts as lasting once it has recurred for this time. A single wrong answer does not."""

MOST_REASONS: Final = 4
"""Greatest number of reasons that are reported for the same fault."""


@dataclass(slots=True)
class _Trouble:
    what: str
    since_s: float
    last_s: float
    reasons: set[str] = field(default_factory=set)
    """The reasons reported so far, without numbers."""


class Troubles:
    """Reports each fault of a driver once when it begins, and once when it ends.

    Args:
        robot: the name of the driver's peer.
        part: the word for the driver in the reports.
    """

    def __init__(self, robot: str, part: str = "driver") -> None:
        self._robot = robot
        self._subject = f"{part} of {robot}"
        self._present: dict[str, _Trouble] = {}
        self._reports: list[Mishap | LogLine] = []
        self._informed: set[str] = set()

    def judge(self, subject: str, wrong: str, now_s: float) -> None:
        """Note the state of one of a driver's tasks. ``wrong`` describes its fault, and is empty if it works."""
        trouble = self._present.get(subject)
        if wrong:
            if trouble is None:
                trouble = self._present[subject] = _Trouble(wrong, now_s, now_s)
            trouble.last_s = now_s
            reason = re.sub(r"[\d.]+", "", wrong)
            if reason not in trouble.reasons and len(trouble.reasons) < MOST_REASONS:
                trouble.reasons.add(reason)
                trouble.what = wrong
                self._note(wrong)
        elif trouble is not None and now_s - trouble.last_s >= QUIET_S:
            del self._present[subject]
            lasted_s = trouble.last_s - trouble.since_s
            self._note(f"over{f' after {lasted_s:.1f} s' if lasted_s else ''}: {trouble.what}", over=True)

    def inform(self, text: str, level: Literal["info", "warning"] = "info") -> None:
        """Report, once, something that is not a fault."""
        if text not in self._informed:
            self._informed.add(text)
            self._reports.append(LogLine(level=level, text=f"{self._subject}: {text}"))

    def lasting(self, subject: str, for_s: float = LASTS_S) -> str:
        """Return the fault of a task if it has lasted ``for_s`` and is not over; else empty."""
        trouble = self._present.get(subject)
        return trouble.what if trouble is not None and trouble.last_s >= trouble.since_s + for_s else ""

    def take(self) -> Sequence[Mishap | LogLine]:
        """Return the reports since the last call."""
        reports = self._reports
        self._reports = []
        return reports

    def _note(self, text: str, *, over: bool = False) -> None:
        self._reports.append(Mishap(kind="driver", who=(self._robot,), text=f"{self._subject}: {text}", over=over))
