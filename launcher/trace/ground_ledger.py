"""An independent check of the argument against collisions, from the published messages and the true positions.

It shares no code with the robots or the leader. It keeps its own ledger of ground, and finds three kinds of breach:

- A robot's true disc is neither on ground that it was granted and still holds, nor where it has last been on some.
- A robot says that it holds ground that it was not granted, or has let go of before.
- A grant overlaps the ground of another robot, and deeper than the robot that gets it, or its way out, does already.

Positions are metres in the map frame. A capsule is x and y of two ends, and a radius.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Final

from protocol.messages import Capsule, Grants, GroundReport, Point

ROUNDING_M: Final = 0.01
"""Claims are rounded to centimetres."""


@dataclass(eq=False)
class _Entry:
    """What the ledger has of one robot."""

    radius_m: float
    pose_error_m: float
    anchor: Point | None = None
    """Where it has last been on granted ground, or has been put; None while it is off the floor."""
    stands_on_m: float = 0.0
    """The radius of the ground that it holds around its position, by its last report."""
    kept: tuple[Capsule, ...] = ()
    unanswered: dict[tuple[int, int], tuple[Capsule, ...]] = field(default_factory=dict)
    """Epoch and sequence → a grant that no report names yet."""

    @property
    def ground(self) -> list[Capsule]:
        return [*self.kept, *(capsule for grant in self.unanswered.values() for capsule in grant)]


class GroundLedger:
    """Checks from messages and true positions that no two robots ever hold the same ground.

    Args:
        robots: name → the radius of its body, and the greatest error of its pose, metres.
    """

    def __init__(self, robots: Mapping[str, tuple[float, float]]) -> None:
        self.breaches: dict[tuple[str, str], str] = {}
        """Robot and rule → a sentence on the first breach."""
        self._entries = {name: _Entry(*sizes) for name, sizes in robots.items()}

    def put(self, robot: str, position: Point) -> None:
        """Note that a robot has come to a position by no command: it starts there, or was pushed."""
        self._entries[robot].anchor = position

    def see(self, robot: str, position: Point, now_s: float) -> None:
        """Judge a robot's true position."""
        entry = self._entries[robot]
        if entry.anchor is None or position == entry.anchor:
            return
        if any(_off_axis(position, one) + entry.radius_m <= one[4] for one in entry.ground):
            entry.anchor = position
        elif math.dist(position, entry.anchor) + entry.radius_m > max(entry.stands_on_m, entry.radius_m + ROUNDING_M):
            x, y = position
            self._note(robot, "every robot is on its ground", f"left its ground at ({x:.2f}, {y:.2f})", now_s)

    def hear_report(self, robot: str, report: GroundReport, now_s: float) -> None:
        """Take a robot's report at the moment at which it is made."""
        if not report.holds:
            return
        entry, (disc, *kept) = self._entries[robot], report.holds
        for capsule in {*kept} - {*entry.kept}:
            if not any(_contains(one, capsule) for one in entry.ground):
                self._note(robot, "robots hold only what was granted", "holds ground that it was not granted", now_s)
        heard = (-1, -1) if report.heard is None else (report.heard.epoch, report.heard.sequence)
        entry.unanswered = {number: grant for number, grant in entry.unanswered.items() if number > heard}
        entry.kept, entry.stands_on_m = tuple(kept), disc[4]

    def hear_grants(self, grants: Grants, positions: Mapping[str, Point], now_s: float) -> None:
        """Take a leader's message at the moment at which it is made, with the true positions of the robots."""
        on_floor = {one.robot for one in grants.holdings}
        for robot, entry in self._entries.items() if on_floor else ():
            entry.anchor = (entry.anchor or positions[robot]) if robot in on_floor else None
        for holding in (one for one in grants.holdings if one.granted):
            entry = self._entries[holding.robot]
            for other in sorted(on_floor - {holding.robot}):
                ground = self._entries[other].ground
                ground.append((*positions[other], *positions[other], self._entries[other].radius_m))
                if (depth_m := _overlap(holding.granted, ground)) <= ROUNDING_M:
                    continue
                # The leader knows the robot's position only as its pose has it.
                x, y = positions[holding.robot]
                reach_m = entry.stands_on_m + entry.pose_error_m + math.dist((x, y), holding.granted[0][:2])
                if depth_m > _overlap([(x, y, x, y, reach_m), *entry.ground], ground) + ROUNDING_M:
                    text = f"was granted ground that reaches {depth_m:.2f} m into that of {other}"
                    self._note(holding.robot, "no two robots are granted the same ground", text, now_s)
            entry.unanswered[grants.authority.epoch, grants.authority.sequence] = holding.granted

    def _note(self, robot: str, rule: str, text: str, now_s: float) -> None:
        self.breaches.setdefault((robot, rule), f"{robot} {text} after {now_s:.1f} s")


def _off_axis(position: Point, capsule: Capsule) -> float:
    """The distance of a position from a capsule's axis."""
    start = complex(capsule[0], capsule[1])
    axis, offset = complex(capsule[2], capsule[3]) - start, complex(*position) - start
    return abs(offset - axis * min(max((offset / axis).real, 0.0), 1.0)) if abs(axis) > 1e-9 else abs(offset)


def _contains(outer: Capsule, inner: Capsule) -> bool:
    return max(_off_axis(inner[:2], outer), _off_axis(inner[2:4], outer)) + inner[4] <= outer[4] + ROUNDING_M


def _overlap(some: Iterable[Capsule], others: Iterable[Capsule]) -> float:
    """The greatest depth by which a capsule of one ground reaches into one of another; 0 if none does."""
    deepest_m, spans = 0.0, [(two, math.dist(two[:2], two[2:4]) + two[4]) for two in others]
    for one in some:
        start, span_m = one[:2], math.dist(one[:2], one[2:4]) + one[4]
        for two, other_m in spans:
            if math.dist(start, two[:2]) < span_m + other_m:
                deepest_m = max(deepest_m, one[4] + two[4] - _between_axes(one, two))
    return deepest_m


def _between_axes(one: Capsule, two: Capsule) -> float:
    if _parts(one, two) and _parts(two, one):
        return 0.0
    return min(_off_axis(one[:2], two), _off_axis(one[2:4], two), _off_axis(two[:2], one), _off_axis(two[2:4], one))


def _parts(one: Capsule, two: Capsule) -> bool:
    """Whether the ends of the second axis lie on different sides of the line through the first."""
    ax, ay, bx, by, _ = one
    first, second = ((bx - ax) * (y - ay) - (by - ay) * (x - ax) for x, y in (two[:2], two[2:4]))
    return first * second < 0.0
