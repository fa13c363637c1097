"""Builds the *lineup* from a plan request: the state of the robots when their moves begin."""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.belief.tracking.target import Target
from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.moves import Lineup
from agents.policies.request import PlanRequest
from agents.policies.situation import Situation
from planning.paths.polyline import length, walk
from protocol.messages import Point

OBSTACLE_SPACING_M: Final = 0.3
"""Spacing of the obstacle points that represent a path on which a lost robot may be."""


def line_up(situation: Situation, request: PlanRequest, lead_s: float) -> Lineup:
    """The lineup of a situation's robots, in the same order, if their moves begin ``lead_s`` after the request."""
    names = list(situation.robots)
    before = () if situation.previous is None else situation.previous.placements
    sent = {placement.robot: placement.position for placement in before}
    between = (
        walk(path, np.arange(OBSTACLE_SPACING_M, length(path), OBSTACLE_SPACING_M)) for path in request.lost.values()
    )
    standing = np.reshape(_find_standing(request.target), (-1, 2))
    backlog_s = np.array([request.onset.backlog_s.get(name, 0.0) for name in names])
    return Lineup(
        names=names,
        positions=np.array([*situation.robots.values()]),
        goals=np.array([sent.get(name, position) for name, position in situation.robots.items()]),
        late_s=np.maximum(backlog_s - FORESIGHT_COSTS.reported_s, 0.0) - lead_s,
        relays=[names.index(name) for name in situation.relays],
        obstacles=np.concatenate([np.reshape(situation.obstacles, (-1, 2)), *between, standing]),
        blocked=request.blocked,
    )


def _find_standing(target: Target) -> list[Point]:
    """The person's position as an obstacle, if they probably stand; otherwise an empty list.

    A robot that tried to drive through that position would hold up the team.
    """
    track = target.track
    if track is None:
        return list(target.announced_path[:1]) if len(set(target.announced_path)) == 1 else []

    stands = ~track.velocities.any(axis=1)
    has_paused = track.stop is not None and track.time_s >= track.stop.time_s + FORESIGHT_COSTS.pause_s
    if stands.mean() < FORESIGHT_COSTS.standing or not has_paused:
        return []
    x, y = np.median(track.places[stands], axis=0).tolist()
    return [(x, y)]
