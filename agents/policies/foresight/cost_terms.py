"""The list of all cost terms of the default policy. To add a cost, add a ``CostTerm`` to this list."""

from __future__ import annotations

from typing import Final

from agents.policies.foresight.cost_term import CostTerm
from agents.policies.foresight.driving_terms import Driving, GoalChange, NearObstacle, TakenGoal
from agents.policies.foresight.far_branch import FarBranch
from agents.policies.foresight.homeward_term import WayHome
from agents.policies.foresight.link_terms import BrokenLinks, LinkQuality, Rejoining
from agents.policies.foresight.look_ahead import LookAhead
from agents.policies.foresight.ranging_term import RangingPost
from agents.policies.foresight.readiness_terms import ChainLateness, CornerLag, OffItinerary, SecondChain, SpareLateness
from agents.policies.foresight.spread_term import RangingSpread
from agents.policies.foresight.standby_terms import InDoor, Standby
from agents.policies.foresight.trunk import TrunkPost

COST_TERMS: Final[tuple[type[CostTerm], ...]] = (
    Driving,
    GoalChange,
    NearObstacle,
    ChainLateness,
    SpareLateness,
    CornerLag,
    FarBranch,
    OffItinerary,
    SecondChain,
    Standby,
    InDoor,
    LookAhead,
    RangingPost,
    RangingSpread,
    TrunkPost,
    WayHome,
    TakenGoal,
    LinkQuality,
    Rejoining,
    BrokenLinks,
)
