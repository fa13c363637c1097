"""Foresees how long contact would be broken if the person walked on for a moment, and then stood.

An advice can be taken back a moment later. So it is enough that the person stays in contact until they can have
stopped, and where they then stand. The paths are those of the forecast, and the robots drive as they report. This is
the thesis' governed agent (4.4.2), for a person who reacts late and announces nothing.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np

from agents.policies.roadmap import Roadmap
from agents.targets.forecast import Forecaster
from agents.targets.target import Target
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from planning.paths.polyline import walk
from protocol.messages import Point, State

MOMENTS_S: Final = np.array([0.3, 0.6, 0.9, 1.2, 1.5, 1.9, 2.4, 3.0, 4.0])
"""The times ahead at which links are judged."""

STEP_M: Final = 0.1
"""Spacing of the positions on a forecast path."""


class Stride(NamedTuple):
    """One way to go on: the person keeps their present pace until they react, takes another, and then stands."""

    pace: float
    """Share of their speed."""
    for_s: float


@dataclass(frozen=True, eq=False, kw_only=True)
class Prospect:
    """What the leader knows when it advises. Metres, map frame."""

    person: Target
    """With a track or an announced path."""
    walked_m: float
    """How far the person has come since that was true."""
    pace: float
    """Share of their speed at which they go on until they react."""
    reacts_s: float
    strides: Sequence[Stride]
    members: Sequence[State]
    """The base station first, then the robots that are heard."""
    links: LinkModel


class BreaksAhead:
    """See the module. Its answers depend on their arguments alone, so that jobs can ask for them.

    Args:
        roadmap: the person's paths, and the speeds.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self._roadmap, self._mission = roadmap, roadmap.mission

    def expect_s(self, prospect: Prospect) -> list[float]:
        """The expected seconds without contact, for each stride. O(t k (k + s p)) lines of sight.

        There are t moments, k members, s strides and p paths.
        """
        speed_m_s, links, reacts_s = self._mission.agent_speed_m_s, prospect.links, prospect.reacts_s
        before_s = prospect.pace * np.minimum(MOMENTS_S, reacts_s)
        after_s = np.array([one.pace * np.clip(MOMENTS_S - reacts_s, 0.0, one.for_s) for one in prospect.strides])
        steps = np.rint((prospect.walked_m + speed_m_s * (before_s + after_s)) / STEP_M).astype(np.int64)
        paths, chances = self._paths(prospect.person, STEP_M * np.arange(steps.max() + 1))
        tracks = np.array([self._track(member) for member in prospect.members])
        tracks = pulled_inside(links.sight, tracks.reshape(-1, 2)).reshape(tracks.shape)
        hidden = np.empty(steps.shape)
        for moment in range(len(MOMENTS_S)):
            members = tracks[:, moment]
            labels = np.asarray(component_labels(links.add_routers(links.matrix(members), members, members)))
            places = paths[:, steps[:, moment]].reshape(-1, 2)
            seen = links.linked(members[labels == labels[0]], places).any(axis=0)
            hidden[:, moment] = chances @ ~seen.reshape(len(paths), -1)
        return [float(seconds) for seconds in hidden @ np.diff(MOMENTS_S, prepend=0.0)]

    def way_back(self, start: Point, end: Point) -> tuple[Point, ...]:
        """The person's shortest path between the free positions that are nearest to these."""
        mission = self._mission
        geodesics = self._roadmap.world.space(mission.agent_radius_m, mission.tracked_agent.start).geodesics
        path = geodesics.path(geodesics.nearest(start), geodesics.nearest(end))
        return tuple((x, y) for x, y in path.round(2).tolist())

    @cached_property
    def _forecaster(self) -> Forecaster:
        return Forecaster(self._roadmap.destinations, self._mission.agent_speed_m_s)

    def _paths(self, person: Target, along_m: Floats) -> tuple[Floats, Floats]:
        """The positions (p, m, 2) at m distances along each likely path, and the chances (p,) of the paths."""
        if person.track is None:
            return walk(np.array(person.announced_path), along_m)[None], np.ones(1)
        speed_m_s, track = self._mission.agent_speed_m_s, person.track
        forecast = self._forecaster.of_track(replace(track), along_m / speed_m_s)
        return forecast.places, forecast.chances

    def _track(self, member: State) -> Floats:
        """Where a member will be at the moments, (t, 2). One that stands at present may be waiting for others."""
        speed_m_s = float(np.hypot(*member.velocity))
        if len(member.path) < 2 or not speed_m_s:
            return np.tile(member.position, (len(MOMENTS_S), 1))
        return walk(np.array(member.path), ROBOT * speed_m_s * MOMENTS_S)


ROBOT = 0.7
