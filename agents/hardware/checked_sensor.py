"""Runs one sensor in its own thread, and checks each value. The sensor may raise, hang or return false values."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterator, Mapping
from concurrent.futures import Future, wait
from dataclasses import dataclass, field, replace
from time import monotonic
from typing import Any, Final

from agents.hardware.call_thread import CallThread
from agents.hardware.checked_answers import LONGEST_M, OLDEST_S, WEAKEST_DBM, Wrong, as_number, is_signal, said
from agents.hardware.checked_pressure import checked_pressure
from agents.hardware.failure_codes import is_failure_code
from agents.sensor import MotionReading, Sensor, SlantRange
from estimation.steps.detector import LEAST_M_S2, MOST_M_S2, MOST_RAD_S

BUILDS_EVERY_S: Final = 2.0
"""Time until a sensor that could not be built is tried again."""

HANGS_S: Final = 2.0
"""Duration of a poll after which the sensor counts as hanging."""

MOST_READINGS: Final = 2000
"""Number of an IMU's latest readings that are used in one poll. More could delay the peer."""

MOST_ADDRESSES = 8
LONGEST_ADDRESS = 64
"""The greatest number and length of one sensor's addresses. These limits keep the message ``addresses`` short."""


@dataclass(frozen=True, slots=True)
class Readings:
    """A sensor's readings in one poll, in plain numbers. Peers are named as the sensor names them."""

    at_s: float
    """The time at which the poll ended, by :func:`time.monotonic`."""
    ranges: tuple[SlantRange, ...] = ()
    signals_dbm: Mapping[str, float] = field(default_factory=dict)
    neighbours: Mapping[str, float] | None = None
    """Neighbour → the share of its packets that arrive; NaN if the sensor reports an impossible share."""
    pressure_pa: float | None = None
    trouble: str = ""
    """The fault that the sensor reports, or that its answers show; empty if there is no fault."""
    addresses: tuple[str, ...] = ()
    motion: tuple[MotionReading, ...] = ()


class CheckedSensor:
    """Asks a sensor for everything at once, and checks its answers.

    Args:
        name: the name of the sensor's thread.
        build: builds the sensor. It is called in that thread.
    """

    def __init__(self, name: str, build: Callable[[], Sensor]) -> None:
        self._build = build
        self._thread = CallThread(name)
        self._sensor: Sensor | None = None
        self._built_s = -math.inf
        self._failure = ""
        self._does = "__init__"
        """The method that is being called."""
        self._look: Future[Readings] | None = None
        self._asked_s = -math.inf
        self._told: tuple[str, ...] = ()

    def ask(self, radios: tuple[str, ...] = ()) -> None:
        """Begin a poll, unless the last poll has not been taken. ``radios`` are the peers that a tag is to range."""
        if self._look is None:
            self._look = self._thread.call(self._see, radios)
            self._asked_s = monotonic()

    def take(self, waits_s: float = 0.0) -> Readings | None:
        """Return the readings of the present poll, waiting at most ``waits_s``; None while the poll is under way."""
        if self._look is None:
            return None
        if not wait([self._look], waits_s).done:
            hangs = monotonic() > self._asked_s + HANGS_S
            return Readings(monotonic(), trouble=f"{self._does}() does not return; check the device") if hangs else None
        look = self._look
        self._look = None
        if (problem := look.exception()) is not None:
            return Readings(monotonic(), trouble=f"{self._does}() raised {said(problem)}")
        return look.result()

    def close(self, waits_s: float = 0.5) -> None:
        """Have the sensor release its device, and wait at most ``waits_s`` for that."""
        wait([self._thread.call(self._try, "close")], waits_s)

    def _see(self, radios: tuple[str, ...]) -> Readings:
        if self._sensor is None and monotonic() >= self._built_s + BUILDS_EVERY_S:
            self._built_s = monotonic()
            self._does = "__init__"
            try:
                self._sensor = self._build()
            except Exception as problem:
                self._failure = f"__init__() raised {said(problem)}"
        if self._sensor is None:
            return Readings(monotonic(), trouble=self._failure)

        choice = self._try("range_only", radios) if set(radios) != set(self._told) else None
        if not isinstance(choice, Wrong):
            self._told = radios

        signals = [*_checked_signals(self._try("signal_strengths"))]
        neighbours = _checked_neighbours(self._try("neighbours"))
        addresses = _checked_addresses(self._try("addresses"))
        pressure = checked_pressure(self._try("air_pressure"))
        motion = [*_checked_motion(self._try("motion"))]
        ranges = [*_checked_ranges(self._try("ranges"))]
        at_s = monotonic()

        own = self._try("trouble")
        answers = choice, *ranges, *signals, neighbours, addresses, pressure, *motion
        wrong = [one for one in answers if isinstance(one, Wrong)]
        trouble = own if isinstance(own, str) and own else f"{wrong[0]}; that answer is ignored" if wrong else ""
        return Readings(
            at_s=at_s,
            ranges=tuple(one for one in ranges if isinstance(one, SlantRange)),
            signals_dbm=dict(one for one in signals if isinstance(one, tuple)),
            neighbours=None if isinstance(neighbours, Wrong) else neighbours,
            pressure_pa=None if isinstance(pressure, Wrong) else pressure,
            trouble=" ".join(trouble.split())[:300],
            addresses=() if isinstance(addresses, Wrong) else addresses,
            motion=tuple(one for one in motion if isinstance(one, MotionReading)),
        )

    def _try(self, method: str, *arguments: Any) -> Any:
        """Return a method's result, or a :class:`Wrong` with its exception; None if the sensor lacks the method."""
        self._does = method
        try:
            return getattr(self._sensor, method, lambda *_: None)(*arguments)
        except Exception as problem:
            return Wrong(f"{method}() raised {said(problem)}")


