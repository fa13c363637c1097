"""Moves robots away from each other and from walls if they stand too near, before their planned motion begins.

Somebody may have pushed or carried a robot to such a position, or its localisation may have corrected itself. The moves
that clear the robots become the first stages of the motion (:mod:`planning.motion.coming_clear`). A robot without room
for such a move takes no part, and all other robots drive around it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

import numpy as np

from agents.belief.team.motion_message import to_motion
from agents.core.briefing import Team
from agents.policies.onset import Onset
from agents.thesis.stages.certificate_judge import Judge
from planning.arrays import Floats
from planning.motion.coming_clear import come_clear
from planning.paths.geodesic import GeodesicMap
from planning.scheduling.continuation import assemble
from protocol.messages import OrderedMotion, Point


def clear_onset(
    team: Team, geodesics: GeodesicMap, judge: Judge, onset: Onset, lost: Mapping[str, Floats]
) -> tuple[Onset, dict[str, Point]]:
    """Return the start state after the moves that clear the robots, and the positions of the robots without room.

    Args:
        team: names the base station, and gives the robots' size and speed.
        geodesics: gives the free space of the robots' centres.
        judge: certifies the moves. If it refuses the moves, the robots that should move count as having no room.
        onset: the start state, with every member's position.
        lost: lost robot → positions where it may be, (m, 2) float, metres.
    """
    robots = [name for name in onset.places if name != team.base]
    if not robots or onset.kept is not None:
        return onset, {}

    starts = np.array([onset.places[name] for name in robots])
    clearing = come_clear(geodesics, starts, team.envelope.clear_radius_m, list(lost.values()))
    hemmed_in = {robots[row]: onset.places[robots[row]] for row in clearing.hemmed_in}
    ends = {name: (float(x), float(y)) for name, (x, y) in zip(robots, clearing.places, strict=True)}
    places = {name: ends.get(name, place) for name, place in onset.places.items() if name not in hemmed_in}

    kept = None
    if clearing.moves:
        kept = _order(team, onset, places, dict(zip(robots, clearing.pieces(starts), strict=True)))
        if judge(kept):
            refused = {robots[row]: onset.places[robots[row]] for row in clearing.moves}
            others = {name: place for name, place in onset.places.items() if name not in refused}
            obstacles = {name: np.array([place]) for name, place in refused.items()}
            onset, hemmed_in = clear_onset(team, geodesics, judge, replace(onset, places=others), {**lost, **obstacles})
            return onset, refused | hemmed_in
    return replace(onset, places=places, kept=kept), hemmed_in


def _order(team: Team, onset: Onset, members: Collection[str], pieces: Mapping[str, list[Floats]]) -> OrderedMotion:
    """The moves of the robots as a motion, in which the base station stands."""
    base = team.base
    stands = [np.array([onset.places[base]])] * len(next(iter(pieces.values())))
    schedule = assemble(
        list(members),
        [pieces.get(name, stands) for name in members],
        [0.0 if name == base else team.envelope.clear_radius_m for name in members],
        team.least_robot_speed_m_s,
    )
    first = onset.first_stage
    return to_motion(
        schedule, plan=onset.plan, revision=onset.revision, first_stage=first, released=first - 1, connection="none"
    )
