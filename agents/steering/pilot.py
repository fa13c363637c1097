"""One robot's decision in one control period: from a snapshot to a command, an intention and a claim.

The robot *wishes* the cheapest of its rollouts, whatever ground it holds. That is its intention, and it claims the
ground for the first part of it. It *drives* the best command that its limits permit now. Without that difference, a
robot that stands could only ever choose to stand.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final, NamedTuple

import numpy as np

from agents.role import Drive
from agents.steering.body import CRAWL_M_S, SteeredBody
from agents.steering.commander import Commander
from agents.steering.course import Course, CourseKeeper
from agents.steering.flank import find_flank
from agents.steering.snapshot import NO_CAPSULES, Snapshot
from agents.steering.terms import PROGRESS_MOMENTS, Rollouts, add_up, price
from planning.arrays import Floats
from planning.paths.polyline import length, walk_points
from planning.plane import APART_M, all_beside
from planning.steering.rollouts import (
    STEP_S,
    STEPS,
    STEPS_PER_MOMENT,
    BodyState,
    measure_rollout,
    roll_out,
    sample_aims,
)
from planning.steering.stopping import STANDS_M_S
from protocol.messages import Point, RobotTask

TRIES: Final = (100, 50)
"""The number of rollouts of a robot that is near a person, and of any other."""

OPTIONS: Final = 3
"""This many of the cheapest rollouts are put before the limits, besides the two of the last period."""

STEADY, SETTLED = 0.05, 0.4
"""Another wish has to be so much cheaper than the last one; the same for an escort behind somebody who stays."""

ESCORT_M, FILE_M = 1.0, 1.4
"""The first escort wants to be so near to its person, and each further one so much farther."""

THERE_M: Final = 1.0
"""An escort that is no more than this behind its place has no way left. The right of way keeps it from the rest."""

STAYS_M, STAYS_S = 0.5, 3.0
"""Somebody stays who has kept within so many metres for so long. Their escort then ignores the noise of the track."""

LEADING: Final = 2
"""This many escorts follow the person. Each further one follows the escort before it."""

MOST_DELAY: Final = 15
"""The intention of a robot that its limits hold back begins later, by up to so many steps. Else the others would
count on links that it does not make."""

AIM_MOMENT: Final = 4
"""An escort heads for where the one whom it follows will be at this moment."""

INSISTENCE: Final = 12.0
"""The haste of a robot that insists on its goal: enough to break links."""

CLAIM_PERIODS: Final = 4.0
"""A claim has to last for so many control periods, until the answer to the next one has surely arrived."""

LONG_CLAIM_S, LONGEST_CLAIM_M = 1.6, 2.4
"""Where no teammate is near, a robot claims its intention for so long, so that lost messages do not slow it."""

CLAIM_PITCH_M: Final = 0.3

RESTS_S: Final = 0.3
"""A robot that wishes to stand, and is near no person, reconsiders after so long."""


_FAR_STEPS: Final = round(LONG_CLAIM_S / STEP_S)
_DELAYED_STEPS: Final = [
    np.maximum(np.arange(STEPS_PER_MOMENT, STEPS + 1, STEPS_PER_MOMENT) - delay, 0) for delay in range(MOST_DELAY + 1)
]
"""For each delay, the steps of a rollout that are the moments of the intention."""


class Manoeuvre(NamedTuple):
    """What a robot does in one control period. Positions are metres in the map frame."""

    command: Drive
    track: Floats | None = None
    """(n, 2): all positions to which the command may take the robot; None if it is told to stand."""
    intention: Floats | None = None
    """(MOMENTS, 2): where it wishes to be at the moments of its rollout; None if it wishes to stay."""
    claim: Floats | None = None
    """(k, 2): the path for which it wants ground, from its position on."""
    path: Floats | None = None
    """(m, 2): the shortest path to its goal."""
    left_m: float = 0.0
    """How far it still has to drive to be where it should."""
    limit: str = ""
    """The name of the limit that keeps it below the speed that it wishes; empty if none does."""
    because_of: str | None = None
    """The person whom that limit is about."""
    costs: Mapping[str, float] = {}
    """The costs of the robot's preferred rollout, by the names of the terms."""


