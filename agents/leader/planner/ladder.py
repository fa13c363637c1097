"""Leads robots that have lost the base station back to it, in escalating steps: the *rungs* of the ladder.

:mod:`agents.policies.team_state` has the rungs and their order. This module keeps their deadlines, says whether a rung
has failed, and gives the goals. The ladder works with every policy, and needs no radio model. A robot's *last good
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

from agents.leader.drives.stop_graph import StopGraph
from agents.leader.drives.travel_time import AT_GOAL_M, drive_m
from agents.leader.planner.gap import AT_BASE_M, Goal, Mending, is_on_this_side, list_silent
from agents.leader.planner.going_back import find_good_place, has_driven_out
from agents.policies.robot_modes import LISTENS_S, OUTAGE_S, STALLED_BY_SIGHT_S, STALLED_S, Mode
from agents.policies.team_state import DUTIES, MENDING_RUNGS, RETURNING_RUNGS, RUNGS, Facts, Progress, TeamState
from protocol.messages import Gap, Point

FEW_ROBOTS: Final = 4
"""A team with at most this many robots has no spare robot that could still come and close the gap. So it gives up
mending early, even with links by sight."""

MENDING_LIMIT_S: Final = 20.0
"""Fixed part of the time limit for mending, counted from the last message of the base station."""

MENDING_LIMIT_M: Final = 30.0
"""The time limit for mending also includes the time in which the slowest robot drives this distance."""

NEARLY_MENDED_FACTOR: Final = 2.0
"""Factor on that time limit while the rest of the repair is a shorter drive than the way back, as round a ring."""

WINDING: Final = 2.0
"""Factor for detours. A returning robot is late after ``WINDING * travel time + SPARE_S``."""

SPARE_S: Final = 5.0
"""Extra time that a returning robot gets before it is late."""


class Ladder:
    """The ladder for one plan request. ``robots`` has the positions of the robots that planners may place."""

    def __init__(self, stops: StopGraph, robots: Mapping[str, Point]) -> None:
        roadmap = stops.roadmap
        request = stops.request
        self._stops = stops
        self._roadmap = roadmap
        self._request = request
        self._robots = {name: at for name, at in robots.items() if name not in request.unheard}
        self._team = roadmap.team
        self._now_s = request.time_s
        is_patient = request.links.radio is None and len(self._team.robots) > FEW_ROBOTS
        self._stalled_s = STALLED_BY_SIGHT_S if is_patient else STALLED_S
        self._is_cut_off = self._team.base in request.unheard and bool(self._robots) and roadmap.runs("ladder")

    def move_deadline(self, rung: Progress, mending: Mending | None) -> Progress:
        """The rung with a later deadline if mending makes progress, or an earlier one if its robot has arrived."""
        if not self._is_cut_off:
            return rung
        if self._has_arrived(rung):
            return replace(rung, until_s=min(rung.until_s, self._now_s + LISTENS_S))

        left_m = self._measure_left_m(mending)
        others_come = mending is not None and mending.gap.is_assumed and bool(mending.gap.closes_in_s)
        others_come &= self._request.links.radio is None  # by radio, the other side's link is only a prediction
        if rung.state in MENDING_RUNGS and (others_come or abs(left_m - rung.left_m) > AT_GOAL_M):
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

        team = self._team
        base = request.unheard[team.base]
        may_return_first = rung.state in DUTIES and (request.links.radio is not None or team.is_outpaced)
        is_home = rung.state is TeamState.GOING_HOME and self._has_arrived(rung)
        has_person = any(is_on_this_side(one, request, team) for one in request.targets)

        # Robots without a path home keep mending.
        has_path_home = bool(self._list_able(()))
        is_hopeless = has_path_home and self._is_hopeless(rung, mending)
        has_failed = self._now_s >= rung.until_s
        if rung.state in MENDING_RUNGS:
            has_failed = is_hopeless or (has_failed and has_path_home)

        return Facts(
            is_cut_off=True,
            is_base_silent=any(math.dist(at, base.position) < AT_BASE_M for at in base.missed_from),
            has_driven_out=may_return_first and has_driven_out(request, self._by_nearness()[0]),
            is_mending_hopeless=is_hopeless,
            is_robot_gone=bool(rung.robot) and rung.robot not in self._robots,
            has_rung_failed=has_failed,
            can_go_home=not is_home and bool(self._list_able(_list_late(rung))),
            is_stranded=not (has_person or team.voters.is_majority(self._robots)),
        )

    def enter(self, state: TeamState, before: Progress) -> Progress:
        """A state that begins now. A rung gets its deadline, and the robot that drives back."""
        if state in MENDING_RUNGS:
            return Progress(state, until_s=self._now_s + self._stalled_s)

        if state in RETURNING_RUNGS:
            robot = self._by_nearness()[0]
            goal = find_good_place(self._roadmap, self._request, robot, has_mended=before.state in RUNGS)
            return Progress(state, robot, goal, self._deadline_s(robot, goal))

        if state is TeamState.GOING_HOME:
            home = self._team.base_position
            late = _list_late(before)
            robot = self._list_able(late)[0]
            x, y = self._roadmap.fleet[robot].graph.geodesics.nearest(home).tolist()
            return Progress(state, robot, (x, y), self._deadline_s(robot, home), late=late)
        return Progress(state)

    def lead(self, rung: Progress, mending: Mending | None) -> Mending:
        """The goals on a rung that is the ladder's to plan. ``mending`` has the mender's goals, if it has any.

        While one robot returns, the others drive to their own last good positions. While one goes home, each drives to
        the last good position of the robot ahead of it. A robot that the mender can spare may stay with its person.
        """
        if rung.goal is None:
            return self._do_without_base()

        request = self._request
        goes_home = rung.state is TeamState.GOING_HOME
        goals = {rung.robot: Goal(rung.goal, Mode.SEEKING_BASE if goes_home else Mode.RETURNING, insists=True)}

        ahead = rung.robot
        names = self._by_nearness()
        for name in (one for one in names if one != rung.robot):
            if name in request.homeward:
                goals[name] = Goal(request.homeward[name], Mode.CHARGING)
                continue
            place = request.margins.good_places.get(ahead if goes_home else name)
            if names.index(name) < names.index(rung.robot):  # this robot is heard again, and is ahead already
                place = None
            is_spare = mending is None or mending.goals[name].is_spare
            goals[name] = Goal(place or self._robots[name], Mode.CLOSING_UP, is_spare=is_spare)
            ahead = name

        left_s = self._stops.drive_s(rung.robot, rung.goal)
        gap = structs.replace(
            Gap(position=self._team.base_position) if mending is None else mending.gap,
            closers=() if self._has_arrived(rung) else (rung.robot,),
            closes_in_s=round(left_s, 1) if not goes_home and left_s < math.inf else None,
            is_assumed=False,
        )
        return Mending(goals, gap, {})

    def _do_without_base(self) -> Mending:
        """The goals when the base station has failed: the robots stand, and return to their starts after a while."""
        request = self._request
        team = self._team
        is_over = self._now_s > max(one.heard_s for one in request.unheard.values()) + OUTAGE_S
        goals = {
            name: Goal(request.homeward.get(name, team.starts[name] if is_over else at), Mode.WITHOUT_BASE, is_over)
            for name, at in self._robots.items()
        }
        return Mending(goals, Gap(position=team.base_position, silent=list_silent(request, team)), {})

    def _has_arrived(self, rung: Progress) -> bool:
        """Whether the robot that drives back is at its goal."""
        if rung.goal is None or rung.robot not in self._robots:
            return False
        return self._stops.drive_m(rung.robot, rung.goal) <= AT_GOAL_M

    def _is_hopeless(self, rung: Progress, mending: Mending | None) -> bool:
        """Whether mending has taken too long, or by radio is a longer drive than going home."""
        team = self._team
        limit_s = MENDING_LIMIT_S + MENDING_LIMIT_M / team.least_robot_speed_m_s
        left_m = self._measure_left_m(mending)
        if rung.state in MENDING_RUNGS and 0.0 < left_m < self._measure_back_m():
            limit_s *= NEARLY_MENDED_FACTOR

        homes_m = sum(self._stops.drive_m(name, team.base_position) for name in self._robots)
        is_detour = self._request.links.radio is not None and left_m > homes_m
        return is_detour or self._now_s >= self._request.unheard[team.base].heard_s + limit_s

    def _measure_left_m(self, mending: Mending | None) -> float:
        """The distance that the robots have yet to drive to the mender's goals."""
        goals = {} if mending is None else mending.goals
        return sum(self._stops.drive_m(name, one.position) for name, one in goals.items() if not one.is_spare)

    def _measure_back_m(self) -> float:
        """The distance that the robots would have to drive back to their last good positions."""
        places = self._request.margins.good_places
        return sum(self._stops.drive_m(name, places[name]) for name in self._robots if name in places)

    def _list_able(self, late: tuple[str, ...]) -> list[str]:
        """The robots that have a path home and are not ``late``, the nearest first."""
        base = self._team.base_position
        homes_m = {name: self._stops.drive_m(name, base) for name in self._robots if name not in late}
        return sorted((name for name in homes_m if homes_m[name] < math.inf), key=homes_m.__getitem__)

    def _by_nearness(self) -> list[str]:
        """The robots in the order of their chain: by their paths to the base station, ignoring blocked areas."""
        fleet = self._roadmap.fleet
        base = self._team.base_position
        return sorted(self._robots, key=lambda name: drive_m(fleet[name], self._robots[name], base, ()))

    def _deadline_s(self, robot: str, goal: Point) -> float:
        """The time at which a robot that sets off for a goal now is late."""
        drive_s = self._stops.drive_s(robot, goal)
        return self._now_s + (WINDING * drive_s + SPARE_S if drive_s < math.inf else 0.0)


def _list_late(rung: Progress) -> tuple[str, ...]:
    """The robots that have not reached home in time, if this rung fails."""
    return (*rung.late, rung.robot) if rung.state is TeamState.GOING_HOME else ()
