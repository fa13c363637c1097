"""``map`` describes a map, and says roughly how many robots it needs. On request, it adds proofs, cells and costs."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from launcher.commands.map_facts import (
    CellForecast,
    DoubtFacts,
    LeftOut,
    MapDemand,
    MapFacts,
    RelaysNeeded,
    RobotDemand,
    tell_map,
    tell_plainly,
)
from launcher.commands.options import (
    LARGEST_M,
    AsJson,
    Decomposition,
    MaxBitangent,
    Picture,
    Radius,
    Resolution,
    Tolerance,
    at_resolution,
    check_folder,
    check_picture,
    choose_teller,
)
from launcher.describe.scenario_file.scenario import (
    Scenario,
    ScenarioFault,
    find_map,
    find_scenario,
    is_packaged,
    read_scenario,
)
from launcher.garbage import brief_command
from launcher.plan.placements import PlacementOptions, place, price
from launcher.terminal import LONGEST_S, busy, check_option, plainly, print_json, print_table, read_point, tell
from launcher.wording import text_of, text_of_size
from planning.map_files.text_file import is_plan, split_level

if TYPE_CHECKING:
    from launcher.describe.starter.chain_reach import ChainReach
    from launcher.plan.team_demand import TeamAnswer
    from planning.arrays import Floats
    from planning.cells.forecast import Forecast
    from planning.environment import Environment
    from planning.world.zone import Zone
    from protocol.messages import Point


MOST_DRAWN = 200_000
"""Greatest number of cells into which a map is divided for its description. More cells would take gigabytes, and a
picture of them would be all black."""


LEAST_PATIENCE_S = 10.0
"""Least time that is allowed for computing points and team sizes, even if ``--patience`` is shorter."""

DETAIL_OPTIONS = ("decomposition", "max_bitangent_m", "radius_m", "patience_s", "base")
"""Options that matter only for the detailed description. Giving one of them selects that description."""


@dataclass(frozen=True)
class TeamQuestion:
    """The base station and the speeds for which the number of robots is computed."""

    base: Point
    agent_speed_m_s: float
    robot_speed_m_s: float


def show(
    name: Annotated[
        str | None,
        typer.Argument(metavar="MAP", help="A packaged map, a map file, a picture of a floor plan, or a scenario."),
    ] = None,
    decomposition: Decomposition = "inflection",
    max_bitangent_m: MaxBitangent = None,
    radius_m: Radius = None,
    patience_s: Annotated[
        float, typer.Option("--patience", help="Skip any computation that would take more seconds than this.")
    ] = 20.0,
    tolerance_m: Tolerance = None,
    base: Annotated[
        str | None,
        typer.Option(
            metavar="X,Y",
            help="Position of the base station. Also prints how many robots can guarantee contact from there.",
        ),
    ] = None,
    speed_m_s: Annotated[
        float | None,
        typer.Option(
            "--speed", help="With --base: the person's top speed, m/s.", show_default="the scenario's, else 0.5"
        ),
    ] = None,
    robot_speed_m_s: Annotated[
        float | None,
        typer.Option(
            "--robot-speed", help="With --base: the robots' speed, m/s.", show_default="the scenario's, else 1"
        ),
    ] = None,
    picture: Picture = None,
    as_json: AsJson = False,
    resolution_m: Resolution = None,
    details: Annotated[
        bool,
        typer.Option(
            "--verbose", help="Print cells, the thesis' counts and the bounds on relays, instead of the rough answer."
        ),
    ] = False,
    save: Annotated[
        Path | None, typer.Option(help="Write the floor or the building as Sightline's own map (.json).")
    ] = None,
    *,
    context: typer.Context,
) -> None:
    """Describe a map, say roughly how many robots it needs, and draw it. Without MAP: list the maps."""
    with plainly(), brief_command():
        if name is None:
            _list_maps(as_json)
            return

        check_option("--tolerance", tolerance_m, 0, LARGEST_M, "metres")
        check_option("--radius", radius_m, 0, LARGEST_M, "metres")
        check_option("--patience", patience_s, 0, LONGEST_S, "seconds")
        check_option("--speed", speed_m_s, 1e-3, LARGEST_M, "m/s")
        check_option("--robot-speed", robot_speed_m_s, 1e-3, LARGEST_M, "m/s")

        file = Path(at_resolution(str(_find_file(name)), resolution_m))
        own_radius_m, person_m_s, robot_m_s = _read_team(file)
        radius_m = own_radius_m if radius_m is None else radius_m
        question = None
        if base is not None:
            question = TeamQuestion(read_point(base, "--base"), speed_m_s or person_m_s, robot_speed_m_s or robot_m_s)
        elif speed_m_s is not None or robot_speed_m_s is not None:
            raise ScenarioFault("speeds matter only with --base X,Y, the position of the base station: give it, too")

        options = PlacementOptions("cells", radius_m, decomposition, max_bitangent_m)
        options.check()
        sources = [context.get_parameter_source(option) for option in DETAIL_OPTIONS]
        details = details or any(source is not None and source.name != "DEFAULT" for source in sources)
        # The suggested commands would take a packaged name for the scenario, so a bare map is named by its file.
        named = str(file) if is_packaged(name) and not _is_scenario(file) else at_resolution(name, resolution_m)

        check_picture(picture)
        _check_saving(save, file)
        environment, zones = _load(file, question, tolerance_m)
        if environment.building is not None and details:
            example = f"{split_level(file)[0].name}#{environment.building.storeys[0].name}"
            remedy = "name the map of one" if _is_scenario(file) else f"name one, as in {example}"
            raise ScenarioFault(
                f"{file}: cells and proofs are for one floor, and this map has storeys; {remedy}, or leave out the "
                "options for them"
            )

        if save is not None:
            environment.save(save)
        if environment.building is not None:
            _describe_building(named, file, environment, zones, patience_s, picture, as_json)
        elif details or as_json:
            _describe(file, environment, zones, options, patience_s, question, picture, as_json)
        else:
            _describe_plainly(named, file, environment, zones, patience_s, picture)
        if save is not None and not as_json:
            tell(f"  saved      {save}")


def _find_file(name: str) -> Path:
    """Find the map file of this name. If there is no such map, find the packaged scenario."""
    import maps

    is_scenario = is_packaged(name) and name not in maps.names() and not Path(name).is_file()
    return find_scenario(name) if is_scenario else find_map(name, Path())


def _is_scenario(file: Path) -> bool:
    return file.suffix.lower() == ".toml"


def _read_team(file: Path) -> tuple[float, float, float]:
    """Return the largest robot radius, the highest person speed and the lowest robot speed; defaults for a bare map."""
    if not _is_scenario(file):
        return 0.2, 0.5, 1.0
    scenario = read_scenario(file)
    return scenario.robot_radius_m, *_speeds_of(scenario)


def _speeds_of(scenario: Scenario) -> tuple[float, float]:
    """Return the speeds of the fastest person and of the slowest robot, m/s. Without robots, a default is used."""
    person_m_s = max(person.speed_m_s for person in scenario.persons.values())
    return person_m_s, min(one.robots.speed_m_s for one in scenario.by_robot.values() or [scenario])


def _check_saving(save: Path | None, file: Path) -> None:
    if save is None:
        return
    if save.suffix.lower() != ".json":
        raise ScenarioFault(f"--save {save}: maps are saved as JSON; give a name that ends in .json")
    if save.resolve() == split_level(file)[0].resolve():
        raise ScenarioFault(f"--save {save}: the map is read from this file; give another name")
    check_folder(save, "--save")


def _load(file: Path, question: TeamQuestion | None, tolerance_m: float | None) -> tuple[Environment, Sequence[Zone]]:
    from launcher.describe.scenario_file.ground import Ground, load_map, read_with_map

    if _is_scenario(file):
        if tolerance_m is not None:
            raise ScenarioFault(f"{file}: --tolerance is for maps; give a scenario the key map_tolerance_m")
        scenario, ground = read_with_map(file)
        if scenario.map is None:
            raise ScenarioFault(f"{file}: this scenario has no map, as its team explores; name a map file")
        if question is not None:
            ground.check_inside("--base", question.base)
        return ground.environment, scenario.laid_zones
    if question is None:
        return load_map(file, file, None, tolerance_m), ()
    return Ground.around(file, file, "--base", question.base, tolerance_m).environment, ()


def _describe_building(
    named: str,
    file: Path,
    floor: Environment,
    zones: Sequence[Zone],
    patience_s: float,
    picture: Path | None,
    as_json: bool,
) -> None:
    from launcher.commands.building_facts import state_building, tell_building
    from launcher.plan.building_picture import draw_building
    from planning.environment.building_floor import BuildingFloor

    assert isinstance(floor, BuildingFloor)
    whole, facts = state_building(floor, file)
    if picture is not None:
        draw_building(floor, picture, f"{whole.name}: {whole.area_m2:.0f} m² of floor", zones)
    if as_json:
        print_json(whole, facts)
        return
    tell_building(whole, facts, floor, picture)
    _tell_answer(named, file, floor, patience_s)


def _suggest_placing(named: str) -> tuple[str, str]:
    return "next", f"For other positions of routers: sightline place {shlex.quote(named)}"


def _list_maps(as_json: bool) -> None:
    from rich.table import Table

    import maps
    from planning.environment import Environment

    floors = {name: Environment.load(maps.path(name)) for name in maps.names()}
    listed = [_state_facts(name, floor) for name, floor in floors.items()]
    if as_json:
        print_json(listed)
        return
    table = Table("map", "size", "free area", "vertices", "holes", box=None)
    for facts in listed:
        size = text_of_size(floors[facts.name].sides_m)
        table.add_row(facts.name, size, f"{facts.area_m2:.0f} m²", str(facts.vertices), str(facts.holes))
    print_table(table)


def _state_facts(name: str, environment: Environment) -> MapFacts:
    return MapFacts(
        name=name,
        bounds=[round(value, 6) for value in environment.bounds],
        area_m2=round(environment.area, 6),
        vertices=len(environment.vertices),
        reflex_vertices=len(environment.reflex_vertices),
        holes=len(environment.holes),
    )


def _describe_plainly(
    named: str, file: Path, environment: Environment, zones: Sequence[Zone], patience_s: float, picture: Path | None
) -> None:
    facts = _state_facts(environment.name or file.stem, environment)
    if picture is not None:
        _draw(environment, zones, None, picture, f"{facts.name}: {facts.area_m2:.0f} m² of floor")
    tell_plainly(facts, file, environment, picture)
    _tell_answer(named, file, environment, patience_s)


def _tell_answer(named: str, file: Path, environment: Environment, patience_s: float) -> None:
    for heading, text in _answer_roughly(named, file, environment, patience_s):
        tell(f"  {heading:<10} {text}")


def _answer_roughly(named: str, file: Path, environment: Environment, patience_s: float) -> list[tuple[str, str]]:
    """The rough number of robots for the scenario or the bare map, as lines with their headings."""
    from launcher.describe.scenario_file.ground import check_corners
    from launcher.describe.starter.chain_reach import ChainReach, state_rough
    from launcher.describe.starter.first_scenario import open_scenario, start_scenario
    from launcher.describe.starter.kinds import GENERIC
    from launcher.simulate.sizing.rough_answer import answer_roughly
    from launcher.simulate.sizing.sentences import explain_rough

    command = f"sightline size {shlex.quote(named)}"
    try:
        for layer in environment.layers:
            check_corners(f"{named}: ", layer)
        if any(_leave_out_points(layer, patience_s) for layer in environment.layers):
            return [("robots", f"not computed, as that takes long on this floor; for an answer, run: {command}")]
        with busy("Counting the robots ..."):
            opened = (
                open_scenario(str(file)) if _is_scenario(file) else start_scenario(named, environment, GENERIC, None)
            )
            reach = ChainReach(opened)
            own = _describe_routers(reach) if _is_scenario(file) else _name_scenario_beside(file)
            if not opened.scenario.robot_count:
                return [*own, _suggest_placing(named)]
            rough = answer_roughly(reach)
    except ScenarioFault as problem:
        return [("robots", f"not computed: {problem}")]

    base = text_of(opened.scenario.base.position, environment.building)
    person_m_s, robot_m_s = _speeds_of(opened.scenario)
    which, why = ("the scenario's", "") if _is_scenario(file) else ("small", ", where it sees far")
    radio = opened.scenario.radio
    links = "that need a line of sight"
    if radio.links == "radio":
        links = f"by radio through walls of {(radio.learned or radio).wall_db:.3g} dB"
    wifi = "" if _is_scenario(file) else " For Wi-Fi, give sightline size the option --radio 2.4ghz."
    team = (
        f"That is for {which} robots at {robot_m_s:g} m/s, a person at {person_m_s:g} m/s, and a base station "
        f"at {base}{why}. It assumes links {links}.{wifi}"
    )

    return [
        ("robots", state_rough(rough.robots, rough.routers or 0)),
        *(("", sentence) for sentence in (*explain_rough(rough), team)),
        *own,
        ("next", f"Simulated tours give the time in contact and the weak places: {command}"),
    ]


def _describe_routers(reach: ChainReach) -> list[tuple[str, str]]:
    """The coverage of a scenario's team, as ``place`` states it; no line for robots without placed routers."""
    from launcher.simulate.sizing.router_plan import RouterPlanner
    from launcher.simulate.sizing.router_sentences import explain_team, state_coverage

    if reach.scenario.robot_count and not reach.scenario.placed_routers:
        return []
    plan = RouterPlanner(reach).judge_team()
    remarks = (("", sentence) for sentence in explain_team(plan, reach.scenario))
    return [("team", state_coverage(plan, reach.ground.environment)), *remarks]


