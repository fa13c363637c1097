"""How high a person is, from their barometer and that of the base station.

Two barometers differ by what many metres of height would cause, and weather moves both alike. So the height follows
from their difference, less what that difference was where the team knew the storey: at the person's start, and whenever
the feasible set lies on one storey alone. Such a height is good to 0.29 m (arXiv 2601.02184).

The height only narrows down what the set allows. It is ignored where it agrees with no part of the set, as in a
stairwell that is kept under pressure.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from statistics import median
from typing import Final

import numpy as np
import shapely

from agents.briefing import Person
from agents.rhythm import Rhythm
from agents.role import Effect, Event, Heard, Publish, Woken
from planning.arrays import Bools, Floats
from planning.building import Building
from protocol.messages import AirPressure, Point

PA_PER_M: Final = 11.8
"""Air of 20 °C at sea level loses so much pressure with each metre of height."""

PERIOD_S: Final = 0.5
"""Between two readings of a barometer."""

WITHIN_M: Final = 1.2
"""The bound of the error of a height: three standard deviations of a reading and of the difference together."""

RISES_M_S: Final = 1.5
"""How fast a person's height may change after the last reading, in a lift."""

BASE_HOLDS_S: Final = 30.0
"""For so long a reading of the base station stands for the weather."""

AT_START_S: Final = 2.0
"""A person who has just come in is taken to be at the height of their start for so long."""

KNOWN_READINGS, LEAST_READINGS = 120, 3
"""The difference of the barometers is the median of readings on a known storey: at most and at least so many."""


