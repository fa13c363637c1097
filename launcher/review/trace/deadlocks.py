"""Finds deadlocks: rings of live robots that wait for each other, while nothing outside the team holds them.

A robot names only one teammate in each control period, and the named teammate may change quickly. So the search works
on spans of time:

1. A robot *waits* for a teammate from when it names that teammate until it names another teammate. Short pauses do not
   end the wait.
2. A robot is *held* if something outside the team keeps it: a person, a missing lease or task, stuck wheels, an empty
   battery, or its own silence. A robot that waits for a held robot is held, too.
3. A robot is *caught* if it is not held, and waits in a ring or in the queue behind one.
4. Only a robot that is caught for :data:`DEADLOCK_S` without true progress counts. Steps 3 and 4 repeat until the rings
   consist of such robots alone. So the members of a ring may change, as long as none of these robots drives away.

Arrays have one row for each control period, t in all. Robots are numbered in roster order, n in all.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Final, NamedTuple, TypeAlias

import msgspec
import numpy as np

from agents.core.records import Track
from launcher.review.trace.intervals import SILENT_S
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.shown_positions import on_storey
from planning.arrays import Bools, Floats, Ints
from planning.environment.named_rooms import Room, room_at
from planning.space import Space
from protocol.messages import Point

DEADLOCK_S: Final = 10.0

PAUSE_S: Final = 2.0
"""A wait or a hold goes on if it is recorded again within this time."""

SHORTEST_HOLD_S: Final = 1.0
"""Shortest hold that explains why a ring stands. A hold due to one late lease, for example, is shorter."""

HEADWAY_M: Final = 0.3
"""A robot that has truly moved this far has made progress, whatever it reports."""

_NOBODY: Final = -1

_Waits: TypeAlias = dict[tuple[int, int], Bools]
"""A robot and a teammate → (t,) bool: when the robot waits for that teammate."""


class Deadlock(msgspec.Struct, frozen=True, kw_only=True):
    """Robots that waited for each other. Rings that wait for one another, or share a queue, are one deadlock."""

    robots: tuple[str, ...]
    """The robots that were part of a ring, in roster order."""
    queued: tuple[str, ...]
    """The robots that only waited behind the ring."""
    at_s: float
    """Mission time at which the deadlock began."""
    lasted_s: float
    position: Point
    """Position of the first of ``robots``; metres, in the frame of the map or the building."""
    room: str = ""
    """The name of the room at ``position``; empty if the room has no name."""
    storey: str = ""
    """In a building, the name of the storey or the flight at ``position``."""


@dataclass(frozen=True, eq=False)
class _Reports:
    """One robot's latest report in each control period."""

    named: Ints
    """(t,): the number of the teammate for which the robot waits, or ``_NOBODY``."""
    is_held: Bools
    """(t,): whether something outside the team holds this robot directly."""
    has_path: Bools
    """(t,): whether the robot has not yet reached its goal."""
    positions: Floats
    """(t, 2) metres: the robot's true positions."""


class _Span(NamedTuple):
    """The rows in which one robot is caught without a break."""

    robot: int
    first: int
    end: int


