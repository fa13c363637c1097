"""Decides which stored missions an evaluation reuses.

A mission's state stands for its scenario, its map and Sightline's source. Nothing can stand for all that a user's
plug-in reads, so missions with one are reused only on request. Each command that runs them anew begins a new *attempt*.
To resume takes only the missions of the last attempt, because the plug-in may have changed since an earlier one.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from launcher.simulate.workers.source_digest import PACKAGES

if TYPE_CHECKING:
    from launcher.describe.scenario_file.preparation import Preparation
    from launcher.simulate.evaluation.outcomes import Outcome


def list_plug_ins(ready: Preparation) -> tuple[str, ...]:
    """The names of a mission's policy, estimator, drivers, sensors and simulator that are no part of Sightline."""
    mission = ready.mission
    simulator = ready.casting.scenery.simulator
    names = {
        mission.policy.policy if mission.policy else "",
        mission.estimator.estimator if mission.estimator else "",
        simulator.simulator if simulator else "",
        *(choice.driver for choice in mission.drivers.values()),
        *(choice.driver for sensors in mission.sensors.values() for choice in sensors.values()),
    }
    return tuple(sorted(name for name in names if ":" in name and name.partition(".")[0] not in PACKAGES))


class StoredMissions:
    """The missions that the output folder held when the command began.

    Args:
        outcomes: by their states.
        resumes: whether the user has asked to reuse missions with plug-ins.
    """

    def __init__(self, outcomes: Mapping[str, Outcome], *, resumes: bool) -> None:
        self._outcomes = outcomes
        self._resumes = resumes
        self._by_name: dict[tuple[object, ...], Outcome] = {
            (*one.cell, one.seed, one.duration_s): one for one in outcomes.values()
        }

        self._last_attempts: dict[tuple[str, ...], int] = {}
        for one in outcomes.values():
            self._last_attempts[one.plug_ins] = max(one.attempt, self._last_attempts.get(one.plug_ins, 0))

    def attempt(self, plug_ins: tuple[str, ...]) -> int:
        """The attempt to which this command's missions with these plug-ins belong; 0 without any."""
        last = self._last_attempts.get(plug_ins, 0)
        return last + 1 if plug_ins and not self._resumes else last

    def find(self, state: str) -> Outcome | None:
        """The stored mission of a state, if it is to be reused."""
        found = self._outcomes.get(state)
        return found if found is not None and found.attempt == self.attempt(found.plug_ins) else None

    def needs_resume(self, state: str) -> bool:
        """Whether the mission of a state is stored, and would be reused if the user had asked to resume."""
        found = self._outcomes.get(state)
        return found is not None and self.find(state) is None and found.attempt == self._last_attempts[found.plug_ins]

    def find_outdated(self, state: str, name: tuple[object, ...]) -> Outcome | None:
        """A stored mission of this cell, seed and duration, if none has the state that the mission has now."""
        return None if state in self._outcomes else self._by_name.get(name)
