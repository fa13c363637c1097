"""Plays a scene, and judges it by the true tracks alone. Nothing here uses the guard's code or its constants."""

from __future__ import annotations

import math
import tempfile
from collections.abc import Iterator, Mapping
from itertools import groupby, pairwise
from pathlib import Path
from typing import Final, NamedTuple
from unittest.mock import patch

import numpy as np

from agents.simulated.bystanders import Bystander
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.simulate.virtual_team import simulate
from planning.arrays import Floats
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from tests.campaigns.ordinary_moves.scenes import Scene, Walk, write_scenario

PASSER_BY: Final = "the passer-by"
RADIUS_M: Final = 0.2
STEP_S: Final = 0.1

CRAWL_M_S: Final = 0.2
"""Up to this speed, a robot may touch somebody, and approach any corner."""

GLANCE_S: Final = 2.5
"""For this long after somebody has vanished, a robot has to be able to stop for them."""

TURNS_S: Final = 0.4
"""A walker needs this long to turn round."""

REACTS_S: Final = 0.3
BRAKES_M_S2: Final = 3.0
"""A Jackal begins to brake this long after somebody appears, and then brakes this hard."""

HALF_FIELD_RAD: Final = math.radians(135.0)

SAME_M: Final = 0.5
ASTRAY_M: Final = 2.0
MIXED_UP_S: Final = 3.0
"""A person is mixed up if the team places them within ``SAME_M`` of somebody else, and more than ``ASTRAY_M`` from
their own position, for longer than ``MIXED_UP_S``."""


class Outcome(NamedTuple):
    touches: list[str]
    unsafe_approaches: list[str]
    mix_ups: list[str]
    vanishings: int
    """How often somebody has gone out of a robot's sight."""
    contact: float
    """The mean of the persons' shares of time in contact."""
    walked_m: float
    """The mean distance that a person has walked."""
    driven_m: float
    """The mean distance that a robot has driven."""
    passer_by_m: float | None
    """The least gap between the passer-by and a robot."""

    @property
    def failures(self) -> list[str]:
        return [*self.touches, *self.unsafe_approaches, *self.mix_ups]


class Played(NamedTuple):
    trace: MissionTrace
    floor: Environment
    times_s: Floats
    tracks: Mapping[str, Floats]
    """(t, 2): the true positions of each person, and of the passer-by."""
    speeds_m_s: Mapping[str, float]
    """Their walking speeds."""


def play(scene: Scene) -> Played:
    """Simulate a scene. Its passer-by takes the place of the simulator's bystander, and gives way to nobody."""
    with tempfile.TemporaryDirectory() as folder:
        ready = prepare(write_scenario(scene, Path(folder)), lambda _: None)
    timetable = None if scene.passer_by is None else _time_walk(scene.passer_by, ready.environment)

    def place(_: Bystander | None, time_s: float) -> tuple[float, float]:
        times_s, xs, ys = timetable.T
        return float(np.interp(time_s, times_s, xs)), float(np.interp(time_s, times_s, ys))

    with patch.object(Bystander, "place", place):
        trace = simulate(ready.mission, ready.environment, casting=ready.casting)

    times_s = np.arange(0.0, scene.duration_s - 0.5 * STEP_S, STEP_S)
    persons = [trail for trail in trace.trails if trail.role == "tracked_agent"]
    tracks = {trail.peer: trail.positions_at(times_s) for trail in persons}
    speeds_m_s = {trail.peer: trail.speed_m_s for trail in persons}
    if scene.passer_by is not None:
        tracks[PASSER_BY] = np.array([place(None, time_s) for time_s in times_s])
        speeds_m_s[PASSER_BY] = scene.passer_by.speed_m_s
    return Played(trace, ready.environment, times_s, tracks, speeds_m_s)


def _time_walk(walk: Walk, floor: Environment) -> Floats:
    """Time, x and y (n, 3) of the bends and pauses of a walk."""
    paths = GeodesicMap(floor.inflated(RADIUS_M))
    rows = [(walk.start_after_s, *walk.start)]
    for start, goal in pairwise([walk.start, *walk.goals]):
        for bend in paths.path(paths.nearest(start), paths.nearest(goal))[1:].tolist():
            time_s, *position = rows[-1]
            rows.append((time_s + math.dist(position, bend) / walk.speed_m_s, *bend))
        time_s, *position = rows[-1]
        rows.append((time_s + walk.pause_s, *position))
    return np.array(rows)


def judge(played: Played) -> Outcome:
    trace = played.trace
    robots = [trail for trail in trace.trails if trail.role == "robot"]
    meetings = [(robot, name) for robot in robots for name in played.tracks]
    figures = measure(trace, played.floor)
    passer_by_gaps_m = [_measure_gaps_m(played, robot, name).min() for robot, name in meetings if name == PASSER_BY]
    return Outcome(
        touches=[text for meeting in meetings for text in _find_touches(played, *meeting)],
        unsafe_approaches=[text for meeting in meetings for text in _find_unsafe_approaches(played, *meeting)],
        mix_ups=[text for name in trace.persons for text in _find_mix_ups(played, name)],
        vanishings=sum(len(find_vanishings(played, *meeting)) for meeting in meetings),
        contact=float(np.mean([own.whole_run.chain_connected for own in figures.persons.values() or [figures]])),
        walked_m=float(np.mean([_measure_length_m(played.tracks[name]) for name in trace.persons])),
        driven_m=float(np.mean([_measure_length_m(robot.positions) for robot in robots])),
        passer_by_m=min(passer_by_gaps_m, default=None),
    )


