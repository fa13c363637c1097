"""Saves the map as a team has corrected it: as a grid for Nav2, or in the project's own format.

In a grid, shut doors count as occupied, and so do obstacles that block driving but not sight. In the project's own
format, both are unexplored space, and so is the room behind a shut door.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Final

import shapely
from msgspec import structs

from agents.reporting.shown_floor import ShownFloor
from launcher.describe.scenario_file.scenario import ScenarioFault
from planning.environment import Environment
from planning.environment.building_floor import LANDING_M, BuildingFloor
from planning.environment.space_parts import NoSpace, find_part
from planning.map_files.grid_writer import write_grid
from planning.map_files.storeys.drawn_building import BadBuilding
from planning.map_files.storeys.stacking import stack, unstack
from planning.world.corrected_floor import SEAM_M
from protocol.messages import MapArea, MapCorrections, Point

ROOM_M2: Final = 2.0
"""A piece of floor that obstacles cut off counts as a room if it is larger than this area. A smaller piece counts as
the inside of an obstacle."""


def save_corrected_map(plan: Environment, corrections: MapCorrections, path: Path, anchor: Point | None = None) -> None:
    """Write a floor plan with the team's corrections. A wall that the team only suspects to be absent stays.

    Areas that an operator has closed are saved as walls, so that a later team does not explore them. A wall of the
    floor plan that scans show to be absent is saved as a wall, unless an operator has opened it. A building is saved
    with all its storeys, stairs and lifts, but without the corrections on the stairs.

    Args:
        plan: the map that the team was given.
        corrections: one revision of the team's corrections to the map.
        path: ``.json`` for the project's own format. ``.yaml`` or ``.yml`` for an occupancy grid, whose image is
            written beside it as ``.pgm``.
        anchor: metres, map frame. The ``.json`` format holds one connected floor: the part that contains this position,
            or else the largest part.

    Raises:
        ScenarioFault: the path has another suffix, an occupancy grid is asked for a map with several storeys, or the
            corrections leave no floor.
        OSError: a file cannot be written.
    """
    if path.suffix.lower() not in {".json", ".yaml", ".yml"}:
        raise ScenarioFault(f"{path}: cannot write '{path.suffix}'; use .yaml for Nav2, or .json")
    if isinstance(plan, BuildingFloor):
        _save_building(plan, corrections, path)
    elif path.suffix.lower() == ".json":
        _corrected(plan, corrections, path, anchor).save(path)
    else:
        shown, permitted, _ = _correct(plan, corrections, path, anchor)
        write_grid(path, shown.corrected.drivable, _within(shown.unexplored, permitted))


def _save_building(plan: BuildingFloor, corrections: MapCorrections, path: Path) -> None:
    """Correct each storey's map in the form in which its file stores it, and join the storeys again."""
    if path.suffix.lower() != ".json":
        raise ScenarioFault(
            f"{path} was not written: a grid holds one floor, and this map has storeys; name a .json file instead"
        )
    building = plan.building
    drawn = unstack(plan)

    def in_frame(area: MapArea) -> MapArea:
        outline, *holes = (tuple(map(building.in_frame, ring)) for ring in (area.outline, *area.holes))
        return structs.replace(area, outline=outline, holes=tuple(holes))

    storeys = []
    for number, storey in enumerate(drawn.storeys):
        floor = storey.floor
        own = (one for one in corrections.areas if plan.space.are_on_storey(one.outline[0], number))
        if areas := tuple(map(in_frame, own)):
            anchor = next((gate.at(0, -LANDING_M) for gate in building.gates_of[number]), None)
            floor = _corrected(floor, structs.replace(corrections, areas=areas), path, anchor).with_rooms(floor.rooms)
        storeys.append(storey._replace(floor=floor))
    try:
        stack(replace(drawn, storeys=tuple(storeys))).save(path)
    except BadBuilding as problem:
        raise ScenarioFault(f"{path} was not written: with the corrections, {problem}") from None


def _correct(
    plan: Environment, corrections: MapCorrections, path: Path, anchor: Point | None
) -> tuple[ShownFloor, shapely.Geometry, shapely.Polygon]:
    """Return a single floor with its corrections, the area in which a person may be, and the part that is saved."""
    shown = ShownFloor(plan, corrections.areas)
    drivable = shown.corrected.drivable
    permitted = shown.corrected.permitted
    if not shapely.is_empty(closed := shown.of_kinds("closed")):
        permitted = shapely.difference(permitted, closed)
    try:
        part = find_part(drivable, anchor)
    except NoSpace:
        raise ScenarioFault(f"{path} was not written: the corrections leave no floor") from None
    return shown, permitted, shapely.Polygon(part.outer, part.holes)


def _corrected(plan: Environment, corrections: MapCorrections, path: Path, anchor: Point | None) -> Environment:
    """Return a single floor with its corrections, as the project's own format stores it."""
    shown, permitted, saved = _correct(plan, corrections, path, anchor)
    origin = f"corrected by a team, revision {'.'.join(map(str, corrections.revision))}"
    return Environment(
        saved.exterior.coords,
        [hole.coords for hole in saved.interiors],
        path.stem,
        source=f"{plan.source}; {origin}" if plan.source else origin,
        unwalled=_unwalled(shown, saved, permitted),
    ).with_see_through(plan.see_through)


def _unwalled(shown: ShownFloor, saved: shapely.Polygon, permitted: shapely.Geometry) -> Environment | None:
    """Return the saved floor together with the other areas in which a person may be; None without such areas.

    These areas are unexplored space, obstacles that stop only wheels, and the rooms behind shut doors together with
    these doors. Only their parts within ``permitted`` count.
    """
    floor = shown.corrected.floor
    rooms = [part for part in shapely.get_parts(floor) if part.area > ROOM_M2 and not part.intersects(saved)]
    things = shapely.get_parts(shapely.intersection(shown.corrected.ground, shapely.union_all(shown.corrected.solid)))
    doors = things[shapely.dwithin(things, shapely.union_all(rooms), SEAM_M)]
    space = shapely.union(saved, _within(shapely.union_all([floor, shown.unexplored, *doors]), permitted))
    # The widening closes the hairline cracks that rounding leaves between the pieces.
    part = find_part(shapely.buffer(space, 1e-6, join_style="mitre"), saved.point_on_surface().coords[0], widen=True)
    unwalled = Environment(part.outer, part.holes)
    besides = shapely.difference(unwalled.polygon, shapely.buffer(saved, SEAM_M / 4, join_style="mitre"))
    return None if besides.is_empty else unwalled


def _within(shape: shapely.Geometry, bounds: shapely.Geometry) -> shapely.Geometry:
    """Return the intersection of two shapes, without the lines along which they only touch."""
    parts = shapely.get_parts(shapely.intersection(shape, bounds))
    return shapely.union_all(parts[shapely.area(parts) > 0.0])
