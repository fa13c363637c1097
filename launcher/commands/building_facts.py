"""The output of ``map`` for a building, as JSON and as text. All positions are in the building's frame."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from msgspec import Struct

from launcher.commands.map_facts import DoubtFacts, MapFacts, name_rooms, tell_files
from launcher.terminal import tell
from launcher.wording import counted, text_of, text_of_bounds, text_of_metres, text_of_size
from planning.map_files.storeys.drawn_building import DrawnLift, DrawnStairs
from planning.map_files.storeys.stacking import find_bounds, unstack

if TYPE_CHECKING:
    from planning.environment.building_floor import BuildingFloor


class StoreyFacts(Struct, frozen=True, kw_only=True):
    """The facts of one storey."""

    name: str
    elevation_m: float
    area_m2: float
    rooms: tuple[str, ...]
    doubts: tuple[DoubtFacts, ...]


class BuildingFacts(Struct, frozen=True, kw_only=True):
    """The fields that ``--json`` adds for a building. They follow :class:`MapFacts`, which sums over all storeys."""

    file: str
    source: str
    assumptions: tuple[str, ...]
    storeys: tuple[StoreyFacts, ...]
    """All storeys. A position that names no storey is on the first storey of this list."""
    stairs: tuple[DrawnStairs, ...]
    lifts: tuple[DrawnLift, ...]
    """The lifts. Stairs and lifts have the form in which scenarios write them."""


def state_building(floor: BuildingFloor, file: Path) -> tuple[MapFacts, BuildingFacts]:
    """The facts of a building that was read from a file."""
    drawn = unstack(floor)
    layers = floor.layers[: len(drawn.storeys)]

    whole = MapFacts(
        name=floor.name or file.stem,
        bounds=find_bounds(floor),
        area_m2=round(sum(layer.area for layer in layers), 6),
        vertices=sum(len(layer.vertices) for layer in layers),
        reflex_vertices=sum(len(layer.reflex_vertices) for layer in layers),
        holes=sum(len(layer.holes) for layer in layers),
    )

    storeys = (
        StoreyFacts(
            name=storey.name,
            elevation_m=storey.elevation_m,
            area_m2=round(layer.area, 6),
            rooms=tuple(room.name for room in storey.floor.rooms),
            doubts=tuple(DoubtFacts(kind=it.kind, position=it.position, text=it.text) for it in storey.floor.doubts),
        )
        for storey, layer in zip(drawn.storeys, layers, strict=True)
    )

    return whole, BuildingFacts(
        file=str(file),
        source=floor.source,
        assumptions=floor.assumptions,
        storeys=tuple(storeys),
        stairs=drawn.stairs,
        lifts=drawn.lifts,
    )


def tell_building(whole: MapFacts, facts: BuildingFacts, floor: BuildingFloor, picture: Path | None) -> None:
    """Print what was read of a building, and what was assumed in reading it."""
    from planning.environment.plan_doubts import describe_doubts

    tell(f"{whole.name}  ({facts.file})")
    for assumption in facts.assumptions:
        tell(f"  assumed    {assumption}")
    tell(f"  size       {text_of_size(floor.sides_m)}, {text_of_bounds(*whole.bounds)}")
    tell(f"  free       {whole.area_m2:.1f} m² on {counted(len(facts.storeys), 'storey')}")

    for storey, drawn in zip(facts.storeys, floor.drawn, strict=True):
        rooms = f"; {name_rooms(storey.rooms)}" if storey.rooms else ""
        tell(f"  storey     {storey.name}, at {storey.elevation_m:g} m: {storey.area_m2:.1f} m²{rooms}")
        for line in describe_doubts(drawn.doubts):
            tell(f"  in doubt   {storey.name}: {line.removeprefix('doubt ')}", style="yellow")

    for stairs in facts.stairs:
        foot, head = (f'[{text_of_metres(x)}, {text_of_metres(y)}, "{name}"]' for x, y, name in stairs.ends)
        turns = f", with {counted(len(stairs.turns), 'turn')}" if stairs.turns else ""
        tell(f"  {'ramp' if stairs.ramp else 'stairs':<10} from {foot} up to {head}, {stairs.width_m:g} m wide{turns}")
    if not facts.stairs:
        tell("  stairs     none")

    for lift, stated in zip(floor.building.lifts, facts.lifts, strict=True):
        place = text_of(lift.middle)
        stops = ", ".join(stated.storeys)
        if lift.kind == "lift":
            tell(f"  lift       at {place}, stops at {stops}")
        else:
            tell(f"  no robots  {lift.kind} at {place}, between {stops}")

    tell_files(facts.source, picture)
