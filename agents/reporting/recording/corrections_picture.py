"""Draws the corrections of a map as a transparent picture that lies over the plan.

A peer has to draw each revision between two control periods. To save time, areas are painted over each other, and their
union is never computed.
"""

from __future__ import annotations

import io
from collections.abc import Sequence
from typing import Final, TypeAlias

import numpy as np
from PIL import Image, ImageDraw

from agents.belief.map_areas import ADDS_FLOOR, edges_of
from agents.reporting.recording.map_picture import FREE, MapPicture
from agents.reporting.recording.recorder_style import AREA_COLOURS, FRONTIER, GAINED, faded
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import MapArea, Point

SIDE_PIXELS: Final = 1024
"""Side length of every picture. The viewer plays the pictures as a video, so all need the same size and bit depth."""

_Ring: TypeAlias = Floats | Sequence[Point]

_FRONTIER_PIXELS: Final = 9
_FILLS: Final = {"doubted": 0x30, "opened": 0x40, "blocked": 0x40, "thin": 0x40, "obstacle": 0xFF, "closed": 0xC0}
"""Kind of area → opacity. Later kinds cover earlier ones."""


def draw_corrections(plan: Environment, areas: Sequence[MapArea]) -> MapPicture:
    """Fill the areas, and mark where added floor borders on unexplored space. There must be at least one area."""
    corners = np.concatenate([area.outline for area in areas])
    low, high = corners.min(axis=0), corners.max(axis=0)
    scale = max(1.0, float((high - low).max())) / (SIDE_PIXELS - 2 * _FRONTIER_PIXELS)
    origin = (low + high - scale * SIDE_PIXELS) / 2
    image = Image.new("P", (SIDE_PIXELS, SIDE_PIXELS))
    palette = [0]

    def pixels(points: _Ring) -> list[float]:
        return list(((np.asarray(points) - origin) / scale).ravel().tolist())

    def ink(colour: int) -> int:
        if colour not in palette:
            palette.append(colour)
        return palette.index(colour)

    def fill(outline: _Ring, holes: Sequence[_Ring], colour: int) -> None:
        if not holes:
            brush.polygon(pixels(outline), fill=ink(colour))
            return
        mask = Image.new("1", image.size)
        pencil = ImageDraw.Draw(mask)
        pencil.polygon(pixels(outline), fill=1)
        for hole in holes:
            pencil.polygon(pixels(hole), fill=0)
        image.paste(ink(colour), mask=mask)

    brush = ImageDraw.Draw(image)
    added = [area for area in areas if area.kind in ADDS_FLOOR]
    if added and plan.unwalled is not None:
        for area in added:
            edges = edges_of(area)
            for edge in edges[~np.isin(np.arange(len(edges)), area.walls)]:
                brush.line(pixels(edge), fill=ink(FRONTIER), width=_FRONTIER_PIXELS)
        fill(plan.outer, plan.holes, 0)  # erases the lines where the added floor joins the plan's floor
    for area in added:
        fill(area.outline, area.holes, GAINED if plan.unwalled is None else int.from_bytes(bytes((*FREE, 0xFF))))
    for kind, opacity in _FILLS.items():
        for area in areas:
            if area.kind == kind:
                fill(area.outline, area.holes, faded(AREA_COLOURS[kind], opacity))

    image.putpalette(b"".join(colour.to_bytes(4) for colour in palette), "RGBA")
    buffer = io.BytesIO()
    image.save(buffer, format="PNG", compress_level=3, bits=8)
    return MapPicture(buffer.getvalue(), (float(origin[0]), float(origin[1])), scale)
