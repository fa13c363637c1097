"""Hands each plan request to the planner of its world and its robots, which is built when it is first needed."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Final

from agents.leading.planner.result import PlanResult
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from planning.world.world import World
from protocol.messages import Offer, Point

if TYPE_CHECKING:
    from agents.leading.planner.team_planner import TeamPlanner
    from agents.thesis.deployments.auction_lot import AuctionLot

KEPT: Final = 4
"""Planners for other worlds or robots that are kept."""


class Planners:
    """The planners of one mission. Building one takes long, so these methods run in jobs beside the control loop.

    Args:
        roadmap: of the world and the robots that the mission begins with.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self.roadmap = roadmap
        self._first: TeamPlanner | None = None
        self._other = lru_cache(KEPT)(
            lambda traits: _build(Roadmap(roadmap.mission.with_robots(traits), roadmap.world))
        )
        self._revised = lru_cache(KEPT)(lambda world: Planners(Roadmap(roadmap.mission, world)))

    def of(self, world: World) -> Planners:
        """The planners of the same team in a world, which may be another."""
        return self if world is self.roadmap.world else self._revised(world)

    def first(self) -> TeamPlanner:
        """The planner for the world and the robots that the mission begins with."""
        if self._first is None:
            self._first = _build(self.roadmap)
        return self._first

    def prepare(self) -> None:
        """Build or load all that planning needs."""
        self.first()

    def plan(self, request: PlanRequest) -> PlanResult:
        """Where every robot should stand, and how it gets there."""
        return self._planner_of(request).plan(request)

    def auction_lot(self, request: PlanRequest) -> AuctionLot:
        """What to auction before the leader plans."""
        return self._planner_of(request).auction_lot(request)

    def bid(self, auction_lot: AuctionLot, bidder: str) -> tuple[Offer, ...]:
        """The offers of one bidder."""
        return self.first().bid(auction_lot, bidder)

    def object_to(self, place: Point, robot: str | None) -> str:
        """Why a robot cannot be sent to a position, or no robot if none is named; empty if it can."""
        return self.first().object_to(place, robot)

    def _planner_of(self, request: PlanRequest) -> TeamPlanner:
        planners, traits = self.of(request.world), request.least_able
        mission = self.roadmap.mission  # the first planner knows each robot of a mixed fleet
        return planners.first() if mission.fleet or traits == mission.robot_traits else planners._other(traits)


class PresentPlanners:
    """One voter's way to the planners of the map in force. The methods are those of :class:`Planners`.

    Args:
        planners: of the plan; to be replaced with each revision.
    """

    def __init__(self, planners: Planners) -> None:
        self.planners = self._first = planners

    def prepare(self) -> None:
        """Build or load all that planning needs."""
        self.planners.prepare()

    def plan(self, request: PlanRequest) -> PlanResult:
        """Plan in the world of the request."""
        return self._first.plan(request)

    def auction_lot(self, request: PlanRequest) -> AuctionLot:
        """What to auction in the world of the request."""
        return self._first.auction_lot(request)

    def bid(self, auction_lot: AuctionLot, bidder: str) -> tuple[Offer, ...]:
        """The offers of one bidder."""
        return self.planners.bid(auction_lot, bidder)

    def object_to(self, place: Point, robot: str | None) -> str:
        """Why a robot cannot be sent to a position, or no robot if none is named; empty if it can."""
        return self.planners.object_to(place, robot)


def _build(roadmap: Roadmap) -> TeamPlanner:
    from agents.leading.planner.team_planner import TeamPlanner  # a peer that only starts need not wait for the import

    return TeamPlanner(roadmap)
