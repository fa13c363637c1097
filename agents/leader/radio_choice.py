"""Lets the leader choose the radios that a person's tag ranges, if the tag ranges only a few radios at a time.

To *range* a radio is to measure the distance to it. Robots that may be near the person come first, because they need
their own ranges to drive. The other slots are filled greedily with the radio that adds the most information. That radio
maximises det(Σ w u uᵀ). Here u is the unit vector from a chosen radio to the person, and w is the weight of that
radio's ranges::

    w = (1 in line of sight, else HIDDEN_WEIGHT) / (1 + (distance_m / HALF_WEIGHT_M)²)

The weight of a radio that is chosen already is raised a little. A chosen radio that has stayed silent comes last.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Final

import numpy as np

from agents.belief.team.direction import Direction
from agents.belief.tracking.tracker import RangedTracker
from agents.core.briefing import Ranging, Team
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Publish, Woken
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point, TagRadios

CHOICE_PERIOD_S: Final = 0.5
"""Time between two choices. Each choice is valid for three times this period."""

NEAR_M: Final = 2.5
"""A robot within this distance of the person's feasible set has to slow down for the person. So that robot needs
ranges."""

HIDDEN_WEIGHT = 0.2
"""Weight of a radio behind a wall, relative to a radio in line of sight."""

HALF_WEIGHT_M = 12.0
"""Distance at which the weight of a radio halves, because answers get lost."""

CHOSEN_FACTOR: Final = 1.3
"""Factor on the weight of a radio that is chosen already, so that equally good radios do not alternate."""

SILENT_S = 1.5
"""Time without a range after which a chosen radio counts as silent."""

RESTS_S = 4.0
"""Time for which a silent radio comes last in the choice."""

_PRIOR_INFORMATION: Final = 0.01 * np.eye(2)
"""The information matrix before any range. Without this prior, the determinant would be 0 for any first radio."""


def choose_radios(
    weights: Mapping[str, float], positions: Mapping[str, Point], person: Point, first: Iterable[str], number: int
) -> tuple[str, ...]:
    """Choose up to ``number`` radios: first those of ``first``, and then greedily the most informative.

    Args:
        weights: radio → the weight of its ranges.
        positions: radio → its position; metres, map frame, like ``person``.
        person: where the person probably is.
        first: the preferred radios, in order. They leave one slot to the other radios, unless there is only one slot.
        number: how many radios the tag ranges at a time.
    """

    def information(radio: str) -> Floats:
        arm = np.subtract(person, positions[radio])
        return np.asarray(weights[radio] * np.outer(arm, arm) / max(float(arm @ arm), 1e-9))

    chosen = [*first][: max(number - 1, 1)]
    rest = {radio: information(radio) for radio in weights}
    known = sum((rest.pop(radio) for radio in chosen), _PRIOR_INFORMATION)
    while rest and len(chosen) < number:
        chosen.append(max(rest, key=lambda radio: float(np.linalg.det(known + rest[radio]))))
        known = known + rest.pop(chosen[-1])
    return tuple(chosen)


class RadioChoice:
    """Chooses the radios of one person's tag while this voter is the leader or an acting leader.

    Args:
        team: names the radios.
        ranging: gives the number of radios that the tag ranges at a time.
        person: the name of the person who wears the tag.
        direction: tells whether this voter is the leader or an acting leader.
        tracker: knows where the person may be, and which radios range them.
        position_of: returns where a robot is; None if it is absent or lost.
        floor: returns the present map.
    """

    hears = frozenset[str]()

    def __init__(
        self,
        team: Team,
        ranging: Ranging,
        person: str,
        direction: Direction,
        tracker: RangedTracker,
        position_of: Callable[[str], Point | None],
        floor: Callable[[], Environment],
    ) -> None:
        self._team = team
        self._person = person
        self._number = ranging.radios_at_once or len(team.radios)
        self._direction = direction
        self._tracker = tracker
        self._position_of = position_of
        self._floor = floor
        self._choosing = Rhythm(CHOICE_PERIOD_S, 0.0)
        self._chosen_s: dict[str, float] = {}
        """Each chosen radio → when it was chosen, or last had a range."""
        self._rests_until_s: dict[str, float] = {}

    @property
    def next_s(self) -> float:
        """When the next choice is due."""
        return math.inf if self._direction.term is None else self._choosing.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Publish a choice when one is due. While no radio ranges the person, the tag tries all radios by itself."""
        term = self._direction.term
        if term is None or not isinstance(event, Woken) or not self._choosing.due(now_s):
            return ()

        region, ranged_by = self._tracker.recorded(now_s)
        if region is None or not ranged_by or not self._direction.directs(now_s):
            self._chosen_s = {}
            return ()

        radios = self._choose(region.center, np.array(region.samples), self._resting(ranged_by, now_s))
        self._chosen_s = {radio: self._chosen_s.get(radio, now_s) for radio in radios}
        return (
            Publish(TagRadios(epoch=term.epoch, radios=radios, valid_for_s=3.0 * CHOICE_PERIOD_S, agent=self._person)),
        )

    def _resting(self, ranged_by: Collection[str], now_s: float) -> set[str]:
        """The radios that have lately been chosen, but have given no range."""
        for radio, since_s in self._chosen_s.items():
            if radio in ranged_by:
                self._chosen_s[radio] = now_s
                self._rests_until_s.pop(radio, None)
            elif now_s >= since_s + SILENT_S:
                self._rests_until_s[radio] = now_s + RESTS_S
        return {radio for radio, until_s in self._rests_until_s.items() if now_s < until_s}

    def _choose(self, person: Point, possible: Floats, resting: Collection[str]) -> tuple[str, ...]:
        """The radios for a person who is probably at ``person``. ``possible`` (n, 2) samples their feasible set."""
        team = self._team
        found = {radio: team.base_position if radio == team.base else self._position_of(radio) for radio in team.radios}
        positions = {radio: position for radio, position in found.items() if position is not None}

        floor = self._floor()
        seen = {radio: floor.sees(position, person) for radio, position in positions.items()}
        around = floor.space.as_seen_from(person, np.array([*positions.values()])).tolist()
        positions = {radio: (x, y) for radio, (x, y) in zip(positions, around, strict=True)}

        weights = {}
        near = []
        for radio, position in positions.items():
            distance_m = math.dist(position, person)
            sees = seen[radio]
            weights[radio] = (1.0 if sees else HIDDEN_WEIGHT) / (1.0 + (distance_m / HALF_WEIGHT_M) ** 2)
            weights[radio] *= 1e-3 if radio in resting else CHOSEN_FACTOR if radio in self._chosen_s else 1.0
            if radio != team.base and radio not in resting and np.hypot(*(possible - position).T).min() < NEAR_M:
                near.append((not sees, distance_m, radio))
        return choose_radios(weights, positions, person, (radio for *_, radio in sorted(near)), self._number)
