"""A robot's pilot turns the snapshot of one control period into a few options for the motion.

The pilot simulates many random motions, the *rollouts* (:mod:`planning.steering.rollouts`), and computes their costs
(:mod:`agents.robot.steering.terms`). Each rollout follows an *aim*: a heading and a speed, and later a second pair.

The cheapest rollout is the *wish*, whatever area is reserved for the robot. The robot publishes the wish as its
intention, and sends a *claim*: a request to reserve the first part of it. The robot *drives* the best option that its
guard permits now. The wish has to ignore the reserved area. A standing robot has no area ahead, so it would otherwise
never wish to move. Nothing in this module keeps the robot safe.

A first escort searches in every control period. So does a robot near a person, a narrow door or stairs. Other robots
that accept velocity commands search in every third period, or as soon as the guard slows them.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np

from agents.core.briefing import LEAST_PACE
from agents.robot.perception.body import SteeredBody
from agents.robot.steering.backing_out import back_out
from agents.robot.steering.commander import TURNS_RAD_S, Command, Options
from agents.robot.steering.course import Course, CourseKeeper, room_of
from agents.robot.steering.deference import defers
from agents.robot.steering.flank import find_flank
from agents.robot.steering.snapshot import Snapshot
from agents.robot.steering.stairs import in_mouth_m
from agents.robot.steering.terms import PERSON_ZONES, PROGRESS_MOMENTS, TERM_NAMES, VERY_NEAR_M, Rollouts, price
from planning.arrays import Floats
from planning.guard import limits
from planning.guard.body import Body, Dynamics
from planning.guard.stopping import SPEEDS, STANDS_M_S, track_velocities
from planning.paths.polyline import length, walk_evenly
from planning.segments import NO_CAPSULES
from planning.steering.rollouts import (
    STEP_S,
    STEPS,
    STEPS_PER_MOMENT,
    aim_straight,
    measure_rollout,
    roll_out,
    sample_aims,
)
from protocol.messages import FlightCleared, Point, RobotTask

ROLLOUT_COUNTS: Final = (100, 50)
"""The number of rollouts in a search: near a person or a passer-by, and elsewhere."""

OPTIONS: Final = 3
"""Number of the cheapest rollouts that are offered to the guard, besides the two that are kept from the last period."""

KEPT_WISH_BONUS = 0.05
"""A rollout replaces the last wish only if it is cheaper by this cost."""

SETTLED_WISH_BONUS = 0.4
"""Replaces :data:`KEPT_WISH_BONUS` while an escort stands and its person stays at one position."""

FADES_S = 3.0
"""Time constant with which a robot forgets the rate of its last turn."""

STRAIGHT_RAD_S = 0.35
"""A robot forgets its last turn at once when it stands, or turns to the other side faster than this."""

ESCORT_M = 1.0
"""Distance that the first escort wants to keep from its person."""

FILE_M = 1.4
"""Distance that each further escort adds to the distance from the person."""

ESCORT_SLACK_M: Final = 1.0
"""An escort has arrived if it is at most this far behind its wanted position. It cannot come closer, because the person
has the right of way."""

BEHIND_TAG_M: Final = 2.5
"""Distance that the first escort keeps from a person who stands and wears a tag. The tag's ranges read long, so a
nearer robot's guard finds the person on all sides, and does not let it turn round."""

STAYS_M = 0.5
"""Radius within which a followed person or robot has to remain to count as staying."""

STAYS_S = 3.0
"""Time after which a followed person or robot counts as staying. The escort then ignores the noise of the track."""

LEADING: Final = 2
"""Number of escorts that follow the person directly. Each further escort follows the escort before it."""

MOST_DELAY: Final = 15
"""Greatest number of steps by which the intention is delayed while the guard holds the robot back. Without the delay,
teammates would count on links that the robot does not provide."""

AIM_MOMENT: Final = 4
"""An escort aims at a predicted position of the person or robot that it follows. This is the index of that position's
*moment*: one of the times at which a rollout's costs are computed."""

INSISTING_HASTE: Final = 12.0
"""Factor on the cost of progress for a robot that insists on its goal. It is high enough to break links."""

PASSES_M: Final = 0.7
"""Gap between the discs of a robot and a standing person at which the guard lets the robot drive past."""

