"""Decides which stored missions an evaluation reuses.

A mission's state is a digest of its scenario, its map and Sightline's source. No digest can cover all that a user's
plug-in reads, so missions with a plug-in are reused only on request, and only if the source of its class is unchanged.

A command that runs a plug-in anew begins a *series*, which later commands may resume. It first sets all stored missions
of that plug-in aside, so that none is reused if the command is interrupted and then resumed. A user may put them back.
So each mission names its series, by the time at which that began, and :func:`choose_series` decides which ones count.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence, Set
from typing import TYPE_CHECKING

from msgspec import structs

from launcher.describe.scenario_file.scenario import ScenarioFault

if TYPE_CHECKING:
    from launcher.simulate.evaluation.outcomes import Outcome, OutcomeFile


def choose_series(outcomes: Sequence[Outcome], plug_in: str) -> list[int]:
    """Return the series of a plug-in that count as runs of the same code, the newest first.

    Equal code repeats a mission exactly. So the list ends before the first series that has another result for a mission
    of a newer one. Without a common mission, only the series before the newest counts: the user has put it back.
    """
    results: dict[int, dict[str, object]] = {}
    for one in outcomes:
        if plug_in in one.series:
            results.setdefault(one.series[plug_in], {})[one.state] = one.chain, one.driven_m, one.locating

    chosen: list[int] = []
    newer: dict[str, object] = {}
    for series, own in sorted(results.items(), reverse=True):
        common = own.keys() & newer.keys()
        is_contradicted = any(own[state] != newer[state] for state in common)
        is_unconfirmed = not common and len(chosen) > 1
        if is_contradicted or is_unconfirmed:
            break
        chosen.append(series)
        newer |= own
    return chosen


class StoredMissions:
    """The missions that the output folder held when the command began.

    Args:
        outcomes: the stored outcomes.
        sources: the digests of the user's policies and estimators when the command began, as in an outcome.
        resumes: whether the user has asked to reuse missions with plug-ins.
    """

    def __init__(self, outcomes: Iterable[Outcome], sources: Mapping[str, str], *, resumes: bool) -> None:
        stored = [*outcomes]
        self._sources = sources
        self._resumes = resumes
        self._begun: set[str] = set()
        self._now_unix_us = time.time_ns() // 1000
        self._by_name: dict[tuple[object, ...], Outcome] = {
            (*one.cell, one.seed, one.duration_s, one.world): one for one in stored
        }

        current = [one for one in stored if not self._list_changed(one)]
        plug_ins = {name for one in current for name in one.plug_ins}
        self._series = {name: choose_series(current, name) for name in plug_ins}
        self._outcomes = {
            one.state: one
            for one in current
            if all(one.series.get(name) in self._series[name] for name in one.plug_ins)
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

    def enter(self, outcome: Outcome) -> Outcome:
        """Return a new outcome with its series.

        Raises:
            ScenarioFault: the mission has run other code than the command began with.
        """
        if changed := self._list_changed(outcome):
            raise ScenarioFault(
                f"the code of {changed[0]} has changed during the evaluation; run the command again, or undo the "
                "change and add --resume"
            )

        resumed = {name: own[0] for name, own in self._series.items() if own and self._resumes}
        series = {name: resumed.get(name, self._now_unix_us) for name in outcome.plug_ins}
        return structs.replace(outcome, series=series)

    def find_outdated(self, state: str, name: tuple[object, ...]) -> Outcome | None:
        """Find a stored mission with the same cell, seed, duration and world, but with an older state.

        Return None if a mission with the present state and code is stored.
        """
        return None if state in self._outcomes else self._by_name.get(name)

    def _list_changed(self, outcome: Outcome) -> list[str]:
        """The classes whose source in a mission differs from the command's."""
        return [name for name, source in outcome.sources.items() if self._sources.get(name, source) != source]
