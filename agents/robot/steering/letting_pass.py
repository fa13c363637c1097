"""Lets a robot make way for a teammate that cannot get round it.

A robot that rests at its goal in a narrow place does so as the teammate comes. Anywhere else, it does so once the
teammate reports that it is blocked. If two robots block each other, the one without the right of way goes aside first.

The robot drives to a bay (:mod:`agents.robot.steering.bays`), and returns when the teammate has left the narrow place.
If the teammate's goal lies in a narrow place too, the teammate would bar the way back from any bay beyond that goal.
The robot then takes a nearer bay, such as the side of the corridor. Without one it stays, and the leader may swap their
goals (:mod:`agents.leader.planner.unblocking`). But of two robots that block each other, one takes any bay.
Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.bays import APART_M, SEARCHES_M, Bays, choose_bay, list_places
from agents.robot.steering.snapshot import Snapshot, Teammate, Yielding
from planning.arrays import Floats
from planning.paths.polyline import distances, length, walk
from planning.steering.narrows import Narrows
from protocol.messages import Point

AT_GOAL_M: Final = 0.7
"""A robot rests at its goal within this distance, which allows for a goal that has moved onto a lane."""

WAITS_M: Final = 2.5
"""A robot makes way for a teammate within this distance."""

PASSING_GAP_M: Final = 0.15
"""A teammate needs this much room beyond the two reserved areas. With less, the two would wait for each other."""

SAMPLE_M: Final = 0.2
"""Spacing of the places that are tested along a path."""

BAY_S: Final = 1.0
"""Time after which a robot chooses its bay again."""

PATIENCE_S: Final = 10.0
"""A robot returns to its goal if the teammate has not moved for this long."""

RETRY_S: Final = 30.0
"""Time after which the robot makes way for such a teammate once more."""

INSISTS_S: Final = 3.0
"""Of two robots that block each other, the one with the right of way goes aside too after this long."""

SETS_OFF_S: Final = 6.0
"""Longest time that a blocked teammate gets to use the room that was made for it."""


class _Block(NamedTuple):
    """A teammate that this robot has blocked."""

    mate: str
    path: Floats
    """(m, 2): the teammate's path, from where it was blocked."""
    since_s: float
    is_mutual: bool
    """Whether the teammate has blocked this robot too."""


class LettingPass:
    """Remembers the teammate for which one robot has left its goal."""

    def __init__(self) -> None:
        self._mate: str | None = None
        self._bay: Point | None = None
        self._chosen_s = -math.inf
        self._stands: dict[str, tuple[Floats, float]] = {}
        """Where each teammate that wants to pass stands, and since when."""
        self._blocks_since_s: dict[str, float] = {}
        """Since when this robot has blocked each teammate."""
        self._block: _Block | None = None
        """The block that this robot is clearing."""

    def update(self, snapshot: Snapshot, body: SteeredBody) -> Yielding | None:
        """Where the robot waits for a teammate in this control period; None if it keeps its goal."""
        passing = self._find_blocked(snapshot, body) or self._find_coming(snapshot, body)
        if passing is None:
            self._mate = None
            return None

        mate, path = passing
        if mate.name != self._mate or snapshot.time_s >= self._chosen_s + BAY_S:
            self._bay = _choose_bay(mate, path, snapshot, body, keeps_way_back=True)
            if self._bay is None and self._block is not None and self._block.is_mutual:
                self._bay = _choose_bay(mate, path, snapshot, body, keeps_way_back=False)
            self._chosen_s = snapshot.time_s
        self._mate = mate.name
        return None if self._bay is None else Yielding(None, self._bay)

    def _find_blocked(self, snapshot: Snapshot, body: SteeredBody) -> tuple[Teammate, Floats] | None:
        """The blocked teammate for which the robot goes aside, until it has driven past, and its path (m, 2)."""
        now_s = snapshot.time_s
        blocked = [one for one in snapshot.teammates if one.blocked_on is not None]
        self._blocks_since_s = {one.name: self._blocks_since_s.get(one.name, now_s) for one in blocked}

        for mate in snapshot.teammates:
            if (block := self._block) is not None and block.mate == mate.name:
                has_passed = math.dist(mate.intention[0], block.path[0]) > body.ground_m + mate.ground_m
                if not has_passed and now_s < block.since_s + SETS_OFF_S:
                    return mate, block.path
                self._blocks_since_s.pop(mate.name, None)

        self._block = None
        for mate in blocked:
            blocks_s = now_s - self._blocks_since_s.get(mate.name, now_s)
            if mate.blocked_on is not None and _has_to_go_aside(mate, mate.blocked_on, blocks_s, snapshot, body):
                self._block = _Block(mate.name, mate.blocked_on, now_s, mate.is_awaited)
                return mate, mate.blocked_on
        return None

    def _find_coming(self, snapshot: Snapshot, body: SteeredBody) -> tuple[Teammate, Floats] | None:
        """The teammate whose path (m, 2) the robot would bar by resting at its goal, and that path."""
        rests = math.dist(snapshot.position, snapshot.task.goal) < AT_GOAL_M
        for mate in () if snapshot.task.escorts else snapshot.teammates:
            meets = rests and math.dist(mate.position, snapshot.position) < WAITS_M
            is_due = mate.name == self._mate or (self._mate is None and meets)
            path = _find_barred_path(mate, snapshot, body) if is_due else None
            if path is not None and not self._has_stalled(mate, snapshot.time_s):
                return mate, path
        return None

    def _has_stalled(self, mate: Teammate, now_s: float) -> bool:
        """Whether a teammate has not used the room that the robot has made for it."""
        place, since_s = self._stands.setdefault(mate.name, (mate.intention[0], now_s))
        if math.dist(place, mate.intention[0]) > SAMPLE_M or now_s > since_s + RETRY_S:
            self._stands[mate.name] = mate.intention[0], now_s
            return False
        return now_s > since_s + PATIENCE_S


