"""An independent check of the rules that prevent collisions. It uses the published messages and the true positions.

The check shares no code with the robots or the leader. It keeps its own ledger of reserved areas, and finds three kinds
of breach:

- A robot's true disc is outside the ground that the robot was granted and still holds. A robot may, however, stay where
  it last was on such ground.
- A robot reports that it holds an area that it was not granted, or has already released.
- A grant reaches too deep into the ground of another robot. It may reach only as deep as the receiving robot, or that
  robot's path out, already does.

If the team may drive in partitions, the third rule holds between robots that have both followed the same leader for a
moment. A leader's *book* is its own record of the ground.

Positions are metres in the map frame. A capsule is given by x and y of its two ends, and by its radius.

In a building, all ground of a robot is kept in the layer in which the robot truly is, and moves with the robot across a
gate. The grounds of two robots are compared in space (:mod:`launcher.review.trace.true_space`), whatever their layers
are.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import chain
from typing import Final

from launcher.review.trace.shown_positions import tell_position
from launcher.review.trace.true_space import can_meet
from planning.building import Building
from planning.space import Space
from protocol.messages import ActingGrants, Authority, Capsule, Grants, GroundReport, Point

ROUNDING_M: Final = 0.01
"""Claims are rounded to centimetres."""

SETTLED_S: Final = 0.5
"""After a robot has answered a new leader, it may hold the ground from its former leader for this long."""

GATE_REACH_M: Final = 4.0
"""A robot may still get a grant for the layer that it has left, until the robot is this far beyond the gate."""


@dataclass(eq=False)
class _Entry:
    """The ledger's entry for one robot."""

    radius_m: float
    pose_error_m: float
    anchor: Point | None = None
    """The robot's last position on granted ground, or where it was put. None while it is off the floor."""
    stands_on_m: float = 0.0
    """Radius of the ground that the robot holds around its position, by its last report."""
    stood_on: tuple[Capsule, ...] = ()
    """The ground around the robot's position in its last two reports. A claim begins on that ground. Both reports are
    kept, because the later report may still be in transit."""
    kept: tuple[Capsule, ...] = ()
    unanswered: dict[Authority, tuple[Capsule, ...]] = field(default_factory=dict)
    """The grants that no report confirms yet."""
    book: tuple[str, float] = ("", -math.inf)
    """The leader to whom the robot's reports reply, and the time since which they have replied to that leader."""
    position: Point | None = None
    """The robot's last true position."""

    @property
    def ground(self) -> list[Capsule]:
        return [*chain(self.kept, *self.unanswered.values())]


