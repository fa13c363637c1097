"""Raises an alarm while a user's policy or cost term fails, or does not return."""

from __future__ import annotations

import math
from typing import Final

from agents.core.plug_ins import PolicyChoice
from agents.reporting.alarms import Concern

SILENT_S: Final = 5.0
"""A plan that has been under way for this long raises the alarm."""

POLICY_REMEDY: Final = "the robots keep their last goals; fix the policy, or remove planning.policy"
TERM_REMEDY: Final = "the robots keep their last goals; fix the term, or remove it from planning.options"


class PolicyWatch:
    """Follows the planning jobs of one peer. Times are mission time, in seconds.

    Args:
        choice: the mission's policy; None if it names none.
    """

    def __init__(self, choice: PolicyChoice | None) -> None:
        self._named = "" if choice is None else " or ".join(choice.users_classes)
        has_terms = choice is not None and bool(choice.terms)
        self._noun = "term" if has_terms else "policy"
        self._remedy = TERM_REMEDY if has_terms else POLICY_REMEDY
        self._asked_s = math.inf
        self._failure = ""

    def note_request(self, now_s: float) -> None:
        """Note that a planning job begins."""
        self._asked_s = now_s

    def note_result(self, failure: str) -> None:
        """Note that the job has ended. ``failure`` has its exception's class and text, or is empty."""
        self._asked_s = math.inf
        self._failure = failure.partition(": ")[2]

    def concerns(self, now_s: float) -> list[Concern]:
        """A concern if the user's code takes part in plans, and a plan is overdue or the last plan has failed."""
        if not self._named:
            return []

        if now_s >= self._asked_s + SILENT_S:
            text = f"the {self._noun} {self._named} has not returned for over {SILENT_S:g} s"
            return [Concern("policy_failed", text, self._remedy, patience_s=0.0)]
        return [Concern("policy_failed", self._failure, self._remedy)] if self._failure else []
