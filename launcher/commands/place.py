"""``place`` says where routers should lie, for a team with any number of robots."""

from __future__ import annotations

import math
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
from launcher.simulate.sizing.router_facts import RouterProposal, state_proposal, write_tables
from launcher.terminal import busy, check_option, err, plainly, print_json, read_point, tell
from launcher.wording import counted, text_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from launcher.describe.starter.first_scenario import OpenedScenario
    from launcher.simulate.sizing.router_plan import RouterPlan
    from planning.environment import Environment

USUAL_PICTURE = Path("runs/routers.png")

PAIR_M = 2.0
"""Two linked routers that lie closer look like a mistake, so the answer explains them."""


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
            team, floor = opened.scenario, opened.ground.environment
            if team.map is None:
                raise ScenarioFault(f"{opened.file}: the scenario has no map to place routers on; name a map instead")
            from launcher.simulate.sizing.reach import ChainReach
            from launcher.simulate.sizing.router_picture import draw_routers

            if robots is None:
                robots = team.robot_count if opened.text is None else 0
            planner = ChainReach(opened).plan_routers()
            plan = planner.reach_aim(robots, aim / 100.0) if routers is None else None
            plan = plan or planner.place(robots, MOST_ROUTERS if routers is None else routers)
            carried = [name for name, one in team.routers.items() if one.position is None]
            proposal = state_proposal(plan, planner.find_needed_doors(plan), floor.space, [*carried, *team.persons])
            headline = _state_coverage(proposal, "floor" if floor.building is None else "building")
            draw_routers(plan, floor, picture, headline.removesuffix("."))
        for caveat in opened.ground.describe_caveats():
            tell(f"{Path(team.map).name}: {caveat}", err)
        if robots and (door := _name_barring_door(opened)):
            tell(f"Warning: {door}", err, "yellow")
        if as_json:
            print_json(proposal, {"picture": str(picture)})
            return
        tell(headline, style="bold")
        for remark in _explain(proposal, plan, opened, routers, aim, has_sites=planner.has_sites):
            tell(f"  {remark}")
        tell(f"Picture  {picture}")
        if proposal.routers:
            is_replacing = bool(team.radio.routers) or len(carried) < len(team.routers)
            tell(f"Add these lines at the end of the scenario{', and remove its placed routers' * is_replacing}:")
            typer.echo("\n".join(["", *write_tables(proposal)]))


def _name_barring_door(opened: OpenedScenario) -> str:
    from launcher.describe.scenario_file.enough_robots import name_barring_door
    from launcher.describe.scenario_file.preparation import make_mission

    team = opened.scenario
    return name_barring_door(
        opened.ground, make_mission(team, (team.base.position,) * team.robot_count, None, {}, None)
    )


def _state_coverage(proposal: RouterProposal, whole: str) -> str:
    from launcher.simulate.sizing.sentences import percent

    mix = f"{counted(len(proposal.routers), 'router')} and {counted(proposal.robots, 'robot')}"
    return f"With {mix}, {percent(proposal.coverage)} of the {whole} is expected to be covered."


def _explain(
    proposal: RouterProposal,
    plan: RouterPlan,
    opened: OpenedScenario,
    asked: int | None,
    aim: float,
    *,
    has_sites: bool,
) -> Iterator[str]:
    """What the coverage rests on, and where the proposal differs from what was asked."""
    from launcher.simulate.sizing.sentences import percent

    scenario, building = opened.scenario, opened.ground.environment.building
    if proposal.robots:
        alone = percent(proposal.coverage_without_robots)
        if proposal.coverage_without_robots >= aim / 100.0:
            who = "The routers alone cover" if proposal.routers else "The base station alone covers"
            yield f"{who} {alone}, so you need robots only to locate the person, or to replace a relay that fails."
        else:
            yield f"Without robots, it is {alone}. Floor that needs robots counts less, because they may be late."
        if building is not None and not scenario.robots.climbs:
            yield "The robots take no stairs, and are taken to stay on the storey of the base station."
    wanted = MOST_ROUTERS * (proposal.coverage < aim / 100.0) if asked is None else asked
    if len(proposal.routers) < wanted and has_sites:
        yield "Further routers would add nothing, or find no position by a wall that has a link."
    elif len(proposal.routers) < wanted:
        yield (
            "No position by a wall was found that is clear of doors and starts, and leaves room to pass. Choose "
            "positions yourself, and try them with `sightline check`."
        )
    if proposal.coverage < aim / 100.0:
        may_add = asked == plan.routers < MOST_ROUTERS
        step = "Leave out --routers to see how many it takes, or try" if may_add else "Try"
        yield f"That misses the aim of {aim:g} %. {step} more --robots or another --base."
    if (least := float(plan.values.min())) < aim / 100.0:
        x, y = plan.worst_spot.round(1).tolist()
        yield f"Coverage is worst near {text_of((x, y), building)}, at {percent(least)}."
    yield from _explain_links(proposal, plan, opened.ground.environment)
    yield f"The base station stands at {text_of(scenario.base.position, building)}."
    if (radio := scenario.radio).links == "radio":
        wall_db = (radio.learned or radio).wall_db
        yield f"This is not simulated, and holds only if each wall takes about {wall_db:.3g} dB. Measure your walls."
    else:
        remedy = 'set model = "path-loss" and links = "radio"' if opened.text is None else "add --radio 2.4ghz"
        yield f"This is not simulated, and each link needs a line of sight. For Wi-Fi, {remedy}."


def _explain_links(proposal: RouterProposal, plan: RouterPlan, floor: Environment) -> Iterator[str]:
    """Why two routers lie side by side, and which doors the links need open."""
    for router, place, parent in zip(proposal.routers, plan.members[1:], plan.parents, strict=True):
        other = plan.members[parent]
        if parent and (apart_m := math.dist(place, other)) < PAIR_M and not floor.line_of_sight(place, other):
            yield (
                f"{router.linked_to} and {router.name} lie {apart_m:.1f} m apart with a wall between them: the short "
                "link takes the chain through that wall, and each router serves its own side."
            )
        if doors := " and ".join(f"the door at [{x:.1f}, {y:.1f}]" for x, y in router.open_doors):
            yield f"Keep {doors} open, or the link from {router.name} to {router.linked_to} may fail."
    if proposal.routers:
        yield "Not all doors are recognised. Follow the links in the picture, and keep the doors on them open."