class GroundLedger:
    """Checks from messages and true positions that no two robots ever hold the same ground.

    Args:
        robots: name → the radius of its body, and the greatest error of its pose, metres.
        building: the building, if the floor has storeys.
        in_parts: whether the team may drive in partitions.
    """

    def __init__(
        self, robots: Mapping[str, tuple[float, float]], building: Building | None = None, *, in_parts: bool = False
    ) -> None:
        self._building = building
        self._space = Space.of(building)
        self._in_parts = in_parts
        self.breaches: dict[tuple[str, str], str] = {}
        """Robot and rule → a sentence on the first breach."""
        self._entries = {name: _Entry(*sizes) for name, sizes in robots.items()}

    def put(self, robot: str, position: Point) -> None:
        """Note that a robot has come to a position without a command: it starts there, or was pushed."""
        self._follow(self._entries[robot], position)
        self._entries[robot].anchor = position

    def see(self, robot: str, position: Point, now_s: float) -> None:
        """Judge a robot's true position."""
        self._follow(entry := self._entries[robot], position)
        if entry.anchor is None or position == entry.anchor:
            return
        if any(_off_axis(position, one) + entry.radius_m <= one[4] for one in entry.ground):
            entry.anchor = position
        elif math.dist(position, entry.anchor) + entry.radius_m > max(entry.stands_on_m, entry.radius_m + ROUNDING_M):
            where = tell_position(position, self._space, 2, "")
            self._note(robot, "every robot is in its reserved area", f"left its reserved area at {where}", now_s)

    def hear_report(self, robot: str, report: GroundReport, now_s: float) -> None:
        """Check and enter a robot's report at the moment at which it is made."""
        if not report.holds:
            return
        entry = self._entries[robot]
        disc, *kept = self._as_held(report.holds, entry.position)
        ground = entry.ground
        for capsule in {*kept}.difference(ground):
            if not any(_contains(one, capsule) for one in reversed(ground)):
                self._note(robot, "robots hold only what was granted", "holds an area that it was not granted", now_s)
        if (heard := report.heard) is not None:
            entry.unanswered = {one: grant for one, grant in entry.unanswered.items() if self._may_come(one, heard)}
            entry.book = entry.book if entry.book[0] == heard.leader else (heard.leader, now_s)
        entry.kept = tuple(kept)
        entry.stands_on_m = disc[4]
        entry.stood_on = (*entry.stood_on[-1:], disc)

    def _may_come(self, grant: Authority, heard: Authority) -> bool:
        """Whether a robot that has received the message ``heard`` may still accept the message ``grant``."""
        if self._in_parts:
            return grant.leader != heard.leader or grant.sequence > heard.sequence
        return (grant.epoch, grant.sequence) > (heard.epoch, heard.sequence)

    def _ground_by(self, entry: _Entry, keeper: str, now_s: float) -> list[Capsule]:
        """Return the ground of a robot that a leader's book has to keep clear."""
        if not self._in_parts:
            return entry.ground
        if entry.book[0] != keeper or now_s < entry.book[1] + SETTLED_S:
            return []
        own = (grant for one, grant in entry.unanswered.items() if one.leader == keeper)
        return [*entry.kept, *(capsule for grant in own for capsule in grant)]

    def hear_grants(self, grants: Grants | ActingGrants, positions: Mapping[str, Point], now_s: float) -> None:
        """Check and enter a leader's message at the moment at which it is made, given the robots' true positions."""
        on_floor = {one.robot for one in grants.holdings}
        for robot, entry in self._entries.items() if on_floor else ():
            if robot in on_floor:
                self._follow(entry, positions[robot])
                entry.anchor = entry.anchor or positions[robot]
            elif not self._in_parts:
                entry.anchor = None
            else:  # the book has forgotten this robot
                entry.book = ("", now_s) if entry.book[0] == grants.authority.leader else entry.book

        for holding in (one for one in grants.holdings if one.granted):
            entry = self._entries[holding.robot]
            granted = self._as_held(holding.granted, entry.position)
            for other in sorted(on_floor - {holding.robot}):
                ground = self._ground_by(self._entries[other], grants.authority.leader, now_s)
                if self._in_parts and not ground:
                    continue
                ground.append((*positions[other], *positions[other], self._entries[other].radius_m))
                holders = positions[holding.robot], positions[other]
                if (depth_m := self._overlap(granted, ground, holders)) <= ROUNDING_M:
                    continue

                # The leader knows the robot's position only up to the error of its pose.
                x, y = positions[holding.robot]
                reach_m = entry.stands_on_m + entry.pose_error_m + math.dist((x, y), granted[0][:2])
                own = [(x, y, x, y, reach_m), *self._as_held(entry.stood_on, (x, y)), *entry.ground]
                if depth_m > self._overlap(own, ground, holders) + ROUNDING_M:
                    text = f"was granted an area that reaches {depth_m:.2f} m into that of {other}"
                    self._note(holding.robot, "no two robots are granted the same area", text, now_s)
            entry.unanswered[grants.authority] = granted

    def _follow(self, entry: _Entry, position: Point) -> None:
        """Move a robot's ground with it, if it has crossed a gate."""
        before = entry.position
        entry.position = position
        if before is not None and not self._space.share_level(position, before):
            entry.kept = self._as_held(entry.kept, position)
            entry.unanswered = {number: self._as_held(one, position) for number, one in entry.unanswered.items()}
            if entry.anchor is not None:
                entry.anchor = self._as_held(((*entry.anchor, *entry.anchor, 0.0),), position)[0][:2]

    def _as_held(self, ground: tuple[Capsule, ...], position: Point | None) -> tuple[Capsule, ...]:
        """Move ground onto a robot's level. Only ground on a level that a gate near the robot leads to is moved."""
        if (
            position is None
            or self._building is None
            or all(self._space.share_level(one[:2], position) for one in ground)
        ):
            return ground
        return tuple(self._moved(one, position) if self._is_at_gate(position, one[:2]) else one for one in ground)

    def _overlap(self, some: Iterable[Capsule], others: Iterable[Capsule], holders: tuple[Point, Point]) -> float:
        """Return the greatest depth by which one robot's ground reaches into another's; 0 if they do not overlap."""
        building = self._building
        project = self._space.project
        deepest_m = 0.0
        moved = self._moved if building is not None else lambda capsule, _: capsule
        boxed = [(other, two := moved(other, holders[0]), _box_of(two)) for other in others]
        for held in some:
            one = moved(held, holders[0])
            left, bottom, right, top = _box_of(one)
            for other, two, box in boxed:
                if box[0] >= right or box[2] <= left or box[1] >= top or box[3] <= bottom:
                    continue
                for here, there in _nearest_pairs(one, two):
                    if (depth_m := one[4] + two[4] - math.dist(here, there)) > deepest_m and can_meet(
                        project(here, held[:2]), project(there, other[:2]), building, holders
                    ):
                        deepest_m = depth_m
        return deepest_m

    def _is_at_gate(self, position: Point, other: Point) -> bool:
        """Whether a gate near ``position`` leads to the level of ``other``."""
        gates = self._space.gates_between(position, other)
        return any(self._space.from_above_m(position, gate.middle) <= GATE_REACH_M + gate.width_m for gate in gates)

    def _moved(self, capsule: Capsule, position: Point) -> Capsule:
        """Return a capsule projected onto the level of a position."""
        start = self._space.project(capsule[:2], position)
        end = self._space.project(capsule[2:4], position)
        return *start, *end, capsule[4]

    def _note(self, robot: str, rule: str, text: str, now_s: float) -> None:
        self.breaches.setdefault((robot, rule), f"{robot} {text} after {now_s:.1f} s")


