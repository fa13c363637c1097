"""Two storeys with a straight flight of stairs."""

from planning.environment import Environment
from planning.map_files.storeys.drawn_building import DrawnStairs, DrawnStorey

STOREYS = tuple(
    DrawnStorey(name, 3.5 * i, Environment([(0, 0), (10, 0), (10, 16), (0, 16)])) for i, name in enumerate("abc")
)
STRAIGHT = DrawnStairs(ends=((5, 2, "a"), (5, 6, "b"))), DrawnStairs(ends=((5, 7.2, "b"), (5, 11.2, "c")))
