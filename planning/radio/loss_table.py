"""The mean path loss between all pairs of positions on one floor, by ray tracing (:mod:`planning.radio.ray_launching`).

Walls are concrete slabs after ITU-R P.2040, and antennas are vertical. Floor and ceiling enter as mirror images. The
powers of all paths add, so there is no fading. There is no diffraction or scattering either.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Final

import numpy as np
import shapely
from numpy.typing import NDArray

from planning import map_cache
from planning.arrays import Floats, Ints
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from planning.radio.ray_launching import STEP_M, RayScene, launch_rays

SPACING_M: Final = 1.0
"""Distance between two neighbouring positions of the table."""

LARGEST_M2 = 6000.0
LONGEST_M = 300.0
"""The area and the longer side of the largest floor. The table grows with the square of the area."""

CEILING_M = 3.0
ANTENNAS_M = (0.5, 1.3)
SLAB_M = 0.25
"""The heights of the ceiling and of the two antennas, and the thickness of floor and ceiling."""

WALLS_APART_M = 3.0
DRAWN_WALL_M = 0.15
"""The model assumes a wall every 3 m inside a solid block of the map. A wall that is drawn 15 cm thick loses
``wall_db`` in all."""

FURNITURE_M = (0.3, 2.5)
FURNITURE_DB_M = 2.0
"""A free-standing obstacle is furniture if the lengths of its sides are within `FURNITURE_M`. Furniture has this loss
per metre. Both values are chosen, and not measured."""

NEIGHBOURS: Final = 6
LIGHT_M_NS: Final = 0.2998


class LossTable:
    """The traced losses of a floor. They are cached on disk.

    Args:
        shape: the free space; metres, map frame.
        wall_db: the loss of a ray that meets a wall squarely.
        frequency_ghz: the frequency of the carrier.
        most_db: rays that have lost more are not followed.
    """

    def __init__(self, shape: shapely.Polygon, wall_db: float, frequency_ghz: float, most_db: float) -> None:
        from scipy.spatial import KDTree  # slow to load, and few missions need it

        holes = [shapely.Polygon(ring) for ring in shape.interiors]
        walls = [hole.exterior.coords for hole in holes if not _is_furniture(hole)]
        self._floor = floor = Environment(shape.exterior.coords, walls)

        def trace() -> map_cache.Arrays:
            corner = np.array(floor.bounds[:2]) - SPACING_M
            columns, rows = np.ceil((floor.bounds[2:] - corner + SPACING_M) / STEP_M).astype(int).tolist()
            pixels = corner + STEP_M * (np.indices((columns, rows)).reshape(2, -1).T + 0.5)
            clear = np.flatnonzero(shapely.contains_xy(floor.polygon.buffer(-0.48 * STEP_M), *pixels.T))
            positions = _thin_out(pixels[clear])

            receivers = np.full(len(pixels), -1)
            nearest = np.asarray(KDTree(positions).query(pixels[clear])[1])
            # A position collects power only from the pixels that it sees, so that no power leaks through a wall.
            receivers[clear] = np.where(floor.line_of_sight(pixels[clear], positions[nearest]), nearest, -1)

            is_furnished = shapely.contains_xy(shapely.MultiPolygon([*filter(_is_furniture, holes)]), *pixels.T)
            scene_walls, first, listed = _index_walls(floor.walls - corner, pixels - corner)
            reflected, transmitted = _wall_shares(wall_db, frequency_ghz)
            scene = RayScene(
                columns=columns,
                rows=rows,
                walls=scene_walls,
                first=first,
                listed=listed,
                receivers=receivers,
                kept=np.where(is_furnished, _share(FURNITURE_DB_M * STEP_M), 1.0),
                kept_in_wall=_share(wall_db * STEP_M / WALLS_APART_M),
                reflected=reflected,
                transmitted=transmitted,
                gains=_open_gains(frequency_ghz),
                least_gain=_share(most_db),
            )
            return {"positions": positions, "losses_db": _trace_losses_db(scene, positions - corner)}

        key = map_cache.digest(shape.wkb, wall_db, frequency_ghz, most_db)
        found = map_cache.fetch("rays", key, trace, lambda _: None)
        self._positions = found["positions"]
        self._losses_db = found["losses_db"]
        self._tree = KDTree(self._positions)

    def between(self, p: Floats, q: Floats) -> Floats:
        """The loss between ``p[i]`` and ``q[i]``, each (n, 2) metres: (n,) dB, the same in both directions.

        It is interpolated between the table's positions that each end sees.
        """
        ends = np.concatenate((p, q))
        count = min(NEIGHBOURS, len(self._positions))
        far_m, near = (np.reshape(found, (-1, count)) for found in self._tree.query(ends, count))
        seen = self._floor.line_of_sight(np.repeat(ends, count, axis=0), self._positions[near.ravel()])
        weights = (np.maximum(1.2 - far_m / SPACING_M, 0.0) ** 2 + 1e-3) * (np.reshape(seen, (-1, count)) + 1e-9)
        u, v = np.split(weights / weights.sum(axis=1, keepdims=True), 2)
        i, j = np.split(near, 2)
        losses_db: Floats = np.einsum("na,nb,nab->n", u, v, self._losses_db[i[:, :, None], j[:, None]])
        return losses_db


_recent_tables = lru_cache(maxsize=2)(LossTable)


def loss_table(floor: Environment, radio: RadioModel) -> LossTable:
    """The table of a single floor, down to signals that are at least 20 dB too weak for this radio."""
    return _recent_tables(floor.polygon, float(radio.wall_db), radio.frequency_ghz, max(radio.budget_db + 20.0, 117.0))


def _share(loss_db: float) -> float:
    return float(10.0 ** (-loss_db / 10.0))


def _is_furniture(obstacle: shapely.Polygon) -> bool:
    """Whether an obstacle is furniture. Short pieces of wall are thin or fill little of their box, so they are not."""
    box = shapely.oriented_envelope(obstacle)
    sides_m = np.hypot(*np.diff(shapely.get_coordinates(box), axis=0).T)
    return bool(FURNITURE_M[0] <= sides_m.min() <= sides_m.max() <= FURNITURE_M[1] and obstacle.area > 0.6 * box.area)


def _thin_out(pixels: Floats) -> Floats:
    """Keep one of the pixels (n, 2) in each square of :data:`SPACING_M`: the nearest to the square's middle."""
    squares, within = np.divmod(pixels / SPACING_M, 1.0)
    order = np.argsort(np.hypot(*(within - 0.5).T).round(6), kind="stable")
    return pixels[order[np.unique(squares[order], axis=0, return_index=True)[1]]]