def _name_scenario_beside(file: Path) -> list[tuple[str, str]]:
    """Return a line on the scenario that ``new`` has written beside a map. That scenario may have another team."""
    scenario_file = split_level(file)[0].with_suffix(".toml")
    command = f"sightline map {shlex.quote(str(scenario_file))}"
    if not scenario_file.is_file():
        return []
    return [("team", f"That is not the team of {scenario_file.name}. For that team: {command}")]


def _draw(
    environment: Environment, zones: Sequence[Zone], cells: Sequence[Floats] | None, picture: Path, title: str
) -> None:
    """Draw a floor over its original plan if there is one. Otherwise draw the floor with the polygons of its cells."""
    from launcher.plan.picture import draw_map
    from launcher.plan.plan_picture import draw_over_plan

    if environment.plan is None or (cells is not None and not is_plan(environment.plan.file)):
        draw_map(environment, cells, picture, title, zones)
    else:
        draw_over_plan(environment, environment.plan, picture, zones)


def _describe(
    file: Path,
    environment: Environment,
    zones: Sequence[Zone],
    options: PlacementOptions,
    patience_s: float,
    question: TeamQuestion | None,
    picture: Path | None,
    as_json: bool,
) -> None:
    from launcher.kernels import warm_up

    announce = choose_teller(as_json)
    warm_up(announce, ["planning.cells"] if question is None else ["planning.cells", "planning.mission"])
    from planning.cells.forecast import forecast_cells
    from planning.placements.compiled_map import CompiledMap

    kind = options.decomposition
    forecast = forecast_cells(environment, kind, options.max_bitangent_m)
    cells = None
    if forecast.decomposition_s <= patience_s and forecast.cells <= MOST_DRAWN:
        with busy("Decomposing ..."):
            cells = CompiledMap(environment, kind, max_bitangent_m=options.max_bitangent_m, announce=announce).cells

    facts = _state_facts(environment.name or file.stem, environment)
    team = None
    if question is not None:
        team = _leave_out_team(environment, patience_s) or _ask_team(file, environment, options, question, announce)

    demand = MapDemand(
        file=str(file),
        source=environment.source,
        assumptions=environment.assumptions,
        doubts=tuple(DoubtFacts(kind=it.kind, position=it.position, text=it.text) for it in environment.doubts),
        decomposition=kind,
        forecast=CellForecast(
            cells=forecast.cells,
            decomposition_s=round(forecast.decomposition_s, 3),
            visibility_s=round(forecast.visibility_s, 3),
            memory_bytes=round(forecast.memory_bytes),
        ),
        cells=None if cells is None else len(cells),
        counts=None if cells is None else {key: int(value) for key, value in cells.counts.items()},
        robots=RobotDemand(
            radius_m=options.radius_m,
            cells=_leave_out(forecast, patience_s) or _count_relays(file, environment, options, announce),
            points=_leave_out_points(environment, patience_s)
            or _count_relays(file, environment, replace(options, kind="points"), announce),
        ),
        team=team if team is None or isinstance(team, LeftOut) else team.demand,
    )

    if picture is not None and not (team is None or isinstance(team, LeftOut)):
        team.draw(environment, picture, facts.name)
    elif picture is not None:
        number = f"about {forecast.cells}" if cells is None else f"{len(cells)}"
        polygons = None if cells is None else cells.polygons
        _draw(environment, zones, polygons, picture, f"{facts.name}: {number} cells ({kind})")
    if as_json:
        print_json(facts, demand)
    else:
        tell_map(facts, environment, demand, price(forecast), picture)


