"""The request to ``plan``, and the checks that its options fit each other and the map."""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Literal, TypeAlias

from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.plan.placements import PlacementOptions
from launcher.plan.present_tree import TreeEdges
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.plan.offline_plan import Need
    from protocol.messages import Point

# These types are copied from the package planning, because importing it would delay the help by a second.
TreeMethodOption: TypeAlias = Literal["exact", "mst", "takahashi-matsuyama"]
SearchOption: TypeAlias = Literal["tree", "exact", "one-edge", "fixed", "chain"]
"""The searches. ``tree`` finds the cheapest tree first, then assigns robots to its nodes (thesis §3.4)."""
Movement: TypeAlias = Literal["geodesic", "euclidean", "adjacency"]


SPEED_M_S = 1.0
"""Speed of robots if none is given."""


@dataclass(frozen=True)
class Moves:
    """The present positions of robots and agents, and the options for moving the robots."""

    robots: tuple[Point, ...] = ()
    search: SearchOption = "exact"
    mu: float = 1.0
    movement: Movement = "geodesic"
    jump_penalty_m: float = 0.0
    speed_m_s: float | None = None
    deadline_s: float | None = None
    idle: bool = False
    links: TreeEdges = ()
    """The present tree, numbered as in :mod:`launcher.plan.present_tree`; empty if it is not given."""
    agents: tuple[Point, ...] = ()
    """The agents' starts; empty if they are at their goals already."""

    def check(self, agents: int) -> None:
        """Raise ScenarioFault if options contradict each other. ``agents`` is the number of agents."""
        if not self.robots and self != Moves():
            raise ScenarioFault(
                "options for movement need the robots' start positions: give --robot X,Y for each of them"
            )
        if self.agents and len(self.agents) != agents:
            raise ScenarioFault(
                f"--agent-from is given {counted(len(self.agents), 'time')} for {counted(agents, 'person')}: give it "
                "once for each, in their order, or not at all"
            )

        if self.deadline_s is not None and self.speed_m_s is None:
            raise ScenarioFault("--deadline needs to know how fast robots are: give --speed, too")
        if self.jump_penalty_m and self.movement != "adjacency":
            raise ScenarioFault("--jump-penalty applies only to paths through adjacent cells: add --movement adjacency")
        if self.links and self.search in ("tree", "chain"):
            raise ScenarioFault(
                f"--search {self.search} ignores the present tree: leave out --link, or use --search one-edge"
            )
        if self.search == "chain" and agents > 1:
            raise ScenarioFault(
                f"--search chain joins one person, and there are {agents}: use --search exact, with --idle if "
                "robots may be left out"
            )


@dataclass(frozen=True)
class Request:
    """All arguments and options of ``plan``."""

    file: Path
    base: Point
    agents: tuple[Point, ...]
    placements: PlacementOptions
    robots: int | None = None
    method: TreeMethodOption = "exact"
    vertices: int | None = None
    moves: Moves = field(default_factory=Moves)
    tolerance_m: float | None = None
    picture: Path | None = None
    diagram: tuple[tuple[int, int], Path] | None = None
    """Two members, numbered as in :mod:`launcher.plan.present_tree`, and the file of their coordination diagram."""
    routers: tuple[Point, ...] = ()
    """The positions of fixed relays."""
    redundancy: int = 1
    """Number of chains to the agent that share no relay: 1 or 2."""
    names: tuple[str, ...] = ()
    """The persons' names, in the order of ``agents``; empty if they have none."""
    team: Scenario | None = None
    """The scenario whose placements and links are used instead of ``placements``; None if ``placements`` applies."""

    def check(self) -> None:
        """Raise ScenarioFault if options contradict each other."""
        self.placements.check()
        self.moves.check(len(self.agents))
        if self.redundancy > 1 and (len(self.agents) > 1 or self.moves.robots or self.vertices is not None):
            raise ScenarioFault(
                "--redundancy positions the relays for one person: leave it out, or --robot, --vertices and all "
                "but one --agent"
            )
        if self.vertices is not None and (self.moves.robots or self.robots is not None):
            raise ScenarioFault("--vertices fixes the number of robots: leave out --robots and --robot")
        if self.vertices is not None and self.method != "exact":
            raise ScenarioFault("a tree with a given number of --vertices is always exact: leave out --method")
        if self.diagram is not None and not self.moves.robots:
            raise ScenarioFault("--diagram needs two robots that move: give --robot X,Y for each of them")
        if self.moves.robots and self.robots is not None:
            raise ScenarioFault("the --robot options already give the number of robots: leave out --robots")
        if self.moves.movement == "adjacency" and self.placements.kind == "points":
            raise ScenarioFault("--movement adjacency leads through cells: add --placements cells")


def check_robots(request: Request, need: Need) -> None:
    """Raise if there are certainly too few robots.

    Args:
        request: the request with the number of robots.
        need: the number of relays that join all terminals.

    Raises:
        ScenarioFault: the robots do not suffice.
    """
    if not need.least:
        return
    needed = need.relays
    agents = len(request.agents)
    who = f"the person at ({request.agents[0][0]:.1f}, {request.agents[0][1]:.1f}) needs"
    if agents > 1:
        who = f"the {agents} persons need"
    lack = f"{request.file}: {who} {counted(needed, 'robot')}, and"
    if request.robots is not None and request.robots < needed:
        raise ScenarioFault(f"{lack} --robots says {request.robots}; give at least {needed}, or move the persons")
    if request.vertices is not None and request.vertices < 1 + agents + needed:
        raise ScenarioFault(
            f"{lack} of --vertices {request.vertices} only {max(0, request.vertices - 1 - agents)} can be robots; give "
            f"at least {1 + agents + needed}, or move the persons"
        )
    if 0 < len(request.moves.robots) < needed:
        raise ScenarioFault(
            f"{lack} --robot was given {counted(len(request.moves.robots), 'time')}; give at least {needed}, or move "
            "the persons"
        )


def check_two_ways(request: Request, needed: int) -> None:
    """Raise if there are fewer robots than two chains need.

    Raises:
        ScenarioFault: the robots do not suffice.
    """
    if request.robots is not None and request.robots < needed:
        raise ScenarioFault(
            f"{request.file}: two chains to the person need {counted(needed, 'robot')}, and --robots says "
            f"{request.robots}; give at least {needed}, or leave out --redundancy"
        )
