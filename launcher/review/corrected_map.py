"""Saves the map as a team has corrected it: as a grid for Nav2, or in the project's own format."""

from __future__ import annotations

from pathlib import Path
from typing import Final

import shapely

from agents.situation.shown_floor import ShownFloor
from launcher.scenario_file.scenario import ScenarioFault
from planning.environment import Environment
from planning.map_files.grid_writer import write_grid
from planning.map_files.space_parts import NoSpace, find_part
from planning.world.corrected_floor import SEAM_M
from protocol.messages import MapCorrections, Point

ROOM_M2: Final = 2.0
"""Floor that obstacles cut off is a room if it is larger than this, and otherwise the inside of a thing."""


def save_corrected_map(plan: Environment, corrections: MapCorrections, path: Path, anchor: Point | None = None) -> None:
    """Write a plan with its corrections. Doubts about walls are not saved.

    The scanners of the next team turn unexplored space into floor. So closed areas are saved as walls, and so are the
    plan's walls that were seen through, unless an operator has opened them.

    Args:
        plan: the map that the team was given.
        corrections: one revision.
        path: ``.json`` for the project's own format. ``.yaml`` or ``.yml`` for an occupancy grid, whose image is
            written beside it as ``.pgm``.
        anchor: metres, map frame. The own format holds one connected floor: the part with this position, or else the
            largest.

    Raises:
        ScenarioFault: the path has another suffix, or the corrections leave no floor.
        OSError: a file cannot be written.
    """
    if path.suffix.lower() not in {".json", ".yaml", ".yml"}:
        raise ScenarioFault(f"{path}: cannot write '{path.suffix}'; use .yaml for Nav2, or .json")
    shown = ShownFloor(plan, corrections.areas)
    drivable, permitted = shown.corrected.drivable, shown.corrected.permitted
    if not shapely.is_empty(closed := shown.of_kinds("closed")):
        permitted = shapely.difference(permitted, closed)
    try:
        part = find_part(drivable, anchor)
    except NoSpace:
        raise ScenarioFault(f"{path} was not written: the corrections leave no floor") from None
    if path.suffix.lower() != ".json":
        write_grid(path, drivable, _within(shown.unexplored, permitted))
        return
    origin = f"corrected by a team, revision {'.'.join(map(str, corrections.revision))}"
    Environment(
        part.outer,
        part.holes,
        path.stem,
        source=f"{plan.source}; {origin}" if plan.source else origin,
        unwalled=_unwalled(shown, shapely.Polygon(part.outer, part.holes), permitted),
    ).with_see_through(plan.see_through).save(path)


def _unwalled(shown: ShownFloor, saved: shapely.Polygon, permitted: shapely.Geometry) -> Environment | None:
    """The saved floor with all where a person may be besides; None if there is nothing besides.

    That is unexplored space, what stops only wheels, and the rooms behind shut doors together with these doors, as
    far as they are ``permitted``.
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
    """The intersection of two shapes, without the lines along which they only touch."""
    parts = shapely.get_parts(shapely.intersection(shape, bounds))
    return shapely.union_all(parts[shapely.area(parts) > 0.0])
