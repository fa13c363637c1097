"""Checks that the robots of a scenario suffice for its map, at the reach of their radios."""

from __future__ import annotations

import math
from collections.abc import Callable
from pathlib import Path
from typing import Final

from agents.mission import Mission, brief
from agents.policies.roadmap import Roadmap
from launcher.describe.scenario_file.door_remedies import offer_door_margin
from launcher.describe.scenario_file.ground import Ground, named
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.describe.scenario_file.team_reach import count_carried, describe_share
from launcher.wording import counted, text_of
from planning.environment.narrow_doors import find_reach
from planning.trees.deployment import NO_CHAIN
from protocol.messages import Point

LEAST_RADII: Final = 4.0
"""Least length of a link, in clear radii. Otherwise two robots have no room to move at its ends."""


def check_reach(file: Path, mission: Mission) -> None:
    """Raise if links are too short for any chain of these robots."""
    least_m = LEAST_RADII * mission.clear_radius_m
    if mission.robots and brief(mission).radio.planned_reach_m < least_m:
        raise ScenarioFault(
            f"{file}: {_describe_reach(mission)}, and these robots need {least_m:.1f} m to move at the ends of a "
            f"link; {_longer(mission)}"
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
    """Return a warning if some places need more robots than there are, or ``announce`` that routers make up for them.

    If the team ``explores``, nothing is said of places that no chain on the known floor reaches.

    Raises:
        ScenarioFault: the person's start does, or no chain at all reaches a goal.
        ValueError: the map cannot be planned on.
    """
    file = ground.file
    count = scenario.robot_count
    if not count:
        return ()
    most_relays = count + count_carried(roadmap.team)
    there_are = f"there {'is' if count == 1 else 'are'} {count}"
    is_limited = brief(mission).radio.planned_reach_m < math.inf
    at_reach, or_longer = (f" ({_describe_reach(mission)})", f", {_longer(mission)}") if is_limited else ("", "")
    places: dict[str, Point] = {}
    for table, person in scenario.person_tables.items():
        places |= {f"{table}.start": person.start} | named(f"{table}.goals", person.goals)
    if explores:
        places = {place: point for place, point in places.items() if roadmap.world.free.contains([point])[0]}
    relays = roadmap.relays_needed([*places.values()]).tolist() if places else []
    beyond = ""
    for (place, point), needed in zip(places.items(), relays, strict=True):
        where = f"{place} {text_of(point, roadmap.world.free.building)}"
        if needed == NO_CHAIN and explores:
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
            beyond = beyond or f"{where} needs {counted(needed, 'robot')}"
        elif needed > most_relays:
            enough = math.ceil(needed / (1 + scenario.robots.nodes))
            raise ScenarioFault(
                f"{file}: {where} needs {counted(needed, 'robot')} between the base station and the "
                f"{mission.naming.noun}{at_reach}, and {there_are}; make robots.count at least {enough}{or_longer}, "
                "or choose a position nearer to the base station"
            )
    most = roadmap.most_relays_needed()
    apart = sum(not person.stays_with for person in scenario.persons.values())
    if not beyond and most <= count < most * apart:
        return (
            f"{apart} {mission.naming.noun}s who go their own ways can need up to "
            f"{counted(most * apart, 'robot')}{at_reach}, and {there_are}: if these are too few, "
            f"the team keeps the {mission.naming.noun}s of higher priority",
        )
    if not beyond and most <= count:
        return ()
    if not beyond and most <= most_relays:
        announce(f"The farthest positions need {counted(most, 'relay')}, so the team counts on carried routers there.")
        return ()
    beyond = beyond or f"some positions on this map need {counted(most, 'robot')}"
    unless = ", unless carried routers are put down in time" * (most_relays > count)
    return (
        f"{beyond}{at_reach}, and {there_are}: the team reaches {describe_share(roadmap)}, and the chain "
        f"will break if {mission.naming.the} goes farther{unless}",
    )


def name_barring_door(ground: Ground, mission: Mission, towards: Point | None = None) -> str:
    """Words on a door that is too narrow for every robot; empty if there is none.

    It is the door before a position (metres, map frame), or else the one that lets a person onto the most floor.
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
    """Whether ``max_link_m`` limits the links, and not the radio's power."""
    radio = brief(mission).radio
    longest_m = mission.radio.max_link_m
    return longest_m is not None and radio.planned_reach_m >= longest_m - 2.0 * radio.margin_m


def _describe_reach(mission: Mission) -> str:
    source = f"radio.max_link_m = {mission.radio.max_link_m:g}" if _is_by_key(mission) else "this radio"
    radio = brief(mission).radio
    walls = " in sight, and shorter through walls" if radio.links_by_radio else ""
    return f"with {source} links are planned up to {radio.planned_reach_m:.1f} m{walls}"


def _longer(mission: Mission) -> str:
    return f"make radio.{'max_link_m' if _is_by_key(mission) else 'power_dbm'} greater"
