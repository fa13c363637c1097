"""The wording of counts, positions and invalid values in messages."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING

from protocol.keys import AGENT
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.building import Building

_KINDS = {
    "float": "a number", "int": "a whole number", "str": 'text in quotes', "array": "a list", "object": "a table",
    "bool": "true or false", "null": "nothing",
}  # fmt: skip
_BOUNDS = {">=": "at least", ">": "more than", "<=": "at most", "<": "less than"}


def counted(number: int, noun: str) -> str:
    """A count with its noun, such as ``1 robot`` or ``2 robots``."""
    plural = "s" if number != 1 else ""
    return f"{number} {noun}{plural}"


def capitalised(text: str, names: Collection[str]) -> str:
    """Return a text with a capital letter. A text that begins with one of the names keeps its spelling."""
    return text if text.partition(" ")[0] in names else text[:1].upper() + text[1:]


def text_of_size(sides_m: tuple[float, float]) -> str:
    """The size of a floor, such as ``38.0 × 22.0 m``."""
    return f"{sides_m[0]:.1f} × {sides_m[1]:.1f} m"


def is_named(person: str) -> bool:
    """Whether a person has a name. The person of a scenario's table ``[agent]`` has no name, and is the peer ``agent``.

    The launcher treats that person as a crew of one. The only difference is that outputs leave out the name.
    """
    return person != AGENT


def named_persons(persons: Iterable[str]) -> list[str]:
    """Return the persons whom outputs list by name. The single person of a table ``[agent]`` is left out."""
    return [person for person in persons if is_named(person)]


def in_prose(peer: str, article: str = "the") -> str:
    """Return a peer's name for use in a sentence. If the agent may be a robot, use :mod:`agents.core.naming`."""
    return peer if is_named(peer) else f"{article} person".lstrip()


def table_of(person: str) -> str:
    """The table of a scenario that describes a person."""
    return f"agents.{person}" if is_named(person) else "agent"


def text_of(point: Point, building: Building | None = None) -> str:
    """A position as scenario files write it; in a building, with its storey."""
    if building is None:
        return f"[{text_of_metres(point[0])}, {text_of_metres(point[1])}]"
    from planning.space import Space  # loads numpy

    space = Space.of(building)
    x, y = space.in_frame(point)
    return f'[{text_of_metres(x)}, {text_of_metres(y)}, "{space.name_storey(point)}"]'


def text_of_bounds(x0: float, y0: float, x1: float, y1: float) -> str:
    """The extent of a map as text, in metres."""
    return f"x {text_of_metres(x0)} to {text_of_metres(x1)}, y {text_of_metres(y0)} to {text_of_metres(y1)}"


def text_of_metres(value: float) -> str:
    """Format metres with six digits. Far from the origin, as in a survey's coordinates, keep the centimetres."""
    return f"{value:.2f}" if 1e4 <= abs(value) < 1e9 else f"{value:g}"


def printable(text: str) -> str:
    """Escape the characters in a user's text that could control a terminal or spoil a picture."""
    return "".join(sign if sign.isprintable() else ascii(sign)[1:-1] for sign in text)


def misfit(said: str) -> str:
    """Turn msgspec's error text ``said`` into the end of a sentence about an invalid value; empty for other errors."""
    if kinds := re.fullmatch(r"Expected `([^`]*)`, got `(.*)`", said):
        wanted = " or ".join(_KINDS.get(kind, kind) for kind in kinds[1].split(" | ") if kind != "null")
        return f"is {_KINDS.get(kinds[2], f'a {kinds[2]}')}; it must be {wanted}"
    if bound := re.fullmatch(r"Expected `(?:int|float)(?: \| null)?` (>=|>|<=|<) (\S+)", said):
        return f"is out of range; it must be {_BOUNDS[bound[1]]} {bound[2].removesuffix('.0')}"
    if said == "Number out of range":
        return "is out of range; it must have fewer digits"
    return ""
