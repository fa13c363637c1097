"""The list of all cost terms of the default policy. To add a cost, add a ``CostTerm`` to this list."""

from __future__ import annotations

from typing import Final

from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.driving_terms import Driving, GoalChange, NearObstacle, TakenGoal
from agents.leader.foresight.far_branch import FarBranch
from agents.leader.foresight.homeward_term import WayHome
from agents.leader.foresight.link_terms import BrokenLinks, LinkQuality, Rejoining
from agents.leader.foresight.look_ahead import LookAhead
from agents.leader.foresight.ranging_term import RangingPost
from agents.leader.foresight.readiness_terms import ChainLateness, CornerLag, OffItinerary, SecondChain, SpareLateness
from agents.leader.foresight.spread_term import RangingSpread
from agents.leader.foresight.standby_terms import InDoor, Standby
from agents.leader.foresight.tag_term import BesideTag
from agents.leader.foresight.trunk import TrunkPost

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
    BesideTag,
    TrunkPost,
    WayHome,
    TakenGoal,
    LinkQuality,
    Rejoining,
    BrokenLinks,
)
