"""Draws a building into a recording: each storey at its elevation, the stairs and lifts, and the corrections."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

import numpy as np
import rerun as rr
import shapely

from agents.reporting.recording.drawn_space import BuildingSpace
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_map import FOUND, ROOM
from agents.reporting.recording.recorder_style import AREA_COLOURS, GAINED, LIFT, STAIRS, TITLE, WALL, faded
from agents.reporting.recording.storey_marks import find_treads, frame_bounds, mark_storey
from planning.arrays import Floats
from protocol.messages import MapArea

if TYPE_CHECKING:
    from planning.environment import Environment

FLOOR: Final = 0x6B7A9430
"""Floors and walls are transparent, so that the storeys below show."""

WALL_HEIGHT_M = 0.6
"""Height at which walls are cut off, as in an architect's model."""

CABIN_M = 2.2
"""Height of a lift's cabin."""


def draw_storeys(file: RecordingFile, plan: Environment, space: BuildingSpace) -> None:
    """Draw the floor and the name of each storey, and the stairs and lifts."""
    building = space.building
    for floor in plan.layers:
        if not plan.space.is_on_stairs(corner := floor.bounds[:2]):
            storey = building.storey_of(corner)
            _draw_face(file, f"world/map/free/{storey}", space.face(floor.rings, 0.0), FLOOR, static=True)
    west, south, _, _ = frame_bounds(plan, building)
    corners = [(west, south, storey.elevation_m) for storey in building.storeys]
    names = [storey.name for storey in building.storeys]
    titles = space.points(corners, labels=names, colors=TITLE, radii=-1.0, show_labels=True)
    file.log("world/map/storeys", titles, static=True)
    _draw_stairs(file, space)
    _draw_lifts(file, space)


def raise_walls(file: RecordingFile, walls: Sequence[Floats]) -> None:
    """Draw upright walls on their base lines, each line (m, 3) metres."""
    feet = np.concatenate([np.empty((0, 2, 3)), *(np.stack([wall[:-1], wall[1:]], axis=1) for wall in walls)])
    corners = np.concatenate([feet, np.add(feet, (0.0, 0.0, WALL_HEIGHT_M))], axis=1)[:, (0, 1, 3, 0, 3, 2)]
    _draw_face(file, "world/map/walls/upright", corners.reshape(-1, 3), faded(WALL, 0x18), static=True)


def draw_found_areas(file: RecordingFile, areas: Sequence[MapArea], space: BuildingSpace) -> None:
    """Replace the faces of the corrections."""
    from agents.belief.map_areas import ADDS_FLOOR  # imported late, because a router has no map

    file.clear_all(f"{FOUND}/areas")
    for kind, colour in (dict.fromkeys(ADDS_FLOOR, GAINED) | AREA_COLOURS).items():
        if faces := [space.face([area.outline, *area.holes], 0.02) for area in areas if area.kind == kind]:
            _draw_face(file, f"{FOUND}/areas/{kind}", np.concatenate(faces), faded(colour, 0x70))


def _draw_stairs(file: RecordingFile, space: BuildingSpace) -> None:
    building = space.building
    lines = []
    for layer, flight in enumerate(building.flights, len(building.storeys)):
        treads = space.on_floor(find_treads(flight) + building.place((0.0, 0.0), layer)).reshape(-1, 2, 3)
        lines += [*treads, treads[:, 0], treads[:, 1]]
    if lines:
        file.log("world/map/stairs", space.lines(lines, colors=STAIRS, radii=-0.6), static=True)
    if marks := [mark for storey in range(len(building.storeys)) for mark in mark_storey(building, storey)]:
        places = [space.point(mark.position) for mark in marks]
        labels = [mark.label for mark in marks]
        ends = space.points(places, labels=labels, colors=ROOM, radii=-1.5, show_labels=False)
        file.log("world/map/stairs/ends", ends, static=True)


def _draw_lifts(file: RecordingFile, space: BuildingSpace) -> None:
    """Draw each lift as a shaft with a ring at each of its storeys."""
    lines: list[Floats] = []
    for lift in space.building.lifts:
        rings = [space.on_floor(shapely.get_coordinates(cabin)) for cabin in space.building.cabins(lift)]
        rings.sort(key=lambda ring: ring[0, 2])
        roof = np.add(rings[-1], (0.0, 0.0, CABIN_M))
        lines += [*rings, roof, *np.stack([rings[0], roof], axis=1)]
    if lines:
        file.log("world/map/lifts", space.lines(lines, colors=LIFT, radii=-0.75), static=True)


def _draw_face(file: RecordingFile, entity: str, corners: Floats, colour: int, *, static: bool = False) -> None:
    if len(corners):
        file.log(entity, rr.Mesh3D(vertex_positions=corners, albedo_factor=colour), static=static)
