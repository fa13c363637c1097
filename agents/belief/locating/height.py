"""Estimates a person's height in a building, from their barometer and the barometer of the base station.

Two barometers side by side may differ by the equivalent of many metres, but weather moves both alike. So::

    elevation_m = (base_pa - pressure_pa) / PA_PER_M - offset_m

The offset is measured where the team knows the storey: at the person's start, and whenever the feasible set (the
positions that agree with the ranges) lies on one storey alone. Such a height is accurate to 0.29 m (arXiv 2601.02184).

The height only narrows down what the set allows, and is ignored where it agrees with no part of the set.
:mod:`agents.belief.locating.barometer_offset` handles drift and jumps of the pressure. Every working barometer is
noisy, so a value that is repeated counts as no reading.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.belief.locating.barometer_offset import LEAST_READINGS, LEVEL_M, WITHIN_M, BarometerOffset, Reach
from agents.core.briefing import Person
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Heard, Publish, Woken
from agents.core.wording import PERSON
from planning.arrays import Bools, Floats
from planning.building import Building
from planning.space import Space
from protocol.messages import AirPressure, Point

PA_PER_M: Final = 11.8
"""Loss of pressure for each metre of height, in air of 20 °C at sea level."""

PERIOD_S: Final = 0.5
"""Time between two readings of a barometer."""

RISES_M_S: Final = 1.5
"""How fast a person's height may change after the last reading, in a lift."""

BASE_HOLDS_S: Final = 30.0
"""A reading of the base station serves as the reference pressure for this long."""

AT_START_S: Final = 2.0
"""A person who has just entered is assumed to be at the height of their start position for this long."""

FROZEN_S: Final = 4.0
"""A barometer that repeats one value for this long is reported as faulty."""

APART_M: Final = 1.8
"""A fault is reported if the two estimates of the offset differ by more than this. Noise alone causes 0.4 m. The two
estimates are explained in :mod:`agents.belief.locating.barometer_offset`."""


class BarometerFault(NamedTuple):
    """What is wrong with the barometer of a peer, and what an operator can do."""

    peer: str
    text: str
    remedy: str


class _Repeats:
    """Distinguishes the new readings of one barometer from the values that a frozen sensor repeats."""

    def __init__(self) -> None:
        self._last_pa: deque[float] = deque(maxlen=2)  # a frozen sensor's last digit may still flicker
        self._new_s = self._heard_s = -math.inf
        self._count = 0

    def is_new(self, pressure_pa: float, now_s: float) -> bool:
        self._heard_s = now_s
        if pressure_pa in self._last_pa:
            self._count += 1
            return False
        self._last_pa.append(pressure_pa)
        self._new_s = now_s
        self._count = 0
        return True

    def is_frozen(self, now_s: float) -> bool:
        return self._count >= LEAST_READINGS and self._new_s + FROZEN_S <= self._heard_s > now_s - FROZEN_S


