"""``plan`` says where robots should stand and which robot goes where. It needs no running team."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from launcher.commands.options import (
    LARGEST_M,
    AsJson,
    Decomposition,
    MaxBitangent,
    Picture,
    Radius,
    Tolerance,
    check_picture,
    choose_teller,
)
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS, radio_model
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.starter.radios import RADIOS, RadioName
from launcher.plan.placements import PlacementOptions, Weighting
from launcher.plan.plan_places import read_places, refuse_building
from launcher.plan.plan_request import Movement, Moves, Request, SearchOption, TreeMethodOption
from launcher.plan.present_tree import read_links, read_pair
from launcher.terminal import LONGEST_S, busy, check_option, err, plainly, print_json, read_point, tell
from planning.radio.radio_model import RadioModel

if TYPE_CHECKING:
    from planning.placements.edge_weights import RobotPenalty

GREATEST_VALUE = 1e9
"""Upper bound of all weights, and of the lengths that have no bound of their own."""

USUAL_BUDGET_DB = RadioModel().budget_db

_PLACES = "Where robots may stand"
_WEIGHTS = "Link weights"
_MOVES = "Redeployment from given positions"


def plan(
    name: Annotated[
        str, typer.Argument(metavar="MAP", help="A map that comes with Sightline, a map file, or a scenario.")
    ],
    base: Annotated[
        str | None, typer.Option(metavar="X,Y", help="Position of the base station, in metres; else the scenario's.")
    ] = None,
    agent: Annotated[
        list[str] | None,
        typer.Option(
            metavar="X,Y",
            help="Position of a person, in metres, or NAME=X,Y; may be repeated. The persons of a scenario stand at "
            "their farthest goals.",
        ),
    ] = None,
    robots: Annotated[int | None, typer.Option(help="Number of robots; as many as needed if not given.")] = None,
    router: Annotated[
        list[str] | None,
        typer.Option(
            metavar="X,Y",
            help="Position of a router, which is a fixed relay; may be repeated.",
            show_default="the scenario's",
        ),
    ] = None,
    redundancy: Annotated[
        int, typer.Option(help="2 asks for two chains that share no relay, so that any one relay may fail.")
    ] = 1,
    radius_m: Radius = None,
    method: Annotated[TreeMethodOption, typer.Option(help="How the tree is found.")] = "exact",
    vertices: Annotated[
        int | None, typer.Option(help="A tree of exactly this many nodes, counting base station, persons and robots.")
    ] = None,
    placements: Annotated[
        Literal["cells", "points"],
        typer.Option(help="Cells that fully see each other, or points in line of sight.", rich_help_panel=_PLACES),
    ] = "points",
    spacing_m: Annotated[
        float | None,
        typer.Option("--spacing", help="Spacing of the grid of points, in metres.", rich_help_panel=_PLACES),
    ] = None,
    decomposition: Decomposition = "inflection",
    max_bitangent_m: MaxBitangent = None,
    weights: Annotated[
        Literal["normalised", "combined", "radio"],
        typer.Option(
            help="normalised: distance and area, each divided by its maximum; combined: their weighted sum; "
            "radio: expected transmissions (for points only).",
            rich_help_panel=_WEIGHTS,
        ),
    ] = "normalised",
    budget_db: Annotated[
        float | None,
        typer.Option(
            "--budget",
            help="Link budget (transmit power minus sensitivity), dB; 97 if not given.",
            rich_help_panel=_WEIGHTS,
        ),
    ] = None,
    distance_weight: Annotated[
        float, typer.Option(help="Weight k_a of distance in combined weights.", rich_help_panel=_WEIGHTS)
    ] = 1.0,
    area_weight: Annotated[
        float, typer.Option(help="Weight k_b of area in combined weights.", rich_help_panel=_WEIGHTS)
    ] = 1.0,
    area_cost: Annotated[
        Literal["negative-exponential", "inverse"], typer.Option(help="Cost of small cells.", rich_help_panel=_WEIGHTS)
    ] = "negative-exponential",
    robot_penalty: Annotated[
        str | None,
        typer.Option(
            metavar="Z",
            help="Penalty for each link: a number, 'pairwise', or 'fewest' to minimise the number of robots first.",
            rich_help_panel=_WEIGHTS,
        ),
    ] = None,
    robot: Annotated[
        list[str] | None,
        typer.Option(metavar="X,Y", help="Start position of a robot; may be repeated.", rich_help_panel=_MOVES),
    ] = None,
    agent_from: Annotated[
        list[str] | None,
        typer.Option(
            metavar="X,Y",
            help="Start position of a person; once for each --agent. The person then moves by the schedule, as robots "
            "do. If not given, persons stand still.",
            rich_help_panel=_MOVES,
        ),
    ] = None,
    search: Annotated[
        SearchOption,
        typer.Option(
            help="exact: least cost over all trees; one-edge: over those one link away from the present one; "
            "fixed: over the present one; chain: over chains; tree: the cheapest tree, then an assignment of robots.",
            rich_help_panel=_MOVES,
        ),
    ] = "exact",
    link: Annotated[
        list[str] | None,
        typer.Option(
            metavar="A-B",
            help="A link of the present tree, between base, agent (agent1, agent2 ...) and robots by number, such as "
            "base-1; may be repeated. If not given, fixed and one-edge take a line by all robots in their order.",
            rich_help_panel=_MOVES,
        ),
    ] = None,
    mu: Annotated[float, typer.Option(help="Weight of links relative to movement.", rich_help_panel=_MOVES)] = 1.0,
    movement: Annotated[
        Movement,
        typer.Option(
            help="How distance is measured: around walls, straight, or through adjacent cells.", rich_help_panel=_MOVES
        ),
    ] = "geodesic",
    jump_penalty_m: Annotated[
        float,
        typer.Option(
            "--jump-penalty",
            help="With --movement adjacency: the detour in metres that one jump less is worth.",
            rich_help_panel=_MOVES,
        ),
    ] = 0.0,
    speed_m_s: Annotated[
        float | None,
        typer.Option("--speed", help="Speed of robots, m/s. Movement then costs seconds.", rich_help_panel=_MOVES),
    ] = None,
    deadline_s: Annotated[
        float | None, typer.Option("--deadline", help="Seconds in which robots must arrive.", rich_help_panel=_MOVES)
    ] = None,
    idle: Annotated[bool, typer.Option("--idle", help="Allow robots to stay unused.", rich_help_panel=_MOVES)] = False,
    tolerance_m: Tolerance = None,
    picture: Picture = None,
    diagram: Annotated[
        tuple[str, Path] | None,
        typer.Option(
            metavar="A-B FILE",
            help="Write the coordination diagram of two members as a picture, such as 1-3 of robots 1 and 3.",
        ),
    ] = None,
    as_json: AsJson = False,
    radio: Annotated[
        RadioName | None,
        typer.Option(
            help="sight: links need a line of sight. 2.4ghz or 5ghz: they pass walls, as Wi-Fi and mesh radios do.",
            show_default="the scenario's links, else sight",
        ),
    ] = None,
) -> None:
    """Find robot positions so that links join the base station to one or more persons.

    With --robot, also assign the robots to these positions and schedule their moves, so that they do not collide and
    the network stays connected.
    """
    with plainly():
        check_option("--robots", robots, 0, MOST_ROBOTS)
        check_option("--vertices", vertices, 1, 2 * MOST_ROBOTS)
        check_option("--radius", radius_m, 0, LARGEST_M, "metres")
        check_option("--tolerance", tolerance_m, 0, LARGEST_M, "metres")
        check_option("--spacing", spacing_m, 1e-3, GREATEST_VALUE, "metres")
        check_option("--max-bitangent", max_bitangent_m, 1e-6, GREATEST_VALUE, "metres")
        check_option("--distance-weight", distance_weight, 0, GREATEST_VALUE)
        check_option("--area-weight", area_weight, 0, GREATEST_VALUE)
        check_option("--mu", mu, 0, GREATEST_VALUE)
        check_option("--jump-penalty", jump_penalty_m, 0, GREATEST_VALUE, "metres")
        check_option("--speed", speed_m_s, 1e-3, LARGEST_M, "m/s")
        check_option("--deadline", deadline_s, 0, LONGEST_S, "seconds")
        starts = tuple(read_point(text, "--robot") for text in robot or ())
        agent_starts = tuple(read_point(text, "--agent-from") for text in agent_from or ())
        check_option("the number of --robot", len(starts), 0, MOST_ROBOTS)
        check_option("the number of --router", len(router or ()), 0, MOST_ROUTERS)
        check_option("--redundancy", redundancy, 1, 2)
        check_option("--budget", budget_db, 0, 200, "dB")

        if budget_db is not None and weights != "radio":
            raise ScenarioFault("--budget applies only to radio weights: add --weights radio, or leave it out")
        if weights == "radio":
            budget_db = USUAL_BUDGET_DB if budget_db is None else budget_db
        form = "normalised" if weights == "radio" else weights
        weighting = Weighting(form, distance_weight, area_weight, area_cost, _read_penalty(robot_penalty))

        places = read_places(name, base, agent or ())
        # The certificate of a motion needs exact discs, and the search for two chains knows only one kind of link.
        uses_scenario_team = (placements, weighting, redundancy) == ("points", Weighting(), 1) and not starts
        uses_scenario_team &= all(option is None for option in (radius_m, spacing_m, radio, budget_db))
        lanes = places.lanes if radius_m is None and not starts else ()  # the certificate needs discs
        radius_m = places.radius_m if radius_m is None else radius_m
        present = read_links(link, len(places.agents), len(starts), idle) if link else ()
        table = places.radio if radio is None else RADIOS[radio].table
        by_radio = radio_model(table) if table.links == "radio" else None
        if by_radio is not None and weights == "radio":
            raise ScenarioFault("--weights radio weighs lines of sight: add --radio sight, or leave it out")

        placement_options = PlacementOptions(
            kind=placements,
            radius_m=radius_m,
            decomposition=decomposition,
            max_bitangent_m=max_bitangent_m,
            spacing_m=spacing_m,
            weighting=weighting,
            budget_db=budget_db,
            radio=by_radio,
            lanes=lanes,
        )
        moves = Moves(
            robots=starts,
            search=search,
            mu=mu,
            movement=movement,
            jump_penalty_m=jump_penalty_m,
            speed_m_s=speed_m_s,
            deadline_s=deadline_s,
            idle=idle,
            links=present,
            agents=agent_starts,
        )
        request = Request(
            file=places.file,
            base=places.base,
            agents=places.agents,
            placements=placement_options,
            robots=robots,
            method=method,
            vertices=vertices,
            moves=moves,
            tolerance_m=places.tolerance_m if tolerance_m is None else tolerance_m,
            picture=picture,
            diagram=None if diagram is None else (read_pair(diagram[0], len(places.agents), len(starts)), diagram[1]),
            routers=tuple(read_point(text, "--router") for text in router or ()) or places.radio.routers,
            redundancy=redundancy,
            names=places.names,
            team=places.scenario if uses_scenario_team else None,
        )

        request.check()
        check_picture(picture)
        if diagram is not None:
            check_picture(diagram[1], "--diagram")
        _answer(request, as_json)
        if (longest_m := table.max_link_m) is not None and by_radio is None and request.team is None:
            tell(
                f"Warning: this plan ignores the scenario's max_link_m = {longest_m:g}; sightline size applies it.",
                err,
                "yellow",
            )


def _answer(request: Request, as_json: bool) -> None:
    """Plan, draw the pictures that were asked for, and print the answer.

    Raises:
        ScenarioFault: there is no such plan, or the robots cannot reach it with the network connected. In the second
            case, the answer is printed first.
    """
    from launcher.describe.scenario_file.ground import Ground

    with busy("Planning ..."):
        ground = Ground.around(request.file, request.file, "--base", request.base, request.tolerance_m)
    if ground.environment.building is not None:
        raise refuse_building(request.file)
    from launcher.commands.plan_pictures import draw_pictures
    from launcher.commands.plan_table import tell_plan
    from launcher.kernels import warm_up
    from launcher.plan.plan_facts import RedeploymentFacts

    announce = choose_teller(as_json)
    cells = ["planning.cells"] if request.placements.kind == "cells" else []
    warm_up(announce, ["planning.mission", "planning.stages", "planning.references", *cells])
    from launcher.plan.make_plan import make_plan

    with busy("Planning ..."):
        plan = make_plan(request, ground, announce)
    draw_pictures(request, plan)
    if as_json:
        print_json(plan.demand, plan.facts)
    else:
        tell_plan(request, plan.demand, plan.facts)
    if isinstance(plan.facts, RedeploymentFacts) and plan.facts.motion.fault:
        raise ScenarioFault(f"{request.file}: {plan.facts.motion.fault}")


def _read_penalty(text: str | None) -> RobotPenalty | None:
    """Read the penalty Z of ``--robot-penalty``.

    Raises:
        ScenarioFault: the text is not a number, "pairwise" or "fewest".
    """
    if text is None:
        return None
    if text == "pairwise":
        return "pairwise"
    if text == "fewest":
        return "fewest"
    try:
        value = float(text)
    except ValueError:
        raise ScenarioFault(
            f"--robot-penalty '{text}' is not a penalty; give a number, 'pairwise' or 'fewest'"
        ) from None
    check_option("--robot-penalty", value, 0, GREATEST_VALUE)
    return value
