"""What is wrong with a robot's driver: said once when it begins, and once when it is over, however often it happens.

Meanwhile each new reason is said, too: a program that was silent at first may now say what nobody can read.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final, Literal

from agents.records import LogLine, Mishap

QUIET_S: Final = 2.0
"""Trouble is over when there has been no more of its kind for this long."""

LASTS_S: Final = 2.0
"""Trouble that has recurred for this long is no single wrong answer."""

MOST_REASONS: Final = 4
"""Further reasons of the same trouble are not said."""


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
        robot: whose driver it is.
        part: what the sentences call the driver.
    """

    def __init__(self, robot: str, part: str = "driver") -> None:
        self._robot = robot
        self._subject = f"{part} of {robot}"
        self._present: dict[str, _Trouble] = {}
        self._mishaps: list[Mishap | LogLine] = []
        self._informed: set[str] = set()

    def judge(self, subject: str, wrong: str, now_s: float) -> None:
        """Note what is wrong with one of a driver's tasks; empty if nothing is."""
        trouble = self._present.get(subject)
        if wrong:
            if trouble is None:
                trouble = self._present[subject] = _Trouble(wrong, now_s, now_s)
            trouble.last_s, reason = now_s, re.sub(r"[\d.]+", "", wrong)
            if reason not in trouble.reasons and len(trouble.reasons) < MOST_REASONS:
                trouble.reasons.add(reason)
                trouble.what = wrong
                self._note(wrong)
        elif trouble is not None and now_s - trouble.last_s >= QUIET_S:
            del self._present[subject]
            lasted_s = trouble.last_s - trouble.since_s
            self._note(f"over{f' after {lasted_s:.1f} s' if lasted_s else ''}: {trouble.what}", over=True)

    def inform(self, text: str, level: Literal["info", "warning"] = "info") -> None:
        """Say once what is no fault."""
        if text not in self._informed:
            self._informed.add(text)
            self._mishaps.append(LogLine(level=level, text=f"{self._subject}: {text}"))

    def lasting(self, subject: str, for_s: float = LASTS_S) -> str:
        """What has been wrong with a task for ``for_s``, and is not over; empty if nothing is."""
        trouble = self._present.get(subject)
        return trouble.what if trouble is not None and trouble.last_s >= trouble.since_s + for_s else ""

    def take(self) -> Sequence[Mishap | LogLine]:
        """What is new since the last call."""
        mishaps = self._mishaps
        self._mishaps = []
        return mishaps

    def _note(self, text: str, *, over: bool = False) -> None:
        self._mishaps.append(Mishap(kind="driver", who=(self._robot,), text=f"{self._subject}: {text}", over=over))
