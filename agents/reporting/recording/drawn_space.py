"""Chooses where a recording draws a position, and with which of rerun's shapes: a floor in 2D, a building in 3D."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any, Final, TypeAlias

import numpy as np
import rerun as rr
import shapely

from agents.core.records import Track
from agents.reporting.recording.recorder_columns import (
    arrow_columns,
    arrow_of,
    body_columns,
    links_columns,
    places_columns,
    stacked,
)
from planning.arrays import Floats
from planning.building import Building
from planning.space import Space
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.environment import Environment

Place: TypeAlias = tuple[float, ...]
"""Metres in the map's frame: x and y, and in a building the elevation."""

Line: TypeAlias = Sequence[Place] | Floats
Rings: TypeAlias = Sequence[Sequence[Point] | Floats]
"""The borders of the parts of an area and of their holes, in the plane. They do not cross each other."""

BODY_M = 0.3
"""Height above the floor at which bodies and their links are drawn in a building."""

MARK_M = 0.04
"""Height above the floor at which outlines are drawn in a building."""

HATCHES: Final = 40
"""Number of hatching lines across the height of an area. Rerun's 2D views have no filled polygons."""

LEAST_HATCH_SPACING_M: Final = 0.05

CIRCLE_SIDES: Final = 36


class FlatSpace:
    """The drawing of a single floor. A higher ``order`` covers a lower one. Negative radii are in pixels."""

    building: Building | None = None

    def point(self, position: Point) -> Place:
        """Return the point at which a body at this position is drawn."""
        return position

    def ways(self, lines: Iterable[Sequence[Point]]) -> list[Sequence[Place]]:
        """Return paths and links as they are drawn. Lines with fewer than two points are left out."""
        return [line for line in lines if len(line) > 1]

    def circle(self, position: Point, radius_m: float) -> Sequence[Place]:
        """Return a horizontal circle around the point at which a position is drawn."""
        x, y, *elevation = self.point(position)
        angles_rad = (math.tau * side / CIRCLE_SIDES for side in range(CIRCLE_SIDES + 1))
        return [(x + radius_m * math.cos(one), y + radius_m * math.sin(one), *elevation) for one in angles_rad]

    def shapes(self, lines: Rings) -> Sequence[Line]:
        """Return outlines as they are drawn. Each outline must lie in one layer."""
        return lines

    def lines(self, strips: Sequence[Line] | None = None, *, order: float | None = None, **style: Any) -> Any:
        """Lines, or only their style."""
        return rr.LineStrips2D.from_fields(strips=strips, draw_order=order, **style)

    def points(self, places: Sequence[Place] | None = None, *, order: float | None = None, **style: Any) -> Any:
        """Dots, or only their style."""
        return rr.Points2D.from_fields(positions=places, draw_order=order, **style)

    def arrows(self, *, order: float | None = None, **style: Any) -> Any:
        """The style of arrows."""
        return rr.Arrows2D.from_fields(draw_order=order, **style)

    def discs(self, radii_m: Sequence[float] | None = None, **fields: Any) -> Any:
        """The outlines of discs, or only their style."""
        sizes = None if radii_m is None else [(one, one) for one in radii_m]
        return rr.Ellipses2D.from_fields(half_sizes=sizes, **fields)

    def filling(self, colour: int) -> Any:
        """The style of what :meth:`area_columns` draws, in a tint of an opaque colour 0xRRGGBBAA."""
        return self.lines(colors=colour & 0xFFFFFF50, radii=-0.75, order=3.0)

    def line_columns(self, rows: list[Any]) -> Iterable[Any]:
        """Return the columns for any number of lines per row. An empty row removes the previous lines."""
        return links_columns(rows)

    def point_columns(self, rows: list[Any]) -> Iterable[Any]:
        """Return the columns for any number of points per row."""
        return places_columns(rows)

    def arrow_columns(self, rows: list[Any]) -> Iterable[Any]:
        """Return the columns for any number of arrows per row, each given by a pair of points."""
        return arrow_columns(rr.Arrows2D, rows)

    def body_columns(self, tracks: list[Track]) -> Iterable[Any]:
        """Return the columns for the dot, the disc and the arrow of one body per row."""
        return body_columns(tracks)

    def area_columns(self, rows: list[Rings]) -> Iterable[Any]:
        """Return the columns for one hatched area per row."""
        return links_columns([hatch(rings) for rings in rows])


