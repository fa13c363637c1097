"""The goals of tours that together cover a floor.

Every tour begins at the person's start, so a fixed short time would never see the far end of a large floor. A tour
therefore consists of whole legs, however long they are. Each goal is drawn evenly from the floor that no earlier leg
has passed. The first goal of all is the hardest one: the farthest of the spots that need the longest chain.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

import numpy as np

from planning.trees.deployment import NO_CHAIN

if TYPE_CHECKING:
    from launcher.scenario_file.person_tables import Agent
    from launcher.sizing.reach import FloorReach
    from protocol.messages import Point

LEAST_S: Final = 45.0
"""A tour gets further legs until it lasts so long, so that its start beside the gathered team weighs little."""

PAUSE_S: Final = 2.0
"""The person's rest at each goal."""


@dataclass(frozen=True)
class TourRoute:
    """What one person does in one tour."""

    goals: tuple[Point, ...]
    length_m: float
    seconds: float
    """The mission time at which the person arrives at the last goal, if nothing holds them up."""


class TourRoutes:
    """Draws tours as they are asked for. A tour depends only on the seed and on its number.

    Args:
        reach: the floor.
        persons: by name, those who choose their own way.
        seed: of all draws.
    """

    def __init__(self, reach: FloorReach, persons: Mapping[str, Agent], seed: int) -> None:
        self._reach, self._persons = reach, persons
        self._chance = np.random.default_rng(seed)
        self._passed = np.zeros(len(reach.spots), dtype=np.bool_)
        self._tours: list[dict[str, TourRoute]] = []

    def __getitem__(self, tour: int) -> dict[str, TourRoute]:
        """The route of each person in the tour with this number, from 0."""
        while len(self._tours) <= tour:
            self._tours.append({name: self._draw(person) for name, person in self._persons.items()})
        return self._tours[tour]

    def _draw(self, person: Agent) -> TourRoute:
        reach, goals, length_m, seconds = self._reach, list["Point"](), 0.0, 0.0
        here = reach.walks.nearest(person.start)
        # A person who heeds the advice would wait for ever where no chain reaches.
        allowed = reach.robots != NO_CHAIN
        allowed |= not (person.heeds and allowed.any())
        while seconds < LEAST_S:
            if self._passed[allowed].all():  # the floor is covered, and is now covered once more
                self._passed = reach.passed_by([here[None]])
            if self._tours or goals:
                left = allowed & ~self._passed
                spot = int(self._chance.choice(np.flatnonzero(left if left.any() else allowed)))
            else:
                spot = int(np.lexsort((reach.walks.lengths(here, reach.spots), reach.robots))[-1])
            path = reach.walks.path(here, reach.spots[spot])
            self._passed |= reach.passed_by([path])
            here = reach.spots[spot]
            goals.append((float(here[0]), float(here[1])))
            length_m += float(np.hypot(*np.diff(path, axis=0).T).sum())
            seconds = length_m / person.speed_m_s + PAUSE_S * len(goals)
        return TourRoute(tuple(goals), length_m, person.enters_s + person.start_after_s + seconds - PAUSE_S)
