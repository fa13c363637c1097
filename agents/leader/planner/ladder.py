"""Leads robots that have lost the base station back to it, in escalating steps: the *rungs* of the ladder.

:mod:`agents.policies.team_state` has the rungs and their order. This module keeps their deadlines, says whether a rung
has failed, and gives the tasks. The ladder works with every policy, and needs no radio model. A robot's *last good
position* is where it last had a good radio route to the base station. *Home* is the base station.

Mending fails when no robot gets nearer to its post, unless no robot has a path home. If a mending robot is held up for
3 s and no other robot replaces it, the person is told to go back. Returning and going home fail when the robot is late,
or hears nothing at its goal. A robot that is late on its way home is replaced by the next robot.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from msgspec import structs

from agents.leader.covering.memory import AT_GOAL_M
from agents.leader.planner.going_back import find_good_place, has_driven_out, send_back
from agents.leader.planner.mender import AT_BASE_M, Mending, doubt_closers, is_on_this_side, list_silent
from agents.leader.planner.tasks import drive_m
from agents.policies.assignment import assign
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import LISTENS_S, OUTAGE_S, STALLED_BY_SIGHT_S, STALLED_S, Mode, Transition
from agents.policies.team_state import DUTIES, RUNGS, Facts, Progress, TeamState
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

_MENDING_RUNGS: Final = (TeamState.MENDING_FIRST, TeamState.MENDING_SECOND)
_RETURNING_RUNGS: Final = (TeamState.RETURNING_FIRST, TeamState.RETURNING_SECOND)


class Ladder:
    """The ladder for one plan request. ``robots`` has the positions of the robots that planners may place."""

    def __init__(self, roadmap: Roadmap, request: PlanRequest, robots: Mapping[str, Point]) -> None:
        self._roadmap = roadmap
        self._request = request
        self._robots = {name: at for name, at in robots.items() if name not in request.unheard}
        self._team = roadmap.team
        self._now_s = request.time_s
        self._before = request.memory.progress.state
        is_patient = request.links.radio is None and len(self._team.robots) > FEW_ROBOTS
        self._stalled_s = STALLED_BY_SIGHT_S if is_patient else STALLED_S

        base = request.unheard.get(self._team.base)
        self._is_cut_off = base is not None and bool(self._robots) and roadmap.runs("ladder")
        self._is_base_silent = base is not None and any(
            math.dist(at, base.position) < AT_BASE_M for at in base.missed_from
        )
        self.has_given_up = self._is_cut_off and (self._is_base_silent or self._before is TeamState.WITHOUT_BASE)
        """Whether the base station counts as failed already, so that there is no gap to mend."""

    def move_deadline(self, rung: Progress, mending: Mending | None) -> Progress:
        """The rung with a later deadline if mending makes progress, or an earlier one if its robot has arrived."""
        if not self._is_cut_off:
            return rung
        if self._has_arrived(rung):
            return replace(rung, until_s=min(rung.until_s, self._now_s + LISTENS_S))

        left_m = self._measure_left_m(mending)
        others_come = mending is not None and mending.gap.is_assumed and bool(mending.gap.closes_in_s)
        others_come &= self._request.links.radio is None  # by radio, the other side's link is only a prediction
        if rung.state in _MENDING_RUNGS and (others_come or abs(left_m - rung.left_m) > AT_GOAL_M):
            return replace(rung, left_m=left_m, until_s=self._now_s + self._stalled_s)
        return rung

    def judge(self, rung: Progress, mending: Mending | None) -> Facts:
        """The facts about the base station and the rung."""
        request = self._request
        if self._team.base not in request.unheard:
            movers = [rung.robot] if rung.robot else [one.robot for one in request.in_mode(Mode.CLOSING_GAP)]
            return Facts(is_route_weak=self._now_s < rung.until_s and not request.margins.steady.issuperset(movers))
        if not self._is_cut_off:
            return Facts()

        may_return_first = rung.state in DUTIES and (request.links.radio is not None or self._team.is_outpaced)
        is_mending = rung.state in _MENDING_RUNGS
        is_home = rung.state is TeamState.GOING_HOME and self._has_arrived(rung)
        return Facts(
            is_cut_off=True,
            is_base_silent=self._is_base_silent,
            has_driven_out=may_return_first and has_driven_out(request, self._by_nearness()[0]),
            is_robot_gone=bool(rung.robot) and rung.robot not in self._robots,
            has_rung_failed=self._has_stalled(rung, mending) if is_mending else self._now_s >= rung.until_s,
            can_go_home=not is_home and bool(self._list_able(_list_late(rung))),
        )

    def enter(self, state: TeamState, before: Progress) -> Progress:
        """A state that begins now. A rung gets its deadline, and the robot that drives back."""
        if state in _MENDING_RUNGS:
            return Progress(state, until_s=self._now_s + self._stalled_s)

        if state in _RETURNING_RUNGS:
            robot = self._by_nearness()[0]
            goal = find_good_place(self._roadmap, self._request, robot, has_mended=self._before in RUNGS)
            return Progress(state, robot, goal, self._deadline_s(robot, goal))

        if state is TeamState.GOING_HOME:
            home = self._team.base_position
            late = _list_late(before)
            robot = self._list_able(late)[0]
            x, y = self._roadmap.fleet[robot].graph.geodesics.nearest(home).tolist()
            return Progress(state, robot, (x, y), self._deadline_s(robot, home), late=late)
        return Progress(state)

    def lead(self, rung: Progress, mending: Mending | None) -> Mending | None:
        """The tasks on a rung; None if the robots are left to the other planners."""
        if self.has_given_up:
            return self._do_without_base()
        return self._lead_back(rung, mending) if self._is_cut_off and rung.robot else None

    def _lead_back(self, rung: Progress, mending: Mending | None) -> Mending:
        """The tasks while one robot returns or goes home.

        An escort stays with its person. The other robots drive to their own last good positions. On the rung "going
        home", each drives to the last good position of the robot ahead of it.
        """
        assert rung.goal is not None
        given = {one.robot: one for one in (self._request.assignments if mending is None else mending.tasks)}
        goes_home = rung.state is TeamState.GOING_HOME
        if goes_home:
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
            place = self._request.margins.good_places.get(ahead if goes_home else name)
            if names.index(name) < names.index(rung.robot):  # this robot is heard again, and is ahead already
                place = None
            tasks.append(assign(name, Transition.TEAMMATE_RETURNS, place or self._robots[name]))
            ahead = name

        left_m = self._way_m(rung.robot, rung.goal)
        left_s = left_m / self._team.speed_of(rung.robot)
        closers = (rung.robot,) if left_m > AT_GOAL_M else ()
        is_hopeful = not goes_home and left_s < math.inf
        gap = structs.replace(
            Gap(position=self._team.base_position) if mending is None else mending.gap,
            closers=closers,
            closes_in_s=round(left_s, 1) if is_hopeful else None,
            is_assumed=False,
        )
        return Mending(tuple(tasks), doubt_closers(gap, self._request), {})

    def _do_without_base(self) -> Mending | None:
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

    def _has_arrived(self, rung: Progress) -> bool:
        """Whether the robot that drives back is at its goal."""
        return rung.goal is not None and rung.robot in self._robots and self._way_m(rung.robot, rung.goal) <= AT_GOAL_M

    def _has_stalled(self, rung: Progress, mending: Mending | None) -> bool:
        """Whether mending makes no progress or takes too long. Robots without a path home keep mending."""
        team = self._team
        last_s = (
            self._request.unheard[team.base].heard_s + MENDING_LIMIT_S + MENDING_LIMIT_M / team.least_robot_speed_m_s
        )
        homes_m = [self._way_m(name, team.base_position) for name in self._robots]
        is_detour = self._request.links.radio is not None and self._measure_left_m(mending) > sum(homes_m)
        return (self._now_s >= min(rung.until_s, last_s) or is_detour) and min(homes_m) < math.inf

    def _measure_left_m(self, mending: Mending | None) -> float:
        """The distance that the robots have yet to drive to the mender's goals."""
        tasks = () if mending is None else mending.tasks
        return sum(self._way_m(one.robot, one.goal) for one in tasks if not one.escorts and one.robot in self._robots)

    def _list_able(self, late: tuple[str, ...]) -> list[str]:
        """The robots that have a path home and are not ``late``, the nearest first."""
        homes_m = {name: self._way_m(name, self._team.base_position) for name in self._robots if name not in late}
        return sorted((name for name in homes_m if homes_m[name] < math.inf), key=homes_m.__getitem__)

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


def _list_late(rung: Progress) -> tuple[str, ...]:
    """The robots that have not reached home in time, if this rung fails."""
    return (*rung.late, rung.robot) if rung.state is TeamState.GOING_HOME else ()
