"""The keys of a scenario that make a building: ``[storeys.NAME]``, and positions that name their storey."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Annotated, Any

import msgspec
from msgspec import Meta

from planning.map_files.storeys.drawn_building import BadBuilding

_WITHOUT_POSITIONS = frozenset({"storeys", "stairs", "lifts", "options", "channels"})
"""Keys that are not searched for positions. Stairs name their storeys themselves, and options belong to a driver."""


class StoreyTable(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A building has one such table for each storey, instead of the key ``map`` (docs/reference/storeys.md)."""

    map: str
    """The map of this storey, in the frame that all storeys share."""
    elevation_m: Annotated[float, Meta(ge=-1e4, le=1e4)] | None = None
    """The height of the storey's floor. Default: 3.5 above the previous storey, and 0 for the first storey."""


def with_storeys(raw: dict[str, Any], names_in_map: Callable[[], Sequence[str]]) -> dict[str, Any]:
    """Return a parsed file in which each position ``[x, y, storey]`` is converted to ``[x, y]`` in that storey's layer.

    Args:
        raw: the parsed file.
        names_in_map: reads the names of the storeys from the scenario's ``map``.

    Raises:
        BadBuilding: a position names an unknown storey, or the file has both ``map`` and ``[storeys]``.
    """
    storeys = raw.get("storeys")
    names = list[str]()
    if isinstance(storeys, dict) and storeys:
        if "map" in raw:
            raise BadBuilding("map and [storeys] are both given; remove map, as each storey names its own")
        names = [*storeys]
        first = next(iter(storeys.values()))
        raw = raw | {"map": first["map"] if isinstance(first, dict) and isinstance(first.get("map"), str) else ""}

    def shift_m(place: str, name: object) -> float:
        from planning.map_files.storeys.joints import find_storey  # loads the geometry
        from planning.plane import PITCH_M

        names.extend(() if names else names_in_map())
        if not names:
            raise BadBuilding(f"{place} names the storey '{name}', and the map is one floor; write [x, y]")
        return PITCH_M * find_storey(place, str(name), names)

    def moved(value: Any, place: str) -> Any:
        match value:
            case [int() | float() as x, int() | float() as y, str(name)]:
                return [x + shift_m(place, name), y]
            case {"box": [int() | float() as x0, y0, int() | float() as x1, y1, str(name)]}:
                by_m = shift_m(f"{place}.box", name)
                return value | {"box": [x0 + by_m, y0, x1 + by_m, y1]}
            case list():
                return [moved(item, f"{place}[{index}]") for index, item in enumerate(value)]
            case dict():
                return {
                    key: item if key in _WITHOUT_POSITIONS else moved(item, f"{place}.{key}".lstrip("."))
                    for key, item in value.items()
                }
        return value

    return dict(moved(raw, ""))