PURSUING_HASTE: Final = 4.0
"""Factor on the cost of progress for an escort that has lost its person. Without this factor, the escort would linger
wherever it sees one of the forecast paths. It also applies to the one metre that a robot drives ahead to turn round."""

CLAIM_PERIODS: Final = 4.0
"""Number of control periods for which a claim has to last. By then the answer to the next claim has surely arrived."""

SETS_OFF_STEPS: Final = 6
"""Near a teammate, a standing robot sends a claim only if it wishes to set off within this many steps."""

LONG_CLAIM_S = 1.6
"""Where no teammate is near, a robot claims this much driving time, so that lost messages do not slow it."""

LONGEST_CLAIM_M = 2.4
"""Greatest length to which a claim is extended where no teammate is near."""

CLAIM_PITCH_M: Final = 0.3
"""Spacing of the points of a claim, and the least length that a robot wants to claim."""

SETS_OFF_M = 0.3
"""A driver that accepts paths as commands is told the greatest speed on the first part of its rollout. That part has
this length."""

SETS_OFF_S = 0.4
"""Least duration of the first part of a rollout that :data:`SETS_OFF_M` describes."""

SLOW_M_S: Final = 0.5
"""The rollouts of a robot with a top speed below this are too short to lead round a teammate."""

RESTS_S: Final = 0.3
"""Time between two searches of a robot that wishes to stand, while no person is near."""

SEARCH_S = 0.25
"""Longest time for which a robot follows its wish without a new search."""

ALERT_M = 2.5
"""A robot searches in every control period while a person or a passer-by is within this distance."""

CREEPS_M_S2: Final = 0.1
"""A robot that is not round counts as stopped below the speed CREEPS_M_S2 * timeout_s. Here ``timeout_s`` is the
command timeout of its mobile base. With a longer timeout, the guard lets the robot creep towards a jamb for longer. The
pilot would then not notice that the robot has to turn or go back."""

BEARINGS: Final = 4
"""A *hazard* is a group of positions at which somebody may be. This many of them represent the group in a rollout. They
are spread from its leftmost to its rightmost position."""

ZONE_AHEAD_M: Final = 0.1
"""Rollouts keep to the limit of a speed zone from this far before it. Farther away, the guard slows the robot."""

_DUE: Final = None, -math.inf
"""The value of ``Pilot._searched`` that forces a new search."""

_FAR_STEPS: Final = round(LONG_CLAIM_S / STEP_S)
_DELAYED_STEPS: Final = [
    np.maximum(np.arange(STEPS_PER_MOMENT, STEPS + 1, STEPS_PER_MOMENT) - delay, 0) for delay in range(MOST_DELAY + 1)
]
"""For each delay, the steps of a rollout that are the moments of the intention."""


class Manoeuvre(NamedTuple):
    """What a robot wants in one control period. Positions are metres in the map frame."""

    intention: Floats | None = None
    """(MOMENTS, 2): where the robot wishes to be at the moments of its rollout; None if it wishes to stay."""
    claim: Floats | None = None
    """(k, 2): the path that the robot wants to have reserved, from its position on."""
    path: Floats | None = None
    """(m, 2): the shortest path to the robot's goal."""
    left_m: float = 0.0
    """The distance that the robot still has to drive."""
    waits_for: str | None = None
    """The person on a flight of stairs for whom the robot waits, in front of the flight or out of the way."""
    clears: FlightCleared | None = None
    costs: Mapping[str, float] = {}
    """The cost of the wish, by the name of the term."""
    defers: bool = False
    """Whether the robot holds back to keep a link, or to leave room to somebody."""
    cornered_by: str | None = None
    """The person who has to step back before the robot can get out of their way."""


class _Proposal(NamedTuple):
    """What the pilot remembers of its last options. The first row of ``aims`` belongs to the wish."""

    aims: Floats
    wish: Floats
    """(STEPS + 1, 5): the track of the wish."""
    course: Course
    left_m: float
    costs: Mapping[str, float]
    defers: bool


