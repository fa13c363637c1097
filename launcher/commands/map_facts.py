"""The output of ``map``, as JSON and as text."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Literal

from msgspec import Struct

from launcher.terminal import tell
from launcher.wording import counted, text_of_bounds, text_of_size

if TYPE_CHECKING:
    from launcher.plan.team_demand import TeamDemand
    from planning.environment import Environment

MOST_NAMED = 6
"""Greatest number of rooms that the plain description lists by name."""


class MapFacts(Struct, frozen=True, kw_only=True):
    """The size and shape of a map. ``--json`` has these fields, then those of :class:`MapDemand`."""

    name: str
    bounds: list[float]
    """x and y of the lower left corner, then of the upper right one, in metres."""
    area_m2: float
    vertices: int
    reflex_vertices: int
    holes: int


class DoubtFacts(Struct, frozen=True, kw_only=True):
    """A place at which a map may differ from the picture from which the map was read."""

    kind: str
    position: tuple[float, float]
    """The position of the doubt, in metres in the map frame."""
    text: str


class CellForecast(Struct, frozen=True, kw_only=True):
    """The expected cost of dividing a map into cells."""

    cells: int
    decomposition_s: float
    visibility_s: float
    memory_bytes: int


class RelaysNeeded(Struct, frozen=True, kw_only=True):
    """The number of relays that suffices to join any two placements."""

    placements: int
    most_relays: int
    parts: int
    """Number of connected components of the placements. No chain joins two components."""


class LeftOut(Struct, frozen=True, kw_only=True):
    """The reason why a figure was not computed."""

    left_out: str


class RobotDemand(Struct, frozen=True, kw_only=True):
    """The number of robots of one size that a map needs, by kind of placement."""

    radius_m: float
    cells: RelaysNeeded | LeftOut
    points: RelaysNeeded | LeftOut


class MapDemand(Struct, frozen=True, kw_only=True):
    """A map's source, the cost of planning on it, and the number of robots that it needs."""

    file: str
    source: str
    assumptions: tuple[str, ...]
    """The assumptions that were made in reading the file."""
    doubts: tuple[DoubtFacts, ...] = ()
    """The places at which the map may differ from its picture, the most important first."""
    decomposition: Literal["inflection", "aspect"]
    forecast: CellForecast
    cells: int | None
    """Number of cells; None if dividing the map would take too long."""
    counts: dict[str, int] | None
    robots: RobotDemand
    team: TeamDemand | LeftOut | None
    """The team that keeps a person in contact; None if no base station is given."""


def tell_plainly(facts: MapFacts, file: Path, environment: Environment, picture: Path | None) -> None:
    """Print what was read of a map, and what was assumed in reading it."""
    _tell_floor(facts, str(file), environment)
    if names := [room.name for room in environment.rooms]:
        tell(f"  rooms      {name_rooms(names)}")
    tell_files(environment.source, picture)


def name_rooms(names: Sequence[str]) -> str:
    """List the first few names of rooms, and say how many more there are."""
    more = f", and {len(names) - MOST_NAMED} more" if len(names) > MOST_NAMED else ""
    return f"{', '.join(names[:MOST_NAMED])}{more}"


def tell_map(facts: MapFacts, environment: Environment, demand: MapDemand, cost: str, picture: Path | None) -> None:
    """Print the detailed description of a map. ``cost`` says what it costs to plan on that map."""
    _tell_floor(facts, demand.file, environment)
    tell(
        f"  walls      {facts.vertices} vertices, {facts.reflex_vertices} of them reflex, "
        f"{counted(facts.holes, 'hole')}"
    )
    tell(f"  forecast   {cost}")
    if demand.counts is not None:
        tell(f"  cells      {demand.cells} ({demand.decomposition})")
        counts = ", ".join(f"{key} {value}" for key, value in demand.counts.items())
        tell(f"  counts     {counts} (the columns of the thesis' Table 1)")
    tell(f"  robots     {_describe_robots(demand.robots.cells, 'cells')}")
    tell(f"  robots     {_describe_robots(demand.robots.points, 'points', '; other positions need at most 2 more')}")
    if demand.team is not None:
        _tell_team(demand.team)
    tell_files(demand.source, picture)


def _tell_floor(facts: MapFacts, file: str, environment: Environment) -> None:
    from planning.environment.plan_doubts import describe_doubts  # loads shapely

    x0, y0, x1, y1 = facts.bounds
    tell(f"{facts.name}  ({file})")
    for assumption in environment.assumptions:
        tell(f"  assumed    {assumption}")
    tell(f"  size       {text_of_size(environment.sides_m)}, {text_of_bounds(x0, y0, x1, y1)}")
    tell(f"  free       {facts.area_m2:.1f} m²")
    if environment.see_through:
        tell(f"  obstacles  {counted(len(environment.see_through), 'see-through area')}, which sight passes")
    for line in describe_doubts(environment.doubts):
        tell(f"  in doubt   {line.removeprefix('doubt ')}", style="yellow")


def tell_files(source: str, picture: Path | None) -> None:
    """Print the source of a map, and the file of its picture."""
    if source:
        tell(f"  source     {source}")
    if picture is not None:
        tell(f"  picture    {picture}")


def _describe_robots(robots: RelaysNeeded | LeftOut, placements: str, note: str = "") -> str:
    if isinstance(robots, LeftOut):
        return f"not computed: {robots.left_out}"
    if robots.placements == 1:
        return f"a single one of the {placements} sees everything: no relay is needed{note}"
    most = f"at most {counted(robots.most_relays, 'relay')}" if robots.most_relays else "no relay"
    text = f"any two of {robots.placements} {placements} need {most}{note}"
    if robots.parts > 1:
        text += f"; they fall into {robots.parts} parts that no chain joins"
    return text


def _tell_team(team: TeamDemand | LeftOut) -> None:
    if isinstance(team, LeftOut):
        tell(f"  team       not computed: {team.left_out}")
        return
    from launcher.plan.team_demand import describe_team

    for heading, text in describe_team(team):
        tell(f"  {heading:<10} {text}")