def _index_walls(walls: Floats, pixels: Floats) -> tuple[Floats, Ints, Ints]:
    """The fields ``walls``, ``first`` and ``listed`` of a scene. A step may begin in a pixel's corner."""
    tree = shapely.STRtree(np.asarray(shapely.linestrings(walls)))
    arms = walls[:, 1] - walls[:, 0]
    pixel, listed = tree.query(shapely.points(pixels), "dwithin", 1.71 * STEP_M)
    lengths_m = np.hypot(*arms.T)[:, None]
    first = np.searchsorted(pixel, np.arange(len(pixels) + 1))
    return np.hstack((walls[:, 0], arms / lengths_m, lengths_m)), first, np.ascontiguousarray(listed)


def _slab_shares(
    cosine: Floats | float, thickness_m: Floats | float, frequency_ghz: float, *, is_level: bool = False
) -> tuple[Floats, Floats]:
    """The shares of power that a concrete slab reflects and transmits, at a cosine of the angle of incidence."""
    permittivity = 5.24 - 17.98j * 0.0462 * frequency_ghz**0.7822 / frequency_ghz
    inner = np.sqrt(permittivity - 1.0 + cosine**2)
    outer = cosine * (permittivity if is_level else 1.0)
    face = (outer - inner) / (outer + inner)
    passage = np.exp(-2j * np.pi * thickness_m * frequency_ghz / LIGHT_M_NS * inner)
    echoes = 1.0 - (face * passage) ** 2
    return np.abs(face * (1.0 - passage**2) / echoes) ** 2, np.abs((1.0 - face**2) * passage / echoes) ** 2


def _wall_shares(wall_db: float, frequency_ghz: float) -> tuple[Floats, Floats]:
    """The fields ``reflected`` and ``transmitted`` of a scene, for the thinnest slab that loses enough."""
    thicknesses_m = np.arange(0.0, 3.0, 0.001)
    most = _share(wall_db * (1.0 - DRAWN_WALL_M / WALLS_APART_M))
    suffices = _slab_shares(1.0, thicknesses_m, frequency_ghz)[1] <= most
    return _slab_shares(np.arange(0.5, 200.0) / 200.0, float(thicknesses_m[suffices.argmax()]), frequency_ghz)


def _open_gains(frequency_ghz: float) -> Floats:
    """The field ``gains`` of a scene: Friis' formula, summed over the mirror images in floor and ceiling."""
    bounces = np.arange(-12, 13)[:, None]
    low_m, high_m = ANTENNAS_M
    rise_m = bounces * CEILING_M + np.where(bounces % 2, CEILING_M - high_m, high_m) - low_m
    far_m = np.hypot(np.arange(0.5 * STEP_M, 2.0 * LONGEST_M, STEP_M), rise_m)
    kept = _slab_shares(np.abs(rise_m) / far_m, SLAB_M, frequency_ghz, is_level=True)[0] ** np.abs(bounces)
    gains: Floats = (kept * (LIGHT_M_NS / frequency_ghz / (4.0 * np.pi * far_m)) ** 2).sum(axis=0)
    return gains


def _trace_losses_db(scene: RayScene, positions: Floats) -> NDArray[np.float16]:
    """The loss between all pairs of the receivers' positions (n, 2), by the mean power of both directions: (n, n)."""
    gains = np.zeros((len(positions), len(positions)))
    for number, (x, y) in enumerate(positions.tolist()):
        launch_rays(scene, x, y, number, gains[number])
    gains /= np.bincount(scene.receivers[scene.receivers >= 0])
    return np.asarray(-10.0 * np.log10(0.5 * (gains + gains.T) + 0.01 * scene.least_gain), dtype=np.float16)