def find_deadlocks(trace: MissionTrace, rooms: Sequence[Room] = ()) -> tuple[Deadlock, ...] | None:
    """Return all deadlocks by time; None if the robots drove in stages.

    A ring does not count if all its robots, and all robots behind it, are already at their goals.

    Complexity: O(t · pairs of robots that ever wait + changes of the waits · n³) for each round of the search.
    """
    if not trace.steered:
        return None

    names = [*trace.steered]
    hz = trace.control_hz
    times_s: Floats = np.arange(0.5, round(trace.duration_s * hz), dtype=np.float64) / hz
    reports = [_read_reports(trace, name, times_s) for name in names]
    least = round(DEADLOCK_S * hz)
    pause = round(PAUSE_S * hz)

    waits = _find_waits(reports, pause)
    caught = ~_find_held(reports, pause, round(SHORTEST_HOLD_S * hz))
    while True:
        lasting = np.array(
            [_lasting(own, one.positions, least, trace.space) for own, one in zip(caught, reports, strict=True)]
        )
        waits = {pair: when & lasting[pair[0]] & lasting[pair[1]] for pair, when in waits.items()}
        in_ring, caught = _find_rings(waits, caught.shape)
        if np.array_equal(caught, lasting):
            break

    found = []
    for spans in _group(caught, waits):
        if not any(reports[robot].has_path[first:end].mean() >= 0.5 for robot, first, end in spans):
            continue

        ring = sorted(span for span in spans if in_ring[span.robot, span.first : span.end].any())
        members = dict.fromkeys(span.robot for span in ring)
        first = min(span.first for span in ring)
        end = max(span.end for span in ring)
        x, y = reports[ring[0].robot].positions[ring[0].first].tolist()
        room = room_at(rooms, (x, y))
        deadlock = Deadlock(
            robots=tuple(names[robot] for robot in members),
            queued=tuple(names[robot] for robot in sorted({span.robot for span in spans} - members.keys())),
            at_s=first / hz,
            lasted_s=(end - first) / hz,
            position=trace.space.in_frame((x, y)),
            room="" if room is None else room.name,
            storey=trace.space.name_level((x, y)),
        )
        found.append(deadlock)
    return tuple(sorted(found, key=lambda one: one.at_s))


def describe_deadlock(one: Deadlock) -> str:
    """Return a sentence with the robots, the position and the time of a deadlock."""
    x, y = one.position
    room = f"in {one.room} " if one.room else ""
    behind = f", and {_listed(one.queued)} waited behind them" if one.queued else ""
    return (
        f"{_listed(one.robots)} waited for each other {room}at ({x:.1f}, {y:.1f}) m{on_storey(one.storey)}, "
        f"for {one.lasted_s:.1f} s from {one.at_s:.1f} s on{behind}"
    )


def _listed(names: Sequence[str]) -> str:
    return f"{', '.join(names[:-1])} and {names[-1]}" if len(names) > 1 else names[0]


def _read_reports(trace: MissionTrace, robot: str, times_s: Floats) -> _Reports:
    """Return the reports of a robot at mission times (t,)."""
    numbers = {name: number for number, name in enumerate(trace.steered)}
    # The first entry stands for the time before the first record.
    recorded_s = [-np.inf]
    entries = [(_NOBODY, True, False)]
    positions = [(0.0, 0.0)]
    for time_s, track in trace.steered[robot]:
        recorded_s.append(time_s)
        entries.append(_read_track(track, numbers))
        positions.append(track.position)

    rows = np.searchsorted(recorded_s, times_s, side="right") - 1
    named, is_held, has_path = np.array(entries)[rows].T
    is_silent = times_s - np.array(recorded_s)[rows] > max(SILENT_S, 2.0 / trace.control_hz)
    charges = [(-np.inf, 1.0), *((time_s, one.charge) for time_s, peer, one in trace.charges if peer == robot)]
    since_s, charge = np.array(charges).T
    is_empty = charge[np.searchsorted(since_s, times_s, side="right") - 1] <= 0.0

    return _Reports(
        named=np.where(is_silent, _NOBODY, named),
        is_held=(is_held > 0) | is_silent | is_empty,
        has_path=has_path > 0,
        positions=np.array(positions)[rows],
    )


def _read_track(track: Track, numbers: dict[str, int]) -> tuple[int, bool, bool]:
    """Return ``named``, ``is_held`` and ``has_path`` of :class:`_Reports` for one record."""
    if (driving := track.driving) is None:
        return _NOBODY, True, False
    named = numbers.get(driving.waits_for or "", _NOBODY)
    is_held = (
        driving.activity == "stuck"
        or driving.limit in ("lease", "operator", "person")
        or track.mode == "retreating"
        or (driving.waits_for is not None and named == _NOBODY)
    )
    return named, is_held, driving.activity != "resting"


def _runs(flags: Bools) -> list[tuple[int, int]]:
    """Return the first row, and the row after the last, of each run of true flags (t,)."""
    edges = np.flatnonzero(np.diff(flags, prepend=False, append=False)).tolist()
    return list(zip(edges[::2], edges[1::2], strict=True))


