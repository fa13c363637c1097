"""The table ``[planning]``: how the leader plans."""

from __future__ import annotations

import difflib
from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import Meta

from agents.core.optional_planners import ALL, OPTIONAL_PLANNERS
from agents.core.plug_ins import FORESIGHT
from launcher.describe.scenario_file.robot_tables import Metres

ALWAYS_ON: Final = ("guard", "reserved areas", "ground", "plausibility", "operator", "orders", "battery", "policy")
"""Names of the functions that no scenario can switch off."""


class Planning(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[planning]`` says how the leader plans, and how the robots move.

    With several persons, keep the defaults of ``policy``, ``placements``, ``search`` and ``topology``.
    """

    placements: Literal["cells", "points"] = "points"
    """The candidate positions for relays. ``"points"`` lie at the map's corners and on a grid. ``"cells"`` are the
    convex cells into which the map is divided, and often need more relays. A map may have at most 6,000 cells. Once the
    team has corrected its map, the planner always uses points."""
    spacing_m: Metres | None = None
    """The spacing of the grid of candidate positions for relays. Default: one that suits the map."""
    decomposition: Literal["inflection", "aspect"] = "inflection"
    """The kind of convex cells, with ``placements = "cells"``. ``"aspect"`` makes many more cells, and sometimes saves
    a relay."""
    weights: Literal["normalised", "radio"] = "normalised"
    """With ``"normalised"``, the cost of a link grows a little with its length. With ``"radio"``, and always with
    ``model = "path-loss"``, a link costs its expected number of transmissions (ETX). A spare robot then moves into the
    middle of a poor link."""
    redundancy: Annotated[int, Meta(ge=1, le=2)] = 1
    """With 2, the robots that the chain does not need form a backup chain
    (docs/reference/policies.md#a-second-chain)."""
    search: Literal["chain", "exact", "one-edge", "fixed"] = "chain"
    """How the leader finds chains. The thesis' searches are ``"exact"`` (all trees; slow above 10 robots),
    ``"one-edge"`` (one edge changes, §3.6) and ``"fixed"`` (no edge changes, §3.5.1)."""
    topology: Literal["optimum", "auction"] = "optimum"
    """With ``"optimum"``, the leader plans the next tree of links. With ``"auction"``, the robots bid for the next tree
    (docs/design/election.md#the-tree-of-links). Leave out ``search`` with ``"auction"``."""
    policy: str = FORESIGHT
    """The policy that positions the robots: ``"foresight"``, ``"convoy"``, ``"thesis"``, ``"still"`` or
    ``"package.module:Class"`` (docs/reference/policies.md)."""
    options: dict[str, Any] = {}
    """The options of the policy. For ``"foresight"``, they give a weight to each named cost term, and may add your own,
    as in ``{ driving = 2, "near_walls:NearWalls" = 30 }`` (docs/reference/policies.md#weights-and-terms). For your own
    policy, they are the further arguments of its class."""
    without: tuple[str, ...] | str = ()
    """The planners that are switched off, so that they do not overrule the policy: ``"all"``, or a list of any of
    ``"ladder"``, ``"mender"``, ``"search"``, ``"posts"``, ``"swap"``, ``"escort"``, ``"door"``, ``"return"`` and
    ``"leash"`` (docs/reference/policies.md#a-policy-that-steers-alone)."""
    motion: Literal["steering", "stages"] = "steering"
    """With ``"steering"``, each robot steers itself. With ``"stages"``, the leader plans one certified motion for
    all robots (docs/design/motion.md#the-staged-motion-of-the-thesis)."""
    retreat_after_s: Annotated[float, Meta(ge=5, le=86400)] = 10.0
    """After this time without orders from any leader, robots drive back to regain contact
    (docs/design/motion.md#robots-without-a-leader). The robots wait only a tenth of this time if ``motion`` is
    ``"steering"`` and the peers relay each other's messages."""
    leave_chain_to_find: bool = True
    """Whether relays may leave the chain to search for a lost person
    (docs/reference/policies.md#searching-for-the-person)."""
    needs_majority: bool = False
    """With ``true``, robots that are cut off from the majority of the team do not drive on under a leader of their own.
    This holds even if all robots have scanners (docs/reference/scenario.md#when-the-team-splits)."""
    period_s: Annotated[float, Meta(ge=0.05, le=86400)] = 0.5
    """The time between two planning cycles of the leader. The default policy skips periods in which nothing has
    changed."""

    @property
    def switched_off(self) -> tuple[str, ...]:
        """The names of the planners that ``without`` switches off, in the order in which they would run."""
        return tuple(name for name in OPTIONAL_PLANNERS if self.without == ALL or name in self.without)


def find_planning_fault(planning: Planning) -> str:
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
    for key in ("placements", "search", "topology"):
        value = getattr(planning, key)
        if planning.policy == FORESIGHT and planning.options and value != getattr(Planning(), key):
            return (
                f"planning.{key} is '{value}', so the thesis' methods plan, and they have no weights; remove {key}, or "
                "the options of the policy"
            )
    if planning.spacing_m is not None and planning.placements == "cells":
        return "planning.spacing_m is given and planning.placements is 'cells'; only points are on a grid, remove one"
    if planning.weights == "radio" and planning.placements == "cells":
        return "planning.weights is 'radio' and planning.placements is 'cells'; only points have links of known length"
    return _find_fault_in_without(planning)


def _find_fault_in_without(planning: Planning) -> str:
    """Say what is wrong with the key ``without``, and what to do; empty if nothing is."""
    without = planning.without
    names = (without,) if isinstance(without, str) else without
    for name in names:
        if name not in (*OPTIONAL_PLANNERS, ALL):
            return _refuse_name(name)

    if isinstance(without, str) and without != ALL:
        return f"planning.without is '{without}'; write a list, as in without = [\"{without}\"]"
    if without != ALL and ALL in names:
        return f"planning.without has '{ALL}' in a list; write without = \"{ALL}\""
    if without and planning.motion == "stages":
        return (
            "planning.without is given and planning.motion is 'stages', whose certified motion keeps the links and "
            "swaps goals whatever the policy says; remove one of the two"
        )
    return ""


def _refuse_name(name: str) -> str:
    """Return the error for a name in ``without`` that does not belong to an optional planner."""
    near = difflib.get_close_matches(name.lower(), (*OPTIONAL_PLANNERS, ALL, *ALWAYS_ON), n=1)
    if near and near[0] in ALWAYS_ON:
        return (
            f"planning.without names '{name}', but the guard, reserved areas, the check of plausibility, operators' "
            "orders, batteries and the policy always stay; remove that name"
        )

    remedy = f"did you mean '{near[0]}'" if near else f"choose among {', '.join(OPTIONAL_PLANNERS)}"
    return f"planning.without names '{name}', which is not a known planner; {remedy}"
