"""A plan as text: where everybody stands, who goes where, and in which order."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import groupby

from launcher.plan.plan_facts import (
    MotionFacts,
    MoveFacts,
    RedeploymentFacts,
    RelayDemand,
    TreeFacts,
    name_agents,
    name_routers,
)
from launcher.plan.plan_request import Request
from launcher.terminal import tell
from launcher.wording import counted
from protocol.messages import Point

LISTED_NAMES = 6
"""Greatest number of names that a sentence lists. Further names are only counted."""

LISTED_MOVES = 24
"""Greatest number of moves that the table lists. Further moves are only counted."""

WAYS = {
    "direct": "direct, all on shortest paths",
    "detour": "with detours",
    "stepwise": "step by step",
    "bridge": "via an intermediate deployment",
    "parted": "best effort",
}


def tell_plan(request: Request, demand: RelayDemand, facts: TreeFacts | RedeploymentFacts) -> None:
    """Print a plan, and where its pictures are."""
    if isinstance(facts, TreeFacts):
        _tell_tree(request, demand, facts)
    else:
        _tell_redeployment(request, demand, facts)
        _tell_motion(facts.motion, by_radio=demand.links_by == "radio")
    _tell_end(request, demand, facts)


def _tell_tree(request: Request, demand: RelayDemand, facts: TreeFacts) -> None:
    spare = "" if facts.spares is None else f", {facts.spares} to spare"
    count = _count(demand, facts)
    if request.redundancy > 1:
        single = f"({demand.relays_needed} for a single chain)"
        count = f"{counted(len(facts.relays), 'relay')} for two chains that share none {single}"
        if not facts.relays:
            count = (
                "0 relays: the routers suffice"
                if len(facts.links) > 1
                else "0 relays: base station and person are linked"
            )
    tell(f"{count}{spare}")

    _tell_places([("base", demand.base)])
    relays = enumerate(facts.relays, 1)
    for (x, y), shared in groupby(relays, key=lambda relay: relay[1]):
        numbers = [number for number, _ in shared]
        several = "" if len(numbers) == 1 else f"  and the next {len(numbers) - 1} at the same position"
        tell(f"  relay {numbers[0]:<3} {x:8.3f}, {y:8.3f}{several}")
    _tell_places([*name_agents(demand.agents, demand.agent_names), *name_routers(demand.routers)])
    if len(demand.agents) > 1:
        _tell_branches(demand, facts)


def _tell_branches(demand: RelayDemand, facts: TreeFacts) -> None:
    """Print the relays that join each person to the base. Relays at the same position share the lowest number."""
    relays = [(f"relay {number}", place) for number, place in enumerate(facts.relays, 1)]
    agents = name_agents(demand.agents, demand.agent_names)
    titles = {place: title for title, place in reversed([*relays, *name_routers(demand.routers), *agents])}
    paths = {demand.base: ["base"]}
    reached = [demand.base]
    for place in reached:
        for one, other in (*facts.links, *(link[::-1] for link in facts.links)):
            if one == place and other not in paths:
                paths[other] = [*paths[place], titles[other]]
                reached.append(other)
    tell("Branches")
    for name, place in agents:
        tell("  " + _in_words(" – ".join([*paths[place][:-1], name] if place != demand.base else ["base", name])))
    if passed := [_in_words(name) for name, _ in agents if any(name in path[:-1] for path in paths.values())]:
        tell(
            f"As in the thesis, this tree runs over {' and '.join(passed)}. In a mission persons pass nothing on, so "
            "it may take one more relay for each."
        )


def _tell_redeployment(request: Request, demand: RelayDemand, facts: RedeploymentFacts) -> None:
    cost = facts.cost
    bound = facts.lower_bound
    idle = sum(robot.end is None for robot in facts.robots)
    spare = len(facts.relays) > demand.relays_needed and not request.moves.idle
    hint = "; --idle leaves robots out" if spare and facts.search not in ("tree", "chain") else ""
    tell(
        f"{_count(demand, facts)}, {idle} idle{hint}; cost {cost:.3f} = movement {facts.movement:.3f} {facts.unit}"
        f" + {facts.mu * facts.virtual:.3f} {facts.unit} for the links, whose weight --mu sets"
    )

    if bound is not None:
        among = "" if request.moves.idle or facts.search == "chain" else " that leaves no robot out"
        reached = "reached: this plan is optimal" if cost - bound <= 1e-9 * cost else "not reached"
        tell(f"  bound     {bound:.3f} for any plan{among}; {reached}")
    if facts.present_tree is not None:
        assumed = "" if request.moves.links else ", assumed to be the present tree; give --link for another"
        tell(f"  from      {' '.join(facts.present_tree)}{assumed}")

    _tell_places(
        [("base", demand.base), *name_agents(demand.agents, demand.agent_names), *name_routers(demand.routers)]
    )
    for number, robot in enumerate(facts.robots, 1):
        where = "idles" if robot.end is None else f"to {robot.end[0]:8.3f}, {robot.end[1]:8.3f}"
        tell(f"  robot {number:<3} {robot.start[0]:8.3f}, {robot.start[1]:8.3f}  {where}")


def _tell_motion(motion: MotionFacts, *, by_radio: bool) -> None:
    """Print how the motion was found, which of its properties are certified, and the order of the moves."""
    if not motion.moves:
        tell("Motion: no robot has to move")
        return
    stages = len(motion.schedule[0].stages) - 1
    tell(
        f"Motion: {WAYS[motion.way]}; {motion.duration_s:.1f} s at {motion.speed_m_s:g} m/s, "
        f"{motion.length_m:.1f} m driven, {motion.geodesic_m:.1f} m on shortest paths; {counted(stages, 'stage')}"
    )

    if not motion.certified:
        tell(f"  broken    for {motion.break_s:.1f} s: {_in_words(motion.violations[0])}")
    elif by_radio:
        tell("  certified no discs overlap, even if robots are late; no proof covers links by radio on the way")
    elif len(motion.joined) > 1:
        kept = _in_words(", ".join(motion.joined))
        tell(f"  certified {kept} stay connected, and no discs overlap, even if robots are late")
    else:
        tell(
            "  certified no discs overlap, even if robots are late; no link is certified, as the base starts with none"
        )

    for move in motion.moves[:LISTED_MOVES]:
        tell(_describe_move(move))
    if len(motion.moves) > LISTED_MOVES:
        tell(f"  and {counted(len(motion.moves) - LISTED_MOVES, 'move')} more; --json lists all")


def _describe_move(move: MoveFacts) -> str:
    first, last = move.stages
    stages = f"stage {first}" if first == last else f"stages {first} to {last}"
    text = f"  {_in_words(move.member):9} {move.begin_s:8.1f} to {move.end_s:8.1f} s  {move.length_m:8.2f} m  {stages}"
    if move.waits_for:
        text += f", after {move.waits_s:.1f} s of waiting for {_in_words(' and '.join(move.waits_for))}"
    return text


def _count(demand: RelayDemand, facts: TreeFacts | RedeploymentFacts) -> str:
    """Return a text with the plan's number of relays, and with the number that would suffice."""
    relays = len(facts.relays)
    needed = demand.relays_needed
    if not demand.relays_needed_is_least:
        return f"{counted(relays, 'relay')} (at most {min(relays, needed)} would suffice; the minimum is not known)"
    return counted(relays, "relay") + ("" if relays == needed else f" ({needed} would suffice)")