def _bridged(flags: Bools, pause: int) -> Bools:
    """Return flags (t,) in which each pause of at most ``pause`` rows between two runs is filled."""
    bridged = flags.copy()
    for (_, end), (first, _) in pairwise(_runs(flags)):
        bridged[end:first] = first - end <= pause
    return bridged


def _find_waits(reports: Sequence[_Reports], pause: int) -> _Waits:
    waits = {}
    for robot, one in enumerate(reports):
        names = one.named != _NOBODY
        latest = one.named[np.maximum.accumulate(np.where(names, np.arange(len(names)), 0))]
        is_waiting = _bridged(names, pause)
        for other in {*one.named[names].tolist()} - {robot}:
            waits[robot, other] = _bridged(is_waiting & (latest == other), pause)
    return waits


def _find_held(reports: Sequence[_Reports], pause: int, shortest_hold: int) -> Bools:
    """Return (n, t) bool: whether each robot is held, directly or through other robots."""
    held = np.zeros((len(reports), len(reports[0].named)), dtype=np.bool_)
    rows = np.arange(held.shape[1])
    before = None
    while before is None or not np.array_equal(held, before):
        before = held.copy()
        for robot, one in enumerate(reports):
            through_others = (one.named != _NOBODY) & held[one.named, rows]
            for first, end in _runs(_bridged(one.is_held | through_others, pause)):
                held[robot, first:end] = end - first >= shortest_hold
    return held


def _lasting(flags: Bools, positions: Floats, least: int, space: Space) -> Bools:
    """Keep only the runs of true flags (t,) that last at least ``least`` rows while a robot makes no progress.

    The robot's positions are (t, 2).
    """
    lasting = np.zeros_like(flags)
    for first, end in _runs(flags):
        if (starts := end - first - least + 1) <= 0:
            continue
        places = space.project_all(positions[first:end], positions[first])
        stays = np.arange(starts)
        for later in range(least - 1, 0, -1):
            stays = stays[np.hypot(*(places[stays + later] - places[stays]).T) <= HEADWAY_M]
        for row in (first + stays).tolist():
            lasting[row : row + least] = True
    return lasting


def _find_rings(waits: _Waits, shape: tuple[int, ...]) -> tuple[Bools, Bools]:
    """Return two (n, t) bool arrays: whether each robot is in a ring, and whether it is in or behind a ring."""
    in_ring = np.zeros(shape, dtype=np.bool_)
    caught = np.zeros(shape, dtype=np.bool_)
    if not waits:
        return in_ring, caught
    pairs = np.array([*waits])
    when = np.array([*waits.values()])
    changes = np.flatnonzero(np.diff(when, prepend=False, append=False).any(axis=0)).tolist()
    for first, end in pairwise(changes):
        reaches = np.zeros((shape[0], shape[0]), dtype=np.bool_)
        robots, others = pairs[when[:, first]].T
        reaches[robots, others] = True
        for via in np.intersect1d(robots, others).tolist():  # Warshall's transitive closure
            reaches |= reaches[:, via, None] & reaches[via]
        in_ring[:, first:end] = reaches.diagonal()[:, None]
        caught[:, first:end] = reaches[:, reaches.diagonal()].any(axis=1, keepdims=True)
    return in_ring, caught


def _group(caught: Bools, waits: _Waits) -> Iterator[set[_Span]]:
    """Group the spans in which robots are caught, (n, t) bool.

    Two spans belong to one group if a wait connects their robots.
    """
    spans = [[_Span(robot, *run) for run in _runs(own)] for robot, own in enumerate(caught)]
    groups = {span: {span} for own in spans for span in own}
    for (robot, other), when in waits.items():
        for one in spans[robot]:
            for two in spans[other]:
                if when[max(one.first, two.first) : min(one.end, two.end)].any():
                    joined = groups[one] | groups[two]
                    groups |= dict.fromkeys(joined, joined)
    return (group for span, group in groups.items() if span == min(group))
