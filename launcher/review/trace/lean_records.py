"""Strips a record of the data that only drawings show, so that the trace of a long mission fits into memory."""

from __future__ import annotations

from msgspec import structs

from agents.core.records import AnyRecord, Track


def without_drawings(record: AnyRecord) -> AnyRecord:
    """Return the record without a track's path and location, which no figure needs.

    Only the first point of a robot's intention is kept. That point shows that the robot wants to move. Paths and
    intentions are recorded in every control period, and take half of the memory of all records.
    """
    if isinstance(record, Track):
        driving = record.driving
        if driving is not None and driving.intention:
            driving = structs.replace(driving, intention=driving.intention[:1])
        elif not record.path and record.location is None:
            return record
        return structs.replace(record, path=(), driving=driving, location=None)
    return record
