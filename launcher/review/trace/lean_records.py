"""Takes from a record what only drawings show, so that the trace of a mission of hours fits into memory."""

from __future__ import annotations

from msgspec import structs

from agents.records import AnyRecord, Track


def without_drawings(record: AnyRecord) -> AnyRecord:
    """The record without a track's path and location: no figure needs them.

    Of a robot's intention only the first point stays, which tells that the robot wants to move. These lines are
    recorded in every control period, and take half of the memory of all records.
    """
    if isinstance(record, Track):
        driving = record.driving
        if driving is not None and driving.intention:
            driving = structs.replace(driving, intention=driving.intention[:1])
        elif not record.path and record.location is None:
            return record
        return structs.replace(record, path=(), driving=driving, location=None)
    return record
