"""The list of all that the planner weighs. A new cost is a new :class:`~agents.foresight.cost_term.CostTerm` in it."""

from __future__ import annotations

from typing import Final

from agents.foresight.cost_term import CostTerm
from agents.foresight.driving_terms import Crowding, Driving, GoalChange, NearObstacle, NearPerson, TakenGoal, Turning
from agents.foresight.homeward_term import WayHome
from agents.foresight.link_terms import BrokenLinks, LinkQuality, RangingGeometry, Rejoining
from agents.foresight.look_ahead import LookAhead
from agents.foresight.readiness_terms import ChainLateness, CornerLag, OffItinerary, SecondChain, SpareLateness
from agents.foresight.trunk import TrunkPost

COST_TERMS: Final[tuple[type[CostTerm], ...]] = (
    Driving,
    Turning,
    GoalChange,
    NearPerson,
    NearObstacle,
    ChainLateness,
    SpareLateness,
    CornerLag,
    OffItinerary,
    SecondChain,
    LookAhead,
    TrunkPost,
    WayHome,
    Crowding,
    TakenGoal,
    RangingGeometry,
    LinkQuality,
    Rejoining,
    BrokenLinks,
)

STAGED_TERMS: Final = frozenset({Turning, NearPerson, Crowding, RangingGeometry})
"""These count only for a team that drives in stages. Robots that steer themselves see to such matters."""
