"""Leads robots that have lost the base station back to it, in escalating steps: the *rungs* of the ladder.

The ladder works with every policy, and needs no radio model. A robot's *last good position* is where it last had a good
radio route to the base station. *Home* is the base station.

============  ===================================================================  ==================================
rung          what the robots do                                                   the next rung follows when
============  ===================================================================  ==================================
mending       they follow the mender (:mod:`agents.leader.planner.mender`)        no robot gets nearer to its post
returning     the robot nearest to home goes to its last good position             it hears nothing there, or is late
going home    that robot drives to the base station, and the others close up       it hears nothing there either
base failed   they return to the person, and the policy plans again
============  ===================================================================  ==================================

A robot that is late on its way home is replaced by the next robot. The ladder ends when the route has been good for
some seconds.

The first rung is usually mending. Robots that have driven out of a link begin with returning instead, in two cases: if
links are by radio, or if the robots are too slow to follow the person.

Robots without a path to the base station keep mending. For other robots, mending ends after 5 s without progress. This
time is 15 s if links are by sight and the team has more than four robots. If a mending robot is held up for 3 s and no
other robot replaces it, the person is told to go back. An escort that the ladder does not need stays with the person.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from msgspec import structs

from agents.leader.covering.memory import AT_GOAL_M
from agents.leader.planner.going_back import find_good_place, has_driven_out, send_back
from agents.leader.planner.mender import AT_BASE_M, Mending, doubt_closers, is_on_this_side, list_silent, mend
from agents.leader.planner.tasks import drive_m
from agents.policies.assignment import assign
from agents.policies.request import PlanRequest, Rung
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import LISTENS_S, OUTAGE_S, STALLED_BY_SIGHT_S, STALLED_S, Mode, Transition
from protocol.messages import Gap, Point

FEW_ROBOTS: Final = 4
"""A team with at most this many robots has no spare robot that could still come and close the gap. So it gives up
mending early, even with links by sight."""

MENDING_LIMIT_S: Final = 20.0
"""Fixed part of the time limit for mending, counted from the last message of the base station."""

MENDING_LIMIT_M: Final = 30.0
"""The time limit for mending also includes the time in which the slowest robot drives this distance."""

WINDING: Final = 2.0
"""Factor for detours. A returning robot is late after ``WINDING * time for its shortest path + SPARE_S``."""

SPARE_S: Final = 5.0
"""Extra time that a returning robot gets before it is late."""


def climb(roadmap: Roadmap, request: PlanRequest, robots: Mapping[str, Point]) -> tuple[Mending | None, Rung | None]:
    """The tasks of robots that do not hear the base station, or None if the policy is to plan; and the next rung."""
    heard = {name: at for name, at in robots.items() if name not in request.unheard}
    base = request.unheard[roadmap.team.base]
    rung = request.memory.rung
    if not heard:
        return _try_mending(roadmap, request, robots), None

    ladder = _Ladder(roadmap, request, heard)
    if any(math.dist(at, base.position) < AT_BASE_M for at in base.missed_from) or (rung and rung.name == "failed"):
        return ladder.do_without_base(), Rung("failed")

    mending = _try_mending(roadmap, request, robots)
    rung = ladder.step(rung or ladder.begin(), mending, base.heard_s)
    return (ladder.lead_back(rung, mending) if rung.robot else mending), rung


def _try_mending(roadmap: Roadmap, request: PlanRequest, robots: Mapping[str, Point]) -> Mending | None:
    """The mender's tasks; None if the mender is switched off, so that the policy plans during the first rung."""
    return mend(roadmap, request, robots) if roadmap.runs("mender") else None


def keep_rung(request: PlanRequest) -> Rung | None:
    """The rung to keep while the base station is heard. One packet does not end the ladder, but a good route does."""
    rung = request.memory.rung
    if rung is None or request.time_s >= rung.until_s:
        return None
    # A restarted ladder would send a robot that has nearly closed a gap back to where it last heard the dead relay.
    movers = [rung.robot] if rung.robot else [one.robot for one in request.in_mode(Mode.CLOSING_GAP)]
    return None if request.margins.steady.issuperset(movers) else rung