class Pilot:
    """Steers one robot. Equal snapshots and commands in the same order give equal results.

    Args:
        body: the robot's body.
        seed: the seed of the random rollouts.
        flanks: whether the robot, as a second escort, follows beside the person's path
            (:mod:`agents.robot.steering.flank`).
    """

    def __init__(self, body: SteeredBody, seed: list[int], *, flanks: bool = False) -> None:
        self.body = body
        self._flanks = flanks
        self._chance = np.random.default_rng(seed)
        self._courses = CourseKeeper(body)
        self._proposal: _Proposal | None = None
        self._kept: list[list[float]] = [[0.0] * 5] * 2
        """The aims of the last wish, and of the last rollout that was driven."""
        self._chosen_s = -math.inf
        self._delay = 0
        self._stays = True
        self._turned_rad_s = 0.0
        self._is_hemmed_in = False
        """Whether walls or obstacles have stopped the robot, and it has not got away yet."""
        self._searched: tuple[RobotTask | None, float] = _DUE
        """The task and the time of the last search. They are reset to ``_DUE`` when the guard does not permit the
        wish."""
        self._followed: tuple[Point, float] = (math.inf, math.inf), 0.0
        """Where the person or robot that this escort follows has been staying, and since when."""
        self._rest: tuple[RobotTask, Command, Manoeuvre] | None = None
        """The task of a robot that wishes to stand, and its last decision."""

    def rest(self, task: RobotTask, now_s: float) -> tuple[Command, Manoeuvre] | None:
        """The last decision, if that was to stand and need not be reconsidered yet."""
        if self._rest is None or self._rest[0] != task or now_s >= self._chosen_s + RESTS_S - 0.01:
            return None
        return self._rest[1:]

    def propose(self, snapshot: Snapshot, haste: float = 1.0) -> Options:
        """The options of this period. ``haste`` above 1 raises the weight of progress among the costs."""
        turned_rad_s = self._follow_turn(snapshot)
        return self._go_on(snapshot) or self._search(snapshot, haste, turned_rad_s)

    def _go_on(self, snapshot: Snapshot) -> Options | None:
        """The last wish, rolled out from the present state, as the only option; None if a new search is due."""
        last = self._proposal
        task, searched_s = self._searched
        if last is None or task != snapshot.task or snapshot.time_s > searched_s + SEARCH_S:
            return None
        if self.body.takes != "velocities" or _has_to_be_alert(snapshot):
            return None

        tracks, commands, crashes = self._roll_out(snapshot, last.course, aims := self._advance_kept(snapshot)[:1])
        if crashes[0, 0]:
            return None
        self._proposal = last._replace(aims=aims, wish=tracks[0])
        speeds_m_s, turnings_rad_s, headings_rad = np.ascontiguousarray(commands.T)
        return Options(np.zeros(1), speeds_m_s, turnings_rad_s, headings_rad, tracks[:, :, :2])

    def _search(self, snapshot: Snapshot, haste: float, turned_rad_s: float) -> Options:
        """Sample new rollouts, and return the best of them as options, the cheapest first."""
        body = self.body
        task = snapshot.task
        self._searched = (snapshot.task, snapshot.time_s)
        bay = _find_bay(snapshot, body)
        goal, enough_m = self._find_goal(snapshot, task if bay is None else RobotTask(robot=task.robot, goal=bay))
        course = self._courses.update(snapshot, goal, _standing_bodies(snapshot, body))

        # A robot that stands on its lane needs no search, nor does one that backs out.
        if snapshot.yielding is not None and snapshot.yielding.stands:
            heading_rad = snapshot.state.heading_rad
            aims = np.array([(heading_rad, 0.0, heading_rad, 0.0, 0.0)])
            tracks = self._roll_out(snapshot, course, aims)[0]
            self._proposal = _Proposal(aims, tracks[0], course, 0.0, {}, True)
            self._searched = _DUE
            return Options(np.zeros(1), np.zeros(1), np.zeros(1), aims[:, 0], tracks[:, :, :2])
        if snapshot.yielding is not None and (way_back := snapshot.yielding.way_back) is not None:
            options, track = back_out(body, snapshot.state, way_back)
            standing = np.outer(options.headings_rad, (1.0, 0.0, 1.0, 0.0, 0.0))
            self._proposal = _Proposal(standing, track, course, length(way_back), {}, True)
            self._searched = _DUE
            return options

        # Sample the aims, and roll them out.
        is_alone = not (snapshot.scene.persons or snapshot.passers_by)
        draws = self._chance.random((ROLLOUT_COUNTS[is_alone], 8))
        aims = sample_aims(snapshot.state, _dynamics(snapshot, body), self._advance_kept(snapshot), course.ways, draws)
        if self._is_hemmed_in and body.outline is not None:
            aims = np.vstack([aims, aim_straight(snapshot.state, _dynamics(snapshot, body))])
        tracks, commands, crashes = self._roll_out(snapshot, course, aims)
        if self._is_hemmed_in:
            _end_refused(snapshot, tracks, commands, crashes)

        # Compute the costs. The last wish, in row 0, gets a bonus against dithering.
        if task.insists or bay:
            haste = max(haste, INSISTING_HASTE)
        else:
            haste = max(haste, PURSUING_HASTE if _pursues(snapshot) or course.leaves_wall else 1.0)
        is_settled = goal == self._followed[0]
        rollouts = Rollouts(snapshot, body, course, tracks, crashes, enough_m, haste, turned_rad_s, is_settled)
        costs = price(rollouts, len(self._kept), OPTIONS)
        totals = costs.sum(axis=0)
        totals[0] -= SETTLED_WISH_BONUS if self._stays and is_settled else KEPT_WISH_BONUS

        # Offer the two kept rollouts and the cheapest rollouts.
        rows = np.array(sorted(sorted({0, 1, *totals.argsort()[:OPTIONS].tolist()}), key=totals.item))
        wish = rows.item(0)
        tracks = tracks.take(rows, axis=0)
        left_m = max(course.length_m - enough_m.item(0) - ESCORT_SLACK_M * bool(task.escorts), 0.0)
        wished = dict(zip(TERM_NAMES, costs[:, wish].tolist(), strict=True))
        self._proposal = _Proposal(aims.take(rows, axis=0), tracks[0], course, left_m, wished, defers(costs, wish))

        speeds_m_s, turnings_rad_s, headings_rad = commands.T.take(rows, axis=1)
        if body.takes == "paths":
            speeds_m_s = np.array([*map(_set_off, tracks, speeds_m_s.tolist(), turnings_rad_s.tolist())])
        return Options(totals[rows], speeds_m_s, turnings_rad_s, headings_rad, tracks[:, :, :2])

    def conclude(self, snapshot: Snapshot, command: Command) -> Manoeuvre:
        """The robot's intention and claim, given the command that was chosen from the last options."""
        assert self._proposal is not None
        aims, wish, course, left_m, costs, holds_back = self._proposal
        drive = command.drive
        self._kept = [aims[0].tolist(), aims[command.row].tolist()]
        self._chosen_s = snapshot.time_s

        # Remember how the guard has treated the options.
        is_barred = (
            command.limit in ("walls", "keep_out", "scan")
            and command.because_of is None
            and self.body.takes == "velocities"
        )
        is_stopped = math.hypot(*drive.velocity) <= _creep_m_s(self.body)
        self._is_hemmed_in = (is_barred or self._is_hemmed_in) and is_stopped and left_m > 0.0
        self._searched = _DUE if command.limit or command.row else self._searched

        # Measure the wish. The intention is delayed while the guard holds the robot back.
        path, figures = measure_rollout(wish, *snapshot.position, STEPS // 3, _FAR_STEPS)
        length_m, far_m, first_m_s, fastest_m_s, farthest_m = figures.tolist()
        stays = self._stays = farthest_m < 0.02 or fastest_m_s <= STANDS_M_S  # the command would be to stand
        is_held = command.limit and math.hypot(*drive.velocity) < 0.3 * self.body.top_m_s
        self._delay = min(self._delay + 2, MOST_DELAY) if is_held else max(self._delay - 4, 0)

        # A robot that lets a teammate go first must not hold the ground that the teammate needs for that.
        waits = costs.get("near_teammate", 0.0) > 0.0 and _begins_at_rest(wish)

        clearing = snapshot.clearing
        yielding = snapshot.yielding
        waits_for = course.waits_for if clearing is None or not _find_bay(snapshot, self.body) else clearing.who
        manoeuvre = Manoeuvre(
            intention=None if stays else wish.take(_DELAYED_STEPS[self._delay], axis=0)[:, :2],
            claim=None if stays or waits else self._claim(snapshot, path, length_m, far_m, first_m_s),
            path=course.path,
            left_m=left_m,
            waits_for=waits_for if stays else None,
            clears=None if clearing is None else clearing.said,
            costs=costs,
            defers=holds_back,
            cornered_by=yielding.who if yielding is not None and yielding.is_cornered else None,
        )

        is_alone = not (snapshot.scene.persons or snapshot.passers_by)
        rests = stays and is_alone and drive.wheels is None and command.track is None
        self._rest = (snapshot.task, command, manoeuvre) if rests else None
        return manoeuvre

    def _follow_turn(self, snapshot: Snapshot) -> float:
        """Update and return the fading rate of the robot's last turn, as :attr:`Rollouts.turned_rad_s`."""
        faded_rad_s = self._turned_rad_s * math.exp((self._chosen_s - snapshot.time_s) / FADES_S)
        now_rad_s = snapshot.state.turning_rad_s
        has_reversed = now_rad_s * faded_rad_s < 0.0 and abs(now_rad_s) > STRAIGHT_RAD_S
        stands = not (now_rad_s or snapshot.state.speed_m_s)
        self._turned_rad_s = now_rad_s if has_reversed or stands else max(now_rad_s, faded_rad_s, key=abs)
        return self._turned_rad_s

    def _find_goal(self, snapshot: Snapshot, task: RobotTask) -> tuple[Point, Floats]:
        """The robot's goal, and the tolerated distance from the goal at each of ``PROGRESS_MOMENTS``, in metres."""
        if (followed := _find_followed(snapshot, task)) is None:
            return task.goal, np.full(len(PROGRESS_MOMENTS), 0.5 * (self.body.clear_m - self.body.radius_m))

        path, gap_m = followed
        first = path.item(0, 0), path.item(0, 1)
        if self._flanks and not task.behind and math.dist(first, path[AIM_MOMENT].tolist()) < STAYS_M:
            gap_m = BEHIND_TAG_M

        # Behind somebody who stays, the goal is fixed.
        if math.dist(first, self._followed[0]) > STAYS_M:
            self._followed = first, snapshot.time_s
        if snapshot.time_s > self._followed[1] + STAYS_S:
            return self._followed[0], np.full(len(PROGRESS_MOMENTS), max(gap_m, followed[1] + ESCORT_SLACK_M))

        # Otherwise the goal is a predicted position, and the wanted gap shrinks as the prediction moves on.
        space = snapshot.floor.possible.space
        if self._flanks and task.behind == 1 and task.escorts in snapshot.forecasts and not space.spans_levels(path):
            flank = find_flank(path, snapshot.position, snapshot.floor.routes.environment)
            path, gap_m = (path, gap_m) if flank is None else (flank, ESCORT_M)
        x, y = path[AIM_MOMENT].tolist()
        enough_m = []
        for moment in PROGRESS_MOMENTS.tolist():
            apart_m = space.from_above_m((x, y), (path.item(moment, 0), path.item(moment, 1)))
            enough_m.append(max(gap_m - math.copysign(apart_m, moment - AIM_MOMENT), 0.0))
        return (x, y), np.array(enough_m)

    def _advance_kept(self, snapshot: Snapshot) -> Floats:
        """The kept aims, shifted in time for rollouts that begin now. Column 4 is when an aim's second pair begins."""
        passed_s = min(snapshot.time_s - self._chosen_s, 1.0)
        kept = []
        for *pairs, changes_s in self._kept:
            left_s = changes_s - passed_s
            kept.append((*pairs, left_s) if left_s > 0.0 else (*pairs[2:], *pairs[2:], 1.0))
        return np.array(kept)

    def _roll_out(self, snapshot: Snapshot, course: Course, aims: Floats) -> tuple[Floats, Floats, Floats]:
        """The tracks, first commands and crashes of the aims, as :func:`planning.steering.rollouts.roll_out`."""
        body = self.body
        state = snapshot.state
        scene = snapshot.scene
        dynamics = _dynamics(snapshot, self.body)
        persons = np.array([one.likely for one in (*snapshot.forecasts.values(), *snapshot.passers_by)])
        if snapshot.clearing is not None:
            persons = _list_nearest_hazards(snapshot, body)
        room = room_of(body, is_at_door=True) if scene.door_slack_m else course.room
        return roll_out(
            state,
            dynamics,
            aims,
            course.route,
            course.paces_m_s,
            course.clearances,
            room,
            persons.reshape(-1, STEPS, 8),
        )

    def _claim(self, snapshot: Snapshot, path: Floats, length_m: float, far_m: float, speed_m_s: float) -> Floats:
        """The first part of the wish, which the robot asks to have reserved.

        It is long enough to drive on until the leader's next answer. It is longer where no teammate wants to drive.

        The arguments after the snapshot come from :func:`planning.steering.rollouts.measure_rollout`.
        """
        body = self.body
        far = path[_FAR_STEPS].tolist()
        wanted_m = max(CLAIM_PERIODS * body.period_s * speed_m_s + body.stopping_m(speed_m_s), CLAIM_PITCH_M)
        wanted_m += body.keeps_s * speed_m_s

        wanted = (place for one in snapshot.teammates for place in one.intention.tolist())
        if far_m > wanted_m and all(math.dist(place, far) > 4.0 * body.ground_m for place in wanted):
            wanted_m = max(wanted_m, min(far_m, LONGEST_CLAIM_M))

        wanted_m = min(wanted_m, length_m)
        pieces = min(math.ceil(wanted_m / CLAIM_PITCH_M), 12)
        return walk_evenly(path, wanted_m, pieces)


def _begins_at_rest(track: Floats) -> bool:
    """Whether a rollout's track (STEPS + 1, 5) neither drives nor turns in its first steps."""
    motions = track[: SETS_OFF_STEPS + 1, 3:].tolist()
    return all(
        abs(speed_m_s) <= STANDS_M_S and abs(turning_rad_s) <= TURNS_RAD_S for speed_m_s, turning_rad_s in motions
    )


def _creep_m_s(body: Body) -> float:
    """The speed up to which a robot counts as stopped when walls slow it."""
    return STANDS_M_S if body.outline is None else max(STANDS_M_S, CREEPS_M_S2 * body.timeout_s)


def _end_refused(snapshot: Snapshot, tracks: Floats, commands: Floats, crashes: Floats) -> None:
    """Mark as crashed, in place, the rollouts whose first command the guard refuses because of walls or obstacles.

    The grid of the rollouts is too coarse for the last centimetre. Without this check, the pilot could keep the same
    refused wish for ever.
    """
    scene = snapshot.scene
    if scene.scan is not None:
        scene = replace(scene, scan=scene.scan._replace(passers_by=(), fringes=NO_CAPSULES))

    stops = track_velocities(scene.body, scene.motion, commands[:, 0].copy(), commands[:, 1].copy())
    permitted = (np.abs(stops.told_m_s) > _creep_m_s(scene.body)) | (stops.told_m_s[:, :1] == 0.0)
    for permit in (*limits.walls(scene, stops), *limits.keep_out(scene, stops), *limits.scan(scene, stops)):
        permitted &= True if permit.speeds is None else permit.speeds

    is_refused = ~permitted.reshape(-1, len(commands), SPEEDS).all(axis=0).any(axis=1)
    tracks[is_refused] = tracks[0, 0]
    crashes[is_refused] = (STANDS_M_S, 0.0)


def _list_nearest_hazards(snapshot: Snapshot, body: SteeredBody) -> Floats:
    """The nearby positions that the robot has to drive away from, in the format (p, STEPS, 8) of persons in rollouts.

    With a person close behind in a bend, only a few headings lead away. A forecast is too coarse to show which.
    """
    scene = snapshot.scene
    rows = []
    for hazard in (*scene.persons, *(() if scene.scan is None else scene.scan.passers_by)):
        arms = (hazard.places - snapshot.position) @ (1.0, 1.0j)
        if not hazard.creep_m_s and len(near := np.flatnonzero(np.abs(arms) < VERY_NEAR_M)):
            near = near[np.angle(arms[near] * arms[near].mean().conjugate()).argsort()]
            near = np.unique(near[np.linspace(0, len(near) - 1, BEARINGS).astype(int)])
            unaware_s = body.unaware_s + hazard.age_s
            rows += [
                (*hazard.places[row], 0.0, 0.0, hazard.touch_m[row], unaware_s, hazard.top_m_s, 0.0) for row in near
            ]
    return np.repeat(np.reshape(rows, (-1, 1, 8)), STEPS, axis=1)


def _dynamics(snapshot: Snapshot, body: SteeredBody) -> Dynamics:
    """The body's dynamics, with the speed limit that applies at the robot's position."""
    dynamics = body.dynamics
    pace_m_s = float(min(snapshot.scene.pace_m_s, limits.find_zone_limit_m_s(snapshot.scene, ZONE_AHEAD_M)))
    if pace_m_s >= dynamics.top_m_s:
        return dynamics
    return dynamics._replace(top_m_s=pace_m_s, reverse_m_s=min(dynamics.reverse_m_s, pace_m_s))


def _has_to_be_alert(snapshot: Snapshot) -> bool:
    """Whether a robot is a first escort, or is near somebody, a narrow door or stairs."""
    task = snapshot.task
    scene = snapshot.scene
    walkers = (*snapshot.forecasts.values(), *snapshot.passers_by)
    is_at_stairs = scene.flights or scene.pace_m_s < math.inf
    if (task.escorts and not task.behind) or scene.door_slack_m or is_at_stairs or snapshot.yielding:
        return True
    return any(math.dist(one.position.tolist(), snapshot.position) < ALERT_M for one in walkers)


def _find_bay(snapshot: Snapshot, body: SteeredBody) -> Point | None:
    """The bay in which a robot waits while somebody passes.

    The result is None if the robot makes way for nobody, or if its own goal is already out of the way.
    """
    if (clearing := snapshot.clearing) is None:
        return None if snapshot.yielding is None else snapshot.yielding.bay
    task = snapshot.task
    if task.escorts or not snapshot.floor.possible.space.share_level(task.goal, clearing.bay):
        return clearing.bay
    return clearing.bay if in_mouth_m(clearing.gate, np.array([task.goal]), body.clear_m).any() else None


def _find_followed(snapshot: Snapshot, task: RobotTask) -> tuple[Floats, float] | None:
    """The predicted positions (MOMENTS, 2) of the person or robot that an escort follows, and the wanted gap in metres.

    The result is None for a robot that follows nobody.
    """
    if task.escorts and task.escorts in snapshot.forecasts and task.behind < LEADING:
        likely = snapshot.forecasts[task.escorts].likely
        return likely[STEPS_PER_MOMENT - 1 :: STEPS_PER_MOMENT, :2], ESCORT_M + FILE_M * task.behind
    for mate in snapshot.teammates if task.escorts else ():
        if mate.task is not None and (mate.task.escorts, mate.task.behind) == (task.escorts, task.behind - 1):
            return mate.intention, FILE_M
    return None


def _pursues(snapshot: Snapshot) -> bool:
    """Whether a robot is the first escort of a lost person, and may break links to find them."""
    task = snapshot.task
    forecast = None if task.escorts is None else snapshot.forecasts.get(task.escorts)
    return snapshot.may_part and not task.behind and forecast is not None and forecast.is_lost


def _standing_bodies(snapshot: Snapshot, body: SteeredBody) -> Floats:
    """Discs (o, 5) around the teammates that stand, which the robot's centre has to stay out of.

    A slow robot also gets discs around a teammate that is held up, and around a person who waits for it. Its rollouts
    are too short to find a path round them.

    A robot that insists on its goal gets a disc around a waiting person, too. Otherwise its high cost of progress would
    take it close to the person, and its guard would stop it there.
    """
    is_slow = body.top_m_s < SLOW_M_S
    discs = []
    for mate in snapshot.teammates:
        here, _, soon = mate.intention[:3].tolist()
        if mate.stands or (is_slow and here == soon):
            discs.append((*here, *here, mate.ground_m + body.ground_m))

    for forecast in snapshot.forecasts.values():
        x, y, u, v = forecast.likely[0, :4].tolist()
        walks_m_s = forecast.likely.item(0, 6)
        if max(body.top_m_s, math.hypot(u, v)) < LEAST_PACE * walks_m_s:
            discs.append((x, y, x, y, forecast.radius_m + body.radius_m + PERSON_ZONES[0][0]))
        elif snapshot.task.insists and math.hypot(u, v) < LEAST_PACE * walks_m_s:
            discs.append((x, y, x, y, forecast.radius_m + body.radius_m + PASSES_M))
    return np.array(discs) if discs else NO_CAPSULES


def _set_off(track: Floats, speed_m_s: float, turning_rad_s: float) -> float:
    """The speed for a driver that follows a rollout's path.

    Such a driver turns by itself, so the speed of the rollout's first step would be too low.
    """
    if speed_m_s == 0.0 and abs(turning_rad_s) <= TURNS_RAD_S:
        return 0.0
    steps = max(int(np.searchsorted(np.cumsum(track[1:, 3]) * STEP_S, SETS_OFF_M)), round(SETS_OFF_S / STEP_S))
    return max(speed_m_s, float(track[2 : steps + 2, 3].max()))
