"""Converts the positions of an answer about a building into the building's frame, with their storeys."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from planning.space import Space

if TYPE_CHECKING:
    from launcher.simulate.sizing.answer import SizeAnswer, TourResult
    from protocol.messages import Point


def locate(position: Point, space: Space) -> tuple[Point, str | UnsetType]:
    """A position in the building's frame, metres, and the name of its storey. On a single floor it stays as it is."""
    if space.building is None:
        return position, UNSET
    x, y = space.in_frame(position)
    return (round(x, 3), round(y, 3)), space.name_storey(position)


def in_frame(answer: SizeAnswer, space: Space) -> SizeAnswer:
    """The answer as it is printed. Its ``weak_places`` and ``places`` are in the building's frame already."""
    if space.building is None or answer.base is None:
        return answer
    base, storey = locate(answer.base, space)
    return replace(answer, base=base, base_storey=storey, tours=_move_tours(answer.tours, space))


def _move_tours(tours: tuple[TourResult, ...], space: Space) -> tuple[TourResult, ...]:
    moved = []
    for tour in tours:
        places = ((lost, *locate(lost.position, space)) for lost in tour.breaks)
        breaks = tuple(replace(lost, position=position, storey=storey) for lost, position, storey in places)
        paths = tuple(tuple(locate(point, space)[0] for point in path) for path in tour.paths)
        storeys = tuple(space.name_level(path[0]) for path in tour.paths)
        moved.append(replace(tour, breaks=breaks, paths=paths, storeys=storeys))
    return tuple(moved)
