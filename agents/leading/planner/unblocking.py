"""Gives the posts of any policy to the robots that can reach them, when a dead robot blocks a passage."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from msgspec import structs
from scipy.optimize import linear_sum_assignment

from agents.leading.planner.tasks import drive_m
from agents.policies.detours import find_detours
from agents.policies.fleet import Fleet
from agents.policies.request import PlanRequest
from protocol.messages import Plan

NEVER_M: Final = 1e4

SPARE: Final = 0.01
"""The goal of a spare counts so much beside that of a relay."""


def hand_over_posts(plan: Plan, request: PlanRequest, fleet: Fleet) -> Plan:
    """The plan in which no robot is sent where it cannot go. A robot for which no goal is left stays where it is."""
    names, places = [one.robot for one in plan.placements], request.onset.places
    if not any(find_detours(fleet[name], request.blocked) for name in names):
        return plan
    lengths_m = np.array(
        [
            [drive_m(fleet[name], places[name], one.position, request.blocked) for one in plan.placements]
            for name in names
        ]
    )
    if np.diag(lengths_m).max() < math.inf:
        return plan
    weights = [SPARE if one.spare else 1.0 for one in plan.placements]
    posts, rows = linear_sum_assignment((np.square(np.minimum(lengths_m, NEVER_M)) * weights).T)
    heirs = {names[post]: names[row] for post, row in zip(posts, rows, strict=True)}
    placements = (
        structs.replace(
            one, robot=names[row], position=one.position if lengths_m[row, post] < math.inf else places[names[row]]
        )
        for post, (one, row) in enumerate(zip(plan.placements, rows, strict=True))
    )
    return structs.replace(
        plan,
        placements=tuple(placements),
        edges=tuple((heirs.get(one, one), heirs.get(other, other)) for one, other in plan.edges),
        second=tuple(heirs[one] for one in plan.second),
        branches=tuple(
            structs.replace(one, robots=tuple(heirs.get(name, name) for name in one.robots)) for one in plan.branches
        ),
    )
