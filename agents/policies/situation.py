"""What a policy is told, and what it answers."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from agents.policies.request import PlanRequest
from agents.policies.whereabouts import Whereabouts
from planning.arrays import Floats
from planning.space import ONE_FLOOR, Location, Space
from protocol.messages import Plan, Point


class _OnDemand:
    """A field of :class:`Situation` that takes whereabouts, or a function that is called when they are first read."""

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
    """How the team stands.

    Positions are metres in the map's frame. In a building they also hold their storey, and :attr:`space` tells where
    they truly are and how far they are apart.
    """

    whereabouts: _OnDemand = _OnDemand()
    """All that is known of where the person may be and go."""
    robots: Mapping[str, Point]  # type: ignore[misc]  # the field before has no default, though it seems to
    """Where each robot will be when it can set out."""
    previous: Plan | None = None
    """The plan that stands; None before the first."""
    obstacles: Sequence[Point] = ()
    """Where robots may stand that take no part."""
    notes: dict[Any, Any] = field(default_factory=dict)
    """For the policy's own use: the same dictionary each time that this leader asks, and empty for another."""
    request: PlanRequest | None = None
    """The leader's whole request, of which the fields above are a simpler view; None in a situation made by hand."""
    space: Space = ONE_FLOOR
    """Of all these positions."""

    @property
    def plan_request(self) -> PlanRequest:
        """The request, for policies that need it. Raises ValueError in a situation without one."""
        if self.request is None:
            raise ValueError("this policy needs the leader's request: give the situation one")
        return self.request

    @property
    def agent(self) -> Point:
        """Where the person is, or the middle of where they may be."""
        return self.whereabouts.center

    @property
    def agent_location(self) -> Location:
        """The storey and the true position of :attr:`agent`."""
        return self.space.locate(self.agent)

    @property
    def robot_locations(self) -> dict[str, Location]:
        """The storey and the true position of each of :attr:`robots`."""
        return {name: self.space.locate(position) for name, position in self.robots.items()}

    @property
    def way(self) -> Floats | None:
        """The path that the person has announced, from their position to their goal: (m, 2) float; None without one."""
        return self.whereabouts.ways[0] if self.whereabouts.announced else None

    @property
    def relays(self) -> dict[str, Point]:
        """Where the present relays were sent, from the base station outward."""
        placements = () if self.previous is None else self.previous.relays
        return {relay.robot: relay.position for relay in placements if relay.robot in self.robots}


@dataclass(frozen=True, eq=False)
class Posts:
    """Where the robots should be."""

    relays: Mapping[str, Point]
    """Name of a robot → its place, for the chain from the base station outward. Each must see the one before."""
    spares: Mapping[str, Point] = field(default_factory=dict)
    """The positions of other robots. A robot that is named nowhere stays where it was sent last. A spare whose position
    is occupied gets the nearest free one."""
    attended: Collection[str] = ()
    """The persons for whom the policy posts robots itself. They get no escorts."""


@dataclass(frozen=True, eq=False, kw_only=True)
class PlannedPosts(Posts):
    """Posts together with their plan, from a policy that names its links and reasons itself."""

    plan: Plan
    short_moves: bool = False
    """Whether the goals are a few metres away, and the next plan will replace them. Then all that counts is haste."""
    costs: Mapping[str, Mapping[str, float]] = field(default_factory=dict)
    """Robot → name of each cost term → its cost of the chosen move. The recording shows them."""
    memory: object = None
    """Comes back in the next request, as ``memory.of_policy``."""
    keeps_links: bool = False
    """Whether the policy keeps the links while the robots drive. They then do not weigh links themselves."""

    @classmethod
    def of(
        cls,
        plan: Plan,
        *,
        short_moves: bool = False,
        costs: Mapping[str, Mapping[str, float]] | None = None,
        memory: object = None,
        attended: Collection[str] = (),
        keeps_links: bool = False,
    ) -> PlannedPosts:
        """The posts of a plan."""
        relays = {relay.robot: relay.position for relay in plan.relays}
        spares = {one.robot: one.position for one in plan.placements if one.spare}
        return cls(
            relays,
            spares,
            plan=plan,
            short_moves=short_moves,
            costs=costs or {},
            memory=memory,
            attended=attended,
            keeps_links=keeps_links,
        )
