"""The areas that the operators' orders close. The ledger is the authority, and the map's revisions only repeat it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

import shapely
from msgspec import structs
from shapely.geometry.base import BaseGeometry

from agents.belief.map_areas import STOPS_WHEELS, area_of, shapes_of
from agents.mapping.map_tables import Atlas, object_to_tables
from protocol.messages import MapArea, MapCorrections, OperatorOrder
from protocol.orders.ledger import Ledger
from protocol.orders.subjects import AREAS


@lru_cache(maxsize=8)
def closed_areas(ledger: Ledger) -> tuple[MapArea, ...]:
    """Return the area of each ``close`` order, minus the areas of the ``open`` orders that refer to that order."""
    parts = (part for _, shape in _closed(ledger) for part in shapely.get_parts(shape) if part.area > 0.0)
    return tuple(dict.fromkeys(area_of("closed", part) for part in parts))


def with_own_areas(revision: MapCorrections, closed: Sequence[MapArea], own: Iterable[MapArea] = ()) -> MapCorrections:
    """Return a copy of a revision, with exactly the areas ``closed`` closed, plus the areas ``own``.

    The copy keeps the revision's number.
    """
    kept = [area for area in revision.areas if area.kind != "closed" or area in closed]
    areas = (*kept, *(area for area in (*closed, *own) if area not in kept))
    return revision if areas == revision.areas else structs.replace(revision, areas=areas)


def reopened_by(order: OperatorOrder, ledger: Ledger) -> list[str]:
    """Return the ids of the ``close`` orders that this ``open`` order partly or wholly undoes; else none."""
    if order.what != "open" or order.only_seen:
        return []
    opened = shapely.Polygon(order.area)
    return [correlation for correlation, shape in _closed(ledger) if shape.intersection(opened).area > 0.0]


def is_blocked(order: OperatorOrder, corrections: MapCorrections) -> bool:
    """Whether the area of an ``open`` order holds an obstacle or a closed area that the order would remove."""
    opened = shapely.Polygon(order.area)
    blocking = shapes_of(corrections.areas, STOPS_WHEELS)
    return not order.only_seen and any(shape.intersection(opened).area > 0.0 for shape in blocking)


def object_to_closing(atlas: Atlas, corrections: MapCorrections, order: OperatorOrder) -> str:
    """Return why the map's tables cannot be built after a ``close`` order; else empty. A job calls this."""
    areas = (*corrections.areas, area_of("closed", shapely.Polygon(order.area)))
    fault = object_to_tables(atlas.tables(structs.replace(corrections, areas=areas)))
    return fault and f"the order cannot be carried out, because then {fault}"


def _closed(ledger: Ledger) -> Iterator[tuple[str, BaseGeometry]]:
    for entry in ledger.about(AREAS):
        if entry.order.what == "close":
            opened = [shapely.Polygon(one.order.area) for one in ledger.enders_of(entry) if one.order.what == "open"]
            shape = shapely.Polygon(entry.order.area)
            yield entry.order.correlation, shape.difference(shapely.union_all(opened)) if opened else shape