class BuildingSpace(FlatSpace):
    """The 3D drawing of a building in its frame, with the elevation as z. Nearer shapes cover farther shapes."""

    building: Building

    def __init__(self, building: Building) -> None:
        self.building = building
        self._space = Space.of(building)

    def point(self, position: Point) -> Place:
        """Return the 3D point at which a body is drawn, above its floor or its step."""
        where = self._space.locate(position)
        return where.x_m, where.y_m, where.elevation_m + BODY_M

    def on_floor(self, positions: Sequence[Point] | Floats, above_m: float = MARK_M) -> Floats:
        """Return positions (n, 2) of the plane as 3D points (n, 3) at ``above_m`` above their floor; metres."""
        points = np.asarray(positions, dtype=np.float64).reshape(-1, 2)
        return np.column_stack([self._space.all_in_frame(points), self._space.elevations_m(points) + above_m])

    def ways(self, lines: Iterable[Sequence[Point]]) -> list[Sequence[Place]]:
        """Return paths and links as 3D lines. A link between two storeys passes through their floors."""
        return [[self.point(position) for position in line] for line in lines if len(line) > 1]

    def shapes(self, lines: Rings) -> Sequence[Line]:
        """Return outlines as 3D lines on their floor."""
        return [self.on_floor(line) for line in lines]

    def lines(self, strips: Sequence[Line] | None = None, *, order: float | None = None, **style: Any) -> Any:  # noqa: ARG002
        """Return 3D lines, or only their style."""
        return rr.LineStrips3D.from_fields(strips=strips, **style)

    def points(self, places: Sequence[Place] | None = None, *, order: float | None = None, **style: Any) -> Any:  # noqa: ARG002
        """Return 3D dots, or only their style."""
        return rr.Points3D.from_fields(positions=places, **style)

    def arrows(self, *, order: float | None = None, **style: Any) -> Any:  # noqa: ARG002
        """Return the style of 3D arrows."""
        return rr.Arrows3D.from_fields(**style)

    def discs(self, radii_m: Sequence[float] | None = None, **fields: Any) -> Any:
        """Return horizontal discs as flat ellipsoids, or only their style."""
        sizes = None if radii_m is None else [(one, one, 0.01) for one in radii_m]
        return rr.Ellipsoids3D.from_fields(half_sizes=sizes, **fields)

    def filling(self, colour: int) -> Any:
        """Return the style of a translucent face, through which the storeys below show."""
        return rr.Mesh3D.from_fields(albedo_factor=colour & 0xFFFFFF10)

    def line_columns(self, rows: list[Any]) -> Iterable[Any]:
        """Return the columns for any number of 3D lines per row."""
        columns = rr.LineStrips3D.columns(strips=stacked([line for row in rows for line in row]))
        return columns.partition([len(row) for row in rows])  # type: ignore[no-any-return]

    def point_columns(self, rows: list[Any]) -> Iterable[Any]:
        """Return the columns for any number of 3D points per row."""
        columns = rr.Points3D.columns(positions=[place for row in rows for place in row])
        return columns.partition([len(row) for row in rows])  # type: ignore[no-any-return]

    def arrow_columns(self, rows: list[Any]) -> Iterable[Any]:
        """Return the columns for any number of 3D arrows per row."""
        return arrow_columns(rr.Arrows3D, rows)

    def body_columns(self, tracks: list[Track]) -> Iterable[Any]:
        """Return the columns for the 3D dot, disc and arrow of one body per row."""
        places = self.on_floor([track.position for track in tracks], BODY_M)
        return [
            *rr.Points3D.columns(positions=places),
            *rr.Ellipsoids3D.columns(centers=places),
            *rr.Arrows3D.columns(origins=places, vectors=[(*arrow_of(track), 0.0) for track in tracks]),
        ]

    def area_columns(self, rows: list[Rings]) -> Iterable[Any]:
        """Return the columns for one area per row, as triangles."""
        faces = [self.face(rings) for rings in rows]
        columns = rr.Mesh3D.columns(vertex_positions=np.concatenate(faces))
        return columns.partition([len(face) for face in faces])  # type: ignore[no-any-return]

    def face(self, rings: Rings, above_m: float = MARK_M) -> Floats:
        """Return the triangle corners (3 · triangles, 3) that fill an area, at ``above_m`` above its floor; metres."""
        parts = shapely.MultiPolygon([shapely.Polygon(ring) for ring in rings if len(ring) > 2])
        try:  # make_valid turns a ring within another ring into a hole
            triangles = shapely.constrained_delaunay_triangles(shapely.make_valid(parts))
        except shapely.errors.GEOSException:  # a sliver must not stop a peer; its outline is still drawn
            return np.empty((0, 3))
        return self.on_floor(shapely.get_coordinates(triangles).reshape(-1, 4, 2)[:, :3], above_m)


def space_of(floor: Environment) -> FlatSpace:
    """Return the space in which a map is drawn: 2D for a single floor, and 3D for a building."""
    return FlatSpace() if floor.building is None else BuildingSpace(floor.building)


def hatch(rings: Rings) -> list[tuple[Point, Point]]:
    """Return horizontal lines that fill an area. Its rings must not cross, and an inner ring is a hole."""
    if not rings:
        return []
    begins = np.concatenate([np.asarray(ring, dtype=np.float64) for ring in rings])
    ends = np.concatenate([np.roll(np.asarray(ring, dtype=np.float64), -1, axis=0) for ring in rings])
    low, high = float(begins[:, 1].min()), float(begins[:, 1].max())
    spacing = max((high - low) / HATCHES, LEAST_HATCH_SPACING_M)
    lines: list[tuple[Point, Point]] = []
    for y in np.arange(math.ceil(low / spacing) * spacing, high, spacing).tolist():
        crossing = (begins[:, 1] <= y) != (ends[:, 1] <= y)
        x0, y0 = begins[crossing].T
        x1, y1 = ends[crossing].T
        across = np.sort(x0 + (x1 - x0) * (y - y0) / (y1 - y0)).tolist()
        lines += [((left, y), (right, y)) for left, right in zip(across[::2], across[1::2], strict=True)]
    return lines
