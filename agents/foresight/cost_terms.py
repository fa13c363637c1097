"""The list of all that the planner weighs. A new cost is a new :class:`~agents.foresight.cost_term.CostTerm` in it."""

from __future__ import annotations

from typing import Final

from agents.foresight.cost_term import CostTerm
from agents.foresight.driving_terms import Driving, GoalChange, NearObstacle, TakenGoal
from agents.foresight.homeward_term import WayHome
from agents.foresight.link_terms import BrokenLinks, LinkQuality, Rejoining
from agents.foresight.look_ahead import LookAhead
from agents.foresight.ranging_term import RangingPost
from agents.foresight.readiness_terms import ChainLateness, CornerLag, OffItinerary, SecondChain, SpareLateness
from agents.foresight.trunk import TrunkPost

COST_TERMS: Final[tuple[type[CostTerm], ...]] = (
    Driving,
    GoalChange,
    NearObstacle,
    ChainLateness,
    SpareLateness,
    CornerLag,
    OffItinerary,
    SecondChain,
    LookAhead,
    RangingPost,
    TrunkPost,
    WayHome,
    TakenGoal,
    LinkQuality,
    Rejoining,
    BrokenLinks,
)
