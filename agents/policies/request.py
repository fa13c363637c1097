"""The plan request: everything that can change during a mission, as one immutable value."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, TypeAlias

from agents.belief.links.link_belief import LinkBelief
from agents.belief.links.link_margins import Margins
from agents.belief.links.silences import Unheard
from agents.belief.tracking.constants import SEARCH
from agents.belief.tracking.search_map import SearchMap
from agents.belief.tracking.target import Target
from agents.core.briefing import RobotTraits
from agents.policies.assignment import Assignment, rebuild
from agents.policies.onset import Onset
from agents.policies.robot_modes import Mode
from agents.policies.team_state import Progress
from agents.policies.whereabouts import Aim
from planning.arrays import Floats
from planning.links.link_model import LinkModel
from planning.world.world import World
from protocol.messages import Capsule, Gap, Offer, Plan, Point, RobotTask

Closing: TypeAlias = Mapping[str, tuple[Mapping[str, Point], Point]]
"""Person → the robots' posts that close the gap in the person's chain, and the position that the chain then reaches
beyond the gap."""


@dataclass(frozen=True)
class DoorTimer:
    """When a shut door may be checked (:mod:`agents.leader.planner.door_check`)."""

    middle: Point
    """The middle of the door; metres, map frame."""
    due_s: float
    """The mission time from which a spare robot may be sent to the door."""
    checks: int = 0
    """How often a spare has been sent."""
    seen_s: float = math.inf
    """The mission time at which the door came into view of the spare that was sent last."""


@dataclass(frozen=True, eq=False)
class PlanMemory:
    """The state that one plan passes to the next. A new leader begins with an empty memory."""

    search_map: SearchMap | None = None
    """The entry of ``search_maps`` for a policy that plans for one person."""
    of_policy: object = None
    """What the policy returned last time, such as an itinerary."""
    notes: dict[Any, Any] = field(default_factory=dict)
    """The dictionary that a policy may write to (:attr:`agents.policies.situation.Situation.notes`)."""
    search_maps: Mapping[str, SearchMap] = field(default_factory=dict)
    """Person → where they can be although no radio ranges them. A person who is ranged, or announces a path, has no
    entry."""
    closing: Closing = field(default_factory=dict)
    """The chains with which the robots have begun to close a gap."""
    progress: Progress = field(default_factory=Progress)
    """The state of the partition."""
    contact_s: Mapping[str, float] = field(default_factory=dict)
    """Person → the last mission time at which a measured radio route led to them."""
    of_posts: object = None
    """The memory of the last plan in which all robots took posts, and none followed the person
    (:mod:`agents.leader.covering.memory`)."""
    doors: tuple[DoorTimer, ...] = ()
    """The timer of each shut door."""

    @property
    def on_another_map(self) -> PlanMemory:
        """The memory after a revision of the map. It lacks the policy's state, which refers to the old map's tables."""
        return replace(self, of_policy=None, notes={})


@dataclass(frozen=True, eq=False)
class Bids:
    """The outcome of an auction."""

    aims: tuple[Aim, ...]
    """The *aims* that were auctioned: groups of positions that the last relay should see. The offers refer to these
    positions, in this order."""
    offers: Mapping[str, Sequence[Offer]]
    """Bidder → its offers."""


@dataclass(frozen=True, eq=False, kw_only=True)
class PlanRequest:
    """What the leader knows when it asks for a plan. Positions are metres in the map frame."""

    world: World
    """The team's current map, with its revision."""
    links: LinkModel
    """Which positions are linked on the team's map, given the current routers and the measured links."""
    targets: tuple[Target, ...]
    """What the chain has to reach, by falling priority: each person who is in the building."""
    robots: Mapping[str, RobotTraits]
    """The traits of each robot on the roster."""
    onset: Onset
    """The start state: where the available robots will be when they get their tasks. If the team drives in *stages*
    (sections of a joint motion), it is where the next motion can begin."""
    time_s: float = 0.0
    """Mission time of the request."""
    lead_s: float = 0.0
    """Time from the request until a new motion in stages begins; 0 if robots steer themselves."""
    previous: Plan | None = None
    """The leader's current plan; None before the first."""
    heading: Mapping[str, Point] = field(default_factory=dict)
    """The goals of the current motion in stages. Empty if that motion ends before its goals, or if the robots follow
    :attr:`tasks` instead."""
    lost: Mapping[str, Floats] = field(default_factory=dict)
    """For each robot that is lost or excluded from planning: its possible positions, (m, 2) float."""
    sent: Mapping[str, Point] = field(default_factory=dict)
    """Robot that an operator has sent somewhere → its goal. The chain is planned without these robots."""
    homeward: Mapping[str, Point] = field(default_factory=dict)
    """Robot whose battery is low → its charging position. These robots have to be replaced, so no chain should rely on
    them."""
    recalled: frozenset[str] = frozenset()
    """The robots in :attr:`sent` that must go home at once to charge. No operator has sent them."""
    tree_rests: bool = False
    """Whether the tree of links has just changed. The tree is then kept, unless it gives no chain. This applies only to
    a team that drives in stages."""
    bids: Bids | None = None
    """The offers of the auction that preceded this request; None if there was no auction."""
    memory: PlanMemory = field(default_factory=PlanMemory)
    tasks: tuple[RobotTask, ...] = ()
    """The tasks that the robots follow at present; empty if they drive in stages."""
    unheard: Mapping[str, Unheard] = field(default_factory=dict)
    """The members (robots or base station) that the leader does not hear; empty if the robots drive in stages."""
    gap: Gap | None = None
    """The gap in the chain that the present tasks are to close."""
    held_up: frozenset[str] = frozenset()
    """The robots that have lately made no progress towards a gap."""
    blocked: tuple[Capsule, ...] = ()
    """The areas that are reserved for robots that are silent, lost or stuck. No other robot drives through them."""
    margins: Margins = field(default_factory=Margins)
    """The measured margins of the links; empty if the robots drive in stages."""

    @cached_property
    def belief(self) -> LinkBelief:
        """The expected margin between any two positions, from the link model and the measurements."""
        return LinkBelief(self.links, self.world.likely, self.margins)

    @cached_property
    def assignments(self) -> tuple[Assignment, ...]:
        """:attr:`tasks`, each with the time since which its robot is in its mode."""
        return tuple(rebuild(one, self.time_s) for one in self.tasks)

    def in_mode(self, mode: Mode) -> list[Assignment]:
        """The assignments of the robots that are in a mode."""
        return [one for one in self.assignments if one.mode is mode]

    @property
    def target(self) -> Target:
        """The only target. Raises ValueError if there are several targets, or none."""
        if len(self.targets) != 1:
            raise ValueError(f"the plan request has {len(self.targets)} targets, but this policy plans for one person")
        return self.targets[0]

    def for_target(self, target: Target) -> PlanRequest:
        """The request as if this person were the only one; the request itself if that changes nothing."""
        previous = self.previous
        search_map = self.memory.search_maps.get(target.name)
        if self.targets == (target,) and search_map is None and (previous is None or not previous.branches):
            return self
        return replace(
            self,
            targets=(target,),
            previous=None if previous is None else previous.for_person(target.name),
            memory=replace(self.memory, search_map=search_map),
        )

    @property
    def lost_for_s(self) -> float:
        """Time since the team lost the person's position; 0 while the position is known."""
        search_map = self.memory.search_map
        return 0.0 if search_map is None else self.time_s - search_map.begun_s

    @property
    def has_contact(self) -> bool:
        """Whether a measured radio route has led to the only target within the last ``SEARCH.leave_s``."""
        return self.time_s < self.memory.contact_s.get(self.target.name, -math.inf) + SEARCH.leave_s
