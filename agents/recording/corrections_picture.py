"""Draws the corrections of a map as a transparent picture that lies over the plan.

A peer draws each revision between two control periods. So the areas are painted over each other, and never united.
"""

from __future__ import annotations

import io
from collections.abc import Sequence
from typing import Final

import numpy as np
from PIL import Image, ImageDraw

from agents.mapping.areas import ADDS_FLOOR, edges_of
from agents.recording.map_picture import FREE, MapPicture
from agents.recording.recorder_style import AREA_COLOURS, FRONTIER, GAINED, faded
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import MapArea

FINEST_M: Final = 0.04
LONG_SIDE_PIXELS: Final = 1200
"""A pixel is no smaller than the first, and the picture no larger than the second."""

_FRONTIER_PIXELS: Final = 5
_FILLS: Final = {"doubted": 0x30, "opened": 0x40, "blocked": 0x40, "thin": 0x40, "obstacle": 0xFF, "closed": 0xC0}
"""Kind of area → opacity. Later kinds cover earlier ones."""


def draw_corrections(plan: Environment, areas: Sequence[MapArea]) -> MapPicture:
    """Fill the areas, of which there is at least one, and mark where added floor borders on unexplored space."""
    corners = np.concatenate([area.outline for area in areas])
    scale = max(FINEST_M, float(np.ptp(corners, axis=0).max()) / LONG_SIDE_PIXELS)
    origin = (np.floor(corners.min(axis=0) / scale) - _FRONTIER_PIXELS) * scale
    width, height = (np.ceil((corners.max(axis=0) - origin) / scale).astype(int) + _FRONTIER_PIXELS).tolist()
    image = Image.new("P", (width, height))
    palette = [0]

    def pixels(points: Floats | Sequence[Sequence[float]]) -> list[float]:
        return list(((np.asarray(points) - origin) / scale).ravel().tolist())

    def ink(colour: int) -> int:
        if colour not in palette:
            palette.append(colour)
        return palette.index(colour)

    def fill(
        outline: Floats | Sequence[Sequence[float]], holes: Sequence[Floats | Sequence[Sequence[float]]], colour: int
    ) -> None:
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
        fill(plan.outer, plan.holes, 0)  # the floor covers the lines along its seams
    for area in added:
        fill(area.outline, area.holes, GAINED if plan.unwalled is None else int.from_bytes(bytes((*FREE, 0xFF))))
    for kind, opacity in _FILLS.items():
        for area in areas:
            if area.kind == kind:
                fill(area.outline, area.holes, faded(AREA_COLOURS[kind], opacity))

    image.putpalette(b"".join(colour.to_bytes(4) for colour in palette), "RGBA")
    buffer = io.BytesIO()
    image.save(buffer, format="PNG", compress_level=3)
    return MapPicture(buffer.getvalue(), (float(origin[0]), float(origin[1])), scale)
