"""Turns the positions of an answer about a building into those that users know: in its frame, with their storeys."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import UNSET, UnsetType
from msgspec.structs import replace

if TYPE_CHECKING:
    from launcher.sizing.answer import SizeAnswer, TourResult
    from planning.building import Building
    from protocol.messages import Point


def locate(position: Point, building: Building | None) -> tuple[Point, str | UnsetType]:
    """A position in the building's frame, metres, and the name of its storey. On a single floor it stays as it is."""
    if building is None:
        return position, UNSET
    x, y = building.in_frame(position)
    return (round(x, 3), round(y, 3)), building.storeys[building.storey_of(position)].name


def in_frame(answer: SizeAnswer, building: Building | None) -> SizeAnswer:
    """The answer as it is printed. Its ``weak_places`` and ``places`` are in the building's frame already."""
    if building is None or answer.base is None:
        return answer
    base, storey = locate(answer.base, building)
    return replace(answer, base=base, base_storey=storey, tours=_move_tours(answer.tours, building))


def _move_tours(tours: tuple[TourResult, ...], building: Building) -> tuple[TourResult, ...]:
    moved = []
    for tour in tours:
        places = ((lost, *locate(lost.position, building)) for lost in tour.breaks)
        breaks = tuple(replace(lost, position=position, storey=storey) for lost, position, storey in places)
        paths = tuple(tuple(locate(point, building)[0] for point in path) for path in tour.paths)
        storeys = tuple(building.name_layer(building.layer_of(path[0])) for path in tour.paths)
        moved.append(replace(tour, breaks=breaks, paths=paths, storeys=storeys))
    return tuple(moved)
