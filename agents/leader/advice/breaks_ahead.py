"""Predicts how long contact would be broken if the person walked on for a moment, and then stood still.

An advice can be taken back a moment later. So contact only has to hold until the person can stop, and at the position
where they stop. The person's paths are those of the forecast, and the robots drive on as they have just done. The
method is the thesis' *governed agent*, adapted to a person who reacts late and announces nothing.

A *pace* is a share of the person's full speed. The *members* are the base station and the robots.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.links.link_belief import LinkBelief
from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, LinkFailure, Margins
from agents.belief.tracking.demand import guess_positions
from agents.belief.tracking.target import Target
from agents.core.briefing import Person
from agents.leader.drives.travel_time import drive_s
from agents.policies.roadmap import Roadmap
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from planning.paths.polyline import distance, length, walk
from planning.world.corrected_floor import frontier_distances_m
from planning.world.doorways import find_doors
from protocol.messages import Point

MOMENTS_S: Final = np.array([0.4, 0.8, 1.2, 1.6, 2.2, 3.0, 4.0])
"""The times ahead at which the links are checked."""

_DURATIONS_S: Final = np.diff(MOMENTS_S, prepend=0.0)

STEP_M: Final = 0.1
"""Spacing of the positions on a forecast path."""

PLACED_M: Final = 2.5
"""Greatest error of a position that still shows on which side of a corner the person is."""

STEPPED_M: Final = 5.0
"""Greatest position error at which a track is still useful if it includes the person's steps. The forecast from such a
track knows the heading, and considers both sides of a corner."""

FRONTIER_M: Final = 1.5
"""The person's next steps may lead into unexplored space that is within this distance."""

DOOR_M: Final = 0.6
"""A path that comes this near to the middle of a door leads through that door."""

AROUND_M = 6.0
"""A break lies within this walking distance of where the person was thought to be."""

MOVED_M = 1.0
"""The link at a break counts as improved only if a robot has moved at least this far, whatever the radio model
predicts."""

PATH_SPACING_M: Final = 2.0
"""Spacing of the positions at which a robot's path is sampled. A robot may help before it has reached its goal."""

OPEN_M = 2.5
"""The margins within this walking distance of a break are checked, to tell whether an obstacle can explain the
break."""

OPEN_DB = 28.0
"""A break is *in the open* if at least this margin is expected everywhere within ``OPEN_M``. No known obstacle explains
such a break."""


class Stride(NamedTuple):
    """One option for the person: keep the present pace until they react, walk at ``pace`` for ``for_s``, and stop."""

    pace: float
    """The share of the person's full speed."""
    for_s: float


class MemberCourse(NamedTuple):
    """The predicted motion of the base station or of a robot."""

    path: Sequence[Point]
    """The path from the member's present position; only that position if the member stands."""
    speed_m_s: float = 0.0
    robot: str = ""
    """The robot's name; empty for the base station."""


@dataclass(frozen=True, eq=False, kw_only=True)
class AdviceRequest:
    """What the leader knows when it advises. Metres, map frame."""

    person: Target
    """The estimate of the person, with a track or an announced path."""
    walked_m: float
    """How far the person has walked since the time of that estimate."""
    pace: float
    """The share of their speed at which the person goes on until they react."""
    reacts_s: float
    """Time from now until the person follows a new advice."""
    robot_speed_m_s: float
    members: Sequence[MemberCourse]
    """The base station first, then the robots that are heard."""
    links: LinkModel
    margins: Margins = field(default_factory=Margins)

    @cached_property
    def belief(self) -> LinkBelief:
        """The expected margin between any two positions."""
        return LinkBelief(self.links, self.links.sight, self.margins)

    def cover(self, radios: Sequence[Point]) -> float:
        """The probability that the best of the radios at these positions reaches the person."""
        return float(self.belief.cover(np.array(radios), guess_positions(self.person)).max(axis=0).mean())

    @cached_property
    def is_placed(self) -> bool:
        """Whether the person's position is known well."""
        return (guess := self.person.best_guess) is not None and guess[1] <= PLACED_M

    @cached_property
    def is_stepped(self) -> bool:
        """Whether steps tell the person's position and heading well enough to foresee a corner."""
        guess = self.person.best_guess
        track = self.person.track
        return track is not None and track.is_stepped and guess is not None and guess[1] <= STEPPED_M

    @cached_property
    def position(self) -> Point:
        """Where the person most likely is."""
        if self.person.track is None:
            return self.person.announced_path[0]
        x, y = self.links.sight.space.median(self.person.track.places).tolist()
        return x, y


