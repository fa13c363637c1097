"""Turns cells into polygons and back."""

from __future__ import annotations

from dataclasses import dataclass
from typing import cast

import numpy as np
import shapely
from contourpy import contour_generator
from PIL import Image, ImageDraw
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats, Ints
from planning.map_files.pictures.strokes import Blots, grown


@dataclass(frozen=True, slots=True)
class SheetGrid:
    """Where the cells of a sheet, or of a part of it, lie in the map frame. The first row is the highest."""

    shape: tuple[int, ...]
    """The numbers of rows and columns."""
    cell_m: float
    left_m: float
    top_m: float

    def count(self, length_m: float) -> int:
        """Return the number of cells along a length; at least one."""
        return max(1, round(length_m / self.cell_m))

    def within(self, box: tuple[slice, slice]) -> SheetGrid:
        """The grid of some rows and columns."""
        rows, columns = (range(side)[part] for side, part in zip(self.shape, box, strict=True))
        left_m = self.left_m + columns.start * self.cell_m
        top_m = self.top_m - rows.start * self.cell_m
        return SheetGrid((len(rows), len(columns)), self.cell_m, left_m, top_m)

    def outlines(self, cells: Bools) -> list[BaseGeometry]:
        """Cells (h, w) as polygons in metres, without the steps of the raster."""
        filled = contour_generator(z=np.pad(cells, 1).astype(np.float32), fill_type="OuterOffset").filled(0.5, 2.0)
        points, offsets = cast("tuple[list[Floats], list[Ints]]", filled)
        rings = (np.split(self.to_map(at - 0.5), ends[1:-1]) for at, ends in zip(points, offsets, strict=True))
        polygons = (shapely.Polygon(outer, holes).simplify(1.2 * self.cell_m) for outer, *holes in rings)
        return [shapely.make_valid(polygon, method="structure", keep_collapsed=False) for polygon in polygons]

    def area_of(self, blots: Blots, part: int, margin_m: float = 0.0) -> BaseGeometry:
        """Return the blot with the number ``part`` as an area in metres, with a margin around it."""
        reach = round(margin_m / self.cell_m)
        box, mask = blots.around(part, reach)
        return shapely.union_all(self.within(box).outlines(grown(mask, reach)))

    def cells(self, area: shapely.Geometry) -> Bools:
        """(h, w): the cells of an area in metres."""
        picture = Image.new("1", (self.shape[1], self.shape[0]))
        pen = ImageDraw.Draw(picture)
        polygons = [part for part in shapely.get_parts(area) if isinstance(part, shapely.Polygon) and part.area]
        for polygon in sorted(polygons, key=lambda part: -part.envelope.area):  # a part may lie in another's hole
            for ring in (polygon.exterior, *polygon.interiors):
                pen.polygon(self.to_cells(shapely.get_coordinates(ring)).ravel().tolist(), ring == polygon.exterior)
        return np.asarray(picture) > 0

    def to_map(self, places: Floats) -> Floats:
        """Columns and rows (..., 2), from the upper left corner of the grid, as metres."""
        return np.asarray((self.left_m, self.top_m) + places * (self.cell_m, -self.cell_m))

    def to_cells(self, points: Floats) -> Floats:
        """The inverse of :meth:`to_map`."""
        return np.asarray((points - (self.left_m, self.top_m)) / (self.cell_m, -self.cell_m))

    def sample(self, cells: Bools, points: Floats) -> Bools:
        """Look up the cells (h, w) at some points (..., 2) in metres: (...) bool. Outside, the border's cells apply."""
        places = self.to_cells(points).astype(np.int64)
        return np.asarray(cells[places[..., 1].clip(0, self.shape[0] - 1), places[..., 0].clip(0, self.shape[1] - 1)])
