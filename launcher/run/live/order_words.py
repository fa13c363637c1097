"""Parses an operator's typed orders, and describes their effects."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import msgspec

from agents.mission import Mission
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.terminal import read_point
from launcher.wording import is_named, named_persons, printable
from planning.building import Building
from planning.space import Space
from protocol.messages import Instruction, Point

_AREA: Final = ((0,), range(2, 65), "two opposite corners, or the 3 to 64 corners of a polygon", "3,1 5,2.5")
_TAKES: Final = {
    "hold": ((0, 1), (0,), "one robot or none", "robot3"),
    "go_on": ((0, 1), (0,), "one robot, one person or none", "robot3"),
    "leave": ((1,), (0,), "one robot or one person", "robot3"),
    "free": ((1,), (0,), "one robot", "robot3"),
    "prefer": ((1,), (0,), "one person", "anna"),
    "go": ((1,), (1,), "one robot and one position", "robot3 12.5,4"),
    "meet": ((0,), (1,), "one position", "12.5,4"),
    "locate": ((0, 1), (1,), "one position, and in a crew the person's name before it", "12.5,4"),
    "close": _AREA,
    "open": _AREA,
}
"""Order → the allowed numbers of names, the allowed numbers of positions, these two rules in words, and an example."""

_EFFECTS: Final = {
    "hold": "holds",
    "leave": "leaves the team",
    "free": "leaves the team, and others may drive where it was",
    "go_on": "goes on",
}

_PERSONS_EFFECTS: Final = {
    "prefer": "if the robots are too few, the team keeps {} first",
    "leave": "{} has left, and the team neither follows nor searches",
    "go_on": "the team follows {} with the usual priority",
}
"""The orders that can be about a person of a crew."""


def read_order(what: str, words: Sequence[str]) -> tuple[Instruction, tuple[Point, ...] | None]:
    """Parse an order from its kind and the words that follow. Return the order and its area (metres, map frame).

    Each name is read as a robot's name. Call :func:`addressed` afterwards to recognise the names of persons.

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
        raise ScenarioFault(
            f"{what}: '{robots[0]}' is not the name of a {'person' if what in ('prefer', 'locate') else 'robot'}"
        ) from None


def addressed(order: Instruction, mission: Mission) -> Instruction:
    """Return an order of :func:`read_order`, addressed to a person if it names a person of the mission's crew.

    Raises:
        ScenarioFault: the order is for robots and names a person, or the other way round.
    """
    crew = named_persons(mission.person_traits)
    if order.what == "locate":
        return Instruction(what="locate", place=order.place, agent=_person_to_locate(mission, order.robot))
    if order.robot in crew:
        if order.what not in _PERSONS_EFFECTS:
            raise ScenarioFault(f"{order.what} is for robots, and {order.robot} is {mission.naming.a}; name a robot")
        return Instruction(what=order.what, agent=order.robot)
    if order.what == "prefer":
        if not crew:
            raise ScenarioFault(
                f"prefer is for a crew, and team '{mission.team}' follows one {mission.naming.noun}; leave it out"
            )
        raise ScenarioFault(_no_person(mission, str(order.robot)))
    return order


def _person_to_locate(mission: Mission, name: str | None) -> str | None:
    """The name by which the order ``locate`` calls a person; None without a crew. Raises ScenarioFault."""
    persons = [*mission.person_traits]
    if name is not None and name not in persons:
        raise ScenarioFault(_no_person(mission, name))
    if name is None and len(persons) > 1:
        raise ScenarioFault(
            f"locate needs one of {', '.join(persons)}, as in `sightline order locate {persons[0]} 12.5,4`"
        )
    name = name or persons[0]
    return name if is_named(name) else None


def why_no_goal(mission: Mission, agent: str | None) -> str:
    """Return the reason why a person takes no goal, with a remedy; empty if they do. None means the first person."""
    name = agent or mission.tracked_agent.name
    if (traits := mission.person_traits.get(name)) is None:
        return _no_person(mission, name)
    who = f"{name} is" if is_named(name) else f"team '{mission.team}' follows"
    if traits.simulated:
        return ""
    if traits.is_robot:
        return f"{who} a real robot, which Sightline never drives; drive it yourself"
    return f"{who} a real person, who takes no goals; tell them yourself"


def choose_person(mission: Mission, name: str | None, able: Sequence[str]) -> str:
    """The person whom ``--person`` names. The default is the only person in ``able``, or the first if that is empty.

    Raises:
        ScenarioFault: the mission has no such person, or several are able and none is named.
    """
    if name is None and len(able) > 1:
        raise ScenarioFault(
            f"team '{mission.team}' follows several {mission.naming.noun}s; add --person with one of {', '.join(able)}"
        )
    if name is not None and name not in mission.person_traits:
        raise ScenarioFault(f"--person: {_no_person(mission, name)}")
    return name or next(iter(able), mission.tracked_agent.name)


def _no_person(mission: Mission, name: str) -> str:
    known = ", ".join(mission.person_traits)
    return f"team '{mission.team}' has no {mission.naming.noun} '{printable(name[:40])}'; choose one of {known}"


def describe_order(order: Instruction, room: str = "", building: Building | None = None) -> str:
    """Describe the effect of an accepted order. ``room`` is the room that the operator has named, if any."""
    if order.what == "locate" and order.place is not None:
        return f"the team tracks {order.agent or 'the person'} from {describe_place(order.place, room, building)}"
    if order.agent is not None:
        return _PERSONS_EFFECTS.get(order.what, "the team keeps {} first").format(order.agent)
    who = order.robot or "the team"
    if order.what in ("close", "open"):
        return f"{room or 'the area'} is {'closed' if order.what == 'close' else 'open'}"
    if order.what == "meet" and order.place is not None:
        return f"the team builds its chain to {describe_place(order.place, room, building)}"
    if order.what == "go" and order.place is not None:
        return f"{who} goes to {describe_place(order.place, room, building)}"
    return f"{who} {_EFFECTS.get(order.what, 'goes on')}"


def describe_place(point: Point, room: str = "", building: Building | None = None) -> str:
    """Describe a position in metres. The text begins with ``room`` if given, and names the storey in a building."""
    space = Space.of(building)
    x, y = space.in_frame(point)
    prefix = f"{room} at " if room else ""
    return f"{prefix}{x:.1f}, {y:.1f}{space.describe_level(point)}"