class BreaksAhead:
    """Predicts how long contact would break at each pace of the person.

    The results of its methods depend on their arguments alone, so that background jobs can call them.

    Args:
        roadmap: has the persons' shortest paths.
        person: the person who is advised.
    """

    def __init__(self, roadmap: Roadmap, person: Person) -> None:
        self._roadmap = roadmap
        self._person = person

    def expect_s(self, request: AdviceRequest, strides: Sequence[Stride], head_start_s: float = 0.0) -> list[float]:
        """The expected seconds without contact for each stride, if the robots get a head start of ``head_start_s``.

        At each time t of ``MOMENTS_S``, the person has come this far along each forecast path::

            walked_m + speed_m_s · (request.pace · min(t, reacts_s) + stride.pace · clip(t − reacts_s, 0, stride.for_s))

        ``hidden(t)`` is the total chance of the paths on which no chain reaches the person there. The result is Σ
        hidden(t) · Δt, where Δt is the time since the previous moment.

        Complexity: O(t k (k + s p)) lines of sight, for t moments, k members, s strides and p paths.
        """
        speed_m_s = self._person.speed_m_s
        links = request.links
        reacts_s = request.reacts_s

        # Where the person is at each moment, as an index into the forecast paths: (s, t).
        before_s = request.pace * np.minimum(MOMENTS_S, reacts_s)
        after_s = np.array([one.pace * np.clip(MOMENTS_S - reacts_s, 0.0, one.for_s) for one in strides])
        steps = np.rint((request.walked_m + speed_m_s * (before_s + after_s)) / STEP_M).astype(np.int64)
        paths, chances = self.forecast_paths(request.person, STEP_M * np.arange(steps.max() + 1))

        # Where the members are at each moment: (t, k, 2).
        driven_s = head_start_s + MOMENTS_S
        tracks = np.array([walk(member.path, member.speed_m_s * driven_s) for member in request.members]).swapaxes(0, 1)
        tracks = pulled_inside(links.sight, tracks).reshape(tracks.shape)

        hidden = np.empty(steps.shape)
        for moment, joined in enumerate(_find_joined(request, tracks)):
            seen = links.linked(joined, paths[:, steps[:, moment]]).any(axis=0)
            hidden[:, moment] = chances @ ~seen.reshape(len(paths), -1)
        return [float(seconds) for seconds in hidden @ _DURATIONS_S]

    def expect_gains(
        self, request: AdviceRequest | None, failure: LinkFailure, goals: Sequence[Point]
    ) -> tuple[float, float, bool]:
        """How much the margin at the weakest spots around a failure has risen, and how much more it will rise.

        The weakest spots are those 30 % of the spots within ``AROUND_M`` that had the least expected margin at the time
        of the failure.

        Returns:
            The mean gain of these spots since the failure, dB.
            Their further mean gain as the robots drive to ``goals``, dB. After a large gain, margin above ``AMPLE_DB``
                does not count.
            Whether the failure is unexplained: its position is unknown, or in the open (``OPEN_DB``).
        """
        if request is None or failure.place is None:
            return 0.0, 0.0, True

        members = [one.path[0] for one in request.members]
        around = self.spots_near(failure.place, AROUND_M)
        routers = request.links.working_routers.values()
        paths = (np.array(one.path) for one in request.members if one.speed_m_s)
        passed = [
            (x, y) for path in paths for x, y in walk(path, np.arange(0.0, length(path), PATH_SPACING_M)).tolist()
        ]

        def best_db(radios: Sequence[Point], spots: Floats = around) -> Floats:
            return np.asarray(request.belief.predict_db(np.array([*radios, *routers])[:, None], spots).max(axis=0))

        then_db = best_db(failure.radios)
        now_db = best_db(members)
        soon_db = best_db([*members, *passed, *goals])
        is_weak = then_db <= np.quantile(then_db, 0.3)

        has_moved = cdist(members, failure.radios).min(axis=1) >= MOVED_M
        gained_db = float((now_db - then_db)[is_weak].mean()) if has_moved.any() else 0.0
        if gained_db >= AMPLE_DB:  # a smaller gain may not make up for the error of the model, which has failed here
            soon_db = np.minimum(soon_db, np.maximum(now_db, AMPLE_DB))

        is_open = best_db(failure.radios, self.spots_near(failure.place, OPEN_M)).min() >= OPEN_DB
        return gained_db, float((soon_db - now_db)[is_weak].mean()), bool(is_open)

    def time_arrival_s(self, request: AdviceRequest) -> float:
        """The least travel time of a robot to the person; inf if none can get there."""
        fleet = self._roadmap.fleet
        robots = (one for one in request.members if one.robot)
        return min((drive_s(fleet[one.robot], one.path[0], request.position, ()) for one in robots), default=math.inf)

    @property
    def lowest_limit_m_s(self) -> float:
        """The lowest speed limit of the mission's zones; infinite without speed zones."""
        return min(self._roadmap.world.zones.slow, default=math.inf)

    def is_at_frontier(self, position: Point) -> bool:
        """Whether unexplored space is near. A standing person may hide that space from the scanners."""
        frontier = self._roadmap.world.frontier
        return bool(len(frontier)) and float(frontier_distances_m(frontier, np.array([position]))[0]) < FRONTIER_M

    def passes_door(self, path: Floats) -> bool:
        """Whether a path (m, 2) leads through a door."""
        return distance(path, find_doors(self._roadmap.world.likely).middles) < DOOR_M

    def spots_near(self, position: Point, within_m: float) -> Floats:
        """A position, and the spots of the floor within a walking distance of it: (n, 2), metres."""
        spots = self._roadmap.destinations
        return np.vstack([position, spots.places[spots.lengths(spots.geodesics.nearest(position)) < within_m]])

    def way_back(self, start: Point, end: Point) -> tuple[Point, ...]:
        """The person's shortest path between the free positions that are nearest to ``start`` and to ``end``."""
        geodesics = self._roadmap.world.space(self._person.radius_m, self._person.start).geodesics
        path = geodesics.path(geodesics.nearest(start), geodesics.nearest(end))
        return tuple((x, y) for x, y in path.round(2).tolist())

    def way_out(self, position: Point) -> tuple[Point, ...]:
        """The person's shortest path from a position to where they came in."""
        return self.way_back(position, self._person.start)

    def forecast_paths(self, person: Target, along_m: Floats) -> tuple[Floats, Floats]:
        """The positions (p, m, 2) at m distances along each likely path, and the chances (p,) of the paths."""
        if person.track is None or person.has_route:
            return walk(np.array(person.announced_path), along_m)[None], np.ones(1)
        speed_m_s = self._person.speed_m_s
        forecaster = self._roadmap.forecaster(speed_m_s)
        forecast = forecaster.of_track(person.track, along_m / speed_m_s, goal=person.leaves_at)
        return forecast.places, forecast.chances


def _find_joined(request: AdviceRequest, tracks: Floats) -> Iterator[Floats]:
    """For each moment of the members' tracks (t, k, 2), the positions of those that are joined to the base station."""
    links = request.links
    if links.radio is None:
        direct = [links.matrix(members) for members in tracks]
    else:
        belief = request.belief
        model_db = belief.predict_db(tracks[:, :, None], tracks[:, None])
        direct = [belief.between(*each).margins_db >= FAILING_DB for each in zip(tracks, tracks, model_db, strict=True)]

    for members, linked in zip(tracks, direct, strict=True):
        labels = component_labels(links.add_routers(linked, members, members))
        yield members[labels == labels[0]]
