"""Gathers what a peer believes about floor, links, person and robots into the values of a plan request."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Protocol

from agents.mission import Mission
from agents.mission_links import planned_links
from agents.policies.onset import Onset
from agents.policies.request import PlanRequest
from agents.records import LogLine
from agents.role import Effect, Record
from agents.team.link_watch import LinkWatch
from agents.tracking.crew_tracker import CrewTracker
from agents.tracking.target import Glance, Target
from agents.wording import describe_place
from planning.links.link_model import LinkModel
from planning.world.world import World
from protocol.messages import Instruction, Point


class Tracker(Protocol):
    """Follows the person (:mod:`agents.tracking.tracker`)."""

    def goal(self) -> object:
        """A value that changes when the person announces another goal."""

    def glance(self, now_s: float) -> Glance | None:
        """Roughly where the person is; None if nobody knows."""

    def target(self, now_s: float) -> Target | None:
        """The person now; None if there is nothing to plan for yet."""


class RequestMaker:
    """Builds the plan request from what this peer believes.

    It outlasts the terms of a leader.

    Args:
        mission: the robots and their radios.
        world: the floor as the team believes it to be.
        tracker: follows the person, or the crew.
        link_watch: knows which links and routers were measured to carry nothing.
    """

    def __init__(self, mission: Mission, world: World, tracker: Tracker | CrewTracker, link_watch: LinkWatch) -> None:
        self.tracker = tracker
        self.world = world
        """The floor as the team believes it to be."""
        self._margin_m, self._link_watch = mission.margin_m, link_watch
        self._robots = {robot.name: mission.for_robot(robot.name).robot_traits for robot in mission.robots}
        self._links = planned_links(mission, world.sight(mission.margin_m))
        self._explained = self._links

    def use_map(self, world: World) -> None:
        """Make the next requests for another revision of the map."""
        self.world, self._links = world, replace(self._links, sight=world.sight(self._margin_m))

    def targets(self, instructions: Sequence[Instruction], now_s: float) -> tuple[Target, ...]:
        """The persons of whom anything is known, by their priority under these instructions."""
        if isinstance(self.tracker, CrewTracker):
            return self.tracker.targets(instructions, now_s)
        return () if (target := self.tracker.target(now_s)) is None else (target,)

    def departed(self, now_s: float) -> list[str]:
        """The persons of a crew who have just left the building."""
        return self.tracker.attendance.departed(now_s) if isinstance(self.tracker, CrewTracker) else []

    def make(
        self, targets: tuple[Target, ...], onset: Onset, routers: Mapping[str, Point], now_s: float
    ) -> PlanRequest:
        """A request for a team without a history. ``routers`` are those on the map and the nodes left behind."""
        self._links = self._link_watch.measure(self._links, routers, now_s)
        return PlanRequest(
            world=self.world, links=self._links, targets=targets, robots=self._robots, onset=onset, time_s=now_s
        )

    def explain(self, links: LinkModel) -> Iterator[Effect]:
        """Log what the next plan does without, and the one before did not: nobody else says why a chain moves."""
        before, self._explained = self._explained, links
        for router in sorted(links.silent_routers - before.silent_routers):
            yield _warning(f"no messages arrive via {router}: plans avoid it where possible")
        for one, other in links.dead:
            if (one, other) not in before.dead:
                places = f"{describe_place(one)} and {describe_place(other)}"
                yield _warning(
                    f"no radio contact between {places} despite line of sight: plans avoid this link where possible"
                )


def _warning(text: str) -> Effect:
    return Record(LogLine(level="warning", text=text))
