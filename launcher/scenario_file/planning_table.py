"""The table ``[planning]``: how the leader plans."""

from __future__ import annotations

from typing import Annotated, Literal

import msgspec
from msgspec import Meta

from agents.plug_ins import FORESIGHT
from launcher.scenario_file.robot_tables import Metres


class Planning(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[planning]``: how the leader plans."""

    placements: Literal["cells", "points"] = "points"
    """``cells``: relays stand in cells that see each other wholly; ``points``: at corners and on a grid."""
    spacing_m: Metres | None = None
    """Spacing of the grid of points; if not given, one that suits the map."""
    decomposition: Literal["inflection", "aspect"] = "inflection"
    """Kind of cells."""
    weights: Literal["normalised", "radio"] = "normalised"
    """``normalised``: links cost little more the longer they are; ``radio``: what ``[radio]`` makes of them."""
    redundancy: Annotated[int, Meta(ge=1, le=2)] = 1
    """2: where robots suffice, a second way to the agent shares no relay with the chain."""
    search: Literal["chain", "exact", "one-edge", "fixed"] = "chain"
    """How the leader finds chains."""
    topology: Literal["optimum", "auction"] = "optimum"
    """``optimum``: the leader finds the next tree; ``auction``: all peers bid for one of its links."""
    policy: str = FORESIGHT
    """Who decides where the robots stand: a built-in policy, or ``package.module:Class``."""
    motion: Literal["steering", "stages"] = "steering"
    """``steering``: each robot chooses its own motion; ``stages``: the leader plans a certified motion for all."""
    retreat_after_s: Annotated[float, Meta(ge=5, le=86400)] = 10.0
    """Robots without a leader for this long drive back the way that they came, all together or none."""
    leave_chain_to_find: bool = True
    """Robots leave the chain to look for an agent that nobody has ranged for 8 s."""
    needs_majority: bool = False
    """Robots drive only under an elected leader, even if all of them have scanners."""
    period_s: Annotated[float, Meta(ge=0.05, le=86400)] = 0.5


def misplanned(planning: Planning) -> str:
    """Say what contradicts itself in the table, and what to do; empty if nothing does."""
    if planning.topology == "auction" and planning.search in ("exact", "fixed"):
        return (
            f"planning.topology is 'auction' and planning.search is '{planning.search}'; bids are for trees one edge "
            "away from the team's, remove search"
        )
    for key in ("search", "topology", "redundancy"):
        value = getattr(planning, key)
        if planning.policy != FORESIGHT and value != getattr(Planning(), key):
            return (
                f"planning.{key} is '{value}' and planning.policy is '{planning.policy}', which ignores it; "
                f"remove {key}, or policy"
            )
    if planning.spacing_m is not None and planning.placements == "cells":
        return "planning.spacing_m is given and planning.placements is 'cells'; only points are on a grid, remove one"
    if planning.weights == "radio" and planning.placements == "cells":
        return "planning.weights is 'radio' and planning.placements is 'cells'; only points have links of known length"
    return ""
