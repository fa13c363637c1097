"""Buildings with flights of stairs, in which bodies meet."""

from functools import cache

from planning.environment import Environment
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack

A, B, C, LOWER, UPPER = range(5)


def stacked(*stairs, rise_m=3.5):
    floor = Environment([(0, 0), (10, 0), (10, 16), (0, 16)])
    storeys = tuple(DrawnStorey(name, rise_m * number, floor) for number, name in enumerate("abc"))
    return stack(DrawnBuilding("tower", storeys, stairs, ()))


@cache
def tower(rise_m=3.5):
    """Two flights in line, with a landing of 1.2 m from y = 6 to y = 7.2 between them."""
    lower = ((5, 2, "a"), (5, 6, "b"))
    upper = ((5, 7.2, "b"), (5, 11.2, "c"))
    return stacked(DrawnStairs(ends=lower), DrawnStairs(ends=upper), rise_m=rise_m)
