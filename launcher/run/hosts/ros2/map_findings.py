"""Judges whether a robot and the team use the same map, by the robot's own grid and by its scans."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Any, Final

import numpy as np
import shapely
from scipy import ndimage
from scipy.spatial import KDTree

from agents.driver import Pose
from agents.hardware.checked_scans import judge_field
from agents.hardware.pose_judge import DRIFT, HELD_M
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.ros2.survey import RobotSetup, RobotSurvey, Traffic, wrong
from planning.arrays import Floats
from planning.environment import Environment
from planning.mapping.scan_fit import ECHOES
from planning.mapping.scan_grid import REACH_M

NEAR_M: Final = 0.15
"""Greatest distance between the same wall in two maps. An outline that is traced from a grid deviates by up to two
cells, which is 0.1 m."""

SAME: Final = 0.8
"""Least share of the scenario's walls that must also be in the robot's map."""

ON_WALLS: Final = 0.5
"""Least share of a scan's hits that should lie on walls. Furniture and people account for the rest."""

LEG_M: Final = 0.12
"""Least depth of a blind zone beyond the robot's body that can hide a leg."""

SCAN_M: Final = 4.0
"""Greatest range of the hits that are compared. For farther hits, an error of the heading outweighs an error of the
map."""

TURNED_RAD: Final = 1e-3
"""Least yaw of a grid's origin that is reported."""

FREE_BELOW: Final = 25
"""Occupancy below which a cell is free, as with Nav2's default ``free_thresh``."""


def judge_grid(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Check that the robot's map has the walls of the scenario's map at the same positions."""
    name = setup.options.name
    topic = survey.grid_topic
    floor = setup.floor
    if floor is None:
        return

    heard = survey.heard.get(topic, Traffic())
    if heard.fault:
        yield wrong(name, heard.fault)
    elif heard.last is None:
        why = f"no latched map has arrived on {topic}" if topic else "publishes no map"
        yield Finding(name, f"{why}, so its map was not compared with the scenario's", careful=True)
    elif not _is_sound(heard.last):
        yield Finding(
            name, f"the map on {topic} has no free cell, or not the size that it says", "check its map server"
        )
    else:
        yield from _compare(name, topic, heard.last, floor)


def judge_scan_fit(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Check that the scan lies on the walls. That reveals a wrong initial pose, which the covariance does not show."""
    scan = survey.scanned
    floor = setup.floor
    if scan is None or floor is None or not isinstance(survey.pose, Pose):
        return

    name = setup.options.name
    hits = scan.hits[np.hypot(*(scan.hits - scan.origin).T) <= SCAN_M] @ np.array([1.0, 1.0j])
    if not len(hits):
        return
    if own := int((np.abs(hits - complex(survey.pose.x_m, survey.pose.y_m)) < setup.radius_m).sum()):
        fault = f"{own} rays of its scanner end within its own radius, so it would stop for itself"
        yield Finding(name, fault, "take these rays out with laser_filters, and name the filtered topic as scan")

    off_m = shapely.distance(floor.polygon.boundary, shapely.points(hits.real, hits.imag))
    share = float(np.mean(off_m <= max(NEAR_M, setup.pose_error_m)))
    text = f"{100.0 * share:.0f} % of its scan within {SCAN_M:g} m lies on the scenario's walls"
    if share < ON_WALLS:
        text = f"only {text}; unless furniture hides them, give its localiser the right pose"
    yield Finding(name, text, careful=share < ON_WALLS)


def judge_scan_limits(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Check the scanner's field of view and its least range."""
    if (scan := survey.scanned) is None:
        return
    if fault := judge_field(scan):
        yield wrong(setup.options.name, fault)
    if (beyond_m := (scan.least_m or 0.0) + math.hypot(*scan.centre_at) - setup.radius_m) >= LEG_M:
        text = f"its scanner is blind up to {beyond_m:.2f} m beyond its body, so it may stop wherever rays get no echo"
        yield Finding(setup.options.name, text, careful=True)


def judge_scan_reach(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Check that the robot can cross all of the floor before the drift of its odometry exceeds ``pose_error_m``."""
    floor = setup.floor
    last_scan = survey.heard.get(setup.options.resolve(setup.options.scan), Traffic()).last
    if floor is None or survey.scan is None or not isinstance(survey.pose, Pose) or survey.pose.odometry is None:
        return

    reach_m = min(getattr(last_scan, "range_max", REACH_M), REACH_M)
    xs, ys = np.meshgrid(*(np.linspace(floor.bounds[axis], floor.bounds[axis + 2], 100) for axis in (0, 1)))
    places = np.column_stack([xs.ravel(), ys.ravel()])
    places = places[floor.contains(places)]
    away_m = np.asarray(KDTree(floor.vertices).query(places)[0])
    needed_m = HELD_M + DRIFT * 2.0 * (away_m.max(initial=0.0) - ECHOES * reach_m)
    if needed_m > setup.pose_error_m:
        x, y = places[away_m.argmax()]
        bare = f"its scanner reaches {reach_m:g} m, and the map has no corner within {away_m.max():.0f} m"
        remedy = f"raise pose_error_m to {math.ceil(10.0 * needed_m) / 10.0:g} or more if it has to drive there"
        text = f"{bare} of [{x:.0f}, {y:.0f}], so it would get lost there; {remedy}"
        yield Finding(setup.options.name, text, careful=True)


def _is_sound(grid: Any) -> bool:
    info = grid.info
    origin = grid.info.origin.position
    has_place = 0.0 < info.resolution < math.inf and math.isfinite(origin.x + origin.y)
    return has_place and len(grid.data) == info.width * info.height and any(0 <= one < FREE_BELOW for one in grid.data)


def _compare(name: str, topic: str, grid: Any, floor: Environment) -> Iterator[Finding]:
    info = grid.info
    turn = grid.info.origin.orientation
    yaw_rad = math.remainder(2.0 * math.atan2(turn.z, turn.w), math.tau)
    if abs(yaw_rad) > TURNED_RAD:
        fault = f"the origin of {topic} has a yaw of {yaw_rad:.3f} rad, which Sightline applies and Nav2 ignores"
        yield Finding(name, fault, "write 0 as the yaw in the map's .yaml, for both")
        return

    cells = np.asarray(grid.data).reshape(info.height, info.width)
    free = np.pad((cells >= 0) & (cells < FREE_BELOW), 1)
    corner = np.array([info.origin.position.x, info.origin.position.y]) - info.resolution
    border = free & ~ndimage.binary_erosion(free)
    outline = shapely.STRtree(shapely.points(corner + info.resolution * (np.argwhere(border)[:, ::-1] + 0.5)))
    walls = shapely.get_coordinates(shapely.segmentize(floor.polygon.boundary, NEAR_M))

    def share_at(shift: Floats) -> float:
        found = outline.query(shapely.points(walls + shift), "dwithin", NEAR_M + info.resolution)[0]
        return len(np.unique(found)) / len(walls)

    text = f"{topic} has {100.0 * (share := share_at(np.zeros(2))):.0f} % of the scenario's walls"
    if share >= SAME:
        yield Finding(name, text)
        return

    bounds = shapely.total_bounds(outline.geometries) - floor.bounds
    shift = 0.5 * (bounds[:2] + bounds[2:])
    if share_at(shift) >= SAME:
        text = f"{topic} is the scenario's map, shifted by [{shift[0]:.2f}, {shift[1]:.2f}] m"
    yield Finding(name, text, "name the .yaml of the robot's map server as the scenario's map")
