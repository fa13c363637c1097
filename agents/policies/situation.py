"""The input of a policy (:class:`Situation`) and its result (:class:`Posts`)."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from agents.policies.request import PlanRequest
from agents.policies.whereabouts import Whereabouts
from planning.arrays import Floats
from planning.links.link_model import LinkModel
from planning.space import ONE_FLOOR, Location, Space
from protocol.messages import Plan, Point


class NoRequest(ValueError):
    """A policy needs the leader's request, and the situation has none."""


class _OnDemand:
    """A field of :class:`Situation` that holds whereabouts, or a function that computes them at the first read."""

    def __get__(self, situation: Situation | None, _: object = None) -> Whereabouts:
        if situation is None:
            raise AttributeError("whereabouts")  # tells the dataclass that the field has no default
        known: Whereabouts | Callable[[], Whereabouts] = vars(situation)["_whereabouts"]
        if callable(known):
            known = vars(situation)["_whereabouts"] = known()
        return known

    def __set__(self, situation: Situation, whereabouts: Whereabouts | Callable[[], Whereabouts]) -> None:
        vars(situation)["_whereabouts"] = whereabouts


@dataclass(frozen=True, eq=False)
class Situation:
    """The state of the team and the person, for which a policy plans.

    Positions are metres in the map's frame. The storeys of a building are laid out side by side along x, so compute
    distances with ``site.space``.
    """

    whereabouts: _OnDemand = _OnDemand()
    """All that is known of where the person may be and go."""
    robots: Mapping[str, Point]  # type: ignore[misc]  # the field before has no default, though it seems to
    """The position that each robot will have when it can start to follow the new plan."""
    previous: Plan | None = None
    """The leader's current plan; None before the first."""
    obstacles: Sequence[Point] = ()
    """The possible positions of robots that take no part in the plan."""
    notes: dict[Any, Any] = field(default_factory=dict)
    """The policy's own state. It is emptied for a new leader, and after each revision of the map."""
    request: PlanRequest | None = None
    """Everything that the leader knows. It is None in the fast world, and in a situation that you build yourself."""
    space: Space = ONE_FLOOR
    """Measures distances between these positions, and finds their storeys."""
    time_s: float = 0.0
    """The mission time."""
    range_age_s: float = 0.0
    """The time since the last range to the person; inf before the first. It is 0 while a person who announces their
    position is heard, and inf while they are not."""
    links: LinkModel | None = None
    """Tells which positions are linked, as the team believes. It is None only in a situation of your own making."""
    unheard: Collection[str] = ()
    """The robots that the leader does not hear. They get no new goals, and :attr:`robots` has their last positions."""

    @property
    def plan_request(self) -> PlanRequest:
        """The request, for policies that need it. Raises NoRequest in a situation without one."""
        if self.request is None:
            raise NoRequest("this policy needs the leader's request: give the situation one")
        return self.request

    @property
    def agent(self) -> Point:
        """The person's estimated position."""
        return self.whereabouts.center

    @property
    def agent_location(self) -> Location:
        """The person's storey, and their position in the frame that all storeys share."""
        return self.space.locate(self.agent)

    @property
    def robot_locations(self) -> dict[str, Location]:
        """Each robot's storey, and its position in the frame that all storeys share."""
        return {name: self.space.locate(position) for name, position in self.robots.items()}

    @property
    def way(self) -> Floats | None:
        """The path that the person has announced, from their position to their goal: (m, 2) float; None without one."""
        return self.whereabouts.ways[0] if self.whereabouts.announced else None

    @property
    def relays(self) -> dict[str, Point]:
        """The goal of each current relay, from the base station outward."""
        placements = () if self.previous is None else self.previous.relays
        return {relay.robot: relay.position for relay in placements if relay.robot in self.robots}


@dataclass(frozen=True, eq=False)
class Posts:
    """The result of a policy: the goals of the robots."""

    relays: Mapping[str, Point]
    """The goal of each relay, by name and from the base station outward. Each relay needs a link to the relay before
    it."""
    spares: Mapping[str, Point] = field(default_factory=dict)
    """The goals of other robots. A robot that is left out keeps its goal. A robot whose goal is occupied stops short of
    it, outside of narrow doors."""
    attended: Collection[str] = ()
    """The persons near whom the policy places robots itself. Sightline then sends no escort to follow these persons."""


@dataclass(frozen=True, eq=False, kw_only=True)
class PlannedPosts(Posts):
    """Goals together with their plan. A policy returns this class if it chooses the links and the reasons itself."""

    plan: Plan
    short_moves: bool = False
    """Whether the goals are only a few metres away, and the next plan will replace them. Then only speed counts."""
    costs: Mapping[str, Mapping[str, float]] = field(default_factory=dict)
    """Robot → name of each cost term → its cost of the chosen move. The recording shows them."""
    memory: object = None
    """Any state of the policy. The next request returns it as ``memory.of_policy``."""

    @classmethod
    def of(
        cls,
        plan: Plan,
        *,
        short_moves: bool = False,
        costs: Mapping[str, Mapping[str, float]] | None = None,
        memory: object = None,
        attended: Collection[str] = (),
    ) -> PlannedPosts:
        """The posts of a plan."""
        relays = {relay.robot: relay.position for relay in plan.relays}
        spares = {one.robot: one.position for one in plan.placements if one.spare}
        return cls(
            relays, spares, plan=plan, short_moves=short_moves, costs=costs or {}, memory=memory, attended=attended
        )
