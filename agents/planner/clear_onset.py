"""Robots that stand too near to each other or to a wall come clear before the motion begins that is planned for them.

Somebody has pushed or carried them there, or their localisation or the map has corrected itself. The moves that clear
them become the first stages of the motion (:mod:`planning.motion.coming_clear`). Who has no room for that takes no
part, and all others drive around it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

import numpy as np

from agents.driving.certificate_judge import Judge
from agents.driving.motion_message import to_motion
from agents.driving.movement_authority import Onset
from agents.mission import Mission
from agents.policies.fleet import Fleet, radius_of, speed_of
from planning.arrays import Floats
from planning.motion.coming_clear import come_clear
from planning.scheduling.continuation import assemble
from protocol.messages import OrderedMotion, Point


def take_back(judge: Judge, onset: Onset) -> Onset:
    """The onset without what robots have handed back, unless others count on their driving it. O(k) certificates."""
    for robots in dict.fromkeys([tuple(onset.stays), *((robot,) for robot in onset.stays)] if onset.stays else ()):
        shorter = onset.taken_back(robots)
        if shorter.kept is not None and not judge(shorter.kept):
            if len(robots) == len(onset.stays):
                return shorter
            onset = shorter
    return onset


def clear_onset(
    mission: Mission, fleet: Fleet, judge: Judge, onset: Onset, lost: Mapping[str, Floats]
) -> tuple[Onset, dict[str, Point]]:
    """The onset after the moves that clear the robots, and those without room, with their places.

    Args:
        mission: names the base station.
        fleet: says how large and fast the robots are, and where their centres can be.
        judge: certifies the moves; if it refuses them, who should move has no room.
        onset: where everybody stands.
        lost: lost robot → places where it may be, (m, 2) float, metres.
    """
    robots = [name for name in onset.places if name != mission.base_station.name]
    starts = np.array([onset.places[name] for name in robots])
    spaces = {name: fleet[name].graph.geodesics for name in robots}
    are_free = (space.environment.contains([onset.places[name]])[0] for name, space in spaces.items())
    if not robots or (onset.kept is not None and all(are_free)):
        return onset, {}
    radii_m = [radius_of(mission, fleet, name) for name in (*robots, *lost)]
    clearing = come_clear([*spaces.values()], starts, radii_m, list(lost.values()))
    hemmed_in = {robots[row]: onset.places[robots[row]] for row in clearing.hemmed_in}
    ends = {name: (float(x), float(y)) for name, (x, y) in zip(robots, clearing.places, strict=True)}
    places = {name: ends.get(name, place) for name, place in onset.places.items() if name not in hemmed_in}
    if onset.kept is not None:  # the map has changed around the ends of the kept stages
        if hemmed_in or not clearing.moves:
            inside = {name: (x, y) for name in robots for x, y in [spaces[name].nearest(onset.places[name]).tolist()]}
            return replace(onset, places={**onset.places, **inside}), {}  # the certificate decides whether that will do
        moves = _order(mission, fleet, onset, places, dict(zip(robots, clearing.pieces(starts), strict=True)))
        return replace(onset, places=places, kept=onset.continued(moves)), {}
    kept = None
    if clearing.moves:
        kept = _order(mission, fleet, onset, places, dict(zip(robots, clearing.pieces(starts), strict=True)))
        if judge(kept):
            refused = {robots[row]: onset.places[robots[row]] for row in clearing.moves}
            others = {name: place for name, place in onset.places.items() if name not in refused}
            obstacles = {name: np.array([place]) for name, place in refused.items()}
            onset, hemmed_in = clear_onset(mission, fleet, judge, replace(onset, places=others), {**lost, **obstacles})
            return onset, refused | hemmed_in
    return replace(onset, places=places, kept=kept), hemmed_in


def _order(
    mission: Mission, fleet: Fleet, onset: Onset, members: Collection[str], pieces: Mapping[str, list[Floats]]
) -> OrderedMotion:
    """The moves of the robots as a motion, in which the base station stands."""
    base = mission.base_station.name
    stands = [np.array([onset.places[base]])] * len(next(iter(pieces.values())))
    schedule = assemble(
        list(members),
        [pieces.get(name, stands) for name in members],
        [radius_of(mission, fleet, name) for name in members],
        [speed_of(mission, fleet, name) for name in members],
    )
    first = onset.first_stage
    return to_motion(
        schedule, plan=onset.plan, revision=onset.revision, first_stage=first, released=first - 1, connection="none"
    )
