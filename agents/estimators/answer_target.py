"""Converts an estimator's answer into the description of the person that planners and advice use."""

from __future__ import annotations

from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.belief.locating.target_set import TargetSet, describe
from agents.belief.tracking.track import PARTICLES, ParticleTrack
from agents.estimators.checked_estimator import region_of
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from protocol.messages import EstimatorReport, Point

LEAST_RADIUS_M: Final = 0.1
"""An answer's region always includes a disc of this radius around its position, so that the region is never empty."""

SPREAD: Final = 0.4
"""The standard deviation of the particles, as a share of the radius that holds 95 % of a normal distribution."""


class Answer(NamedTuple):
    """One answer of an estimator, moved onto the floor."""

    report: EstimatorReport
    """The answer as the team publishes it."""
    region: TargetSet
    """The answer's region. Its centre is the position on the floor that is nearest to the answer's position."""
    places: Floats
    """(n, 2), metres: particles around that centre."""

    def make_track(self, velocity: Point) -> ParticleTrack:
        """Return the particles as a track in which every particle has this velocity, m/s."""
        return ParticleTrack(self.region.time_s, self.places, np.tile(velocity, (len(self.places), 1)))


def place_answer(report: EstimatorReport, floor: Environment, time_s: float) -> Answer:
    """Return the answer for a mission time, with its position and its region clipped to the floor."""
    x, y = pulled_inside(floor, [report.position])[0].tolist()
    shape: shapely.Geometry = shapely.Point(x, y).buffer(LEAST_RADIUS_M, quad_segs=2)
    if (stated := region_of(report)) is not None:
        shape = shapely.union(shape, stated)

    parts = shapely.get_parts(shapely.intersection(shape, floor.polygon))
    region = describe(shapely.MultiPolygon([*parts[shapely.area(parts) > 0.0]]))
    region = replace(region, center=(x, y), time_s=time_s)
    return Answer(report, region, _draw_particles(report, region, floor))


def _draw_particles(report: EstimatorReport, region: TargetSet, floor: Environment) -> Floats:
    """Particles (n, 2) on the floor: all over a stated region, or normally distributed within a stated radius."""
    chance = np.random.default_rng(abs(round(1e3 * region.time_s)))
    if report.outline:
        return np.asarray(chance.choice(np.array(region.samples), PARTICLES))

    offsets_m = chance.normal(0.0, SPREAD * (report.radius_m or 0.0), (PARTICLES, 2))
    places = region.center + offsets_m
    places[~np.asarray(floor.line_of_sight(np.array(region.center), places))] = region.center
    return np.asarray(places)
