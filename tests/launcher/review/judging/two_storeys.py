"""A small building, and records of walks in it that are made by hand."""

from functools import cache

import numpy as np

from agents.core.records import Estimate, Track
from planning.environment import Environment
from planning.environment.named_rooms import Room
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnLift, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack
from planning.plane import PITCH_M

GROUND, FIRST, FLIGHT = range(3)
"""The layers. The flight rises along y = 2 from x = 4 to x = 8, and the lift stands at (1, 7)."""


@cache
def house():
    outline = [(0, 0), (12, 0), (12, 8), (0, 8)]
    storeys = (
        DrawnStorey(name, height_m, Environment(outline).with_rooms([Room(room, outline)]))
        for name, height_m, room in (("ground", 0.0, "Hall"), ("first", 3.0, "Attic"))
    )
    stairs = DrawnStairs(ends=((4.0, 2.0, "ground"), (8.0, 2.0, "first")))
    return stack(
        DrawnBuilding("house", tuple(storeys), (stairs,), (DrawnLift(outline=((0, 6), (2, 6), (2, 8), (0, 8))),))
    )


def at(x, y, layer):
    return x + layer * PITCH_M, y


def upwards(x):
    """The position at an x on the straight way over the flight."""
    return at(x, 2.0, GROUND if x <= 4.0 else FLIGHT if x <= 8.0 else FIRST)


def walks(end_s=10.0, **ways):
    """The tracks of peers, each of which has a position or a function of the time."""
    return [
        (
            time_s,
            peer,
            Track(
                role="robot",
                position=way(time_s) if callable(way) else way,
                velocity=(0, 0),
                radius_m=0.2,
                mode="moving",
            ),
        )
        for peer, way in ways.items()
        for time_s in (np.arange(round(10 * end_s) + 1) / 10).tolist()
    ]


def estimate(time_s, center, storeys, around=()):
    """The base station's record of a set of squares of 1 m², round the centre and some other positions."""
    rings = tuple(
        tuple((x + u, y + v) for u, v in ((-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)))
        for x, y in (center, *around)
    )
    return (
        time_s,
        "base",
        Estimate(
            center=center,
            area_m2=len(rings),
            age_s=0.1,
            rings=rings,
            made=1,
            heard=1,
            held=1,
            folded=0,
            late=0,
            refused=0,
            compared_s=0.0,
            fingerprint=7,
            storeys=storeys,
        ),
    )
