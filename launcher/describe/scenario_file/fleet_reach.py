"""Says what share of the floor each size of robot can reach, which doors stop it, and why."""

from __future__ import annotations

import math
from typing import TYPE_CHECKING, Final

from agents.mission import brief
from agents.policies.loading import abilities_of
from launcher.describe.scenario_file.door_remedies import offer_door_margin
from launcher.describe.scenario_file.enough_robots import name_barring_door
from launcher.wording import counted
from planning.environment.narrow_doors import NarrowDoor, find_reach
from planning.map_files.grid_file import GRID_SOURCE
from planning.world.door_radii import OUTLINE_M

if TYPE_CHECKING:
    from agents.core.briefing import Team
    from launcher.describe.scenario_file.ground import Ground
    from launcher.describe.scenario_file.preparation import Preparation

MOST_DOORS: Final = 5
"""Greatest number of doors that are named for each size."""


def describe_reach(preparation: Preparation) -> list[str]:
    """Describe the reach of each size of robot.

    There are no lines if the scenario has no map, or if all robots are alike and no door stops them.
    """
    mission = preparation.mission
    ground = preparation.ground
    if preparation.scenario.map is None:
        return []

    sizes: dict[tuple[float, float, float], list[str]] = {}
    team = brief(mission).team
    for name, own in team.robots.items():
        sizes.setdefault((own.radius_m, own.margin_m, own.box.side_m), []).append(name)

    base = mission.base_station.start
    radii = mission.door_radii
    lines = []
    person_m = min(person.radius_m for person in mission.person_traits.values())
    for (radius_m, margin_m, side_m), names in sorted(sizes.items(), key=lambda size: sum(size[0][:2])):
        space = ground.room("robots.radius_m", radius_m + margin_m, base, "base.position", radii)
        share, doors = find_reach(ground.environment, space, radius_m + margin_m, person_m, None)
        if not (doors or mission.fleet):
            continue
        who = ", ".join(names) if len(sizes) > 1 else "The robots"
        body = f"width {2.0 * side_m:g} m" if side_m < radius_m else f"radius {radius_m:g} m"
        size = f"{body}, margin {round(margin_m, 3):g} m"
        lines.append(f"{who} ({size}) can reach {math.floor(100.0 * share)} % of the floor.")
        lines += [f"  {_describe_door(ground, team, door, side_m, radius_m + margin_m)}" for door in doors[:MOST_DOORS]]
        if len(doors) > MOST_DOORS:
            lines.append(f"  The floor has {counted(len(doors) - MOST_DOORS, 'more such door')}.")

    if len(sizes) > 1 and not abilities_of(brief(mission).planning).fleets:
        lines.append("This scenario's policy plans every robot as if it were the largest.")
    return lines


def warn_of_doors(preparation: Preparation) -> tuple[str, ...]:
    """A warning if a person can walk through a door of the map that stops every robot."""
    door = preparation.scenario.map and name_barring_door(preparation.ground, preparation.mission)
    return (f"{door}; `sightline check` lists such doors",) if door else ()


def _describe_door(ground: Ground, team: Team, door: NarrowDoor, side_m: float, clear_m: float) -> str:
    door_m = team.door_radii.least_m(clear_m)
    what = f"The door at {ground.roughly(door.middle)} to {door.behind_m2:.0f} m² is {door.width_m:.2f} m wide"
    if door.width_m <= 2.0 * side_m:
        return f"{what}. The size is to blame: the body is {2.0 * side_m:.2f} m wide."
    crawls = door_m < clear_m
    if crawls and door.width_m > 2.0 * door_m:
        return f"{what}. A robot could crawl through, but the floor behind it has no room to turn."
    needs = f"the body fits, but needs {2.0 * door_m:.2f} m with its pose and tracking errors"
    blame = f"{what}. The margin is to blame: {needs}."
    if offer := offer_door_margin(team, clear_m, door.width_m):
        return f"{blame} At a crawl, {offer}."
    if crawls and door.width_m > 2.0 * (door_m - OUTLINE_M):
        why = " A grid shows doors too narrow." if GRID_SOURCE in ground.environment.source else ""
        return f"{blame}{why} Measure this door, and widen it on the map if it is wider."
    return blame
