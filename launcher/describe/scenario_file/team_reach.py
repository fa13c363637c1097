"""Estimates from the map and the link model which part of the floor a team's chain reaches when it stands still."""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Final

import numpy as np
import shapely
from msgspec import structs
from numpy.typing import ArrayLike

from agents.belief.links.known_radio import map_of
from agents.core.briefing import Team
from agents.leader.covering.when_due import explain_posts
from agents.mission import Mission, brief
from agents.peer.planners import roadmap_for
from agents.policies.roadmap import Roadmap
from launcher.describe.scenario_file.radio_table import Radio
from launcher.describe.scenario_file.storey_reach import are_driven
from launcher.wording import counted
from planning.arrays import Bools, Floats, Ints
from planning.environment import Environment
from planning.environment.narrow_doors import find_reach
from planning.links.covered_floor import Strips, find_strips
from planning.trees.deployment import NO_CHAIN
from planning.world.world import World
from protocol.messages import LearnedRadio

SPOTS: Final = 2000
"""Approximate number of spots: the sample positions that represent the floor."""

MOST_DRAWN: Final = 400_000
"""Greatest number of positions that are sampled in the floor's bounding box. The positions on the floor become
spots."""

SQUARES: Final = 6400
"""Approximate number of grid points in the floor's bounding box at which reach is tested for a picture."""

PRACTICALLY_ALL: Final = 0.995
"""The share of the reachable floor that a chain has to reach. The last small corners do not justify a longer chain."""

_STRIDES: Final = (0.7548776662466927, 0.5698402909980532)
"""The strides of Roberts' R2 sequence. It spreads points evenly and, unlike a grid, never lines up with walls."""


def count_carried(team: Team) -> int:
    """Count the routers that the robots and the persons of a team carry at the start."""
    return len(team.robots) * team.nodes_per_robot + sum(one.position is None for one in team.routers.values())


def needs_sight(team: Team) -> bool:
    """Whether contact needs a line of sight to the person. It does only if no person carries a device to link to."""
    return team.persons.keys().isdisjoint(team.peers)


def count_for_contact(roadmap: Roadmap, points: ArrayLike) -> Ints:
    """The fewest relays (n,) that link a person at each position (n, 2), metres, map frame; or ``NO_CHAIN``."""
    return roadmap.relays_needed(points, is_ranged=needs_sight(roadmap.team))


def tally_shares(relays: Ints) -> tuple[float, ...]:
    """The shares of n spots that chains of 0, 1, 2… relays reach, given the relays (n,) that each spot needs."""
    return tuple((np.cumsum(np.bincount(relays[relays != NO_CHAIN], minlength=1)) / max(len(relays), 1)).tolist())


def shortest_chain(shares: Sequence[float], aim: float = PRACTICALLY_ALL) -> int:
    """The fewest relays that reach the share ``aim`` of the reachable floor, by ``shares`` of :func:`tally_shares`."""
    return next(relays for relays, share in enumerate(shares) if share >= aim * shares[-1])


def count_chain(roadmap: Roadmap) -> int:
    """The number of relays with which a static chain of the team's kind reaches practically all that it can reach."""
    team = roadmap.team
    among = _may_hold_relay(roadmap, team.robots, count_carried(team))
    spots = spread_spots(_walked_floor(roadmap))
    return shortest_chain(tally_shares(roadmap.relays_needed(spots, among, is_ranged=needs_sight(team))))


def _may_hold_relay(roadmap: Roadmap, robots: Collection[str], carried: int) -> Bools | bool:
    """The placements (N,) to which these robots can drive; True if a person brings some of the ``carried`` routers."""
    team = roadmap.team
    by_hand = carried > 0 and any(router.carried_by in team.persons for router in team.routers.values())
    return by_hand or are_driven(roadmap, robots)


def _walked_floor(roadmap: Roadmap) -> Environment:
    """The floor on which the centre of the first person can be."""
    return roadmap.world.space(roadmap.team.person_radius_m, roadmap.team.first_person.start).free


def are_in_reach(
    roadmap: Roadmap, robots: Collection[str], points: Floats, carried: int = 0, *, is_ranged: bool = False
) -> Bools:
    """Whether a chain of the given robots reaches each position (n, 2), metres, map frame: (n,) bool.

    The chain may also have ``carried`` routers. A relay may stand wherever one of these robots can drive from its
    start. If a person carries routers, a relay may stand anywhere.

    The chain's last member has to see a person who announces nothing in two cases: if ``is_ranged`` is set, and if the
    person carries no device.

    Raises:
        ValueError: the map cannot be planned on.
    """
    is_ranged |= needs_sight(roadmap.team)
    relays = roadmap.relays_needed(points, _may_hold_relay(roadmap, robots, carried), is_ranged=is_ranged)
    return np.asarray((relays != NO_CHAIN) & (relays <= len(robots) + carried))