def _leave_out(forecast: Forecast, patience_s: float) -> LeftOut | None:
    """Say why relays are not counted over cells; None if they are counted."""
    from planning.cells.mutual_visibility import MOST_CELLS

    if forecast.cells > MOST_CELLS:
        return LeftOut(left_out=f"more than {MOST_CELLS:,} cells")
    return _leave_out_if_slow(forecast.seconds, patience_s)


def _leave_out_points(environment: Environment, patience_s: float) -> LeftOut | None:
    """Say why relays are not counted over points; None if they are counted."""
    from planning.placements.placement_points import forecast_points

    return _leave_out_if_slow(forecast_points(environment), max(patience_s, LEAST_PATIENCE_S))


def _leave_out_team(environment: Environment, patience_s: float) -> LeftOut | None:
    """Say why the team size for guaranteed contact is not computed; None if it is computed."""
    from planning.lookouts.team_sizes import forecast_team_sizes

    return _leave_out_if_slow(forecast_team_sizes(environment), max(patience_s, LEAST_PATIENCE_S))


def _leave_out_if_slow(seconds: float, patience_s: float) -> LeftOut | None:
    if seconds <= patience_s:
        return None
    return LeftOut(
        left_out=f"it would take about {seconds:,.0f} s, longer than --patience {patience_s:g}: use --patience "
        f"{2 * seconds:.0f} for it"
    )


