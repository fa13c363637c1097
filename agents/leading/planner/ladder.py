"""What robots do when plans do not bring the base station back. It lies under every policy, and needs no radio model.

============  ===================================================================  ==================================
rung          what the robots do                                                   the next rung follows when
============  ===================================================================  ==================================
mending       they follow the mender (:mod:`agents.leading.planner.mender`)        nobody gets nearer to a post
returning     the one nearest to the base station returns to its last good place   it hears nothing there, or is late
going home    it goes on to the base station, and the others close up behind it    it hears nothing there either
base failed   they return to the person, and the policy plans again
============  ===================================================================  ==================================

A robot that is late on its way home is replaced by the next one. The ladder ends when the route has been good for some
seconds.

Robots begin with returning if they have driven out of a radio link, or are too slow to follow the person.
Robots without a path to the base station keep mending. Mending ends after 5 s without progress, or after 15 s with
links by sight and more than four robots. If a mending robot is held up for 3 s and no other replaces it, the person is
told to go back. An escort that the ladder does not need stays with the person.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from msgspec import structs

from agents.leading.planner.going_back import find_good_place, has_driven_out, send_back
from agents.leading.planner.mender import AT_BASE_M, Mending, doubt_closers, is_on_this_side, list_silent, mend
from agents.leading.planner.tasks import drive_m
from agents.policies.assignment import assign
from agents.policies.covering.memory import AT_GOAL_M
from agents.policies.request import PlanRequest, Rung
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import LISTENS_S, OUTAGE_S, STALLED_BY_SIGHT_S, STALLED_S, Mode, Transition
from protocol.messages import Gap, Point

FEW_ROBOTS: Final = 4
"""So small a team has no spare to wait for."""

MENDS_S: Final = 20.0
"""The mender's plan is given up after this time in any case, plus the time for a drive."""

MENDS_M: Final = 30.0
"""That drive is so long, at the slowest robot's speed."""

WINDING: Final = 2.0
"""A robot is late after this multiple of the time for its shortest path."""

SPARE_S: Final = 5.0
"""A robot gets so much more time than that."""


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
    """The mender's tasks. If it is off, the policy has the time of the first rung instead."""
    return mend(roadmap, request, robots) if roadmap.runs("mender") else None


def keep_rung(request: PlanRequest) -> Rung | None:
    """The rung of robots that hear the base station. One packet does not end the ladder, but a good route does."""
    rung = request.memory.rung
    if rung is None or request.time_s >= rung.until_s:
        return None
    # A ladder that began anew would send a robot that has nearly closed a gap back to where it had the dead relay.
    movers = [rung.robot] if rung.robot else [one.robot for one in request.in_mode(Mode.CLOSING_GAP)]
    return None if request.margins.steady.issuperset(movers) else rung


