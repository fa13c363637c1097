"""Grids that others have recorded become environments."""

from __future__ import annotations

from typing import Any

import numpy as np
import pytest
import shapely
import yaml
from numpy.typing import NDArray
from PIL import Image

from planning.arrays import Bools
from planning.environment import Environment
from planning.map_files.grid_file import SPECK_AREA_M2
from tests.places import SHARED


@pytest.mark.long
@pytest.mark.parametrize("name", ["turtlebot3_world", "nav2_tb3_sandbox", "nav2_depot", "nav2_warehouse"])
def test_grids_of_real_places_become_environments(name: str) -> None:
    root = SHARED
    file = root / "maps" / "grids" / f"{name}.yaml"
    if not file.exists():
        pytest.skip(f"shared data not present: no {file} (set SIGHTLINE_DATA)")
    keys = yaml.safe_load(file.read_text(encoding="utf-8"))
    resolution = keys["resolution"]
    origin = np.array(keys["origin"][:2])
    with Image.open(file.parent / keys["image"]) as image:
        shades = np.asarray(image)[::-1]
    free = (255 - shades) / 255 < keys["free_thresh"]
    environment = Environment.load(file)
    space = environment.polygon
    shapely.prepare(space)

    def inside(lattice: NDArray[Any]) -> Bools:
        x, y = (origin + lattice * resolution).T
        return np.asarray(shapely.contains_xy(space, x, y))

    # No corner and no centre of a cell that is not free lies inside, but for specks, and those are small.
    blocked = np.argwhere(~free)[:, ::-1]
    offending = {tuple(cell) for cell in blocked[inside(blocked + 0.5)]}
    for corner in ((0, 0), (0, 1), (1, 0), (1, 1)):
        offending |= {tuple(cell) for cell in blocked[inside(blocked + np.array(corner))]}
    assert all(len(speck) * resolution**2 <= SPECK_AREA_M2 + 1e-9 for speck in clusters(offending))

    # All is there but a fringe along the walls.
    counted = largest_by_runs(free) * resolution**2
    assert counted - 2 * resolution * space.length <= environment.area <= counted + 0.01 * counted
    assert len(environment.vertices) < 420
    assert len(environment.reflex_vertices) < 260


def clusters(cells: set[tuple[int, int]]) -> list[set[tuple[int, int]]]:
    """Cells that hang together by sides or corners."""
    found = []
    while cells:
        queue = [cells.pop()]
        cluster = set(queue)
        while queue:
            x, y = queue.pop()
            for other in [(x + i, y + j) for i in (-1, 0, 1) for j in (-1, 0, 1)]:
                if other in cells:
                    cells.remove(other)
                    cluster.add(other)
                    queue.append(other)
        found.append(cluster)
    return found


def largest_by_runs(free: Bools) -> int:
    """Number of cells of the largest component, found by joining runs of rows."""
    parent: list[int] = []
    size: list[int] = []

    def root(i: int) -> int:
        while parent[i] != i:
            parent[i] = parent[parent[i]]
            i = parent[i]
        return i

    above: list[tuple[int, int, int]] = []
    for row in free:
        edges = np.flatnonzero(np.diff(np.concatenate([[0], row.astype(np.int8), [0]])))
        here = []
        for start, end in zip(edges[::2].tolist(), edges[1::2].tolist(), strict=True):
            run = len(parent)
            parent.append(run)
            size.append(end - start)
            for other_start, other_end, other in above:
                if other_start < end and start < other_end and root(other) != root(run):
                    size[root(run)] += size[root(other)]
                    parent[root(other)] = root(run)
            here.append((start, end, run))
        above = here
    return max(size)
