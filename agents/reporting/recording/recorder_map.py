"""Draws the map into a recording: the plan once, and its corrections with each revision."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

import numpy as np
import rerun as rr
import shapely

from agents.reporting.recording.drawn_space import Line, hatch
from agents.reporting.recording.map_picture import MapPicture
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_style import (
    AREA_COLOURS,
    COVERED,
    FRONTIER,
    KEEP_OUT_ZONE,
    LOSSY,
    SPEED_ZONE,
    WALL,
    faded,
)
from agents.reporting.shown_coverage import covered_floor, lossy_floor
from planning.arrays import Floats
from planning.building import OVERLAP_M
from planning.environment.room_labels import find_spaces
from planning.space import Space
from planning.world.zone import Zone
from protocol.messages import CoverageReport, MapArea, Point

if TYPE_CHECKING:
    from planning.environment import Environment
    from planning.world.shown_zone import ShownZone

FOUND: Final = "world/map/found"
RADIO: Final = "world/map/radio"
ZONES: Final = "world/map/zones"

MOST_LABELS: Final = 24
ROOM: Final = 0x8A94A6FF


def draw_picture(file: RecordingFile, entity: str, picture: MapPicture, order: float, *, static: bool = False) -> None:
    """Put a picture in its place on the map. Drawings of a higher order cover it."""
    scale = picture.metres_per_pixel
    file.log(
        entity,
        rr.Transform3D(translation=(*picture.origin, 0.0), scale=(scale, scale, 1.0)),
        rr.EncodedImage(contents=picture.png, media_type="image/png", draw_order=order),
        static=static,
    )


def draw_borders(file: RecordingFile, plan: Environment) -> Sequence[Line]:
    """Draw the plan's walls, and where its floor borders on unexplored space. Return the walls as they are drawn."""
    from agents.reporting.shown_floor import ShownFloor  # imported late, because a router has no map

    walls = [np.vstack([ring, ring[:1]]) for ring in plan.rings]
    if plan.unwalled is not None:
        shown = ShownFloor(plan)
        walls = [shapely.get_coordinates(line) for line in shapely.get_parts(shown.walls)]
        edges = file.space.shapes(list(shown.corrected.frontier))
        frontier = file.space.lines(edges, colors=FRONTIER, radii=0.03, order=-5.5)
        file.log("world/map/frontier", frontier, static=True)
    lines = place_walls(file, plan, walls)
    colour, width = (WALL, 1.0) if plan.building is None else (faded(WALL, 0x70), 0.5)  # storeys cover each other
    file.log("world/map/walls", file.space.lines(lines, colors=colour, radii=-width, order=-5.0), static=True)
    return lines


def place_walls(file: RecordingFile, floor: Environment, walls: Sequence[Floats]) -> Sequence[Line]:
    """Return the lines to draw for the walls of a floor, each wall (m, 2) metres.

    In a building, the walls of flights are left out, and so are the lines at which a storey's layer ends on a flight.
    """
    if (building := floor.building) is None:
        return walls
    own = [wall for wall in walls if not Space.of(building).is_on_stairs((wall[0, 0], wall[0, 1]))]
    ends = shapely.union_all([gate.strip(gate.storey, 0.0, OVERLAP_M + 0.01, -0.01) for gate in building.gates])
    lines = shapely.get_parts(shapely.difference([shapely.LineString(wall) for wall in own], ends))
    return file.space.shapes([shapely.get_coordinates(line) for line in lines if not line.is_empty])


def draw_rooms(file: RecordingFile, plan: Environment) -> None:
    """Mark each named room. Labels keep their size at any zoom, so they are shown only on a floor with few rooms."""
    if spaces := find_spaces(plan.rooms, plan.polygon):
        is_clear = len(spaces) <= MOST_LABELS and plan.building is None
        marks = file.space.points(
            [file.space.point(space.position) for space in spaces],
            labels=[space.name for space in spaces],
            colors=ROOM,
            radii=-1.5,
            show_labels=is_clear,
            order=-6.0,
        )
        file.log("world/map/rooms", marks, static=True)


def draw_zones(file: RecordingFile, zones: Sequence[Zone]) -> None:
    """Outline and label the zones. Keep-out zones are also hatched."""
    from planning.world.shown_zone import show_zones  # imported late, because a router has no map

    shown = show_zones(zones)
    for entity, keeps_out, colour in (
        (f"{ZONES}/keep_out", True, KEEP_OUT_ZONE),
        (f"{ZONES}/speed", False, SPEED_ZONE),
    ):
        alike = [zone for zone in shown if zone.keeps_out == keeps_out]
        if not alike:
            continue

        rings = [(*ring, ring[0]) for zone in alike for ring in (zone.outline, *zone.holes)]
        file.log(entity, file.space.lines(file.space.shapes(rings), colors=colour, radii=-1.0, order=-4.0), static=True)
        if keeps_out:
            lines = file.space.shapes([line for zone in alike for line in hatch([zone.outline, *zone.holes])])
            hatching = file.space.lines(lines, colors=faded(colour, 0x28), radii=-0.5, order=-7.0)
            file.log(f"{entity}/hatching", hatching, static=True)

        labelled = [zone for zone in alike if zone.label]
        labels = file.space.points(
            [file.space.point(_above_middle(zone)) for zone in labelled],
            labels=[zone.label for zone in labelled],
            colors=colour,
            radii=-1.5,
            show_labels=len(labelled) <= MOST_LABELS,
            order=-4.0,
        )
        file.log(f"{entity}/labels", labels, static=True)


def _above_middle(zone: ShownZone) -> Point:
    """The position from which a zone's label hangs. A room's name hangs from the middle."""
    x, y = zone.middle
    return x, y + zone.shape.boundary.distance(shapely.Point(x, y))


def draw_found_lines(file: RecordingFile, areas: Sequence[MapArea]) -> None:
    """Replace the walls and the outlines of the corrections."""
    from agents.belief.map_areas import seen_walls  # imported late, because a router has no map

    walls = np.concatenate([np.empty((0, 2, 2)), *(seen_walls(area) for area in areas if area.walls)])
    file.log(f"{FOUND}/walls", file.space.lines(file.space.shapes([*walls]), colors=WALL, radii=-1.0, order=-3.0))
    marked = [
        (line, AREA_COLOURS[area.kind])
        for area in areas
        if area.kind in AREA_COLOURS
        for line in file.space.shapes([np.array([*area.outline, area.outline[0]])])
    ]
    file.log(
        f"{FOUND}/outlines",
        file.space.lines(
            [line for line, _ in marked],
            colors=np.array([colour for _, colour in marked], dtype=np.uint32),
            radii=-0.75,
            order=-2.0,
        ),
    )


def draw_coverage(file: RecordingFile, plan: Environment, report: CoverageReport) -> None:
    """Replace the outlines of the floor that the team covers, and of the areas with a high radio loss."""
    for name, shape, colour in (
        ("covered", covered_floor(report, plan.polygon), COVERED),
        ("lossy", lossy_floor(report.learned), LOSSY),
    ):
        rings = [shapely.get_coordinates(ring) for ring in shapely.get_rings(shapely.get_parts(shape))]
        file.log(f"{RADIO}/{name}", file.space.lines(file.space.shapes(rings), colors=colour, radii=-1.0, order=-2.5))


def clear_coverage(file: RecordingFile) -> None:
    """Remove the outline of the floor that the team covers."""
    file.log(f"{RADIO}/covered", file.space.lines([]))
