"""Pictures of a plan: where relays stand, how robots move there, and how two of them avoid each other."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from launcher.plan.plan_facts import RedeploymentFacts
from launcher.plan.plan_request import Request
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.plan.make_plan import OfflinePlan
    from planning.arrays import Floats
    from protocol.messages import Point


def draw_pictures(request: Request, plan: OfflinePlan) -> None:
    """Draw the picture and the diagram, if they were asked for.

    Raises:
        BadPicture: a file cannot be written.
    """
    where = plan.environment.name or request.file.stem
    if request.picture is not None and plan.motion is None:
        from launcher.plan.picture import draw_plan

        relays = plan.facts.relays
        draw_plan(
            plan.environment,
            plan.polygons,
            base=request.base,
            agents=request.agents,
            relays=relays,
            links=plan.facts.links,
            file=request.picture,
            title=f"{where}: {counted(len(relays), 'relay')}",
            routers=request.routers,
            names=request.names,
            by_radio=plan.demand.links_by == "radio",
        )
    elif request.picture is not None and plan.motion is not None:
        from launcher.plan.motion_picture import draw_motion

        team = plan.motion.team
        schedule = plan.motion.motion.schedule
        agents = len(request.agents)
        signs = ["B", *(["A"] if agents == 1 else [f"A{number}" for number in range(1, agents + 1)])]
        signs += [str(number) for number in range(1, len(request.moves.robots) + 1)] + [""] * len(request.routers)
        ends = schedule.positions([schedule.end_s])[0]
        draw_motion(
            plan.environment,
            plan.polygons,
            schedule,
            markers=dict(zip(team.names, signs, strict=True)),
            links=_link_ends(ends, team.tree),
            file=request.picture,
            title=f"{where}: {_title(plan)}",
            links_before=_link_ends(team.starts, plan.motion.links_before),
        )

    if request.diagram is not None and plan.motion is not None:
        from launcher.plan.coordination_picture import draw_coordination

        pair, file = request.diagram
        names = plan.motion.team.names[pair[0]], plan.motion.team.names[pair[1]]
        title = f"{where}: {names[0]} and {names[1]}"
        draw_coordination(plan.environment, plan.motion.motion.schedule, pair, names, file, title)


def _title(plan: OfflinePlan) -> str:
    """Title of a picture of a redeployment."""
    assert isinstance(plan.facts, RedeploymentFacts)
    relays = len(plan.facts.relays)
    idle = len(plan.facts.robots) - relays
    return f"{plan.facts.search}: {counted(relays, 'relay')}, {idle} idle, cost {plan.facts.cost:.2f}"


def _link_ends(places: Floats, links: Sequence[tuple[int, int]]) -> list[tuple[Point, Point]]:
    """The two ends of each link."""
    points: list[Point] = [(float(x), float(y)) for x, y in places]
    return [(points[u], points[v]) for u, v in links]
