"""Adds the storey and location of a record's positions, before the record goes into a building's journal."""

from __future__ import annotations

from msgspec import structs

from agents.core.records import Aimed, AnyRecord, Bump, Decision, Directed, Estimate, Hindered, Track
from planning.space import Space


def with_locations(record: AnyRecord, space: Space) -> AnyRecord:
    """The record with its ``location`` or its ``locations``, if it has such a field."""
    match record:
        case (
            Track(position=position)
            | Bump(position=position)
            | Hindered(position=position)
            | Aimed(position=position)
            | Estimate(center=position)
        ):
            return structs.replace(record, location=space.locate(position))
        case Decision():
            goals = {one.robot: one.position for one in record.deployment.placements}
        case Directed():
            goals = record.posts
        case _:
            return record
    return structs.replace(record, locations={robot: space.locate(goal) for robot, goal in goals.items()})
