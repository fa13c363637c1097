"""Finds bodies that overlapped, as far as recorded poses can tell.

A robot's body is its footprint. Two robots are apart if the footprint of either stays out of the other's enclosing
disc.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import combinations, product
from typing import Final

import msgspec
import numpy as np

from launcher.review.trace.mission_trace import Trail
from launcher.review.trace.true_space import arms_between
from planning.arrays import Bools, Floats
from planning.building import Building
from planning.space import Space

TOUCHING_M: Final = 1e-5
"""Smallest overlap that counts. Certificates are no more exact than this."""


STANDING_M_S: Final = 0.05
"""A robot that approaches more slowly than this counts as standing. Localisation and control never let a robot rest
completely."""


class Overlap(msgspec.Struct, frozen=True, kw_only=True):
    """Two peers whose bodies overlapped."""

    peers: tuple[str, str]
    episodes: int
    seconds: float


class AgentContacts(msgspec.Struct, frozen=True, kw_only=True):
    """Overlaps of robots and agent, told apart by who moved towards whom when the bodies began to overlap."""

    robot_drove: tuple[Overlap, ...] = ()
    """Overlaps at whose start the robot moved towards the agent, whatever the agent did."""
    agent_walked: tuple[Overlap, ...] = ()
    """Overlaps at whose start the robot stood, or moved away."""


@dataclass(frozen=True, eq=False)
class _Contact:
    """A pair of bodies, by index, that overlapped."""

    pair: tuple[int, int]
    sure: Bools
    """(t,) bool: whether they certainly overlap."""
    apparent: Bools
    """(t,) bool: whether the bodies overlap if both keep to the straight line between two records."""

    def episodes(self) -> list[tuple[int, int]]:
        """Return the first row, and the row after the last, of each certain overlap."""
        edges = np.flatnonzero(np.diff(self.sure, prepend=False, append=False))
        return list(zip(edges[::2].tolist(), edges[1::2].tolist(), strict=True))


def find_overlaps(
    trails: tuple[Trail, ...],
    places: Floats,
    there: Bools,
    times_s: Floats,
    lengths_s: Floats,
    building: Building | None = None,
) -> Iterator[Overlap]:
    """Find pairs of robots and agent whose bodies certainly overlapped. The base station takes no room.

    An overlap of two persons is left out, because the team does not cause it.

    Between two records, a body may have left the straight line between the recorded positions, as far as its top speed
    allows. The greatest detour is half the minor axis of an ellipse whose foci are the two positions. An overlap counts
    only if no such detour avoids it.

    Args:
        trails: the trails of n peers.
        places: (t, n, 2) float, metres: interpolated positions.
        there: (t, n) bool: whether each position is known.
        times_s: (t,) float, mission time of each row.
        lengths_s: (t,) float: seconds that each row stands for.
        building: if the floor has storeys, so that bodies meet in space (:mod:`launcher.review.trace.true_space`).

    Complexity: O(t n²).
    """
    bodies = [index for index, trail in enumerate(trails) if trail.role != "base_station"]
    pairs = [(i, j) for i, j in combinations(bodies, 2) if "robot" in (trails[i].role, trails[j].role)]
    for contact in _find_contacts(trails, places, there, times_s, pairs, building):
        yield _sum_up(trails, contact, contact.episodes(), lengths_s)


def find_agent_contacts(
    trails: tuple[Trail, ...],
    places: Floats,
    there: Bools,
    times_s: Floats,
    lengths_s: Floats,
    building: Building | None = None,
) -> AgentContacts:
    """Sort the overlaps with persons by who moved. The arguments are those of :func:`find_overlaps`."""
    persons = [index for index, trail in enumerate(trails) if trail.role == "tracked_agent"]
    robots = [index for index, trail in enumerate(trails) if trail.role == "robot"]
    drove: list[Overlap] = []
    walked: list[Overlap] = []
    for contact in _find_contacts(trails, places, there, times_s, product(persons, robots), building):
        begun: dict[bool, list[tuple[int, int]]] = {True: [], False: []}
        for episode in contact.episodes():
            # The bodies touched some rows before their overlap became certain. The robot may have stopped in between.
            apart = np.flatnonzero(~contact.apparent[: episode[0]])
            first = int(apart[-1]) if len(apart) else episode[0]
            step = slice(first, first + 2)
            person = places[first, contact.pair[0]]
            steps = Space.of(building).project_all(places[step, contact.pair[1]], person)
            speed_m_s = _approach(trails[contact.pair[1]], steps, person, times_s[step])
            begun[speed_m_s > STANDING_M_S].append(episode)
        for found, episodes in ((drove, begun[True]), (walked, begun[False])):
            if episodes:
                found.append(_sum_up(trails, contact, episodes, lengths_s))
    return AgentContacts(robot_drove=tuple(drove), agent_walked=tuple(walked))


def _approach(robot: Trail, steps: Floats, target: Floats, times_s: Floats) -> float:
    """Return the speed in m/s at which a robot approaches a target (2,) in a step (2, 2); 0 for a single position."""
    if len(steps) < 2:
        return 0.0
    if robot.footprint:
        return float(-np.diff(robot.beyond_m(target - steps, times_s))[0] / np.diff(times_s)[0])
    towards = target - steps[0]
    return float((steps[1] - steps[0]) @ towards / max(float(np.hypot(*towards)), TOUCHING_M) / np.diff(times_s)[0])


def _find_contacts(
    trails: tuple[Trail, ...],
    places: Floats,
    there: Bools,
    times_s: Floats,
    pairs: Iterable[tuple[int, int]],
    building: Building | None,
) -> Iterator[_Contact]:
    detours_m = np.column_stack([_max_detour_m(trail, times_s) for trail in trails])
    for i, j in pairs:
        touch_m = trails[i].radius_m + trails[j].radius_m - TOUCHING_M
        arms = arms_between(places[:, i], places[:, j], building, touch_m)
        gaps_m = np.hypot(*arms.T) - touch_m
        both = there[:, i] & there[:, j]
        for robot, other, sign in ((trails[i], trails[j], 1.0), (trails[j], trails[i], -1.0)):
            if robot.footprint and (near := both & (gaps_m < 0.0)).any():
                beyond_m = robot.beyond_m(sign * arms[near], times_s[near])
                gaps_m[near] = np.maximum(gaps_m[near], beyond_m - other.radius_m + TOUCHING_M)
        sure = (gaps_m < -detours_m[:, i] - detours_m[:, j]) & both
        if sure.any():
            yield _Contact((i, j), sure, (gaps_m < 0.0) & both)


def _sum_up(
    trails: tuple[Trail, ...], contact: _Contact, episodes: Sequence[tuple[int, int]], lengths_s: Floats
) -> Overlap:
    one, other = (trails[body].peer for body in contact.pair)
    seconds = sum(float(lengths_s[begin:end].sum()) for begin, end in episodes)
    return Overlap(peers=(one, other), episodes=len(episodes), seconds=seconds)


def _max_detour_m(trail: Trail, times_s: Floats) -> Floats:
    """Return how far a peer may have been from the straight line between two records: (t,) float, metres."""
    if len(trail.times_s) < 2:
        return np.zeros(len(times_s))
    straight_m = trail.space.step_lengths_m(trail.positions)
    farthest_m = np.maximum(trail.speed_m_s * np.diff(trail.times_s), straight_m)
    # A body whose position is unchanged has not moved: a control period is too short to leave and come back.
    beside_m = np.where(straight_m > 0.0, 0.5 * np.sqrt(farthest_m**2 - straight_m**2), 0.0)
    between = np.clip(np.searchsorted(trail.times_s, times_s, side="right") - 1, 0, len(beside_m) - 1)
    return np.asarray(beside_m[between])
