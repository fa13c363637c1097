"""Random houses of three storeys with pillars, a straight flight, a flight that turns, and a lift."""

from functools import cache

import numpy as np

from planning.environment import Environment
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnLift, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack

STAIRS = (
    DrawnStairs(ends=((13.0, 3.0, "ground"), (13.0, 8.0, "first"))),
    DrawnStairs(ends=((3.0, 9.0, "first"), (3.0, 7.5, "second")), turns=((0.8, 9.0), (0.8, 7.5))),
)
LIFT = DrawnLift(outline=((6.0, -1.5), (7.5, -1.5), (7.5, 0.3), (6.0, 0.3)))


@cache
def house(seed=0, *, lift=False):
    chance = np.random.default_rng(seed)
    storeys = []
    for number, name in enumerate(("ground", "first", "second")):
        corners = [(5.5 + 2.0 * column, 1.5 + 4.0 * row) for column in range(3) for row in range(2)]
        sizes = chance.uniform((0.3, 0.3), (1.0, 3.0), (len(corners), 2))
        holes = [
            [(x, y), (x + u, y), (x + u, y + v), (x, y + v)] for (x, y), (u, v) in zip(corners, sizes, strict=True)
        ]
        storeys.append(DrawnStorey(name, 3.5 * number, Environment([(0, 0), (15, 0), (15, 11), (0, 11)], holes)))
    return stack(DrawnBuilding("house", tuple(storeys), STAIRS, (LIFT,) if lift else ()))


def draw(floor, number, seed=0):
    """Free positions in all layers, each in the layer on its own side of a gate."""
    chance = np.random.default_rng(seed)
    boxes = np.array([layer.bounds for layer in floor.layers])[chance.integers(len(floor.layers), size=20 * number)]
    places = chance.uniform(boxes[:, :2], boxes[:, 2:])
    return places[floor.contains(places) & (floor.building.settle_all(places) == places).all(axis=1)][:number]
