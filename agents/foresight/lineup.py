"""Reads from a plan request how the robots stand when their moves begin."""

from __future__ import annotations

import math
from collections.abc import Collection
from itertools import pairwise
from typing import Final

import numpy as np

from agents.foresight.constants import FORESIGHT_COSTS
from agents.foresight.moves import Lineup
from agents.policies.policy import Situation
from agents.policies.request import PlanRequest
from agents.targets.target import Target
from planning.paths.polyline import length, walk
from protocol.messages import OrderedMotion, Point

PITCH_M: Final = 0.3
"""Distance between the positions that stand for a path on which a lost robot may be."""


def line_up(situation: Situation, request: PlanRequest, lead_s: float) -> Lineup:
    """The robots of a situation, in its order, if their moves begin so many seconds after the request."""
    names, before = list(situation.robots), () if situation.previous is None else situation.previous.placements
    sent = {placement.robot: placement.position for placement in before}
    between = (walk(path, np.arange(PITCH_M, length(path), PITCH_M)) for path in request.lost.values())
    standing = np.reshape(_find_standing(request.target), (-1, 2))
    # A robot that waits for the person is still far from where its next move begins.
    ways = () if request.onset.kept is None else request.onset.kept.ways
    on_way = [way.waypoints[0] for way in ways if way.member in situation.robots]
    backlog_s = np.array([request.onset.backlog_s.get(name, 0.0) for name in names])
    return Lineup(
        names=names,
        positions=np.array([*situation.robots.values()]),
        goals=np.array([sent.get(name, position) for name, position in situation.robots.items()]),
        headings=np.array([_find_heading(request.onset.kept, name) for name in names]),
        late_s=np.maximum(backlog_s - FORESIGHT_COSTS.reported_s, 0.0) - lead_s,
        relays=[names.index(name) for name in situation.relays],
        obstacles=np.concatenate([np.reshape(situation.obstacles, (-1, 2)), *between, standing]),
        standing_person=np.reshape(_find_lingering(request.target, [*situation.robots.values(), *on_way]), (-1, 2)),
    )


def _find_standing(target: Target) -> list[Point]:
    """The person's position if they probably stand. A robot that tried to drive through would hold up the team."""
    track = target.track
    if track is None:
        return list(target.announced_path[:1]) if len(set(target.announced_path)) == 1 else []
    stands = ~track.velocities.any(axis=1)
    has_paused = track.stop is not None and track.time_s >= track.stop.time_s + FORESIGHT_COSTS.pause_s
    if stands.mean() < FORESIGHT_COSTS.standing or not has_paused:
        return []
    x, y = np.median(track.places[stands], axis=0).tolist()
    return [(x, y)]


def _find_lingering(target: Target, robots: Collection[Point]) -> list[Point]:
    """The person's position if they stand, or hardly get on, as behind a robot that backs off."""
    track, chosen = target.track, FORESIGHT_COSTS
    if target.is_halted:
        return [target.announced_path[0]]
    if track is None or track.stop is None:
        return _find_standing(target)
    if not target.ranged_by:
        return []  # no robot is in the way of a person whom none sees, and one has to go and look
    x, y = np.median(track.places, axis=0).tolist()
    stands = (~track.velocities.any(axis=1)).mean() >= chosen.standing
    # Robots stop farther off by themselves. So this person has walked up to one, and may be waiting for it.
    is_held = stands and any(math.dist((x, y), robot) < chosen.held_m for robot in robots)
    return [(x, y)] if track.time_s >= track.stop.time_s + (chosen.held_s if is_held else chosen.pause_s) else []


def _find_heading(motion: OrderedMotion | None, robot: str) -> Point:
    """The direction, of length 1, in which a robot drives last; 0 if it stands throughout."""
    ways = () if motion is None else motion.ways
    for after, before in pairwise(reversed(next((way.waypoints for way in ways if way.member == robot), ()))):
        if length_m := math.dist(before, after):
            return (after[0] - before[0]) / length_m, (after[1] - before[1]) / length_m
    return 0.0, 0.0
