"""Makes the message ``estimate`` of a person's region: the one answer to where the person is."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

from msgspec import structs

from agents.situation.agent_in_view import AgentRegion
from agents.situation.likely_rooms import rank_rooms
from agents.situation.whereabouts import disc_around, tell_where
from agents.wording import building_of
from planning.environment.named_rooms import Room
from protocol.messages import EstimateReport, Point

MILLIMETRES: Final = 3
"""Decimals of coordinates; more would only make messages longer."""


def report_region(region: AgentRegion, rooms: Sequence[Room], epoch: int = 0, agent: str = "agent") -> EstimateReport:
    """The estimate of a region.

    Args:
        region: where the person may be.
        rooms: the named rooms of the map, which know their building.
        epoch: the latest that the sender knows.
        agent: the name of the person.
    """
    ranked = rank_rooms(region, rooms)
    report = EstimateReport(
        epoch=epoch, agent=agent, center=shortened(ranked.center), area_m2=region.area_m2, age_s=region.age_s,
        outline=tuple(tuple(map(shortened, ring)) for ring in region.outline if len(ring) > 2),
        rooms=ranked.rooms, storeys=ranked.storeys, likely=ranked.likely,
    )  # fmt: skip
    disc = disc_around(report, 0.0, 0.0, building_of(rooms))
    assert disc is not None
    return structs.replace(report, within_m=math.ceil(1e3 * disc.radius_m) / 1e3, text=tell_where(disc))


def shortened(place: Point) -> Point:
    """A position to the millimetre."""
    return round(place[0], MILLIMETRES), round(place[1], MILLIMETRES)