class _Ladder:
    def __init__(self, roadmap: Roadmap, request: PlanRequest, robots: Mapping[str, Point]) -> None:
        self._roadmap = roadmap
        self._request = request
        self._robots = robots
        self._team = roadmap.team
        is_patient = request.links.radio is None and len(self._team.robots) > FEW_ROBOTS
        self._now_s = request.time_s
        self._stalled_s = STALLED_BY_SIGHT_S if is_patient else STALLED_S

    def begin(self) -> Rung:
        """Robots that have driven out of a link return at once if a model has misled them, or if they are slow."""
        has_moved = has_driven_out(self._request, self._by_nearness()[0])
        if has_moved and (self._request.links.radio is not None or self._team.is_outpaced):
            return self._send_back()
        return Rung("mending", until_s=self._now_s + self._stalled_s)

    def step(self, rung: Rung, mending: Mending | None, heard_s: float) -> Rung:
        if rung.goal is None:
            return self._judge_mending(rung, mending, heard_s)
        if rung.robot not in self._robots:  # it has driven on beyond this part's hearing
            return Rung("mending", until_s=self._now_s + self._stalled_s)
        is_there = self._way_m(rung.robot, rung.goal) <= AT_GOAL_M
        if self._now_s < rung.until_s:
            return replace(rung, until_s=min(rung.until_s, self._now_s + LISTENS_S)) if is_there else rung
        if rung.name == "returning":  # if that was the first try, a relay may have died, which the mender knows to mend
            return (
                self._go_home(())
                if rung.is_second
                else Rung("mending", until_s=self._now_s + self._stalled_s, is_second=True)
            )
        return Rung("failed") if is_there else self._go_home((*rung.late, rung.robot))

    def _judge_mending(self, rung: Rung, mending: Mending | None, heard_s: float) -> Rung:
        posts = () if mending is None else [one for one in mending.tasks if not one.escorts]
        left_m = sum(self._way_m(one.robot, one.goal) for one in posts if one.robot in self._robots)
        others_come = mending is not None and mending.gap.is_assumed and bool(mending.gap.closes_in_s)
        others_come &= self._request.links.radio is None  # by radio, only the model says that their link will hold
        if others_come or abs(left_m - rung.left_m) > AT_GOAL_M:
            rung = replace(rung, left_m=left_m, until_s=self._now_s + self._stalled_s)
        last_s = heard_s + MENDS_S + MENDS_M / self._team.least_robot_speed_m_s
        homes_m = {name: self._way_m(name, self._team.base_position) for name in self._robots}
        is_detour = self._request.links.radio is not None and left_m > sum(homes_m.values())
        if (self._now_s < min(rung.until_s, last_s) and not is_detour) or min(homes_m.values()) == math.inf:
            return rung
        return self._go_home(()) if rung.is_second else replace(self._send_back(), is_second=True)

    def _send_back(self) -> Rung:
        robot = self._by_nearness()[0]
        goal = find_good_place(self._roadmap, self._request, robot)
        return Rung("returning", robot, goal, self._deadline_s(robot, goal))

    def _go_home(self, late: tuple[str, ...]) -> Rung:
        base = self._team.base_position
        for robot in sorted(self._robots, key=lambda name: self._way_m(name, base)):
            if robot not in late and self._way_m(robot, base) < math.inf:
                x, y = self._roadmap.fleet[robot].graph.geodesics.nearest(base).tolist()
                return Rung("going_home", robot, (x, y), self._deadline_s(robot, base), late=late)
        return Rung("failed")

    def lead_back(self, rung: Rung, mending: Mending | None) -> Mending:
        """An escort stays with its person. The others take their last good places, or that of the robot before."""
        assert rung.goal is not None
        given = {one.robot: one for one in (self._request.assignments if mending is None else mending.tasks)}
        if rung.name == "going_home":
            first = assign(rung.robot, Transition.RETURN_FAILED, rung.goal, insists=True)
        else:
            first = send_back(rung.robot, Transition.MENDING_STALLED, rung.goal, rung.robot)
        # Its links by the model have failed. To keep them, it would stop where it last sees the person, as in a door.
        tasks = [structs.replace(first, ignores_links=True)]
        ahead = rung.robot
        names = self._by_nearness()
        for name in (one for one in names if one != rung.robot):
            if name in given and (given[name].escorts or name in self._request.homeward):
                tasks.append(given[name])
                continue
            place = self._request.margins.good_places.get(ahead if rung.name == "going_home" else name)
            if names.index(name) < names.index(rung.robot):  # it has come back into hearing, and is in front already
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
        """The robots in the order of their chain, which no dead robot in a passage changes."""
        fleet = self._roadmap.fleet
        base = self._team.base_position
        return sorted(self._robots, key=lambda name: drive_m(fleet[name], self._robots[name], base, ()))

    def _way_m(self, robot: str, goal: Point) -> float:
        return drive_m(self._roadmap.fleet[robot], self._robots[robot], goal, self._request.blocked)

    def _deadline_s(self, robot: str, goal: Point) -> float:
        drive_s = self._way_m(robot, goal) / self._team.speed_of(robot)
        return self._now_s + (WINDING * drive_s + SPARE_S if drive_s < math.inf else 0.0)
