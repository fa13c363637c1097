"""Finds the areas that the planner has to avoid because silent, lost, stuck or held robots may stand there."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

import numpy as np

from agents.belief.links.silences import Unheard, list_wrecks, make_disc
from agents.core.briefing import Team
from agents.leader.drives.detours import Blocked
from planning.arrays import Floats
from protocol.messages import Capsule, Holding, Point


class InTheWay(NamedTuple):
    """The fields ``lost`` and ``blocked`` of a plan request. Positions are metres in the map frame."""

    lost: dict[str, Floats]
    """Robot that takes no part in the plan → the positions (m, 2) where it may be."""
    blocked: Blocked
    """The capsules through which no robot can drive."""


def find_by_ground(
    team: Team, standing: Mapping[str, Point], holdings: Iterable[Holding], available: Collection[str]
) -> InTheWay:
    """The areas to avoid in a team that drives only under an elected leader.

    Each robot has a *reserved area*, in which only that robot may drive. A silent robot blocks all of its reserved
    area, because it may stand anywhere in that area.
    """
    held = [one for one in holdings if one.robot not in available and one.robot not in standing]
    lost = {one.robot: np.reshape(one.within[:4], (2, 2)) for one in held}
    blocked = (*(one.within for one in held if one.silent), *_discs(team, standing))
    return InTheWay(lost | {name: np.array([at]) for name, at in standing.items()}, blocked)


def find_by_sight(
    team: Team, standing: Mapping[str, Point], unheard: Mapping[str, Unheard], counted: Collection[str]
) -> InTheWay:
    """The areas to avoid in a team whose partitions may drive without an elected leader.

    An unheard robot may have driven on, so it blocks only the position where a scanner has seen it. ``counted`` names
    the robots that still take part, or that an operator has excused. Such a robot counts as lost only if a scanner has
    seen it.
    """
    robots = {name: one for name, one in unheard.items() if name in team.robots}
    seen = {name: one.sighting.position for name, one in robots.items() if one.sighting and one.sighting.position}
    unseen = {name: one.position for name, one in robots.items() if one.sighting is None and name not in counted}
    lost = {name: np.array([at]) for name, at in {**unseen, **seen, **standing}.items()}
    bodies = list_wrecks(team, {name: one.sighting for name, one in robots.items()})
    return InTheWay(lost, (*bodies, *_discs(team, standing)))


def _discs(team: Team, positions: Mapping[str, Point]) -> tuple[Capsule, ...]:
    return tuple(make_disc(at, team.robots[name].clear_radius_m) for name, at in positions.items())