def _has_to_go_aside(mate: Teammate, path: Floats, blocks_s: float, snapshot: Snapshot, body: SteeredBody) -> bool:
    """Whether the robot makes way for a teammate whose path (m, 2) it has blocked for ``blocks_s``.

    A robot that only waits ahead of the teammate in a queue does not. Nor does it give up its goal to the teammate.
    """
    if mate.is_awaited:
        return mate.goes_first or blocks_s >= INSISTS_S

    rests = not snapshot.task.escorts and math.dist(snapshot.position, snapshot.task.goal) < AT_GOAL_M
    return rests and math.dist(path[-1], snapshot.task.goal) > body.ground_m + mate.ground_m


def _find_narrows(mate: Teammate, snapshot: Snapshot, body: SteeredBody) -> Narrows:
    """The places at which the robot leaves a teammate too little room to pass at ease."""
    return replace(snapshot.narrows, radius_m=body.ground_m + PASSING_GAP_M, person_m=float(mate.ground_m))


def _find_barred_path(mate: Teammate, snapshot: Snapshot, body: SteeredBody) -> Floats | None:
    """A teammate's path (m, 2) to its goal, if the robot bars it here or on its own way back; else None."""
    if mate.task is None or mate.task.escorts:
        return None
    path = snapshot.floor.find_path(mate.position, mate.task.goal)
    if length(path) < AT_GOAL_M:
        return None

    back = snapshot.floor.find_path(snapshot.position, snapshot.task.goal)
    places = np.vstack([snapshot.position, walk(back, np.arange(AT_GOAL_M, length(back), SAMPLE_M))])
    is_on_path = distances(path, places) < min(body.ground_m + mate.ground_m, math.dist(path[0], snapshot.position))
    if not np.count_nonzero(is_on_path):
        return None
    return path if _find_narrows(mate, snapshot, body).bars(places[is_on_path]).any() else None


def _choose_bay(
    mate: Teammate, path: Floats, snapshot: Snapshot, body: SteeredBody, *, keeps_way_back: bool
) -> Point | None:
    """The best bay beside a teammate's path (m, 2) that the robot reaches without passing it; None if there is none.

    With ``keeps_way_back``, the teammate must not come to park between the bay and the robot's goal.
    """
    routes = snapshot.floor.routes
    here = routes.nearest(snapshot.position)
    goal = routes.nearest(snapshot.task.goal)

    # A teammate may report positions that are nearer to a wall than this robot's paths go.
    mate_start = routes.nearest(path[0])
    mate_end = routes.nearest(path[-1])
    away_m = routes.length(mate_start, here)
    narrows = _find_narrows(mate, snapshot, body)
    parks_in_narrows = keeps_way_back and narrows.bars(path[-1])[0]

    for within_m in SEARCHES_M[:1] if parks_in_narrows else SEARCHES_M:
        places = np.vstack([here, list_places(routes, here, within_m)])
        if parks_in_narrows:  # few bays are left, so they need no spare room
            is_before = routes.lengths(goal, places) < routes.length(goal, mate_end) - body.ground_m - mate.ground_m
            places = places[is_before & ~narrows.bars(places)]
        else:
            places = places[~narrows.bars(places, PASSING_GAP_M)]
        farther_m = min(away_m, AT_GOAL_M) - SAMPLE_M
        is_beyond = routes.lengths(mate_start, places) > routes.lengths(here, places) + farther_m
        if len(places := places[is_beyond]):
            lacks_m = np.maximum(body.ground_m + mate.ground_m + APART_M - distances(path, places), 0.0)
            return choose_bay(routes, Bays(places, lacks_m), snapshot.position, body.ground_m, snapshot.teammates)
    return None
