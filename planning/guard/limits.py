"""The rules, called *limits*, that the guard (a robot's collision monitor) applies to each command.

Each limit is a function of one scene, and judges *stopping tracks*: where the robot goes if it obeys one command and
then brakes. The limit that allows the lowest speed wins, and the robot's ``state`` message names that limit. To add a
limit, list it in :data:`LIMITS`, and put its text for operators into :mod:`agents.core.hold_ups`.

The box of a robot with a footprint turns along its stopping track, with 2° of error in its heading. Such a robot turns
on the spot only where its corners keep their margin. The turn also has to end before any known person or passer-by can
step into the robot's disc.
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
from planning.guard.speed_zones import arrive_slowly, may_be_within
from planning.guard.stopping import NO_HEADINGS, StoppingTracks
from planning.guard.tracks import NO_SPEEDS, give_way, keep_clear, stay_within, swing_clear
from planning.segments import list_discs

CRAWL_M_S: Final = 0.4
"""The speed of a crawl, which is used in the narrowest doors. Up to this speed, a robot on wheels keeps within 0.05 m
of its path."""

UNSEEN_M_S: Final = 0.3
"""Greatest speed over floor that the scans have not shown free. It is capped at half of the robot's top speed."""

SWING_M_S: Final = 0.18
"""Greatest speed at which a turning corner swings beside possible legs. Somebody who stands there may set off at any
moment, and the scans need several tenths of a second to show that."""

BACKS_M = 1.0
"""Greatest distance that a robot backs out *blindly*, which means without a view to the rear."""

ON_TRACK_M = 0.1
"""A robot that backs out blindly stays within this distance of the path on which it came."""

ASTRAY_M: Final = 0.02
"""Greatest sideways error of a crawling body from its stopping track. The error arises because the body may turn sooner
or later than expected."""

MEETS_M: Final = 3.0
"""A robot backs out blindly only if a person or a passer-by may be within this distance."""

SILENT_S: Final = 0.6
"""A scan that is older than this is no longer valid."""

BEFORE_STEPS_M: Final = 0.1
"""If a robot may not enter a flight of stairs, its front keeps this distance from the first step."""

ON_STEPS_M: Final = 1.0
"""Every flight of stairs runs straight for at least this length. Only this part is checked, because a point farther in
that direction may be on another part of the floor."""


class Permit(NamedTuple):
    """The answer of one limit for n commands."""

    speeds: Bools | None
    """(n, SPEEDS): which speeds of each command are permitted. None: the robot may not even turn on the spot."""
    because_of: Hazard | FlightEntry | None = None
    """The hazard or the flight of stairs that the answer is about, if any."""


def lease(scene: Scene, _: StoppingTracks) -> Iterator[Permit]:
    """A robot drives only during its leader's lease, or while it retreats without a leader."""
    if not scene.lease_s > 0.0:
        yield Permit(None)


def operator(scene: Scene, _: StoppingTracks) -> Iterator[Permit]:
    """A robot stands while an operator holds it, or while it has no task."""
    if scene.is_held:
        yield Permit(None)


