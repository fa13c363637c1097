"""Decides which stored missions an evaluation reuses.

A mission's state is a digest of its scenario, its map and Sightline's source. No digest can cover all that a user's
plug-in reads, so missions with a plug-in are reused only on request. A command that runs a plug-in anew first sets all
stored missions of that plug-in aside. So no outdated mission is reused if that command is interrupted and then resumed.
"""

from __future__ import annotations

from collections.abc import Mapping, Set
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from launcher.simulate.evaluation.outcomes import Outcome, OutcomeFile


class StoredMissions:
    """The missions that the output folder held when the command began.

    Args:
        outcomes: the stored outcomes, by their states.
        resumes: whether the user has asked to reuse missions with plug-ins.
    """

    def __init__(self, outcomes: Mapping[str, Outcome], *, resumes: bool) -> None:
        self._outcomes = outcomes
        self._resumes = resumes
        self._begun: set[str] = set()
        self._by_name: dict[tuple[object, ...], Outcome] = {
            (*one.cell, one.seed, one.duration_s, one.world): one for one in outcomes.values()
        }

    def find(self, state: str) -> Outcome | None:
        """The stored mission of a state, if it is to be reused."""
        return None if self.needs_resume(state) else self._outcomes.get(state)

    def needs_resume(self, state: str) -> bool:
        """Whether the mission of a state is stored, and would be reused if the user had asked to resume."""
        return not self._resumes and state in self._outcomes and bool(self._outcomes[state].plug_ins)

    def begin_anew(self, plug_ins: Set[str], file: OutcomeFile) -> None:
        """Set aside the stored missions of these plug-ins.

        Do nothing if the user resumes, or if this command has already set them aside.
        """
        if not self._resumes and (fresh := plug_ins - self._begun):
            file.set_aside(lambda outcome: not fresh.isdisjoint(outcome.plug_ins))
            self._begun |= fresh

    def find_outdated(self, state: str, name: tuple[object, ...]) -> Outcome | None:
        """Find a stored mission with the same cell, seed, duration and world, but with an older state.

        Return None if a mission with the present state is stored.
        """
        return None if state in self._outcomes else self._by_name.get(name)
