"""A team's radio map of its building: the loss of a wall, the places with extra loss, and their uncertainty.

The loss between two positions with W walls between them is taken to be

    loss by distance + offset + W · loss of a wall + the losses of the places on the way + a normal error.

A *place* is a square with sides of :data:`PLACE_M`. Its loss is what a link loses over one side length within it.

Between two storeys at the same elevation, the model misses some walls.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final

PLACE_M: Final = 1.5
"""The side of a place. The coordinates of its corners are multiples of this length in the map frame."""

STEPS_PER_PLACE: Final = 3
"""Number of points per :data:`PLACE_M` of a link at which the losses of places are sampled."""

MOST_PLACES: Final = 128

LOSSY_DB: Final = 12.0
"""A place is reported if it loses this much together with its neighbours. The sum is used because measurements seldom
show which of two neighbouring places causes a loss."""

OFFSET_DOUBT_DB: Final = 2.0
"""Prior standard deviation of the loss that antennas, bodies and furniture add to every link."""

WALL_DOUBT: Final = 0.3
"""Prior standard deviation of a wall's loss, as a share of the assumed loss. The value is chosen, and not measured."""


FLOOR_DB: Final = 16.0
"""The usual loss in a floor between two storeys. ITU-R P.1238 and COST 231 give 14 to 18 dB."""


@dataclass(frozen=True, kw_only=True)
class RadioMap:
    """The unknowns of the module's formula. All are in dB, and each doubt is a standard deviation."""

    offset_db: float
    offset_doubt_db: float
    wall_db: float
    wall_doubt_db: float
    correlation: float = 0.0
    """The correlation between the errors of the offset and of a wall's loss."""
    spread_db: float
    """The standard deviation of a link's loss around the loss that the building's model predicts."""
    floor_db: float = FLOOR_DB
    floor_doubt_db: float = WALL_DOUBT * FLOOR_DB
    """The loss in each floor between two storeys, and its standard deviation."""
    places: tuple[tuple[float, float, float], ...] = ()
    """For each place with a loss of its own: x and y of its centre, metres in the map frame, and that loss."""
    readings: int = 0
    """The number of measured links on which this map rests."""

    @classmethod
    def believed(cls, wall_db: float, shadowing_db: float, floor_db: float = FLOOR_DB) -> RadioMap:
        """Return the prior map, before anything is measured."""
        return cls(
            offset_db=0.0,
            offset_doubt_db=OFFSET_DOUBT_DB,
            wall_db=wall_db,
            wall_doubt_db=WALL_DOUBT * wall_db,
            spread_db=shadowing_db,
            floor_db=floor_db,
            floor_doubt_db=WALL_DOUBT * floor_db,
        )

    @property
    def variances(self) -> tuple[float, float, float]:
        """a, b and c, dB²: the loss of a link through W walls has the variance a + b W + c W²."""
        covariance = self.correlation * self.offset_doubt_db * self.wall_doubt_db
        return self.spread_db**2 + self.offset_doubt_db**2, 2.0 * covariance, self.wall_doubt_db**2

    @property
    def lossy_places(self) -> list[tuple[float, float]]:
        """The middle of each group of neighbouring places that lose much, metres, the worst first."""
        found = []
        left = [place for place in self.places if place[2] > 0.0]
        while left:
            groups = ([one for one in left if math.dist(one[:2], place[:2]) < 1.5 * PLACE_M] for place in left)
            worst = max(groups, key=lambda group: sum(loss_db for _, _, loss_db in group))
            if (total_db := sum(loss_db for _, _, loss_db in worst)) < LOSSY_DB:
                break
            x, y = (sum(place[axis] * place[2] for place in worst) / total_db for axis in (0, 1))
            found.append((x, y))
            left = [place for place in left if place not in worst]
        return found

    def doubt_db(self, walls: int) -> float:
        """The standard deviation of the loss of a link through the given number of walls."""
        a, b, c = self.variances
        return math.sqrt(max(a + b * walls + c * walls**2, 0.0))
