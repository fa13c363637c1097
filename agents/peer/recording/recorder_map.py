"""Draws the map into a recording: the plan once, and its corrections with each revision."""

from __future__ import annotations

from typing import Final

import numpy as np
import rerun as rr
import shapely

from agents.mapping.areas import seen_walls
from agents.peer.recording.corrections_picture import draw_corrections
from agents.peer.recording.map_picture import MapPicture
from agents.peer.recording.recorder_file import RecordingFile
from agents.peer.recording.recorder_style import AREA_COLOURS, COVERED, FRONTIER, LOSSY, WALL
from agents.situation.shown_coverage import covered_floor, lossy_floor
from agents.situation.shown_floor import ShownFloor
from planning.environment import Environment
from planning.environment.room_labels import find_spaces
from protocol.messages import CoverageReport, MapCorrections

FOUND: Final = "world/map/found"
RADIO: Final = "world/map/radio"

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


def draw_borders(file: RecordingFile, plan: Environment) -> None:
    """Draw the plan's walls, and where its floor borders on unexplored space."""
    walls = [np.vstack([ring, ring[:1]]) for ring in plan.rings]
    if plan.unwalled is not None:
        shown = ShownFloor(plan)
        walls = [shapely.get_coordinates(line) for line in shapely.get_parts(shown.walls)]
        frontier = rr.LineStrips2D(list(shown.corrected.frontier), colors=FRONTIER, radii=0.03, draw_order=-5.5)
        file.log("world/map/frontier", frontier, static=True)
    file.log("world/map/walls", rr.LineStrips2D(walls, colors=WALL, radii=-1.0, draw_order=-5.0), static=True)


def draw_rooms(file: RecordingFile, plan: Environment) -> None:
    """Mark each named room. The viewer's labels keep their size at any zoom, so it shows them only if they are few."""
    if spaces := find_spaces(plan.rooms, plan.polygon):
        marks = rr.Points2D(
            [space.position for space in spaces], labels=[space.name for space in spaces], colors=ROOM, radii=-1.5,
            show_labels=len(spaces) <= MOST_LABELS, draw_order=-6.0,
        )  # fmt: skip
        file.log("world/map/rooms", marks, static=True)


def draw_revision(file: RecordingFile, plan: Environment, corrections: MapCorrections) -> None:
    """Replace the drawing of the corrections."""
    areas = corrections.areas
    if not areas:
        file.log(FOUND, rr.Clear(recursive=True))
        return
    draw_picture(file, f"{FOUND}/areas", draw_corrections(plan, areas), -4.0)
    walls = np.concatenate([np.empty((0, 2, 2)), *(seen_walls(area) for area in areas if area.walls)])
    file.log(f"{FOUND}/walls", rr.LineStrips2D(walls, colors=WALL, radii=-1.0, draw_order=-3.0))
    marked = [area for area in areas if area.kind in AREA_COLOURS]
    file.log(
        f"{FOUND}/outlines",
        rr.LineStrips2D(
            [np.array([*area.outline, area.outline[0]]) for area in marked],
            colors=np.array([AREA_COLOURS[area.kind] for area in marked], dtype=np.uint32),
            radii=-0.75,
            draw_order=-2.0,
        ),
    )


def draw_coverage(file: RecordingFile, plan: Environment, report: CoverageReport) -> None:
    """Replace the outlines of the floor that the team covers, and of the places that radio passes badly."""
    for name, shape, colour in (
        ("covered", covered_floor(report, plan.polygon), COVERED),
        ("lossy", lossy_floor(report.learned), LOSSY),
    ):
        rings = [shapely.get_coordinates(ring) for ring in shapely.get_rings(shapely.get_parts(shape))]
        file.log(f"{RADIO}/{name}", rr.LineStrips2D(rings, colors=colour, radii=-1.5, draw_order=-2.5))
