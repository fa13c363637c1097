"""An operator's orders in words: as they are typed, and as they are confirmed."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import msgspec

from launcher.scenario_file.scenario import ScenarioFault
from launcher.terminal import read_point
from protocol.messages import Instruction, Point

_AREA: Final = ((0,), range(2, 65), "two opposite corners, or the 3 to 64 corners of a polygon", "3,1 5,2.5")
_TAKES: Final = {
    "hold": ((0, 1), (0,), "one robot or none", "robot3"),
    "go_on": ((0, 1), (0,), "one robot or none", "robot3"),
    "leave": ((1,), (0,), "one robot", "robot3"),
    "go": ((1,), (1,), "one robot and one position", "robot3 12.5,4"),
    "meet": ((0,), (1,), "one position", "12.5,4"),
    "close": _AREA,
    "open": _AREA,
}
"""Order → how many robots and how many positions it takes, the same in words, and an example."""

_EFFECTS: Final = {"hold": "holds", "leave": "leaves the team", "go_on": "goes on"}


def read_order(what: str, words: Sequence[str]) -> tuple[Instruction, tuple[Point, ...] | None]:
    """An order and its area (metres, map frame), from its kind and the names and positions that follow it.

    Raises:
        ScenarioFault: the words do not fit the order.
    """
    robots = [word for word in words if "," not in word]
    points = [read_point(word, what) for word in words if "," in word]
    robot_counts, point_counts, takes, example = _TAKES[what]
    if len(robots) not in robot_counts or len(points) not in point_counts:
        raise ScenarioFault(f"{what} takes {takes}, as in `sightline order {what} {example}`")
    if len(points) == 2:
        (x0, y0), (x1, y1) = points
        if x0 == x1 or y0 == y1:
            raise ScenarioFault(f"{what}: these corners enclose no area; give two that differ in both X and Y")
        points = [(x0, y0), (x1, y0), (x1, y1), (x0, y1)]
    fields = {"what": what, "robot": robots[0] if robots else None, "place": points[0] if len(points) == 1 else None}
    try:
        return msgspec.convert(fields, Instruction), tuple(points) if len(points) > 1 else None
    except msgspec.ValidationError:
        raise ScenarioFault(f"{what}: '{robots[0]}' is not the name of a robot") from None


def describe_order(order: Instruction) -> str:
    """What an order that was accepted leads to."""
    who = order.robot or "the team"
    if order.what in ("close", "open"):
        return f"the area is {'closed' if order.what == 'close' else 'open'}"
    if order.what == "meet" and order.place is not None:
        return f"the team builds its chain to {describe_place(order.place)}"
    if order.what == "go" and order.place is not None:
        return f"{who} goes to {describe_place(order.place)}"
    return f"{who} {_EFFECTS.get(order.what, 'goes on')}"


def describe_place(point: Point) -> str:
    """A position, in metres."""
    return f"{point[0]:.1f}, {point[1]:.1f}"
