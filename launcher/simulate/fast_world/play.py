"""Plays a mission of the fast world, in which the scenario's policy steers alone."""

from __future__ import annotations

from contextlib import suppress
from copy import copy
from dataclasses import fields
from typing import Any, NamedTuple

import numpy as np

from agents.core.mission_seed import seeded
from agents.core.user_tracebacks import FailedPolicy, PolicyEnded
from agents.policies.checked_posts import UnfitPosts, sketch_plan
from agents.policies.policy import build_policy
from agents.policies.request import PlanRequest
from agents.policies.situation import NoRequest
from launcher.describe.scenario_file.drivers import blaming_policy
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.fast_world.mission import FastMission, FastWorld, NoForecast
from planning.arrays import Bools, Floats
from planning.environment.certain_sight import pulled_inside
from protocol.messages import Plan, Point


class PlayedMission(NamedTuple):
    """The course of a mission at t moments: at the start, and after each step."""

    times_s: Floats
    """(t,): the mission times."""
    members: Floats
    """(t, n, 2): as :attr:`FastMission.members`."""
    has_contact: Bools
    """(t,): whether links joined the person to the base station."""
    is_seen: Bools
    """(t,): whether any member of the team saw the person."""
    driven_m: float
    walked_m: float
    failures: tuple[str, ...]
    """The message of the first plan that failed; empty if no plan failed."""


def play(world: FastWorld, seed: int, duration_s: float, start: Point | None = None) -> PlayedMission:
    """Run a mission under the scenario's policy. After a plan that fails, the robots keep their goals.

    Raises:
        ScenarioFault: the policy needs what the fast world lacks. Or its first plan raises an exception or is unfit,
            also with the scenario's own seed.
    """
    with seeded(seed):
        mission = FastMission(world, seed, start)
        leader = _Leader(world)
        moments = [(0.0, mission.members.copy(), mission.has_contact, mission.is_seen)]
        while mission.time_s < duration_s - 1e-9:
            mission.step(leader.plan(mission))
            moments.append((mission.time_s, mission.members.copy(), mission.has_contact, mission.is_seen))

    times_s, members, has_contact, is_seen = map(np.array, zip(*moments, strict=True))
    return PlayedMission(
        times_s=times_s,
        members=members,
        has_contact=has_contact,
        is_seen=is_seen,
        driven_m=mission.driven_m,
        walked_m=mission.walker.walked_m,
        failures=tuple(leader.failures[:1]),
    )


class _Leader:
    """Asks the policy of one mission, and remembers its last plan."""

    def __init__(self, world: FastWorld) -> None:
        mission = world.ready.mission
        assert mission.policy is not None, "the default policy needs the leader's request"
        self.failures: list[str] = []

        self._world = world
        self._choice = mission.policy
        self._policy = build_policy(mission.policy, copy(world.site))  # a policy may store values in its site
        self._plan: Plan | None = None
        self._notes: dict[Any, Any] = {}

    def plan(self, mission: FastMission) -> Floats:
        """The robots' goals (k, 2), metres, map frame."""
        world = self._world
        situation = mission.situate(self._plan, self._notes)
        try:
            self._plan = sketch_plan(self._policy, world.site, situation)
        except (FailedPolicy, UnfitPosts) as problem:
            self._fail(problem, mission.time_s)

        placements = () if self._plan is None else self._plan.placements
        goals = {**situation.robots, **{one.robot: one.position for one in placements}}
        return pulled_inside(world.site.geodesics.environment, [goals[name] for name in world.robots])

    def _fail(self, problem: Exception, time_s: float) -> None:
        """Note a failed plan, or raise ScenarioFault."""
        if needed := _name_need(problem.__cause__):
            raise ScenarioFault(
                f"the policy {self._choice.policy} needs {needed}, which the fast world lacks; use the whole simulation"
            ) from problem
        if time_s == 0.0 and not isinstance(problem, PolicyEnded):
            self._rehearse()
        self.failures.append(f"{time_s:.2f} s: {problem}")

    def _rehearse(self) -> None:
        """Raise ScenarioFault if the first plan fails with the scenario's own seed, as the whole simulation does."""
        world = self._world
        mission = world.ready.mission
        with seeded(mission.seed), blaming_policy(mission), suppress(PolicyEnded):
            policy = build_policy(self._choice, copy(world.site))
            sketch_plan(policy, world.site, FastMission(world, mission.seed).situate())


def _name_need(cause: BaseException | None) -> str:
    """Name the feature that a failed policy needs, and that the fast world lacks.

    Empty if the failure has another cause.
    """
    if isinstance(cause, NoForecast):
        return "the person's forecast ways"

    of_request = {*dir(PlanRequest), *(one.name for one in fields(PlanRequest))}
    reads_request = isinstance(cause, AttributeError) and cause.obj is None and cause.name in of_request
    return "the leader's request" if reads_request or isinstance(cause, NoRequest) else ""