def _measure_length_m(track: Floats) -> float:
    return float(np.hypot(*np.diff(track, axis=0).T).sum())


def _measure_gaps_m(played: Played, robot: Trail, name: str) -> Floats:
    arms = played.tracks[name] - robot.positions_at(played.times_s)
    return robot.beyond_m(arms, played.times_s) - RADIUS_M


def _find_touches(played: Played, robot: Trail, name: str) -> Iterator[str]:
    """The overlaps at whose start the robot's outline approaches a walker faster than at a crawl."""
    is_touching = _measure_gaps_m(played, robot, name) < 0.0
    for row in np.flatnonzero(is_touching[1:] & ~is_touching[:-1]) + 1:
        time_s = played.times_s[row]
        arm = played.tracks[name][row] - robot.position_at(time_s)
        speed_m_s = robot.nearing_m_s(int(np.searchsorted(robot.times_s, time_s - 0.5 * STEP_S)), arm)
        if speed_m_s > CRAWL_M_S:
            yield f"{robot.peer} touches {name} with {speed_m_s:.2f} m/s at {time_s:.1f} s"


def find_vanishings(played: Played, robot: Trail, name: str) -> list[range]:
    """The rows in which a wall hides a walker from a robot, who was in the scanner's field just before."""
    positions = robot.positions_at(played.times_s)
    arms = played.tracks[name] - positions
    is_seen = played.floor.line_of_sight(positions, played.tracks[name])

    spans = []
    for is_visible, group in groupby(range(len(is_seen)), is_seen.__getitem__):
        rows = [*group]
        if is_visible or not rows[0]:
            continue
        bearing_rad = math.atan2(*arms[rows[0], ::-1]) - robot.heading_at(played.times_s[rows[0]])
        if math.cos(bearing_rad) > math.cos(HALF_FIELD_RAD):
            spans.append(range(rows[0], rows[-1] + 1))
    return spans


def _find_unsafe_approaches(played: Played, robot: Trail, name: str) -> Iterator[str]:
    """The first moment after each vanishing at which the robot could not stop if the walker came round the corner.

    The walker may have turned round where they vanished, and may wait right behind the corner. The robot keeps to its
    true track until it has reacted, and then brakes.
    """
    paths = GeodesicMap(played.floor)
    track = played.tracks[name]
    walker_m_s = played.speeds_m_s[name]
    for span in find_vanishings(played, robot, name):
        for row in span[: round(GLANCE_S / STEP_S)]:
            time_s = played.times_s[row]
            position = robot.position_at(time_s)
            corner = paths.path(position, track[row])[1]
            turned_s = STEP_S * (row - span[0]) - TURNS_S
            behind_m = max(paths.length(track[span[0]], corner) - walker_m_s * turned_s, 0.0)

            before, braking = robot.positions_at(time_s + REACTS_S + np.array([-STEP_S, 0.0]))
            velocity = (braking - before) / STEP_S
            speed_m_s = float(np.hypot(*velocity))
            if speed_m_s <= CRAWL_M_S or velocity @ (corner - braking) <= 0.0:
                continue

            brakes_s = speed_m_s / BRAKES_M_S2
            left_m = math.dist(braking + 0.5 * brakes_s * velocity, corner) + behind_m - robot.radius_m - RADIUS_M
            if (lacking_m := walker_m_s * (REACTS_S + brakes_s) - left_m) > 0.0:
                yield (
                    f"{robot.peer} drives with {speed_m_s:.2f} m/s at {time_s:.1f} s to the corner that hides {name},"
                    f" and lacks {lacking_m:.2f} m to stop"
                )
                break


def _find_mix_ups(played: Played, name: str) -> Iterator[str]:
    """The times in which the team publishes somebody else's position as that of a person."""
    estimates = [
        (time_s, report.center)
        for time_s, report in played.trace.told_estimates
        if report.agent == name and report.center is not None
    ]

    def find_mistaken(estimate: tuple[float, tuple[float, float]]) -> str | None:
        time_s, centre = estimate
        row = min(round(time_s / STEP_S), len(played.times_s) - 1)
        off_m = {other: math.dist(centre, track[row]) for other, track in played.tracks.items()}
        nearest = min(off_m, key=off_m.__getitem__)
        return nearest if off_m[nearest] < SAME_M and off_m[name] > ASTRAY_M else None

    for other, group in groupby(estimates, find_mistaken):
        times_s = [time_s for time_s, _ in group]
        if other is not None and times_s[-1] - times_s[0] > MIXED_UP_S:
            yield f"{name} is placed at the position of {other} from {times_s[0]:.1f} to {times_s[-1]:.1f} s"
