"""Makes the message ``estimate``, the team's one answer to where a person is.

The message has the person's region and their track.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

from msgspec import structs

from agents.belief.tracking.likely_place import LikelyPlace
from agents.core.wording import building_of, space_of
from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.likely_disc import likely_around
from agents.reporting.likely_rooms import rank_likely_rooms, rank_rooms
from agents.reporting.whereabouts import disc_around, tell_where
from planning.environment.named_rooms import Room
from protocol.messages import EstimateReport, Point, TrackReport
from protocol.messages.situation import LEAST_STRIDE, MOST_STRIDE

COORDINATE_DECIMALS: Final = 3
"""Coordinates are rounded to millimetres. More decimals would only make messages longer."""


def report_region(region: AgentRegion, rooms: Sequence[Room], epoch: int = 0, agent: str = "agent") -> EstimateReport:
    """The message ``estimate`` for a region.

    Args:
        region: where the person may be.
        rooms: the named rooms of the map, which know their building.
        epoch: the number of the latest leader's term that the sender knows.
        agent: the name of the person.
    """
    ranked = rank_rooms(region, rooms)
    report = EstimateReport(
        epoch=epoch,
        agent=agent,
        center=shortened(ranked.center),
        area_m2=region.area_m2,
        age_s=region.age_s,
        outline=tuple(tuple(map(shortened, ring)) for ring in region.outline if len(ring) > 2),
        rooms=ranked.rooms,
        storeys=ranked.storeys,
        likely=ranked.likely,
        within_m=region.error_m,
    )

    disc = disc_around(report, 0.0, 0.0, building_of(rooms))
    assert disc is not None
    return structs.replace(report, within_m=math.ceil(1e3 * disc.radius_m) / 1e3, text=tell_where(disc))


def report_track(place: LikelyPlace, rooms: Sequence[Room]) -> TrackReport:
    """The field ``track`` of an estimate, given the named rooms of the map, which know their building."""
    place, likely = rank_likely_rooms(place, rooms)
    heading_rad, offset_rad = (one and round(one, 2) for one in (place.heading_rad, place.offset_rad))
    return TrackReport(
        position=shortened(place.position),
        radius_m=math.ceil(10.0 * place.radius_m) / 10.0,
        likely=likely,
        storey=space_of(rooms).name_storey(place.position),
        is_lost=place.is_lost,
        age_s=round(place.age_s, 1),
        path=place.path,
        heading_rad=heading_rad,
        offset_rad=offset_rad,
        stride=round(min(max(place.stride, LEAST_STRIDE), MOST_STRIDE), 2),
        stepped_s=place.stepped_s,
    )


def with_track(report: EstimateReport, track: TrackReport, rooms: Sequence[Room]) -> EstimateReport:
    """The estimate with a track added, and with a text that names the track first. The rooms know their building."""
    building = building_of(rooms)
    disc = disc_around(report, 0.0, 0.0, building)
    likely = likely_around(track, 0.0, 0.0, building)
    return structs.replace(report, track=track, text=tell_where(disc, report.nearest or None, likely))


def shortened(place: Point) -> Point:
    """A position rounded to millimetres."""
    return round(place[0], COORDINATE_DECIMALS), round(place[1], COORDINATE_DECIMALS)
