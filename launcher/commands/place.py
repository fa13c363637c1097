"""``place`` says where routers should lie, for a team with any number of robots."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from launcher.commands.options import (
    AsJson,
    Climbs,
    ProfileOption,
    RadioOption,
    Resolution,
    ScenarioOrMap,
    at_resolution,
    check_picture,
)
from launcher.commands.size import USUAL_AIM, open_with_options
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.sizing.router_facts import state_proposal, write_tables
from launcher.terminal import busy, check_option, err, plainly, print_json, read_point, tell, warn
from launcher.wording import counted, text_of

if TYPE_CHECKING:
    from launcher.describe.starter.opened_scenario import OpenedScenario

USUAL_PICTURE = Path("runs/routers.png")


def place(
    scenario: ScenarioOrMap,
    routers: Annotated[
        int | None, typer.Option(help="Number of routers.", show_default="the fewest that reach --aim")
    ] = None,
    robots: Annotated[
        int | None, typer.Option(help="Number of robots; may be 0.", show_default="the scenario's; 0 for a bare map")
    ] = None,
    aim: Annotated[float, typer.Option(help="Percentage of the floor that you want covered.")] = USUAL_AIM,
    base: Annotated[
        str | None, typer.Option(metavar="X,Y", help="Position of the base station, in metres; else the scenario's.")
    ] = None,
    radio: RadioOption = None,
    profile: ProfileOption = None,
    climbs: Climbs = False,
    resolution_m: Resolution = None,
    picture: Annotated[Path, typer.Option(help="Draw the coverage in this file (.png, .svg or .pdf).")] = USUAL_PICTURE,
    as_json: AsJson = False,
) -> None:
    """Propose positions for routers, draw their coverage, and print the lines for the scenario."""
    with plainly():
        check_option("--routers", routers, 0, MOST_ROUTERS)
        check_option("--robots", robots, 0, MOST_ROBOTS)
        check_option("--aim", aim, 50, 100, "percent")
        position = None if base is None else read_point(base, "--base")
        if picture == USUAL_PICTURE:
            picture.parent.mkdir(exist_ok=True)
        check_picture(picture)

        with busy("Placing routers ..."):
            opened = open_with_options(at_resolution(scenario, resolution_m), profile, radio, position, climbs=climbs)
            team = opened.scenario
            floor = opened.ground.environment
            if team.map is None:
                raise ScenarioFault(f"{opened.file}: the scenario has no map to place routers on; name a map instead")
            from launcher.describe.starter.chain_reach import ChainReach
            from launcher.simulate.sizing.router_picture import draw_routers
            from launcher.simulate.sizing.router_plan import RouterPlanner
            from launcher.simulate.sizing.router_sentences import explain_proposal, state_coverage

            if robots is None:
                robots = team.robot_count if opened.text is None else 0
            reach = ChainReach(opened)
            planner = RouterPlanner(reach)
            plan = planner.reach_aim(robots, aim / 100.0) if routers is None else None
            plan = plan or planner.place(robots, MOST_ROUTERS if routers is None else routers)
            carried = [name for name, one in team.routers.items() if one.position is None]
            proposal = state_proposal(plan, planner.find_needed_doors(plan), floor.space, [*carried, *team.persons])
            headline = state_coverage(plan, floor)
            draw_routers(plan, floor, picture, headline.removesuffix("."))

        for caveat in opened.ground.describe_caveats():
            tell(f"{Path(team.map).name}: {caveat}", err)
        if robots and (door := _name_barring_door(opened)):
            warn(door)
        if as_json:
            print_json(proposal, {"picture": str(picture)})
            return

        tell(headline, style="bold")
        for remark in explain_proposal(proposal, plan, opened, routers, aim, has_sites=planner.has_sites):
            tell(f"  {remark}")
        if proposal.routers and not team.placed_routers and robots >= (rough := reach.count_roughly()):
            tell(f"  This team may need no router: without any, the rough answer is about {counted(rough, 'robot')}.")
        tell(f"  The base station stands at {text_of(team.base.position, floor.building)}.")
        tell(f"Picture  {picture}")
        if proposal.routers:
            is_replacing = bool(team.radio.routers) or len(carried) < len(team.routers)
            removal = ", and remove its placed routers" if is_replacing else ""
            tell(f"Add these lines at the end of the scenario{removal}:")
            typer.echo("\n" + write_tables(proposal, has_wifi="wifi" in team.base.sensors), nl=False)


def _name_barring_door(opened: OpenedScenario) -> str:
    from launcher.describe.scenario_file.enough_robots import name_barring_door
    from launcher.describe.scenario_file.preparation import make_mission

    team = opened.scenario
    return name_barring_door(
        opened.ground, make_mission(team, (team.base.position,) * team.robot_count, None, {}, None)
    )