def _misfit(method: str, answer: Any, wanted: str) -> Wrong:
    return answer if isinstance(answer, Wrong) else Wrong(f"{method}() returned {answer!r:.80} instead of {wanted}")


def _checked_ranges(answer: Any) -> Iterator[SlantRange | Wrong]:
    if not isinstance(answer, list | tuple | None):
        yield _misfit("ranges", answer, "a list")
        return
    for one in answer or ():
        if not isinstance(one, SlantRange):
            yield _misfit("ranges", one, "a SlantRange")
            continue
        range_m, bound_m, age_s = map(as_number, (one.range_m, one.bound_m, one.age_s))
        if is_failure_code(range_m):
            continue
        if 0.0 <= range_m <= LONGEST_M and 0.0 <= bound_m <= LONGEST_M and 0.0 <= age_s <= OLDEST_S:
            yield replace(one, to=str(one.to), range_m=range_m, bound_m=bound_m, age_s=age_s)
        else:
            yield _misfit("ranges", one, "a possible range")


def _checked_motion(answer: Any) -> Iterator[MotionReading | Wrong]:
    if not isinstance(answer, list | tuple | None) or isinstance(answer, MotionReading):
        yield _misfit("motion", answer, "a list")
        return
    forces_m_s2 = []
    for one in (answer or ())[-MOST_READINGS:]:
        if not isinstance(one, MotionReading):
            yield _misfit("motion", one, "a MotionReading")
            continue
        compass_deg = None if one.compass_deg is None else as_number(one.compass_deg)
        plain = MotionReading(as_number(one.time_s), _as_axes(one.force_m_s2), _as_axes(one.turning_rad_s), compass_deg)
        force_m_s2 = math.hypot(*plain.force_m_s2)
        turning_rad_s = math.hypot(*plain.turning_rad_s)
        is_sound = math.isfinite(plain.time_s) and abs(compass_deg or 0.0) <= 360.0
        if is_sound and force_m_s2 <= MOST_M_S2 and turning_rad_s <= MOST_RAD_S:
            forces_m_s2.append(force_m_s2)
            yield plain
        else:
            yield _misfit("motion", one, "a possible reading in m/s², rad/s and degrees")
    if max(forces_m_s2, default=math.inf) < LEAST_M_S2:
        yield Wrong("motion() returned forces that lack gravity, or are not in m/s²")


def _as_axes(values: Any) -> tuple[float, float, float]:
    try:
        x, y, z = map(as_number, values)
    except (TypeError, ValueError):
        return math.nan, math.nan, math.nan
    return x, y, z


def _checked_signals(answer: Any) -> Iterator[tuple[str, float] | Wrong]:
    if not isinstance(answer, Mapping | None):
        yield _misfit("signal_strengths", answer, "a dict")
        return
    for peer, value in (answer or {}).items():
        if is_signal(signal_dbm := as_number(value)):
            yield str(peer), signal_dbm
        else:
            yield _misfit("signal_strengths", value, f"a power between {WEAKEST_DBM:g} and 0 dBm")


def _checked_neighbours(answer: Any) -> dict[str, float] | Wrong | None:
    if isinstance(answer, str) or not isinstance(answer, Collection | None):
        return _misfit("neighbours", answer, "a list")
    if not isinstance(answer, Mapping):
        return None if answer is None else dict.fromkeys(map(str, answer), 1.0)
    return {str(peer): share if 0.0 <= (share := as_number(one)) <= 1.0 else math.nan for peer, one in answer.items()}


def _checked_addresses(answer: Any) -> tuple[str, ...] | Wrong:
    if not isinstance(answer, str) and isinstance(answer, Collection | None):
        addresses = tuple(sorted({str(one).lower() for one in answer or ()}))
        if len(addresses) <= MOST_ADDRESSES and all(len(one) <= LONGEST_ADDRESS for one in addresses):
            return addresses
    return _misfit("addresses", answer, f"a list of up to {MOST_ADDRESSES} short texts")
