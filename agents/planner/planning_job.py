"""The question that a leader asks its planning job, and the answer."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

from agents.driving.movement_authority import Onset
from agents.planner.auction_lot import Bids
from agents.planner.search_map import SearchMap
from agents.sensing.course import Course
from agents.sensing.latest_ranges import LatestRanges
from agents.sensing.target_set import TargetSet
from planning.arrays import Floats
from protocol.messages import Plan, Point

if TYPE_CHECKING:
    from agents.anticipation.itinerary import Itinerary
    from agents.planner.motion_planner import PlannedMotion


@dataclass(frozen=True, eq=False)
class Question:
    """What the leader knows when it asks for a plan."""

    way: tuple[Point, ...]
    """The agent's announced way, from where it is; empty for an agent that announces nothing."""
    onset: Onset
    """Where the robots will be when a new motion can begin."""
    lead_s: float
    """How long it takes until then."""
    previous: Plan | None
    """The plan that stands; None before the first."""
    heading: Mapping[str, Point]
    """Goals of the motion under way; empty if there is none, or if it ends before them."""
    lost: Mapping[str, Floats] = field(default_factory=dict)
    """Robot that takes no part, as it is lost or set aside → places where it may be, (m, 2) float, metres."""
    in_way: Floats | None = None
    """Where nobody should drive or stand for the agent's sake, (m, 2) float, metres; None: nowhere."""
    target: TargetSet | None = None
    """The feasible set of an agent that announces nothing; None before the first range."""
    drift_m_s: Point = (0.0, 0.0)
    """Velocity of the middle of that set."""
    seen_by: frozenset[str] = frozenset()
    """Names of those that range the agent at present."""
    deaf: frozenset[str] = frozenset()
    """Names of those that may have no radio, so that their silence tells nothing."""
    sent: Mapping[str, Point] = field(default_factory=dict)
    """Robots that operators have sent somewhere, and where to; the chain does without them."""
    meets: bool = False
    """Whether the agent is expected at the end of ``way``, and is elsewhere: the chain ends before it."""
    routers: Mapping[str, Point] | None = None
    """All routers, by name; None: those on the map."""
    dead_links: tuple[tuple[Point, Point], ...] = ()
    """Ends of links that are in sight and carry nothing (:mod:`agents.team.link_watch`), metres."""
    silent_routers: frozenset[str] = frozenset()
    """Names of those that pass nothing on (:mod:`agents.team.router_watch`)."""
    asked_s: float = 0.0
    """Mission time of the question."""
    searched: SearchMap | None = None
    """What the answer before knew from silence."""
    heard: LatestRanges = field(default_factory=LatestRanges)
    """The ranges of the last moments."""
    places: Mapping[str, Point] = field(default_factory=dict)
    """Where base station and robots are now."""
    course: Course | None = None
    """What the answer before guessed of the agent's course."""
    itinerary: Itinerary | None = None
    """That of the answer before."""
    notes: dict[Any, Any] = field(default_factory=dict)
    """Of the mission's policy, which may write there; the same as long as one leader leads."""
    tree_rests: bool = False
    """Whether the tree has only just changed: then it stays unless it makes no chain."""
    bids: Bids | None = None
    """Offers of the auction just before; None without one."""

    def after(self, answer: Answer | None) -> Question:
        """The question with all that the answer before hands on, if there was one."""
        if answer is None:
            return self
        return replace(self, searched=answer.searched, course=answer.course, itinerary=answer.itinerary)

    @property
    def working_routers(self) -> Mapping[str, Point] | None:
        """The routers without the silent ones."""
        if self.routers is None or not self.silent_routers:
            return self.routers
        return {name: place for name, place in self.routers.items() if name not in self.silent_routers}


@dataclass(frozen=True, eq=False)
class Answer:
    """A plan and the motion that leads to it."""

    plan: Plan
    motion: PlannedMotion | None
    """None if the motion under way leads there already, or none was found."""
    failure: str = ""
    """Why no motion was found; empty if one was, or none is needed."""
    left_out: Mapping[str, Point] = field(default_factory=dict)
    """Robots that say that they are where no robot can be, and where that is."""
    hemmed_in: Mapping[str, Point] = field(default_factory=dict)
    """Robots left out since they touch somebody or a wall and have no room to come clear, and where they are."""
    searched: SearchMap | None = None
    """What the team knows from silence; None while the agent is ranged, or announces its way."""
    course: Course | None = None
    """A guess at the course of an agent that announces nothing."""
    itinerary: Itinerary | None = None
    """Where the robots mean to be while the agent walks its announced way."""
    hasty: bool = False
    """Whether the plan is for the next seconds only, and cannot wait for its tree to have rested."""
    in_sight_s: float = 0.0
    """How long after the onset the last relay, standing still, keeps seeing the agent wherever that goes; at most a
    minute."""
