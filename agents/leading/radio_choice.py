"""The leader tells a tag that ranges only a few radios at a time which ones these are.

Robots that may be near the person come first, because their own ranges let them drive. The other places go, one after
the other, to the radio that adds most information: with u the direction from a radio to the person, and w the weight of
its ranges, the one that makes det(Σ w u uᵀ) greatest. A radio that was chosen and has stayed silent gives way.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Final

import numpy as np

from agents.briefing import Ranging, Team
from agents.rhythm import Rhythm
from agents.role import Effect, Event, Publish, Woken
from agents.team.direction import Direction
from agents.tracking.tracker import RangedTracker
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point, TagRadios

CHOOSES_S: Final = 0.5
"""Time between two choices. Each is valid for three of them."""

NEAR_M: Final = 2.5
"""A robot that is so near to the feasible set is slowed by the rule for the person."""

HIDDEN = 0.2
FADES_M = 12.0
"""The weight of a radio behind a wall, and the distance at which any weight halves because answers get lost."""

KEEPS: Final = 1.3
"""The weight of a radio that is chosen already counts so many times, so that equal radios do not alternate."""

SILENT_S = 1.5
RESTS_S = 4.0
"""A radio that was chosen and silent for the first time comes last for the second."""

_KNOWN: Final = 0.01 * np.eye(2)
"""The information before any range. Without it, the first radio would add nothing to the determinant."""


def choose_radios(
    weights: Mapping[str, float], positions: Mapping[str, Point], person: Point, first: Iterable[str], number: int
) -> tuple[str, ...]:
    """So many radios: those of ``first`` in all places but one, and then greedily the most informative.

    Args:
        weights: radio → how much one of its ranges tells.
        positions: radio → where it is; metres, map frame, like ``person``.
        person: where the person probably is.
        first: radios that go before others, in their order.
        number: of places.
    """

    def information(radio: str) -> Floats:
        arm = np.subtract(person, positions[radio])
        return np.asarray(weights[radio] * np.outer(arm, arm) / max(float(arm @ arm), 1e-9))

    chosen = [*first][: max(number - 1, 1)]
    rest = {radio: information(radio) for radio in weights}
    known = sum((rest.pop(radio) for radio in chosen), _KNOWN)
    while rest and len(chosen) < number:
        chosen.append(max(rest, key=lambda radio: float(np.linalg.det(known + rest[radio]))))
        known = known + rest.pop(chosen[-1])
    return tuple(chosen)


class RadioChoice:
    """Chooses the radios of one person's tag while this voter leads or acts.

    Args:
        team: names the radios.
        ranging: says how many the tag ranges at a time.
        person: who wears the tag.
        direction: says whether this voter leads or acts.
        tracker: knows where the person may be, and who ranges them.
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
        self._choosing = Rhythm(CHOOSES_S, 0.0)
        self._chosen_s: dict[str, float] = {}
        """Each chosen radio → when it was chosen, or last had a range."""
        self._rests_until_s: dict[str, float] = {}

    @property
    def next_s(self) -> float:
        """When the next choice is due."""
        return math.inf if self._direction.term is None else self._choosing.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Choose when it is time. While nobody ranges the person, the tag tries all radios by itself."""
        term = self._direction.term
        if term is None or not isinstance(event, Woken) or not self._choosing.due(now_s):
            return ()
        region, ranged_by = self._tracker.recorded(now_s)
        if region is None or not ranged_by or not self._direction.directs(now_s):
            self._chosen_s = {}
            return ()
        radios = self._choose(region.center, np.array(region.samples), self._resting(ranged_by, now_s))
        self._chosen_s = {radio: self._chosen_s.get(radio, now_s) for radio in radios}
        return (Publish(TagRadios(epoch=term.epoch, radios=radios, valid_for_s=3.0 * CHOOSES_S, agent=self._person)),)

    def _resting(self, ranged_by: Collection[str], now_s: float) -> set[str]:
        """The radios that have lately been chosen in vain."""
        for radio, since_s in self._chosen_s.items():
            if radio in ranged_by:
                self._chosen_s[radio] = now_s
                self._rests_until_s.pop(radio, None)
            elif now_s >= since_s + SILENT_S:
                self._rests_until_s[radio] = now_s + RESTS_S
        return {radio for radio, until_s in self._rests_until_s.items() if now_s < until_s}

    def _choose(self, person: Point, possible: Floats, resting: Collection[str]) -> tuple[str, ...]:
        team = self._team
        found = {radio: team.base_position if radio == team.base else self._position_of(radio) for radio in team.radios}
        positions = {radio: position for radio, position in found.items() if position is not None}
        weights = {}
        near = []
        floor = self._floor()
        seen = {radio: floor.sees(position, person) for radio, position in positions.items()}
        around = floor.space.as_seen_from(person, np.array([*positions.values()])).tolist()
        positions = {radio: (x, y) for radio, (x, y) in zip(positions, around, strict=True)}
        for radio, position in positions.items():
            distance_m = math.dist(position, person)
            sees = seen[radio]
            weights[radio] = (1.0 if sees else HIDDEN) / (1.0 + (distance_m / FADES_M) ** 2)
            weights[radio] *= 1e-3 if radio in resting else KEEPS if radio in self._chosen_s else 1.0
            if radio != team.base and radio not in resting and np.hypot(*(possible - position).T).min() < NEAR_M:
                near.append((not sees, distance_m, radio))
        return choose_radios(weights, positions, person, (radio for *_, radio in sorted(near)), self._number)