class Barometer:
    """Publishes the readings of one peer's barometer.

    Args:
        read: returns the pressure at a position and a time, pascals; None if there is no reading.
        tell: takes each reading with its time, for the other components of the same peer.
    """

    hears = frozenset[str]()

    def __init__(
        self, read: Callable[[Point, float], float | None], tell: Callable[[float, float], None] = lambda *_: None
    ) -> None:
        self._read = read
        self._tell = tell
        self._rhythm = Rhythm(PERIOD_S, 0.0)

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
    """Follows the height of one person, for one voter (the base station or a robot).

    Args:
        building: in which the person walks.
        person: their name, start, and time of entry.
        base: the name of the base station.
        outlines: returns the outlines of the person's feasible set as it was last recorded; empty if there is no set.
    """

    hears = frozenset({"pressure"})
    next_s = math.inf

    def __init__(
        self, building: Building, person: Person, base: str, outlines: Callable[[], Sequence[Sequence[Point]]]
    ) -> None:
        self.building = building
        self._person = person
        self._base = base
        self._outlines = outlines
        self._cabins = [cabin for lift in building.lifts for cabin in building.cabins(lift)]
        self._at_base = math.nan, -math.inf
        """The pressure at the base station, pascals, and its time."""
        self._storeys_m = [storey.elevation_m for storey in building.storeys]
        self._offset = BarometerOffset(self._storeys_m)
        self._read_s = -math.inf
        self._repeats = {base: _Repeats(), person.name: _Repeats()}
        self._reached: tuple[object, Reach] = None, Reach(())
        """The outlines of the last feasible set, and the elevations that they allow."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take the readings of both barometers."""
        if isinstance(event, Heard) and isinstance(reading := event.envelope.body, AirPressure):
            if event.envelope.sender == self._base:
                self.note_base(reading.pressure_pa, now_s)
            elif event.envelope.sender == self._person.name:
                self._note_person(reading.pressure_pa, now_s)
        return ()

    def note_base(self, pressure_pa: float, now_s: float) -> None:
        """Take a reading of the base station."""
        if self._repeats[self._base].is_new(pressure_pa, now_s):
            self._at_base = pressure_pa, now_s

    def _note_person(self, pressure_pa: float, now_s: float) -> None:
        person = self._person
        base_pa, base_s = self._at_base
        if not self._repeats[person.name].is_new(pressure_pa, now_s) or now_s >= base_s + BASE_HOLDS_S:
            return

        is_at_start = now_s < person.enters_s + AT_START_S + LEAST_READINGS * PERIOD_S
        reach = self._reach_of([[person.start]]) if is_at_start else self._reach()
        self._offset.note((base_pa - pressure_pa) / PA_PER_M, reach, now_s)
        self._read_s = now_s

    def faults(self, now_s: float) -> Iterator[BarometerFault]:
        """What is wrong with the barometers at present; at most one fault for each."""
        name = self._person.name
        called = name if self._person.is_named else PERSON
        whose = f"the barometer of {called}"
        ask = f"ask {called} for the storey"

        frozen = [peer for peer, repeats in self._repeats.items() if repeats.is_frozen(now_s)]
        for peer in frozen:
            text = f"the barometer of {called if peer == name else peer} repeats one value, and is ignored"
            yield BarometerFault(peer, text, f"{ask}; restart or replace the barometer")
        if frozen or now_s > self._read_s + FROZEN_S:
            return

        if self._offset.is_refuted:
            text = f"{whose} has contradicted the ranges, and is ignored until it follows a change of storey"
            yield BarometerFault(name, text, f"{ask}; check that air reaches the barometer")
        elif (both_m := self._offset.elevations_m) is not None and abs(both_m[0] - both_m[1]) > APART_M:
            text = (
                f"{whose} has shifted by {PA_PER_M * abs(both_m[0] - both_m[1]):.0f} Pa against that of {self._base}, "
                "as from heat, a pressurised stairwell or a fall; the storey may be uncertain"
            )
            yield BarometerFault(name, text, f"{ask}; shield both barometers from heat, cold and draughts")

    def bounds_m(self, now_s: float) -> tuple[float, float]:
        """The lowest and the highest elevation of the floor under the person; infinite without a barometer."""
        if (both_m := self._offset.elevations_m) is None:
            return -math.inf, math.inf
        within_m = WITHIN_M + RISES_M_S * max(now_s - self._read_s - 1.5 * PERIOD_S, 0.0)
        return min(both_m) - within_m, max(both_m) + within_m

    def trusted_bounds_m(self, now_s: float) -> tuple[float, float]:
        """:meth:`bounds_m` if they agree with some part of the feasible set, and else infinite ones."""
        low_m, high_m = self.bounds_m(now_s)
        agrees = any(low <= high_m and low_m <= high for low, high in self._reach().spans_m)
        return (low_m, high_m) if agrees else (-math.inf, math.inf)

    def allows(self, positions: Floats, now_s: float) -> Bools:
        """Which positions (n, 2), metres, agree with the barometers; all of them if none does."""
        return lie_between(self.building, *self.bounds_m(now_s), positions)

    def narrow(self, rings: Sequence[Sequence[Point]], now_s: float) -> list[tuple[Sequence[Point], float, float]]:
        """The outlines of a set that agree with the barometers, each with its lowest and highest allowed elevation.

        If no outline agrees, all are returned with their whole span.
        """
        spans = [(ring, *self._span_m(ring)) for ring in rings]
        low_m, high_m = self._to_storeys(*self.bounds_m(now_s))
        left = [one if self._is_in_lift(one[0]) else (one[0], max(one[1], low_m), min(one[2], high_m)) for one in spans]
        return [one for one in left if one[1] <= one[2]] or spans

    def storeys(self, rings: Sequence[Sequence[Point]], likeliest: Point, now_s: float) -> tuple[str, ...]:
        """The names of the storeys that a set and the barometers allow. The storey of ``likeliest`` comes first."""
        building = self.building
        found = [self.building.storey_of(likeliest)]
        for ring, low_m, high_m in self.narrow(rings, now_s):
            layer = building.layer_of(ring[0])
            flight = building.flight_of(layer)
            middle_m = 0.5 * sum(building.heights_m(layer))
            if flight is None:
                found.append(layer)
                continue
            if low_m < middle_m:
                found.append(flight.foot)
            if high_m >= middle_m:
                found.append(flight.head)
        return tuple(building.storeys[storey].name for storey in dict.fromkeys(found))

    def _to_storeys(self, low_m: float, high_m: float) -> tuple[float, float]:
        """Widen the bounds to the storeys below and above, if the height is level with no storey.

        The person is then on stairs, or lies on the floor, or has entered a pressurised stairwell unnoticed.
        """
        if (both_m := self._offset.elevations_m) is None:
            return low_m, high_m
        followed_m = both_m[1]
        storeys_m = self._storeys_m
        if any(abs(followed_m - storey_m) <= LEVEL_M for storey_m in storeys_m):
            return low_m, high_m

        below_m = max((storey_m for storey_m in storeys_m if storey_m < followed_m), default=-math.inf)
        above_m = min((storey_m for storey_m in storeys_m if storey_m > followed_m), default=math.inf)
        return min(low_m, below_m), max(high_m, above_m)

    def _reach(self) -> Reach:
        if (rings := self._outlines()) is not self._reached[0]:
            self._reached = rings, self._reach_of(rings)
        return self._reached[1]

    def _reach_of(self, rings: Sequence[Sequence[Point]]) -> Reach:
        has_stairs = any(Space.of(self.building).is_on_stairs(ring[0]) for ring in rings)
        return Reach([self._span_m(ring) for ring in rings], has_stairs, any(map(self._is_in_lift, rings)))

    def _is_in_lift(self, ring: Sequence[Point]) -> bool:
        """Whether an outline touches a lift's cabin, which may be at another storey before the next reading."""
        return bool(self._cabins and len(ring) > 2 and shapely.intersects(self._cabins, shapely.Polygon(ring)).any())

    def _span_m(self, ring: Sequence[Point]) -> tuple[float, float]:
        elevations_m = self.building.elevations_m(np.array(ring))
        return float(elevations_m.min()), float(elevations_m.max())


def lie_between(building: Building, low_m: float, high_m: float, positions: Floats) -> Bools:
    """Which positions (n, 2), metres, lie between two elevations; all of them if none does."""
    elevations_m = building.elevations_m(positions)
    agrees = (low_m <= elevations_m) & (elevations_m <= high_m)
    return agrees if agrees.any() else ~agrees
