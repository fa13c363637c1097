"""Draws the storeys of a building into a recording, each in its panel, with their stairs, lifts and corrections."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

import rerun as rr
import shapely

from agents.peer.recording.corrections_picture import draw_corrections
from agents.peer.recording.map_picture import MapPicture, draw_map
from agents.peer.recording.recorder_file import RecordingFile
from agents.peer.recording.recorder_map import FOUND, ROOM, draw_picture
from agents.peer.recording.recorder_style import WALL, faded
from agents.peer.recording.storey_marks import mark_storey
from agents.peer.recording.storey_panels import StoreyPanels
from planning.environment import Environment
from protocol.messages import MapArea

TITLE: Final = 0xF2F2F2FF


def draw_storeys(file: RecordingFile, plan: Environment, panels: StoreyPanels) -> None:
    """Draw the floor and the name of each storey, and its stairs and lifts."""
    for storey, floor in _storeys(plan, panels).items():
        draw_picture(file, f"world/map/free/{storey}", _placed(draw_map(floor), panels), -20.0, static=True)
    titles = rr.Points2D([*panels.titles.values()], labels=[*panels.titles], colors=TITLE, radii=0.0, show_labels=True)
    file.log("world/map/storeys", titles, static=True)
    marks = [mark for storey in range(len(panels.building.storeys)) for mark in mark_storey(panels.building, storey)]
    if marks:
        parts = shapely.get_parts([shape for mark in marks for shape in (shapely.boundary(mark.area), mark.lines)])
        lines = panels.shapes([shapely.get_coordinates(part) for part in parts])
        file.log("world/map/stairs", rr.LineStrips2D(lines, colors=faded(WALL, 0xA0), radii=-0.5), static=True)
        places, labels = [panels.point(mark.position) for mark in marks], [mark.label for mark in marks]
        names = rr.Points2D(places, labels=labels, colors=ROOM, radii=-1.5, show_labels=False, draw_order=-6.0)
        file.log("world/map/stairs/ends", names, static=True)


def draw_found_areas(file: RecordingFile, plan: Environment, areas: Sequence[MapArea], panels: StoreyPanels) -> None:
    """Replace the picture of the corrections of each storey."""
    for storey, floor in _storeys(plan, panels).items():
        if own := [area for area in areas if panels.building.layer_of(area.outline[0]) == storey]:
            draw_picture(file, f"{FOUND}/areas/{storey}", _placed(draw_corrections(floor, own), panels), -4.0)
        else:
            file.log(f"{FOUND}/areas/{storey}", rr.Clear(recursive=True))


def _storeys(plan: Environment, panels: StoreyPanels) -> dict[int, Environment]:
    layers = {panels.building.layer_of(layer.bounds[:2]): layer for layer in plan.layers}
    return {number: layer for number, layer in layers.items() if panels.building.flight_of(number) is None}


def _placed(picture: MapPicture, panels: StoreyPanels) -> MapPicture:
    return replace(picture, origin=panels.point(picture.origin))