def _box_of(capsule: Capsule) -> tuple[float, float, float, float]:
    """Return the least x and y, and the greatest x and y, of a capsule."""
    ax, ay, bx, by, radius_m = capsule
    left, right = (ax, bx) if ax < bx else (bx, ax)
    bottom, top = (ay, by) if ay < by else (by, ay)
    return left - radius_m, bottom - radius_m, right + radius_m, top + radius_m


def _on_axis(position: Point, capsule: Capsule) -> Point:
    """Return the point of a capsule's axis that is nearest to a position."""
    x, y = position
    ax, ay, bx, by, _ = capsule
    dx, dy = bx - ax, by - ay
    along = (x - ax) * dx + (y - ay) * dy
    squared = dx * dx + dy * dy
    if along <= 0.0:
        return ax, ay
    return (bx, by) if along >= squared else (ax + dx * along / squared, ay + dy * along / squared)


def _off_axis(position: Point, capsule: Capsule) -> float:
    """Return the distance of a position from a capsule's axis."""
    return math.dist(position, _on_axis(position, capsule))


def _contains(outer: Capsule, inner: Capsule) -> bool:
    room_m = outer[4] + ROUNDING_M - inner[4]
    return _off_axis(inner[:2], outer) <= room_m and _off_axis(inner[2:4], outer) <= room_m


def _nearest_pairs(one: Capsule, two: Capsule) -> Iterator[tuple[Point, Point]]:
    """Yield candidate pairs of one point on each axis. The nearest pair is among them."""
    for end in one[:2], one[2:4]:
        yield end, _on_axis(end, two)
    for end in two[:2], two[2:4]:
        yield _on_axis(end, one), end
    first, second = _sides(one, two)
    third, fourth = _sides(two, one)
    if first * second < 0.0 and third * fourth < 0.0:
        share = first / (first - second)
        crossing = two[0] + share * (two[2] - two[0]), two[1] + share * (two[3] - two[1])
        yield crossing, crossing


def _sides(one: Capsule, two: Capsule) -> tuple[float, float]:
    """Return how far each end of the second axis lies to the left of the first axis, times the first axis' length."""
    ax, ay, bx, by, _ = one
    return (bx - ax) * (two[1] - ay) - (by - ay) * (two[0] - ax), (bx - ax) * (two[3] - ay) - (by - ay) * (two[2] - ax)
