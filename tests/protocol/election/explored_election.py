"""A voter as the exploration of elections runs it: how it is copied, and when two of its states are one."""

from __future__ import annotations

import copy
from typing import Any, Final

from protocol.election.ballot import Ballot
from protocol.election.election import CANDIDACY_S, LEASE_S, Election
from protocol.election.election_states import ElectionOccurrence
from protocol.election.obedience import Obedience, OrderRefusal
from protocol.election.roster import Roster
from protocol.election.voter import Voter
from protocol.messages import Term, Warrant

NAMES: Final = ("base", "robot1", "robot2")
ROSTER: Final = Roster(NAMES)
NEVER_S: Final = 1e9


class ExploredElection(Election):
    """Never stands by itself, and falls silent after some rounds: the exploration decides on both.

    It canvasses nobody: a canvass binds nobody, and whoever could be encouraged may stand here at any moment.
    """

    most_rounds = 99

    def _draw_patience_s(self) -> float:
        return NEVER_S

    def _ask_who_would(self, now_s: float) -> None:
        self._candidate_until_s = now_s + CANDIDACY_S
        self._open_ballot()
        self._go(ElectionOccurrence.ENCOURAGED, now_s)

    def _ask(self, now_s: float) -> None:
        if self._rounds < self.most_rounds:
            super()._ask(now_s)
        else:
            self._next_round_s = NEVER_S


class Unheeding(Obedience):
    """Obeys nobody, and says no marks."""

    def mark(self, _now_s: float) -> str:
        return "0.0"

    def heed(self, _term: Term, _warrant: Warrant, _now_s: float) -> OrderRefusal:
        return ""


PASSED: Final = ("until_s", "next_round_s", "waiting_since_s")
"""Ends of names of moments of which it does not matter by how much they are over."""
CONSTANT: Final = frozenset({"_roster", "_team", "_name", "_lease_s", "_most_s", "_chance", "_effects", "most_rounds"})
"""Attributes that are equal in all states of a voter."""


def key_of(thing: Any, now_s: float, name: str = "") -> Any:
    """Equal for objects that behave alike from now on: moments that are over are one moment."""
    if isinstance(thing, float):
        over = thing <= now_s if name.endswith(PASSED) else thing + LEASE_S <= now_s
        return None if over else thing
    if isinstance(thing, dict):
        return tuple((name, key_of(value, now_s)) for name, value in sorted(thing.items()))
    if isinstance(thing, list | tuple):
        return tuple(key_of(value, now_s) for value in thing)
    if isinstance(thing, Election | Voter | Ballot | Obedience):
        return tuple(key_of(value, now_s, name) for name, value in vars(thing).items() if name not in CONSTANT)
    return thing


def duplicate(mind: ExploredElection) -> ExploredElection:
    """A copy that shares nothing that changes."""
    double = copy.copy(mind)
    double._voter = copy.copy(mind._voter)
    double._marks = mind._marks.copy()
    double._effects = []
    double.obedience = copy.copy(mind.obedience)
    double.obedience._said_s, double.obedience._taken = mind.obedience._said_s.copy(), mind.obedience._taken.copy()
    if mind.obedience._voter is not None:
        double.obedience._voter = double._voter
    if mind._ballot is not None:
        double._ballot = copy.copy(mind._ballot)
        double._ballot._asked_s, double._ballot._voted_s = mind._ballot._asked_s.copy(), mind._ballot._voted_s.copy()
    return double
