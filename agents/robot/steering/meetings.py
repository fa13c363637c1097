"""Remembers which persons want to get past a robot: at a door, in a corridor or on stairs.

A person who is held up stands still or steps back, and then no forecast shows where they want to go. So a *meeting*
begins when a person comes towards the robot, or stands right at a robot that bars the way. It lasts until they have
passed, or have gone elsewhere. Distances are along the person's shortest paths, in metres.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.robot.steering.snapshot import PersonForecast, Teammate
from planning.arrays import Floats
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.steering.narrows import Narrows
from planning.steering.rollouts import STEP_S
from protocol.messages import Point

APPROACH_SHARE: Final = 0.5
"""A person comes if they approach the robot at this share of their top speed or faster. A slower person stands."""

STAIRS_SHARE: Final = 0.5
"""On stairs, a person walks at about this share of their speed."""

APPROACH_STEPS: Final = 2
"""Number of the steps of a forecast over which the approach is measured."""

NEARS_MOMENT: Final = 3
"""The moment of a forecast path, about a second ahead, that shows whether the path leads towards the robot."""

COMES_M: Final = 6.0
"""Greatest distance at which a meeting begins."""

STAIRS_COMES_M: Final = 9.0
"""Replaces :data:`COMES_M` if the robot or the person is on stairs, because a robot needs long to leave a flight."""

HOLDS_S: Final = 1.0
"""Time for which a robot still expects a person after they last approached it."""

PATIENCE_S: Final = 6.0
"""Replaces :data:`HOLDS_S` for a person who stands near the robot, or near where they were held up."""

RETURNS_S: Final = 15.0
"""Replaces :data:`HOLDS_S` for a person who has stepped back after being held up. They still want to get past, and may
well wait until the robots have stopped manoeuvring."""

STEP_BACK_M: Final = 0.6
"""A person has stepped back once they have gone this far away from the robot that held them up."""

WAITS_M: Final = 2.5
"""A person may be waiting if they are within this distance of the robot, or of where they were held up."""

HELD_M: Final = 0.5
"""A person who stands is held up if the gap between their disc and that of a barring robot is less than this."""


@dataclass(slots=True)
class Meeting:
    """A person who wants to get past the robot. Positions are metres in the map frame."""

    who: str
    came_s: float = -math.inf
    """When the person last approached the robot, or was held up."""
    held_at: Floats | None = None
    """(2,): where the person last was while a robot held them up, or barred their stairs; None if none has."""
    held_by: Point | None = None
    """Where the robot stood that last held the person up."""
    away_m: float = math.inf
    """The length of the person's path to the robot."""
    approach_m_s: float = 0.0
    """How fast that length shrinks."""
    is_held_up: bool = False
    """Whether the person stands at a robot that bars their way."""


class Meetings:
    """The meetings of one robot."""

    def __init__(self) -> None:
        self._meetings: dict[str, Meeting] = {}

    @property
    def persons(self) -> Collection[str]:
        """The persons whom the robot met in the last control period."""
        return self._meetings.keys()

    def update(
        self,
        position: Point,
        forecasts: Mapping[str, PersonForecast],
        teammates: Sequence[Teammate],
        narrows: Narrows,
        destinations: GeodesicTable,
        now_s: float,
    ) -> list[Meeting]:
        """The meetings of this control period, the nearest person first. ``destinations`` has the persons' paths."""
        robots = [position, *(one.position for one in teammates)] if forecasts else []
        before = self._meetings
        self._meetings = {}

        for who, forecast in forecasts.items():
            meeting = before.get(who) or Meeting(who)
            if _goes_on(meeting, forecast, robots, narrows, destinations.geodesics, now_s):
                self._meetings[who] = meeting
        return sorted(self._meetings.values(), key=lambda one: one.away_m)


def _goes_on(
    meeting: Meeting,
    forecast: PersonForecast,
    robots: Sequence[Point],
    narrows: Narrows,
    walks: GeodesicMap,
    now_s: float,
) -> bool:
    """Update a meeting, and return whether it begins or goes on. The first of ``robots`` is this robot."""
    x, y, u, v = forecast.likely[0, :4].tolist()
    soon_x, soon_y = forecast.likely[APPROACH_STEPS, :2].tolist()
    here = walks.nearest_point(robots[0])
    now_m = walks.length(walks.nearest_point((x, y)), here)
    soon_m = now_m if (soon_x, soon_y) == (x, y) else walks.length(walks.nearest_point((soon_x, soon_y)), here)
    meeting.away_m = now_m
    meeting.approach_m_s = (now_m - soon_m) / (APPROACH_STEPS * STEP_S) if max(now_m, soon_m) < math.inf else 0.0

    # Steps often hide a person from all radios, so on stairs the forecast counts even without a range.
    robot_climbs = walks.environment.space.is_on_stairs(robots[0])
    person_climbs = walks.environment.space.is_on_stairs((x, y))
    is_at_stairs = robot_climbs or person_climbs
    is_known = is_at_stairs or not forecast.is_lost
    walks_m_s = APPROACH_SHARE * forecast.top_m_s * (STAIRS_SHARE if person_climbs else 1.0)
    stands = math.hypot(u, v) < walks_m_s

    near = [robot for robot in robots if math.dist(robot, (x, y)) < narrows.radius_m + forecast.radius_m + HELD_M]
    holding = next((robot for robot in near if is_known and stands and narrows.bars(robot)[0]), None)
    meeting.is_held_up = holding is not None
    has_begun = meeting.came_s > -math.inf
    is_in_reach = now_m < (STAIRS_COMES_M if is_at_stairs else COMES_M)
    comes = is_known and meeting.approach_m_s >= walks_m_s

    # Leaving a flight takes long, so a mere guess about somebody on the storey beyond is not enough.
    if comes and robot_climbs and not (has_begun or person_climbs):
        comes = not forecast.is_lost and _share_nearing(forecast, here, walks) > 0.5

    # A robot that has begun to leave a flight goes on, unless the person leaves too, or stays far off.
    bars_stairs = has_begun and robot_climbs and now_m < (STAIRS_COMES_M if person_climbs else COMES_M)
    if meeting.is_held_up or bars_stairs:
        meeting.held_at = forecast.position
        meeting.held_by = holding
    if (comes or meeting.is_held_up) and (has_begun or is_in_reach):
        meeting.came_s = now_s
    if bars_stairs and meeting.approach_m_s > -walks_m_s:
        meeting.came_s = now_s

    return now_s < meeting.came_s + _choose_patience_s(meeting, forecast.position, stands)


def _choose_patience_s(meeting: Meeting, person: Floats, stands: bool) -> float:
    """For how long after their last approach the robot expects a person, who is now at a position (2,)."""
    if meeting.held_at is None or math.dist(person, meeting.held_at) >= WAITS_M:
        return PATIENCE_S if stands and meeting.away_m < WAITS_M else HOLDS_S
    if meeting.held_by is None:
        return PATIENCE_S

    back = meeting.held_at - meeting.held_by
    has_stepped_back = (person - meeting.held_at) @ back > STEP_BACK_M * math.hypot(*back)
    return RETURNS_S if has_stepped_back else PATIENCE_S


def _share_nearing(forecast: PersonForecast, place: Point, walks: GeodesicMap) -> float:
    """The share of a person's forecast paths that soon come nearer to a place."""
    first_m, later_m = (
        walks.lengths(place, np.array([walks.nearest(one) for one in forecast.paths[:, moment]]))
        for moment in (0, NEARS_MOMENT)
    )
    return float(np.mean(later_m < first_m - HELD_M))
