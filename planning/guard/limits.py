"""The rules that a command has to keep. Each is a function of one scene, and judges some stopping tracks.

The limit that allows the lowest speed wins, and the robot's ``state`` names it. A new one goes into :data:`LIMITS`,
and its words into :mod:`agents.hold_ups`.

The box of a robot with a footprint turns along its stopping track, with 2° of error in its heading. It turns on the
spot only where its corners keep their margin, and if the turn ends before anybody that it knows of can step into its
disc.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools
from planning.guard.body import Body
from planning.guard.outlines import Margin
from planning.guard.scene import FlightEntry, Hazard, Scene
from planning.guard.stopping import StoppingTracks
from planning.guard.tracks import give_way, keep_clear, stay_within, swing_clear

CRAWL_M_S: Final = 0.4
"""The speed in the narrowest door. Up to this speed a robot on wheels keeps within 0.05 m of its path."""

UNSEEN_M_S: Final = 0.3
"""Greatest speed over unseen floor, unless half of the robot's top speed is less."""

BACKS_M = 1.0
ON_TRACK_M = 0.1
"""A robot that is blind behind backs out by the first distance at most, and within the second of its own track."""

ASTRAY_M: Final = 0.02
"""At a crawl, a body that turns sooner or later than expected ends so far beside its stopping track."""

MEETS_M: Final = 3.0
"""It does so only for a person who may be so near."""

SILENT_S: Final = 0.6
"""An older scan says nothing."""

BEFORE_STEPS_M: Final = 0.1
"""A robot that may not enter a flight keeps its front so far from the first step."""

ON_STEPS_M: Final = 1.0
"""A flight runs straight for at least so long. What lies farther in that direction may be another part of the floor."""


class Permit(NamedTuple):
    """What one limit says of n commands."""

    speeds: Bools | None
    """(n, SPEEDS): at which of their speeds it permits them. None: the robot may not even turn on the spot."""
    because_of: Hazard | FlightEntry | None = None


def lease(scene: Scene, _: StoppingTracks) -> Iterator[Permit]:
    """A robot drives only while it obeys a leader, or retreats from the want of one."""
    if not scene.lease_s > 0.0:
        yield Permit(None)


def operator(scene: Scene, _: StoppingTracks) -> Iterator[Permit]:
    """A robot that is held stands."""
    if scene.is_held:
        yield Permit(None)