class Pilot:
    """Steers one robot. Equal snapshots in the same order give equal manoeuvres.

    Args:
        body: of the robot.
        seed: decides on the random rollouts.
        flanks: whether it follows beside the person's path as their second escort (:mod:`agents.steering.flank`).
    """

    def __init__(self, body: SteeredBody, seed: list[int], *, flanks: bool = False) -> None:
        self.body, self._flanks = body, flanks
        self._chance, self._commander, self._courses = np.random.default_rng(seed), Commander(body), CourseKeeper(body)
        self._kept = np.zeros((2, 5))
        """The aims of the last wish, and of the last rollout that was driven."""
        self._chosen_s, self._delay, self._stays = -math.inf, 0, True
        self._followed: tuple[Point, float] = (math.inf, math.inf), 0.0
        """Where the one whom an escort follows has been, and since when."""
        self._rest: tuple[object, Manoeuvre] | None = None
        """The task and the manoeuvre of a robot that wishes to stand."""

    def steer(self, snapshot: Snapshot, haste: float = 1.0) -> Manoeuvre:
        """The manoeuvre of this period. ``haste`` above 1 makes progress count more against links and room."""
        body, task, now_s = self.body, snapshot.task, snapshot.time_s
        state = self._commander.foresee(snapshot)
        if task is None or snapshot.lease_s <= 0.0:
            self._rest = None
            return Manoeuvre(self._commander.halt(now_s), limit="lease" if snapshot.lease_s <= 0.0 else "operator")
        if self._rest is not None and self._rest[0] == task and now_s < self._chosen_s + RESTS_S - 0.01:
            return self._rest[1]
        goal, enough_m = self._find_goal(snapshot, task)
        course = self._courses.update(snapshot, goal, _standing_bodies(snapshot, body))
        aims, tracks, commands, crashes = self._roll_out(snapshot, state, course)
        haste = max(haste, INSISTENCE if task.insists else 1.0)
        costs = price(Rollouts(snapshot, body, course, tracks, crashes, enough_m, haste), len(self._kept), OPTIONS)
        totals = add_up(costs.values())
        totals[0] -= SETTLED if self._stays and goal == self._followed[0] else STEADY
        options = np.array(sorted(sorted({0, 1, *totals.argsort()[:OPTIONS].tolist()}), key=totals.item))
        command = self._commander.choose(snapshot, state, totals[options], tracks[options], commands[options])
        driven = int(options[command.row])
        wish, self._kept, self._chosen_s = int(options[0]), aims[[options[0], driven]], now_s
        path, figures = measure_rollout(tracks[wish], *snapshot.position, STEPS // 3, _FAR_STEPS)
        length_m, far_m, first_m_s, fastest_m_s, farthest_m = figures.tolist()
        stays = self._stays = farthest_m < 0.02 or fastest_m_s <= STANDS_M_S  # it would be told to stand
        is_held = command.limit and math.hypot(*command.drive.velocity) < 0.3 * body.top_m_s
        self._delay = min(self._delay + 2, MOST_DELAY) if is_held else max(self._delay - 4, 0)
        steps = _DELAYED_STEPS[self._delay]
        waits = stays and not command.limit and course.waits_for is not None
        manoeuvre = Manoeuvre(
            command.drive,
            command.track,
            limit="stairs" if waits else command.limit,
            because_of=course.waits_for if waits else command.because_of,
            intention=None if stays else tracks[wish, steps, :2],
            claim=None if stays else self._claim(snapshot, path, length_m, far_m, first_m_s),
            path=course.path,
            left_m=max(length(course.path) - float(enough_m[0]) - THERE_M * bool(task.escorts), 0.0),
            costs={name: cost.item(wish) for name, cost in costs.items()},
        )
        rests = stays and manoeuvre.command.wheels is None and manoeuvre.track is None and not snapshot.hazards
        self._rest = (task, manoeuvre) if rests else None
        return manoeuvre

    def _find_goal(self, snapshot: Snapshot, task: RobotTask) -> tuple[Point, Floats]:
        """Where the robot is heading, and how far from there is near enough at each moment of progress, metres."""
        if (followed := _find_followed(snapshot, task)) is None:
            return task.goal, np.full(len(PROGRESS_MOMENTS), 0.5 * (self.body.clear_m - self.body.radius_m))
        path, gap_m = followed
        if math.dist(path[0], self._followed[0]) > STAYS_M:
            self._followed = (float(path[0, 0]), float(path[0, 1])), snapshot.time_s
        if snapshot.time_s > self._followed[1] + STAYS_S:
            return self._followed[0], np.full(len(PROGRESS_MOMENTS), gap_m + THERE_M)
        if self._flanks and task.behind == 1 and task.escorts in snapshot.forecasts and np.ptp(path[:, 0]) < APART_M:
            flank = find_flank(path, snapshot.position, snapshot.floor.routes.environment)
            path, gap_m = (path, gap_m) if flank is None else (flank, ESCORT_M)
        x, y = path[AIM_MOMENT].tolist()
        ahead_m = np.sign(PROGRESS_MOMENTS - AIM_MOMENT) * np.hypot(
            *(all_beside(path[PROGRESS_MOMENTS], (x, y)) - (x, y)).T
        )
        return (x, y), np.maximum(gap_m - ahead_m, 0.0)

    def _roll_out(self, snapshot: Snapshot, state: BodyState, course: Course) -> tuple[Floats, Floats, Floats, Floats]:
        body, kept = self.body, self._kept.copy()
        kept[:, 4] -= min(snapshot.time_s - self._chosen_s, 1.0)
        for aim in kept:
            if aim[4] <= 0.0:
                aim[:2], aim[4] = aim[2:4], 1.0
        draws = self._chance.random((TRIES[not snapshot.hazards], 8))
        dynamics, stairs = body.dynamics, snapshot.stairs
        if stairs is not None and stairs.is_on_flight and stairs.climb_m_s is not None:
            dynamics = (min(dynamics[0], stairs.climb_m_s), min(dynamics[1], stairs.climb_m_s), *dynamics[2:])
        aims = sample_aims(state, dynamics, kept, course.ways, draws)
        persons = np.array([one.likely for one in snapshot.forecasts.values()]).reshape(-1, STEPS, 7)
        room = body.wall_m - snapshot.slack_m, body.wall_m if snapshot.slack_m else 0.0, CRAWL_M_S
        return aims, *roll_out(state, dynamics, aims, course.route, course.clearances, room, persons)

    def _claim(self, snapshot: Snapshot, path: Floats, length_m: float, far_m: float, speed_m_s: float) -> Floats:
        """The first part of a wish: long enough to drive on until the next answer, and longer where that is free.

        The arguments after the snapshot are those that :func:`planning.steering.rollouts.measure_rollout` returns.
        """
        body, far = self.body, path[_FAR_STEPS].tolist()
        wanted_m = max(CLAIM_PERIODS * body.period_s * speed_m_s + body.stopping_m(speed_m_s), CLAIM_PITCH_M)
        wanted_m += body.keeps_s * speed_m_s
        wanted = (place for one in snapshot.teammates for place in one.intention.tolist())
        if far_m > wanted_m and all(math.dist(place, far) > 4.0 * body.ground_m for place in wanted):
            wanted_m = max(wanted_m, min(far_m, LONGEST_CLAIM_M))
        wanted_m = min(wanted_m, length_m)
        pieces = min(math.ceil(wanted_m / CLAIM_PITCH_M), 12)
        return walk_points(path, np.arange(pieces + 1, dtype=np.float64) * (wanted_m / max(pieces, 1)))


def _find_followed(snapshot: Snapshot, task: RobotTask) -> tuple[Floats, float] | None:
    """The positions (MOMENTS, 2) of whom an escort follows, and the gap that it wants, metres; None for any other."""
    if task.escorts and task.escorts in snapshot.forecasts and task.behind < LEADING:
        likely = snapshot.forecasts[task.escorts].likely
        return likely[STEPS_PER_MOMENT - 1 :: STEPS_PER_MOMENT, :2], ESCORT_M + FILE_M * task.behind
    for mate in snapshot.teammates if task.escorts else ():
        if mate.task is not None and (mate.task.escorts, mate.task.behind) == (task.escorts, task.behind - 1):
            return mate.intention, FILE_M
    return None


def _standing_bodies(snapshot: Snapshot, body: SteeredBody) -> Floats:
    """Discs (o, 5) around the teammates that stand, which the robot's centre has to stay out of."""
    discs = [
        (*one.intention[0], *one.intention[0], one.ground_m + body.ground_m) for one in snapshot.teammates if one.stands
    ]
    return np.array(discs) if discs else NO_CAPSULES