def odometry(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """If a robot's poses do not show the commanded motion, the robot stands, or crawls to try again."""
    if (trusted_m_s := scene.motion.trusted_m_s) < math.inf:
        yield Permit(np.abs(tracks.told_m_s) <= trusted_m_s if trusted_m_s > 0.0 else None)


def walls(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot keeps its margin from the walls of the map. In a narrow door, a slower robot may come nearer."""
    yield Permit(keep_clear(tracks, scene.body.box, scene.walls, _in_door(scene, scene.body.wall_m), NO_SPEEDS))


def scan(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot stops before scanned obstacles, and gives way to moving obstacles. It stands if its scan is too old."""
    if (seen := scene.scan) is None:
        return
    if not seen.age_s <= max(SILENT_S, 2.0 * (scene.body.lasts_s - scene.body.extended_s)):
        yield Permit(None)
        return

    if len(seen.hits):
        yield Permit(keep_clear(tracks, scene.body.box, seen.hits, Margin(float(scene.motion.astray_m)), NO_SPEEDS))
    if len(seen.frames):
        yield Permit(keep_clear(tracks, scene.body.box, seen.frames, _in_door(scene, 0.0), NO_SPEEDS))
    if len(seen.fringes):
        yield Permit(keep_clear(tracks, scene.body.box, seen.fringes, Margin(0.0), (-CRAWL_M_S, CRAWL_M_S)))
    if seen.has_legs_beside and scene.body.outline is not None:
        yield Permit(_swing_gently(tracks, scene.body.outline.radius_m))
    for hazard in seen.passers_by:
        yield _spare(hazard, scene, tracks)


def unseen(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot slows down if its scans are late, and near floor that its scans have not shown free.

    It does not drive onto floor for which its scanner has no working rays.
    """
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
            back_m_s = math.inf if scene.body.backs_m_s > 0.0 else crawl_m_s  # backing() judges reversing
            margin = Margin(float(scene.body.radius_m))
            yield Permit(keep_clear(tracks, scene.body.box, list_discs(places, 0.0), margin, (-back_m_s, crawl_m_s)))


def backing(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot without a view to the rear reverses only along the path that it has just driven, to make room."""
    if not scene.body.backs_m_s or min(tracks.told_m_s[:, 0].tolist()) >= 0.0:
        return

    permitted = tracks.told_m_s >= 0.0
    track = scene.fresh_track
    here = scene.motion.state[:2]
    passers_by = scene.scan.passers_by if scene.scan else ()
    others = (*scene.persons, *(one for one in passers_by if not one.creep_m_s))
    if len(track) > 1 and any((np.hypot(*(one.places - here).T) < MEETS_M).any() for one in others):
        capsules = np.column_stack([track[:-1], track[1:], np.full(len(track) - 1, ON_TRACK_M)])
        permitted |= stay_within(tracks.places, capsules, ASTRAY_M)
    yield Permit(permitted)


def person(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot has stopped by the time a person can touch its front, in whichever direction the person walks."""
    for hazard in scene.persons:
        yield _spare(hazard, scene, tracks)


def stairs(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot keeps its speed limit on stairs, and does not enter a flight if a person may be on its first steps."""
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
            unsure_m = body.pose_error_m + flight.pace_m_s * body.late_s  # the error of the braking point
            breaks = (inside_m > -unsure_m) & (tracks.speeds_m_s > flight.pace_m_s + 1e-9)
        else:
            breaks = inside_m > np.maximum(inside_m[..., :1], -front_m - BEFORE_STEPS_M) + 1e-9
        yield Permit(np.asarray(~(is_in_line & breaks).any(axis=2)), flight)


def keep_out(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot keeps its whole disc and margin out of keep-out zones. If it has been pushed into one, it crawls."""
    if scene.is_in_keep_out:
        yield Permit(np.abs(tracks.told_m_s) <= CRAWL_M_S)
    elif len(scene.barriers):
        margin = Margin(float(scene.body.wall_m + scene.motion.astray_m))
        of_disc = tracks._replace(headings_rad=NO_HEADINGS)
        yield Permit(keep_clear(of_disc, scene.body.box, scene.barriers, margin, NO_SPEEDS))


def speed_zone(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot keeps to the limit of a speed zone, and has slowed down by the time its centre may be in the zone."""
    if not scene.speed_zones:
        return

    yield Permit(np.abs(tracks.told_m_s) <= find_zone_limit_m_s(scene) + 1e-9)
    for zone in scene.speed_zones:
        yield Permit(arrive_slowly(tracks.places, tracks.speeds_m_s, zone.border, _error_m(scene), zone.limit_m_s))


def ground(scene: Scene, tracks: StoppingTracks) -> Iterator[Permit]:
    """A robot stays within its reserved area."""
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
    keep_out,
    speed_zone,
    ground,
)
"""All limits. If several allow the same speed, the robot's ``state`` names the first of them."""


def door_margin(body: Body, full_m: float, slack_m: float) -> Margin:
    """A body's margin in a door, which is smaller by ``slack_m`` at a crawl.

    For a body that accepts velocity commands, the margin grows linearly from a crawl to the top speed. Any other body
    needs the full margin above a crawl.
    """
    top_m_s = float(body.top_m_s) if body.takes == "velocities" else CRAWL_M_S
    return Margin(float(full_m), float(slack_m), CRAWL_M_S, top_m_s)


def find_zone_limit_m_s(scene: Scene, ahead_m: float = 0.0) -> float:
    """The lowest speed limit of the zones in which a robot may be, or which are within ``ahead_m``; else infinite."""
    x, y, *_ = scene.motion.state
    within_m = _error_m(scene) + ahead_m
    limits_m_s = [zone.limit_m_s for zone in scene.speed_zones if may_be_within(x, y, zone.border, within_m)]
    return min([*limits_m_s, CRAWL_M_S if scene.is_in_keep_out else math.inf])


def _error_m(scene: Scene) -> float:
    """How far the robot's centre may be from its stopping track."""
    return float(scene.body.wall_m - scene.body.radius_m + scene.motion.astray_m)


def _in_door(scene: Scene, margin_m: float) -> Margin:
    return door_margin(scene.body, margin_m + scene.motion.astray_m, scene.door_slack_m)


def _swing_gently(tracks: StoppingTracks, radius_m: float) -> Bools:
    """On which tracks (n, SPEEDS) with headings the corners of a robot swing no faster than :data:`SWING_M_S`."""
    swings_m = radius_m * np.abs(np.diff(tracks.headings_rad))
    return np.asarray((swings_m <= SWING_M_S * np.diff(tracks.times_s) + 1e-9).all(axis=2))


def _spare(hazard: Hazard, scene: Scene, tracks: StoppingTracks) -> Permit:
    """The permit for one hazard: a robot gives way with its front, and with the corners that it swings in a turn.

    The corners are not checked if the hazard lets the robot creep.
    """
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
    """On which tracks (n, SPEEDS) the robot has stopped by the time the hazard's person can touch its front."""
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