def _count_relays(
    file: Path, environment: Environment, options: PlacementOptions, announce: Callable[[str], None]
) -> RelaysNeeded | LeftOut:
    """Count the relays that are needed to join two placements, in the worst case."""
    from planning.environment.inflation import NothingLeft
    from planning.placements.placement_graph import NoPlacement
    from planning.trees.relays import most_relays

    try:
        with busy("Computing mutual visibility ..."):
            graph, _ = place(file, environment, options, None, announce)
            most = most_relays(graph.visible)
    except (NothingLeft, NoPlacement) as problem:
        return LeftOut(left_out=str(problem))
    return RelaysNeeded(placements=len(graph), most_relays=most.relays, parts=most.parts)


def _ask_team(
    file: Path,
    environment: Environment,
    options: PlacementOptions,
    question: TeamQuestion,
    announce: Callable[[str], None],
) -> TeamAnswer | LeftOut:
    """Find how many robots keep the agent in contact, wherever the agent goes."""
    from launcher.plan.team_demand import ask_team
    from planning.environment.inflation import NothingLeft

    try:
        with busy("Computing the team size ..."):
            graph, _ = place(file, environment, replace(options, kind="points"), question.base, announce)
            return ask_team(graph, question.base, question.agent_speed_m_s, question.robot_speed_m_s)
    except NothingLeft as problem:
        return LeftOut(left_out=str(problem))