def odometry(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot whose poses lack motion that it was told to make stands, or crawls to try again."""
    if (trusted_m_s := scene.motion.trusted_m_s) < math.inf:
        yield Permit(np.abs(tracks.told_m_s) <= trusted_m_s if trusted_m_s > 0.0 else None)


def walls(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot keeps its margin from the walls of the map. In a narrow door, it may come nearer as it slows."""
    yield Permit(keep_clear(tracks, scene.body.box, scene.walls, _in_door(scene, scene.body.wall_m)))


def scan(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot stops for all that its scanner sees, gives way to all that moves there, and stands without scans."""
    if (seen := scene.scan) is None:
        return
    if not seen.age_s <= max(SILENT_S, 2.0 * (scene.body.lasts_s - scene.body.extended_s)):
        yield Permit(None)
        return
    if len(seen.hits):
        yield Permit(keep_clear(tracks, scene.body.box, seen.hits, Margin(float(scene.motion.astray_m))))
    if len(seen.frames):
        yield Permit(keep_clear(tracks, scene.body.box, seen.frames, _in_door(scene, 0.0)))
    if len(seen.fringes):
        is_clear = keep_clear(tracks, scene.body.box, seen.fringes, Margin(0.0))
        yield Permit(is_clear | (np.abs(tracks.told_m_s) <= CRAWL_M_S))
    for hazard in seen.passers_by:
        yield _spare(hazard, scene, tracks)


def unseen(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot crawls on late scans, and at floor that its rays fail to show. It does not drive where they are dead."""
    if (seen := scene.scan) is None:
        return
    slow_m_s = min(UNSEEN_M_S, 0.5 * scene.body.top_m_s)
    if seen.sighted_m_s < scene.body.top_m_s:
        yield Permit(np.abs(tracks.told_m_s) <= seen.sighted_m_s)
    if seen.is_overdue:
        yield Permit(np.abs(tracks.told_m_s) <= slow_m_s)
    if seen.covered is not None:
        yield Permit(yield_to(seen.covered._replace(creep_m_s=slow_m_s), tracks))
    for places, crawl_m_s in ((seen.unseen, slow_m_s), (seen.blind, 0.0)):
        if len(places):
            discs = np.column_stack([places, places, np.zeros(len(places))])
            is_clear = keep_clear(tracks, scene.body.box, discs, Margin(float(scene.body.radius_m)))
            backs_out = (tracks.told_m_s < 0.0) & (scene.body.backs_m_s > 0.0)  # the next limit judges that
            yield Permit(is_clear | (np.abs(tracks.told_m_s) <= crawl_m_s) | backs_out)


def backing(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot that is blind behind reverses only along its own fresh track, and only to make room for somebody."""
    if not scene.body.backs_m_s or (permitted := tracks.told_m_s >= 0.0).all():
        return
    track = scene.fresh_track
    here = scene.motion.state[:2]
    others = (*scene.persons, *(one for one in (scene.scan.passers_by if scene.scan else ()) if not one.creep_m_s))
    if len(track) > 1 and any((np.hypot(*(one.places - here).T) < MEETS_M).any() for one in others):
        capsules = np.column_stack([track[:-1], track[1:], np.full(len(track) - 1, ON_TRACK_M)])
        permitted |= stay_within(tracks.places, capsules, ASTRAY_M)
    yield Permit(permitted)


def person(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot stands before a person can touch its front, whichever way they walk."""
    for hazard in scene.persons:
        yield _spare(hazard, scene, tracks)


def stairs(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot takes a flight at its pace for stairs, and enters none on whose first steps a person may be."""
    if scene.pace_m_s < math.inf:
        yield Permit(np.abs(tracks.told_m_s) <= scene.pace_m_s + 1e-9)
    body = scene.body
    front_m = body.radius_m + body.pose_error_m
    for flight in scene.flights:
        arms = tracks.places - flight.middle
        u, v = flight.inward
        inside_m = arms @ (u, v)
        is_in_line = (np.abs(arms @ (-v, u)) <= 0.5 * flight.width_m) & (inside_m <= ON_STEPS_M)
        if flight.barred_by is None:
            unsure_m = body.pose_error_m + flight.pace_m_s * body.late_s  # of where the body changes its speed
            breaks = (inside_m > -unsure_m) & (tracks.speeds_m_s > flight.pace_m_s + 1e-9)
        else:
            breaks = inside_m > np.maximum(inside_m[..., :1], -front_m - BEFORE_STEPS_M) + 1e-9
        yield Permit(np.asarray(~(is_in_line & breaks).any(axis=2)), flight)


def ground(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot stays on the ground that it holds."""
    yield Permit(stay_within(tracks.places, scene.ground, scene.body.ground_m))


LIMITS: Final[tuple[Callable[[Scene, StoppingTracks], Iterator[Permit]], ...]] = (
    lease,
    operator,
    odometry,
    walls,
    scan,
    unseen,
    backing,
    person,
    stairs,
    ground,
)
"""If several allow the same speed, the first is named."""


def door_margin(body: Body, full_m: float, slack_m: float) -> Margin:
    """A body's margin in a door. Only one that takes velocities gets a part of the slack above a crawl."""
    top_m_s = float(body.top_m_s) if body.takes == "velocities" else CRAWL_M_S
    return Margin(float(full_m), float(slack_m), CRAWL_M_S, top_m_s)


def _in_door(scene: Scene, margin_m: float) -> Margin:
    return door_margin(scene.body, margin_m + scene.motion.astray_m, scene.door_slack_m)


def _spare(hazard: Hazard, scene: Scene, tracks: StoppingTracks) -> Permit:
    """A robot gives way with its front, and with the corners that it swings. One that may creep may also turn."""
    permitted = yield_to(hazard, tracks)
    if scene.body.outline is not None and not hazard.creep_m_s:
        permitted &= swing_clear(
            tracks,
            scene.body.outline.radius_m,
            hazard.places,
            hazard.touch_m,
            hazard.away_m_s,
            hazard.age_s,
            hazard.top_m_s,
        )
    return Permit(permitted, hazard)


def yield_to(hazard: Hazard, tracks: StoppingTracks) -> Bools:
    """On which tracks (n, SPEEDS) the robot stands before somebody from a hazard can touch its front."""
    return give_way(
        tracks.places,
        tracks.times_s,
        tracks.told_m_s,
        hazard.places,
        hazard.touch_m,
        hazard.away_m_s,
        hazard.age_s,
        hazard.top_m_s,
        hazard.creep_m_s,
        hazard.overtakes,
    )