class Barometer:
    """Publishes the readings of one peer's barometer.

    Args:
        read: returns the pressure at a position and a time, pascals; None if there is no reading.
        tell: takes each reading with its time, for the parts of the same peer.
    """

    hears = frozenset[str]()

    def __init__(
        self, read: Callable[[Point, float], float | None], tell: Callable[[float, float], None] = lambda *_: None
    ) -> None:
        self._read, self._tell, self._rhythm = read, tell, Rhythm(PERIOD_S, 0.0)

    @property
    def next_s(self) -> float:
        """When the next reading is due."""
        return self._rhythm.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Read and publish when it is time."""
        if not isinstance(event, Woken) or not self._rhythm.due(now_s):
            return ()
        if (pressure_pa := self._read(event.position, now_s)) is None:
            return ()
        self._tell(pressure_pa, now_s)
        return (Publish(AirPressure(pressure_pa=round(pressure_pa, 2))),)


class HeightWatch:
    """What one voter knows of the height of one person.

    Args:
        building: in which the person walks.
        person: their name, start, and time of entry.
        base: the name of the base station.
        outlines: returns the rings of the person's feasible set as it was last recorded; none if there is no set.
    """

    hears = frozenset({"pressure"})
    next_s = math.inf

    def __init__(
        self, building: Building, person: Person, base: str, outlines: Callable[[], Sequence[Sequence[Point]]]
    ) -> None:
        self.building, self._person, self._base, self._outlines = building, person, base, outlines
        self._cabins = [cabin for lift in building.lifts for cabin in building.cabins(lift)]
        self._at_base = math.nan, -math.inf
        self._latest = math.nan, -math.inf
        """The pressure at the base station, pascals, and the height above it that the barometers say; with times."""
        self._offsets_m: deque[float] = deque(maxlen=KNOWN_READINGS)
        self._offset_m: float | None = None
        self._spanned: tuple[object, list[tuple[float, float]]] = None, []
        """The rings of the last set, and the lowest and the highest elevation of each."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take the readings of both barometers."""
        if isinstance(event, Heard) and isinstance(reading := event.envelope.body, AirPressure):
            if event.envelope.sender == self._base:
                self.note_base(reading.pressure_pa, now_s)
            elif event.envelope.sender == self._person.name and now_s < self._at_base[1] + BASE_HOLDS_S:
                self._note((self._at_base[0] - reading.pressure_pa) / PA_PER_M, now_s)
        return ()

    def note_base(self, pressure_pa: float, now_s: float) -> None:
        """Take a reading of the base station."""
        self._at_base = pressure_pa, now_s

    def _note(self, height_m: float, now_s: float) -> None:
        self._latest, building = (height_m, now_s), self.building
        layers = {building.layer_of(ring[0]) for ring in self._outlines()}
        if now_s < self._person.enters_s + AT_START_S + LEAST_READINGS * PERIOD_S:
            layers = {building.layer_of(self._person.start)}
        if len(layers) == 1 and building.flight_of(layer := layers.pop()) is None:
            self._offsets_m.append(height_m - building.heights_m(layer)[0])
            self._offset_m = median(self._offsets_m) if len(self._offsets_m) >= LEAST_READINGS else None

    def bounds_m(self, now_s: float) -> tuple[float, float]:
        """The lowest and the highest elevation of the floor under the person; infinite without a barometer."""
        if self._offset_m is None:
            return -math.inf, math.inf
        (height_m, read_s), offset_m = self._latest, self._offset_m
        within_m = WITHIN_M + RISES_M_S * max(now_s - read_s - 1.5 * PERIOD_S, 0.0)
        return height_m - offset_m - within_m, height_m - offset_m + within_m

    def trusted_bounds_m(self, now_s: float) -> tuple[float, float]:
        """:meth:`bounds_m` if they agree with some part of the feasible set, and else infinite ones."""
        rings, (low_m, high_m) = self._outlines(), self.bounds_m(now_s)
        if rings is not self._spanned[0]:
            self._spanned = rings, [self._span_m(ring) for ring in rings]
        agrees = any(low <= high_m and low_m <= high for low, high in self._spanned[1])
        return (low_m, high_m) if agrees else (-math.inf, math.inf)

    def allows(self, positions: Floats, now_s: float) -> Bools:
        """Which positions (n, 2), metres, agree with the barometers; all of them if none does."""
        (low_m, high_m), elevations_m = self.bounds_m(now_s), self.building.elevations_m(positions)
        agrees = (low_m <= elevations_m) & (elevations_m <= high_m)
        return agrees if agrees.any() else ~agrees

    def narrow(self, rings: Sequence[Sequence[Point]], now_s: float) -> list[tuple[Sequence[Point], float, float]]:
        """The rings of a set in the layers that agree with the barometers, each with the elevations left to it."""
        spans = [(ring, *self._span_m(ring)) for ring in rings]
        low_m, high_m = self.bounds_m(now_s)
        left = [one if self._is_in_lift(one[0]) else (one[0], max(one[1], low_m), min(one[2], high_m)) for one in spans]
        return [one for one in left if one[1] <= one[2]] or spans

    def storeys(self, rings: Sequence[Sequence[Point]], likeliest: Point, now_s: float) -> tuple[str, ...]:
        """The names of the storeys that a set and the barometers allow; first that of the likeliest position."""
        building, found = self.building, [self.building.storey_of(likeliest)]
        for ring, low_m, high_m in self.narrow(rings, now_s):
            layer = building.layer_of(ring[0])
            flight, middle_m = building.flight_of(layer), 0.5 * sum(building.heights_m(layer))
            found += (
                [layer] if flight is None else [flight.foot] * (low_m < middle_m) + [flight.head] * (high_m >= middle_m)
            )
        return tuple(building.storeys[storey].name for storey in dict.fromkeys(found))

    def _is_in_lift(self, ring: Sequence[Point]) -> bool:
        """A person in a lift may be at another storey before the next reading."""
        return bool(self._cabins and len(ring) > 2 and shapely.intersects(self._cabins, shapely.Polygon(ring)).any())

    def _span_m(self, ring: Sequence[Point]) -> tuple[float, float]:
        elevations_m = self.building.elevations_m(np.array(ring))
        return float(elevations_m.min()), float(elevations_m.max())