def find_unreached(
    mission: Mission, plan: Environment, robots: Collection[str], learned: LearnedRadio | None
) -> Strips:
    """Return the part of the person's floor that no chain of these robots reaches.

    The links follow the ``learned`` losses if they are given, and otherwise the mission's radio model.

    Raises:
        ValueError: the map cannot be planned on.
    """
    briefing = brief(structs.replace(mission, policy=None, placements="points"))  # a console runs no user's code
    if learned is not None:
        model = replace(briefing.radio.model, learned=map_of(learned))
        briefing = replace(briefing, radio=replace(briefing.radio, model=model))
    roadmap = roadmap_for(briefing, World(plan, briefing.team.base_position))
    carried = count_carried(briefing.team)  # the other robots' routers count too, as those may have been put down
    return find_strips(_walked_floor(roadmap), lambda points: ~are_in_reach(roadmap, robots, points, carried), SQUARES)


def describe_share(roadmap: Roadmap) -> str:
    """Say how much of the person's floor and of each storey the whole team reaches: "about 60 % of the floor"."""
    free = roadmap.world.free
    team = roadmap.team
    spots = spread_spots(walked := _walked_floor(roadmap))
    reached = are_in_reach(roadmap, team.robots, spots)
    text = f"{_in_words(reached)} of the {'floor' if free.unwalled is None else 'known floor'}"
    if find_reach(free, walked, team.person_radius_m, team.person_radius_m).doors:
        text += f" that {team.naming.the} can get to"
    if free.building is not None and not reached.all():
        storeys = ((one.name, free.space.are_on_storey(spots, n)) for n, one in enumerate(free.building.storeys))
        shares = (f"{_in_words(reached[own])} of '{name}'" for name, own in storeys if own.any())
        text += f" ({', '.join(shares)})"
    if not roadmap.briefing.ranging.kit:
        return text
    ranged = _in_words(are_in_reach(roadmap, team.robots, spots, is_ranged=True))
    return text if ranged == _in_words(reached) else f"{text} by radio, but {ranged} with {team.naming.the} in sight"


def explain_share(radio: Radio, robots: int) -> str:
    """A sentence on how :func:`describe_share` differs from the coverage of routers; empty if it does not."""
    reasons = ["counts only links with a reserve"] if radio.links == "radio" else []
    if robots > 0:
        reasons.append("assumes that the robots have arrived")
    return f"Unlike coverage, reach {', and '.join(reasons)}." if reasons else ""


def describe_carried(roadmap: Roadmap) -> str:
    """A sentence on what the carried routers can add to :func:`describe_share`; empty if they add nothing."""
    if not (carried := count_carried(roadmap.team)):
        return ""
    spots = spread_spots(_walked_floor(roadmap))
    without, at_best = (_in_words(are_in_reach(roadmap, roadmap.team.robots, spots, more)) for more in (0, carried))
    if at_best == without:
        return ""
    return (
        f"With {counted(carried, 'carried router')}, the first walk out can at best reach {at_best}. A router stays "
        "where it is put down, and may be of no use for the next goal."
    )


def describe_planner(roadmap: Roadmap) -> str:
    """A sentence on whether the default policy's robots take posts; empty for another policy, or without robots."""
    if not (roadmap.team.robots and roadmap.has_default_policy):
        return ""
    if reason := explain_posts(roadmap, roadmap.team.robots):
        return f"The robots take posts, because {reason}."
    return "The robots take no posts: the default policy moves them a few metres at a time."


def _in_words(reached: Bools) -> str:
    if reached.all():
        return "practically all"
    return f"about {max(1, 100 * int(reached.sum()) // len(reached))} %" if reached.any() else "none"


def spread_spots(free: Environment) -> Floats:
    """Sample about :data:`SPOTS` positions (n, 2), metres, evenly over the floor. Stairs and lifts are left out."""
    drawn = []
    for layer in free.layers:
        low, high = np.reshape(layer.bounds, (2, 2))
        number = min(math.ceil(SPOTS * np.prod(high - low) / free.area), MOST_DRAWN)
        drawn.append(low + (high - low) * ((0.5 + np.arange(number)[:, None] * _STRIDES) % 1.0))
    spots: Floats = np.concatenate(drawn)
    spots = spots[free.contains(spots)]
    if (building := free.building) is None:
        return spots
    cabins = shapely.union_all([cabin for lift in building.lifts for cabin in building.cabins(lift)])
    is_level = ~free.space.are_on_stairs(spots) & (free.space.settle_all(spots) == spots).all(axis=1)
    return np.asarray(spots[is_level & ~shapely.contains_xy(cabins, *spots.T)])
