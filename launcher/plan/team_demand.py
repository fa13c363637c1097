"""Finds how many robots keep an agent in contact wherever it goes, and where a smaller team may lose contact."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import shapely
from msgspec import Struct

from launcher.wording import counted
from planning.lookouts.team_sizes import TeamSizes, find_team_sizes
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.environment import Environment
    from planning.placements.placement_graph import PlacementGraph

MOST_SIZES = 2
"""Greatest number of team sizes whose weak places are printed and drawn. The JSON has all."""

MOST_NAMED = 4
"""Greatest number of weak places that are named for a team size. A picture has all."""


class WeakPlaces(Struct, frozen=True, kw_only=True):
    """The places at which a team of some size is not proven to keep contact, largest area first."""

    robots: int
    places: tuple[Point, ...]


class TeamDemand(Struct, frozen=True, kw_only=True):
    """The numbers of robots that keep contact with an agent that goes wherever it likes."""

    base: Point
    agent_speed_m_s: float
    robot_speed_m_s: float
    needed: int
    """Least number of robots that can join every position to the base station."""
    enough: int | None
    """Number of robots that are proven to keep contact if they know where the agent is; None if no number is proven."""
    standing: int | None
    """Number of robots that keep contact without moving, however fast the agent is; None if no number is proven."""
    weak: tuple[WeakPlaces, ...]
    """The weak places of each team size from ``needed`` to ``enough`` − 1."""


@dataclass(frozen=True)
class TeamAnswer:
    """The team sizes that keep contact, as figures to print and as shapes to draw."""

    demand: TeamDemand
    sizes: TeamSizes

    def draw(self, environment: Environment, file: Path, name: str) -> None:
        """Draw the lookouts (the positions that robots take), and shade where small teams may lose contact.

        Each lookout shows the number of its robot.

        Raises:
            BadPicture: the file has another suffix or cannot be written.
        """
        _draw(self, environment, file, name)


def ask_team(graph: PlacementGraph, base: Point, agent_speed_m_s: float, robot_speed_m_s: float) -> TeamAnswer:
    """Find how many robots keep an agent in contact wherever it goes. Both speeds must be above 0."""
    sizes = find_team_sizes(graph, base, robot_speed_m_s / agent_speed_m_s)
    demand = TeamDemand(
        base=base,
        agent_speed_m_s=agent_speed_m_s,
        robot_speed_m_s=robot_speed_m_s,
        needed=sizes.needed,
        enough=sizes.enough,
        standing=sizes.standing,
        weak=tuple(
            WeakPlaces(robots=robots, places=_locate_zones(sizes, left)) for robots, left in sizes.left_out.items()
        ),
    )
    return TeamAnswer(demand, sizes)


def _locate_zones(sizes: TeamSizes, lookouts: list[int]) -> tuple[Point, ...]:
    """Return a position in the largest piece of each lookout's zone, the largest pieces first."""
    pieces = [max(shapely.get_parts(sizes.zones[lookout]), key=shapely.area, default=None) for lookout in lookouts]
    largest = sorted((piece for piece in pieces if piece is not None), key=shapely.area, reverse=True)
    points = [shapely.point_on_surface(piece) for piece in largest]
    return tuple((round(point.x, 2), round(point.y, 2)) for point in points)


def describe_team(demand: TeamDemand) -> list[tuple[str, str]]:
    """Describe the team sizes as lines of text, each with its heading."""
    if demand.enough == 0:
        return [("team", "the base station sees the whole map: no robot is needed")]
    lines = [("team", f"at least {counted(demand.needed, 'robot')}: fewer cannot connect every position")]
    if demand.enough is None or demand.standing is None:
        return [*lines, ("team", "no team size is proven to keep contact: no robot can see some corners")]
    lines.append(
        (
            "team",
            f"{counted(demand.enough, 'robot')} at {demand.robot_speed_m_s:g} m/s can keep contact on any path "
            f"that the person walks at up to {demand.agent_speed_m_s:g} m/s, if they know the person's position",
        )
    )
    lines.append(("team", f"{counted(demand.standing, 'robot')} can keep contact without moving, at any speed"))
    for weak in demand.weak[:MOST_SIZES]:
        named = "; ".join(f"{x:.1f},{y:.1f}" for x, y in weak.places[:MOST_NAMED])
        more = len(weak.places) - MOST_NAMED
        rest = f" and {more} more" if more > 0 else ""
        lines.append(("weak", f"with {counted(weak.robots, 'robot')}, not proven for a person near {named}{rest}"))
    return lines


def _draw(answer: TeamAnswer, environment: Environment, file: Path, name: str) -> None:
    from matplotlib.collections import PolyCollection

    from launcher.plan.picture import AGENT, BASE, RELAY, draw_floor, draw_markers, write_picture

    demand = answer.demand
    sizes = answer.sizes
    title = f"{name}: {counted(demand.needed, 'robot')} at least"
    if demand.enough is not None:
        title += f", {demand.enough} can guarantee contact"
    figure, axes = draw_floor(environment, None, file, title)
    for number, (robots, lookouts) in enumerate(list(sizes.left_out.items())[:MOST_SIZES]):
        zones = [piece for lookout in lookouts for piece in shapely.get_parts(sizes.zones[lookout])]
        outlines = [shapely.get_coordinates(piece.exterior) for piece in zones]
        label = f"not proven with {counted(robots, 'robot')}"
        shade = 0.2 + 0.2 * number
        axes.add_collection(PolyCollection(outlines, facecolors=AGENT, edgecolors="none", alpha=shade, zorder=2))
        axes.fill([], [], color=AGENT, alpha=shade, label=label)
    labels = [str(robot + 1) for robot in sizes.robots]
    draw_markers(axes, sizes.lookouts, "o", RELAY, "lookout, numbered by robot", labels)
    draw_markers(axes, np.array([demand.base]), "s", BASE, "base", ["B"])
    axes.legend(
        loc="upper center", bbox_to_anchor=(0.5, -0.5 / figure.get_figheight()), ncols=4, frameon=False, fontsize=8
    )
    write_picture(figure, file)
