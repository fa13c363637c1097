"""Checks that a scenario has enough robots for its map, given the reach of their radios."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Final

from agents.mission import Mission, brief
from agents.policies.roadmap import Roadmap
from launcher.describe.scenario_file.door_remedies import offer_door_margin
from launcher.describe.scenario_file.ground import Ground, named
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.describe.scenario_file.team_reach import count_carried, count_chain, count_for_contact
from launcher.wording import counted, table_of, text_of
from planning.environment.narrow_doors import find_reach
from planning.trees.deployment import NO_CHAIN
from protocol.messages import Point

_UNRANGED: Final = "a carried router relays there, but measures no ranges; set steps = true in [{table}]"

_UNSEEN: Final = "the radio links there, but only out of the robots' sight; set steps = true in [{table}]"

LEAST_LINK_RADII: Final = 4.0
"""Least length of a link, as a multiple of a robot's radius with its margin. With a shorter link, the two robots at its
ends have no room to move."""


def check_reach(file: Path, mission: Mission) -> None:
    """Raise if links are too short for any chain of these robots."""
    least_m = LEAST_LINK_RADII * mission.clear_radius_m
    if mission.robots and brief(mission).radio.planned_reach_m < least_m:
        raise ScenarioFault(
            f"{file}: {_describe_reach(mission)}, and these robots need {least_m:.1f} m to move at the ends of a "
            f"link; {_suggest_longer_links(mission)}"
        )


def check_robots_suffice(
    ground: Ground,
    scenario: Scenario,
    mission: Mission,
    roadmap: Roadmap,
    announce: Callable[[str], None],
    *,
    explores: bool = False,
) -> tuple[str, ...]:
    """Return a warning if a person's start or goal, or the chain for the whole floor, needs more robots than there are.

    If carried routers make up for the missing robots, ``announce`` is told so instead. A router that a person carries
    counts as a relay to that person's goals, provided that the team can locate the person without ranges. If the team
    ``explores``, a position is ignored if no chain on the known floor reaches it.

    Raises:
        ScenarioFault: a person's start needs more robots than the team has, or no chain at all reaches a goal.
        ValueError: the map cannot be planned on.
    """
    file = ground.file
    count = scenario.robot_count
    if not count:
        return ()
    most_relays = count + count_carried(roadmap.team)
    there_are = f"there {'is' if count == 1 else 'are'} {count}"
    is_limited = brief(mission).radio.planned_reach_m < math.inf
    at_reach = f" ({_describe_reach(mission)})" if is_limited else ""
    or_longer = f", {_suggest_longer_links(mission)}" if is_limited else ""

    places: dict[str, Point] = {}
    goals_of: dict[str, str] = {}
    for name, person in scenario.persons.items():
        goals = named(f"{table_of(name)}.goals", person.goals)
        places |= {f"{table_of(name)}.start": person.start} | goals
        goals_of |= dict.fromkeys(goals, name)
    if explores:
        places = {place: point for place, point in places.items() if roadmap.world.free.contains([point])[0]}
    relays = roadmap.relays_needed([*places.values()]).tolist() if places else []

    own_routers = _count_own_routers(scenario, roadmap)
    beyond = ""
    remedy = ""
    for (place, point), needed in zip(places.items(), relays, strict=True):
        where = f"{place} {text_of(point, roadmap.world.free.building)}"
        if needed == NO_CHAIN and (explores or roadmap.is_barred(point)):
            continue
        if needed == NO_CHAIN and is_limited and mission.placements == "cells":
            return (
                f"no chain over cells reaches {where}{at_reach}, since a cell has room for one relay "
                'however long it is: set planning.placements = "points"',
            )
        is_refused = needed == NO_CHAIN or (needed > most_relays and place.endswith(".start"))
        if is_refused and not explores and (door := name_barring_door(ground, mission, point)):
            more = "" if needed == NO_CHAIN else "more or "
            raise ScenarioFault(
                f"{file}: no chain of these robots reaches {where}, because {door}; check the door on the map, move "
                f"the position, or take {more}narrower robots"
            )
        if needed == NO_CHAIN:
            raise ScenarioFault(
                f"{file}: {where} cannot be connected to base.position by any chain of robots"
                f"{at_reach}; move it{or_longer}, or make robots.radius_m smaller"
            )
        if needed > count and not is_refused:
            name = goals_of.get(place, "")
            for_contact = int(count_for_contact(roadmap, [point])[0])
            is_linked = bool(name) and for_contact <= count + own_routers[name]
            is_located = bool(name) and _needs_no_ranges(roadmap, name)
            if not beyond and not (is_linked and is_located):
                beyond = f"{where} needs {counted(for_contact if is_located else needed, 'robot')}"
                unranged = _UNRANGED if name in own_routers else _UNSEEN
                remedy = unranged.format(table=table_of(name)) if is_linked else ""
        elif needed > most_relays:
            enough = math.ceil(needed / (1 + scenario.robots.nodes))
            raise ScenarioFault(
                f"{file}: {where} needs {counted(needed, 'robot')} between the base station and the "
                f"{mission.naming.noun}{at_reach}, and {there_are}; make robots.count at least {enough}{or_longer}, "
                "or choose a position nearer to the base station"
            )

    most = count_chain(roadmap)
    noun = mission.naming.noun
    apart = sum(not person.stays_with for person in scenario.persons.values())
    if not beyond and most <= count < most * apart:
        return (
            f"{apart} {noun}s who go their own ways can need {counted(most * apart, 'robot')}, and {there_are}: "
            f"the team then keeps the {noun}s of higher priority",
        )
    if not beyond and most <= count:
        return ()
    if not beyond and most <= most_relays:
        announce(f"The farthest positions need {counted(most, 'relay')}, so the team counts on carried routers there.")
        return ()

    beyond = beyond or f"some positions on this map need {counted(most, 'robot')}"
    unless = ", unless carried routers are put down in time" if most_relays > count else ""
    longer = f"; {_suggest_longer_links(mission)}" if is_limited and _is_by_key(mission) else ""
    return (f"{beyond}, and {there_are}: {remedy or f'the chain will break there{unless}{longer}'}",)


def _count_own_routers(scenario: Scenario, roadmap: Roadmap) -> Counter[str]:
    """Count the routers that each person carries. A router counts only if the person will put it down when asked."""
    carriers = [router.carried_by for router in roadmap.team.routers.values()] if roadmap.has_default_policy else []
    return Counter(
        name
        for name, person in scenario.persons.items()
        for carrier in carriers
        if carrier == name and name in roadmap.team.peers and person.manners.puts_routers_down
    )


def _needs_no_ranges(roadmap: Roadmap, name: str) -> bool:
    """Whether the team can locate a person well enough without ranges. This matters, as a router measures no ranges."""
    person = roadmap.team.persons[name]
    return person.announces or person.has_steps or not person.is_located


def name_barring_door(ground: Ground, mission: Mission, towards: Point | None = None) -> str:
    """Describe a door that is too narrow for every robot; empty if there is none.

    The door is the one on the path to ``towards`` (metres, map frame). If ``towards`` is None, it is the door with the
    most floor behind it that a person can reach.
    """
    team = brief(mission).team
    clear_m = min(one.clear_radius_m for one in team.robots.values() or [team.envelope])
    needed_m = 2.0 * team.door_radii.least_m(clear_m)
    person_m = min(one.radius_m for one in team.persons.values())
    least_m = 0.0 if towards else 2.0 * person_m
    if needed_m <= least_m:
        return ""
    space = ground.room("robots.radius_m", clear_m, team.base_position, "base.position", team.door_radii)
    for door in find_reach(ground.environment, space, clear_m, person_m, towards).doors:
        if least_m < door.width_m <= needed_m:
            offer = offer_door_margin(team, clear_m, door.width_m)
            return (
                f"the door at {ground.roughly(door.middle)} is too narrow: it is {door.width_m:.2f} m wide, and the "
                f"robots need more than {needed_m:.2f} m{f' ({offer})' if offer else ''}"
            )
    return ""


def _is_by_key(mission: Mission) -> bool:
    """Whether the length of links is limited by ``max_link_m``, rather than by the radio's power."""
    radio = brief(mission).radio
    longest_m = mission.radio.max_link_m
    return longest_m is not None and radio.planned_reach_m >= longest_m - 2.0 * radio.margin_m


def _describe_reach(mission: Mission) -> str:
    source = f"radio.max_link_m = {mission.radio.max_link_m:g}" if _is_by_key(mission) else "this radio"
    radio = brief(mission).radio
    walls = " in sight, and shorter through walls" if radio.links_by_radio else ""
    return f"with {source} links are planned up to {radio.planned_reach_m:.1f} m{walls}"


def _suggest_longer_links(mission: Mission) -> str:
    return f"make radio.{'max_link_m' if _is_by_key(mission) else 'power_dbm'} greater"
