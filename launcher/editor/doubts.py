"""Turns the user's answers to the reader's doubts into corrections, and tells which doubts are still open."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, Literal

import shapely
from shapely.geometry.base import BaseGeometry

from launcher.editor.draft import FloorCorrection, Ruling
from planning.environment.plan_doubts import PlanDoubt

_COVERED: Final = 0.7
"""A correction settles a doubt if it covers this share of its area."""


def rule_on(doubts: Sequence[PlanDoubt], answer: Literal["wall", "floor", "clear"]) -> Ruling:
    """The correction for some doubts that were all read as floor, or all as wall."""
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
) -> list[PlanDoubt]:
    """The doubts that the user has neither answered nor drawn over.

    Args:
        doubts: of the reader.
        corrections: of the user.
        shapes: what each correction covers; metres, map frame.
        free: all floor after them.
    """
    if not corrections:
        return list(doubts)
    covered, parts = shapely.union_all(shapes), shapely.STRtree(shapely.get_parts(free))
    return [
        doubt
        for doubt in doubts
        if doubt.shape.intersection(covered).area < _COVERED * doubt.shape.area
        and (doubt.kind != "door" or len(parts.query(doubt.shape, "intersects")) > 1)  # else it has another door
    ]