class _Ladder:
    """The ladder for one plan request. ``robots`` has the positions of the robots that are heard."""

    def __init__(self, roadmap: Roadmap, request: PlanRequest, robots: Mapping[str, Point]) -> None:
        self._roadmap = roadmap
        self._request = request
        self._robots = robots
        self._team = roadmap.team
        is_patient = request.links.radio is None and len(self._team.robots) > FEW_ROBOTS
        self._now_s = request.time_s
        self._stalled_s = STALLED_BY_SIGHT_S if is_patient else STALLED_S

    def begin(self) -> Rung:
        """The first rung. Robots that drove out of a link return at once if links are by radio or robots are slow."""
        has_moved = has_driven_out(self._request, self._by_nearness()[0])
        if has_moved and (self._request.links.radio is not None or self._team.is_outpaced):
            return self._send_back()
        return Rung("mending", until_s=self._now_s + self._stalled_s)

    def step(self, rung: Rung, mending: Mending | None, heard_s: float) -> Rung:
        """The rung that follows ``rung`` now. ``heard_s`` is when the base station was last heard."""
        if rung.goal is None:
            return self._judge_mending(rung, mending, heard_s)
        if rung.robot not in self._robots:  # the robot has driven out of this partition's reach
            return Rung("mending", until_s=self._now_s + self._stalled_s)

        is_there = self._way_m(rung.robot, rung.goal) <= AT_GOAL_M
        if self._now_s < rung.until_s:
            return replace(rung, until_s=min(rung.until_s, self._now_s + LISTENS_S)) if is_there else rung
        if rung.name == "returning":
            if rung.is_second:
                return self._go_home(())
            # Returning was tried first, and has failed. A relay may have died, which the mender can repair.
            return Rung("mending", until_s=self._now_s + self._stalled_s, is_second=True)
        return Rung("failed") if is_there else self._go_home((*rung.late, rung.robot))

    def _judge_mending(self, rung: Rung, mending: Mending | None, heard_s: float) -> Rung:
        """Stay on the rung "mending" while the robots make progress and time is left; otherwise go to the next rung."""
        posts = () if mending is None else [one for one in mending.tasks if not one.escorts]
        left_m = sum(self._way_m(one.robot, one.goal) for one in posts if one.robot in self._robots)
        others_come = mending is not None and mending.gap.is_assumed and bool(mending.gap.closes_in_s)
        others_come &= self._request.links.radio is None  # by radio, the other side's link is only a prediction
        if others_come or abs(left_m - rung.left_m) > AT_GOAL_M:
            rung = replace(rung, left_m=left_m, until_s=self._now_s + self._stalled_s)

        last_s = heard_s + MENDING_LIMIT_S + MENDING_LIMIT_M / self._team.least_robot_speed_m_s
        homes_m = {name: self._way_m(name, self._team.base_position) for name in self._robots}
        is_detour = self._request.links.radio is not None and left_m > sum(homes_m.values())
        if (self._now_s < min(rung.until_s, last_s) and not is_detour) or min(homes_m.values()) == math.inf:
            return rung
        return self._go_home(()) if rung.is_second else replace(self._send_back(), is_second=True)

    def _send_back(self) -> Rung:
        """The rung on which the robot nearest to the base station returns to its last good position."""
        robot = self._by_nearness()[0]
        goal = find_good_place(self._roadmap, self._request, robot)
        return Rung("returning", robot, goal, self._deadline_s(robot, goal))

    def _go_home(self, late: tuple[str, ...]) -> Rung:
        """The rung on which the nearest robot that is not ``late`` drives home; "failed" if no robot can."""
        base = self._team.base_position
        for robot in sorted(self._robots, key=lambda name: self._way_m(name, base)):
            if robot not in late and self._way_m(robot, base) < math.inf:
                x, y = self._roadmap.fleet[robot].graph.geodesics.nearest(base).tolist()
                return Rung("going_home", robot, (x, y), self._deadline_s(robot, base), late=late)
        return Rung("failed")

    def lead_back(self, rung: Rung, mending: Mending | None) -> Mending:
        """The tasks while one robot returns or goes home.

        An escort stays with its person. The other robots drive to their own last good positions. On the rung "going
        home", each drives to the last good position of the robot ahead of it.
        """
        assert rung.goal is not None
        given = {one.robot: one for one in (self._request.assignments if mending is None else mending.tasks)}
        if rung.name == "going_home":
            first = assign(rung.robot, Transition.RETURN_FAILED, rung.goal, insists=True)
        else:
            first = send_back(rung.robot, Transition.MENDING_STALLED, rung.goal, rung.robot)
        # Ignore the predicted links, which have failed. Otherwise the robot would stop where it last sees the person.
        tasks = [structs.replace(first, ignores_links=True)]

        ahead = rung.robot
        names = self._by_nearness()
        for name in (one for one in names if one != rung.robot):
            if name in given and (given[name].escorts or name in self._request.homeward):
                tasks.append(given[name])
                continue
            place = self._request.margins.good_places.get(ahead if rung.name == "going_home" else name)
            if names.index(name) < names.index(rung.robot):  # this robot is heard again, and is ahead already
                place = None
            tasks.append(assign(name, Transition.TEAMMATE_RETURNS, place or self._robots[name]))
            ahead = name

        left_m = self._way_m(rung.robot, rung.goal)
        left_s = left_m / self._team.speed_of(rung.robot)
        closers = (rung.robot,) if left_m > AT_GOAL_M else ()
        is_hopeful = rung.name == "returning" and left_s < math.inf
        gap = structs.replace(
            Gap(position=self._team.base_position) if mending is None else mending.gap,
            closers=closers,
            closes_in_s=round(left_s, 1) if is_hopeful else None,
            is_assumed=False,
        )
        return Mending(tuple(tasks), doubt_closers(gap, self._request), {})

    def do_without_base(self) -> Mending | None:
        """The tasks when the base station has failed; None if the policy is to plan.

        The policy plans for a majority, and for robots that have a person on their side. Other robots stand, and return
        to their start positions after ``OUTAGE_S``.
        """
        request = self._request
        team = self._team
        if team.voters.is_majority(self._robots) or any(is_on_this_side(one, request, team) for one in request.targets):
            return None
        is_over = self._now_s > max(one.heard_s for one in request.unheard.values()) + OUTAGE_S
        goals = {name: team.starts[name] if is_over else at for name, at in self._robots.items()}
        tasks = (
            assign(name, Transition.BASE_FAILED, request.homeward.get(name, goal), insists=is_over)
            for name, goal in goals.items()
        )
        return Mending(tuple(tasks), Gap(position=team.base_position, silent=list_silent(request, team)), {})

    def _by_nearness(self) -> list[str]:
        """The robots in the order of their chain: by their paths to the base station, ignoring blocked areas."""
        fleet = self._roadmap.fleet
        base = self._team.base_position
        return sorted(self._robots, key=lambda name: drive_m(fleet[name], self._robots[name], base, ()))

    def _way_m(self, robot: str, goal: Point) -> float:
        return drive_m(self._roadmap.fleet[robot], self._robots[robot], goal, self._request.blocked)

    def _deadline_s(self, robot: str, goal: Point) -> float:
        """The time at which a robot that sets off for a goal now is late."""
        drive_s = self._way_m(robot, goal) / self._team.speed_of(robot)
        return self._now_s + (WINDING * drive_s + SPARE_S if drive_s < math.inf else 0.0)