def _in_words(names: str) -> str:
    """Replace the names that ``--json`` uses, ``agent`` and ``agent 2``, by "person" and "person 2" in a text."""
    return re.sub(r"\bagent\b", "person", names)


def _tell_places(places: Sequence[tuple[str, Point]]) -> None:
    for title, (x, y) in places:
        tell(f"  {_in_words(title):9} {x:8.3f}, {y:8.3f}")


def _tell_end(request: Request, demand: RelayDemand, facts: TreeFacts | RedeploymentFacts) -> None:
    """Print warnings about crowded positions, the most relays that any position needs, and the pictures' files."""
    stand_apart = "let them stand beside each other"
    if isinstance(facts, RedeploymentFacts):
        stand_apart = "the motion lets them stand beside each other"
    for crowd in facts.crowds:
        more = f" and {len(crowd) - LISTED_NAMES} more" if len(crowd) > LISTED_NAMES else ""
        tell(
            f"Too near: {_in_words(', '.join(crowd[:LISTED_NAMES]))}{more} share a position, or stand less than "
            f"{2 * demand.robot_radius_m:g} m apart; {stand_apart}."
        )

    most = counted(demand.most_relays_needed, "relay")
    elsewhere = "" if demand.placements == "cells" else " A person in sight of such a point needs at most one more."
    if (radio := request.placements.radio) is not None:
        tell(f"Links are by radio at {radio.frequency_ghz:g} GHz, and each wall takes {radio.known.wall_db:g} dB.")
    tell(f"From this base station, a chain to any of the map's {demand.placements} needs at most {most}.{elsewhere}")
    for title, file in (("Picture", request.picture), ("Diagram", request.diagram and request.diagram[1])):
        if file is not None:
            tell(f"{title}: {file}")
