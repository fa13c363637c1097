"""Finds the positions in a scenario's text. A position is ``[x, y]`` or ``[x, y, "storey"]``, in metres."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Literal, NamedTuple

from launcher.editor.scenario.toml_spans import KeyPath
from launcher.editor.scenario.toml_text import TomlText
from protocol.messages import Point


class StatedPosition(NamedTuple):
    """A position of the team."""

    kind: Literal["base", "suggestion", "start", "goal", "robot", "router"]
    label: str
    path: KeyPath
    point: Point
    storey: str | None
    """None stands for the first storey, or the only floor."""


def person_paths(text: TomlText) -> list[KeyPath]:
    """The table of each person. The page's controls concern the first person."""
    return [("agents", name) for name in text.get(("agents",)) or ()] or [("agent",)]


def list_positions(text: TomlText) -> list[StatedPosition]:
    """The positions of base station, persons, robots and routers in a valid scenario."""

    def numbered(path: KeyPath) -> Iterator[tuple[int, KeyPath]]:
        return ((index + 1, (*path, index)) for index in range(len(text.get(path) or ())))

    places: list[tuple[Any, str, KeyPath]] = [("base", "base station", ("base", "position"))]
    places.append(("suggestion", "", ("base", "suggested")))
    for person in person_paths(text):
        name = str(person[1]) if len(person) > 1 else ""
        places.append(("start", name or "person", (*person, "start")))
        places += [("goal", f"{name} goal {number}".strip(), path) for number, path in numbered((*person, "goals"))]
    places += [("robot", f"robot{number}", path) for number, path in numbered(("robots", "starts"))]
    places += [("router", f"router{number}", path) for number, path in numbered(("radio", "routers"))]
    places += [("router", f"router {name}", ("routers", name, "position")) for name in text.get(("routers",)) or ()]

    return [
        StatedPosition(kind, label, path, (value[0], value[1]), value[2] if len(value) > 2 else None)
        for kind, label, path in places
        if (value := text.get(path))
    ]


def spell_position(point: Point, storey: str | None = None) -> list[float | str]:
    """A position as a value of the text, rounded to millimetres."""
    rounded: list[float | str] = [round(float(coordinate), 3) for coordinate in point]
    return rounded if storey is None else [*rounded, storey]


def move_positions(text: TomlText, storeys: tuple[str | None, ...], move: Callable[[Point], Point]) -> TomlText:
    """Move the team's positions on the storey that has one of the names ``storeys``."""
    for position in list_positions(text):
        if position.storey in storeys:
            text = text.set(position.path, spell_position(move(position.point), position.storey))
    return text


def find_mentions(text: TomlText, storey: str) -> list[KeyPath]:
    """The paths of all values that name a storey: in positions, boxes, stairs, lifts and zones."""

    def search(value: Any, path: KeyPath) -> Iterator[KeyPath]:
        if isinstance(value, dict):
            if path[:1] == ("zones",) and value.get("storey") == storey:
                yield (*path, "storey")
            for name in (name for name in value if name not in ("options", "channels")):
                yield from search(value[name], (*path, name))
        elif isinstance(value, list):
            is_position = len(value) > 2 and isinstance(value[0], int | float)
            for index, member in enumerate(value):
                if member == storey and (is_position or path[0] == "lifts"):
                    yield (*path, index)
                yield from search(member, (*path, index))

    return list(search(text.values, ()))
