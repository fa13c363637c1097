"""Turns the user's answers to the map reader's doubts into corrections, and finds the doubts that are still open."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, Literal

import shapely
from shapely.geometry.base import BaseGeometry

from launcher.editor.draft import FloorCorrection, Ruling
from planning.environment.plan_doubts import PlanDoubt

_SETTLING_SHARE: Final = 0.7
"""A correction settles a doubt if it covers this share of the doubt's area."""

_JOINT_KINDS: Final = ("storey", "flight", "entrance", "lift")
"""The kinds of doubts about storeys, stairs and lifts. Only an answer settles such a doubt; drawing over it does
not."""


def rule_on(doubts: Sequence[PlanDoubt], answer: Literal["wall", "floor", "clear"]) -> Ruling:
    """Return the correction that an answer makes. The ``doubts`` must all have been read as floor, or all as wall."""
    areas = shapely.get_parts([doubt.shape for doubt in doubts])
    rings = tuple(tuple(tuple((x, y) for x, y in ring.coords) for ring in shapely.get_rings(area)) for area in areas)
    if answer == "clear":
        return Ruling("clear", rings)
    if doubts[0].is_floor == (answer == "floor"):
        return Ruling("keep", rings)
    return Ruling("erase" if answer == "floor" else "block", rings)


def open_doubts(
    doubts: Sequence[PlanDoubt],
    corrections: Sequence[FloorCorrection],
    shapes: Sequence[BaseGeometry],
    free: BaseGeometry,
    floor: BaseGeometry,
) -> list[PlanDoubt]:
    """The doubts that the user has neither answered nor drawn over.

    Args:
        doubts: the map reader's doubts.
        corrections: the user's corrections.
        shapes: the area that each correction covers; metres, map frame.
        free: all free space after the corrections.
        floor: the part of that space that becomes the map.
    """
    if not corrections:
        return list(doubts)
    covered = shapely.union_all(shapes)
    parts = shapely.STRtree(shapely.get_parts(free))
    answered = [
        shapely.Polygon(outer, holes) for it in corrections if isinstance(it, Ruling) for outer, *holes in it.areas
    ]

    def is_open(doubt: PlanDoubt) -> bool:
        if doubt.kind in _JOINT_KINDS:
            return not any(area.equals(part) for area in answered for part in shapely.get_parts(doubt.shape))
        if doubt.kind == "door" and len(parts.query(doubt.shape, "intersects")) < 2:  # another door joins both sides
            return False
        settling = shapely.union(covered, floor) if doubt.kind == "apart" else covered
        return bool(doubt.shape.intersection(settling).area < _SETTLING_SHARE * doubt.shape.area)

    return [doubt for doubt in doubts if is_open(doubt)]
