"""Doubts: areas in which a map may differ from the picture or the building that it was read from."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

import shapely

DoubtKind: TypeAlias = Literal[
    "line",
    "stairs",
    "shade",
    "swing",
    "thin",
    "door",
    "area",
    "obstacle",
    "thing",
    "unsupported",
    "element",
    "storey",
    "flight",
    "entrance",
    "lift",
    "drop",
    "apart",
    "gap",
]

OPEN_STAIRS: Final = "these stairs have no door, and were taken to be open towards the corridor"
"""The default detail of a doubt about an ``entrance``."""

_SENTENCES: Final[dict[DoubtKind, str]] = {
    "line": "a line of {:.1f} m may be a wall, and was taken for floor",
    "stairs": "{:.0f} m² look like stairs, and were taken for floor",
    "shade": "a shaded area of {:.0f} m² may be solid or a void, and was taken for floor",
    "swing": "an arc was taken for a door, through which {:.0f} m² became floor",
    "thin": "a thin piece of wall was taken for a door, through which {:.0f} m² became floor",
    "door": "a room of {:.0f} m² has no door, and was left out",
    "area": "an area of {:.0f} m² may be a room, and was left out",
    "obstacle": "a line of {:.1f} m may be furniture or a mark, and was taken for a wall",
    "thing": "an obstacle of {:.1f} m² may be lettering or furniture, and was taken for a pillar",
    "unsupported": "{:.0f} m² of rooms have no slab under them, and were taken for floor",
    "element": "{detail} may stand in the way, and was taken for floor",
    "storey": "no stairs and no lift lead to this storey of {:.0f} m² from the first one",
    "flight": "stairs were left out, as {detail}",
    "entrance": "{detail}",
    "lift": "a lift was left out, as {detail}",
    "drop": "{:.0f} m² of {detail} have no floor at the height of this storey, and were left out",
    "apart": "{:.0f} m² of floor are not connected to the rest, and were left out",
    "gap": "the outer wall has a gap of {:.2f} m, which was taken for wall",
}

MOST_NAMED: Final = 8
"""Greatest number of doubts that a text lists. Pictures and the editor show all doubts."""

_SETTLE: Final = "`sightline new` with this map asks about each doubt"


@dataclass(frozen=True, slots=True)
class PlanDoubt:
    """A question about an area of a map, such as "wall or not?".

    Attributes:
        kind: what the map reader found in the area.
        shape: the area that becomes wall or floor, depending on the answer; metres, map frame. For a room without a
            door, this is the area where a door is most likely.
        size: the size of the doubtful object: metres for the kinds ``line``, ``obstacle`` and ``gap``, else square
            metres.
        detail: a name or a reason, which some kinds of doubt insert into their sentence.
    """

    kind: DoubtKind
    shape: shapely.Polygon | shapely.MultiPolygon
    size: float
    detail: str = ""

    @property
    def is_floor(self) -> bool:
        """Whether the map reader has treated the area as floor."""
        return self.kind in ("line", "stairs", "shade", "swing", "thin", "unsupported", "element", "storey")

    @property
    def position(self) -> tuple[float, float]:
        """A point of the area; metres, map frame."""
        point = self.shape.representative_point()
        return point.x, point.y

    @property
    def text(self) -> str:
        """The doubt as a sentence without its position, and without a full stop."""
        return _SENTENCES[self.kind].format(self.size, detail=self.detail) or OPEN_STAIRS


def describe_doubts(doubts: Sequence[PlanDoubt]) -> list[str]:
    """A line for each of the first doubts, numbered as in pictures, and a line that says how to settle them."""
    named = ((doubt.position, doubt.text) for doubt in doubts[:MOST_NAMED])
    lines = [f"doubt {number} at ({x:.1f}, {y:.1f}): {text}" for number, ((x, y), text) in enumerate(named, 1)]
    if len(doubts) > MOST_NAMED:
        lines.append(f"there are {len(doubts)} doubts in all")
    return [*lines, _SETTLE] if doubts else []


def describe_storey_doubts(storeys: Iterable[tuple[str, Sequence[PlanDoubt]]]) -> list[str]:
    """As :func:`describe_doubts` for the named storeys of a building. Each line begins with the name of its storey."""
    lines = [f"{name}: {line}" for name, doubts in storeys for line in describe_doubts(doubts)[:-1]]
    return [*lines, _SETTLE] if lines else []
