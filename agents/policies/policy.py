"""The seam to a policy: it is told how a team stands, and answers where each robot should be.

Sightline does the rest. It makes a plan of the answer, finds motions to there, and has each robot certify its own
(:mod:`agents.driving.certificate_judge`). So no policy can make robots collide.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Protocol

from agents.planner.whereabouts import Whereabouts
from planning.arrays import Floats
from protocol.messages import Plan, Point

if TYPE_CHECKING:
    from agents.policies.site import Site


@dataclass(frozen=True, eq=False)
class Situation:
    """How the team stands. Places are metres in the frame of the map."""

    whereabouts: Whereabouts
    """All that is known of where the agent may be and go."""
    robots: Mapping[str, Point]
    """Where each robot will be when it can set out."""
    previous: Plan | None = None
    """The plan that stands; None before the first."""
    obstacles: Sequence[Point] = ()
    """Where robots may stand that take no part."""
    notes: dict[Any, Any] = field(default_factory=dict)
    """For the policy's own use: the same dictionary each time that this leader asks, and empty for another."""

    @property
    def agent(self) -> Point:
        """Where the agent is, or the middle of where it may be."""
        return self.whereabouts.center

    @property
    def way(self) -> Floats | None:
        """The way that the agent has announced, from where it is to its goal: (m, 2) float; None if it says nothing."""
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
    """Of others. Whoever is named nowhere stays where it was sent last. Spares that would stand in somebody get the
    nearest free place."""


class Policy(Protocol):
    """Decides where everybody should be. It is built once for a map, and asked twice a second, also for other missions.

    So it keeps nothing but what follows from its site; the rest belongs in :attr:`Situation.notes`.
    """

    def __init__(self, site: Site) -> None: ...

    def plan(self, situation: Situation) -> Posts:
        """Where the robots should be. What it raises is shown as a failed plan, and the last one stands."""
