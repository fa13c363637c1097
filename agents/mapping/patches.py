"""The difference between two revisions of the map, and how it is applied."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from protocol.messages import MOST_AREAS, MapArea, MapCorrections, MapPatch

PLAN: Final = MapCorrections()
"""The revision without any correction."""

MOST_CORNERS: Final = 20_000
"""Greatest number of corners in all areas of a revision. A message with that many corners has about 350 kB."""


def patch_between(before: MapCorrections, after: MapCorrections) -> MapPatch:
    """The patch that leads from one revision to another, with the areas in their order. O(n) for n corners."""
    kept = 0
    removed = []
    for number, area in enumerate(before.areas):
        if kept < len(after.areas) and after.areas[kept] == area:
            kept += 1
        else:
            removed.append(number)
    return MapPatch(base=before.revision, revision=after.revision, removed=tuple(removed), added=after.areas[kept:])


def patched(before: MapCorrections, patch: MapPatch) -> MapCorrections | None:
    """Return the revision that a patch leads to; None if the patch has another base, or exceeds the limits."""
    if patch.base not in (before.revision, PLAN.revision):
        return None
    removed = set(patch.removed)
    old = before.areas if patch.base == before.revision else ()
    areas = (*(area for number, area in enumerate(old) if number not in removed), *patch.added)
    return MapCorrections(revision=patch.revision, areas=areas) if is_within_limits(areas) else None


def is_within_limits(areas: Iterable[MapArea]) -> bool:
    """Whether a revision may have this many areas and corners."""
    corners = [len(area.outline) + sum(map(len, area.holes)) for area in areas]
    return len(corners) <= MOST_AREAS and sum(corners) <= MOST_CORNERS
