"""Keeps the assumptions that were made in reading a floor plan, for readers of the saved map or of a report."""

from __future__ import annotations

from typing import TYPE_CHECKING

from planning.map_files.text_file import COMPARE_WITH_PLAN

if TYPE_CHECKING:
    from planning.environment import Environment


def assumptions_of(floor: Environment) -> list[str]:
    """Return the map reader's assumptions, for pages that show the floor. The advice to draw it is left out."""
    return [line for line in floor.assumptions if line != COMPARE_WITH_PLAN]


def describe_origin(floor: Environment) -> str:
    """Return the ``source`` of a floor that is saved as a new map.

    The source includes the assumptions, because a map file has no other field for them.
    """
    assumed = "; ".join(assumptions_of(floor))
    return f"{floor.source or floor.name} (as read: {assumed})".lstrip() if assumed else floor.source


def to_save(floor: Environment, name: str) -> Environment:
    """Return a floor to save under ``name``, with its origin, rooms, plan, doubts and see-through areas."""
    from planning.environment import Environment  # slow to import

    if floor.building is not None:
        return floor  # each storey is saved as it was read
    saved = Environment(floor.outer, floor.holes, name, source=describe_origin(floor), unwalled=floor.unwalled)
    return (
        saved.with_rooms(floor.rooms)
        .with_plan(floor.plan)
        .with_doubts(floor.doubts)
        .with_see_through(floor.see_through)
    )
