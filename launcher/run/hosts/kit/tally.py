"""Summarises the last seconds of a device's readings as a survey. It does no I/O."""

from __future__ import annotations

import math
from collections import Counter, defaultdict, deque
from collections.abc import Mapping, Sequence
from statistics import median
from typing import Final

from agents.hardware.checked_sensor import Readings
from agents.peer.peer_sensors import STALE_S
from launcher.run.hosts.kit.survey import DeviceSurvey, Series

MOST_ENDS: Final = 64
"""Greatest number of other radios that a survey names. A Wi-Fi card may hear hundreds of foreign radios."""


class Tally:
    """The recent polls of one device.

    Args:
        window_s: length of the period that a survey covers.
        began_s: when the device was opened, by the clock of the readings.
    """

    def __init__(self, window_s: float, began_s: float) -> None:
        self._window_s = window_s
        self._looked_s = began_s
        self._looks: deque[tuple[Readings, float, Sequence[str]]] = deque()
        """For each poll: its readings, the time since the poll before, and the radios that were not to be ranged."""
        self._ranged_s: dict[str, float] = {}

    def add(self, readings: Readings, left_out: Sequence[str] = ()) -> None:
        """Add one poll. ``left_out`` has the names and addresses of the radios that a tag was told not to range."""
        self._looks.append((readings, readings.at_s - self._looked_s, left_out))
        self._looked_s = readings.at_s
        for one in readings.ranges:
            self._ranged_s.setdefault(one.to.lower(), readings.at_s)
        while self._looks[0][0].at_s <= readings.at_s - self._window_s:
            self._looks.popleft()

    def survey(self) -> DeviceSurvey:
        """Summarise the polls. The rate of ranges counts from the first range, because a kit needs time to start."""
        looks = [look for look, _, _ in self._looks]
        ranges_m = defaultdict[str, list[float]](list)
        signals_dbm = defaultdict[str, list[float]](list)
        for look, _, left_out in self._looks:
            for one in look.ranges:
                if one.age_s <= STALE_S and one.to.lower() not in left_out:
                    ranges_m[one.to.lower()].append(one.range_m)
            for other, signal_dbm in look.signals_dbm.items():
                signals_dbm[other.lower()].append(signal_dbm)

        pressures_pa = [look.pressure_pa for look in looks if look.pressure_pa is not None]
        forces_m_s2 = [math.hypot(*one.force_m_s2) for look in looks for one in look.motion]
        told = [look.neighbours for look in looks if look.neighbours is not None]
        neighbours = Counter(other.lower() for near in told for other in near)
        span_s = sum(for_s for _, for_s, _ in self._looks)
        trouble = next((look.trouble for look in reversed(looks) if look.trouble), "")

        return DeviceSurvey(
            ranges_m={_plain(to): series(ranges_m[to], self._ranging_s(to)) for to in _commonest(ranges_m)},
            stale=sum(one.age_s > STALE_S for look in looks for one in look.ranges),
            signals_dbm={_plain(other): series(signals_dbm[other], span_s) for other in _commonest(signals_dbm)},
            neighbours=tuple(_plain(other) for other, _ in neighbours.most_common(MOST_ENDS)) if told else None,
            addresses=tuple(map(_plain, next((look.addresses for look in reversed(looks) if look.addresses), ()))),
            pressure_pa=series(pressures_pa, span_s) if pressures_pa else None,
            force_m_s2=series(forces_m_s2, span_s) if forces_m_s2 else None,
            trouble=_plain(trouble, 300),
            troubled=sum(for_s for look, for_s, _ in self._looks if look.trouble) / span_s if span_s else 0.0,
        )

    def _ranging_s(self, to: str) -> float:
        """Return the time for which the device had to range one radio. It counts from the first range.

        The result is at least half of the time for which the device was asked.
        """
        asked = [(look.at_s, for_s) for look, for_s, left_out in self._looks if to not in left_out]
        since_first_s = sum(for_s for at_s, for_s in asked if at_s >= self._ranged_s[to])
        return max(since_first_s, 0.5 * sum(for_s for _, for_s in asked))


def series(values: Sequence[float], span_s: float) -> Series:
    """Summarise one or more readings. The error of the median assumes independent readings, of any distribution."""
    ranked = sorted(values)
    count = len(values)
    middle = median(values)
    sure = max(math.floor(count / 2 - math.sqrt(count)), 0)
    tenth = count // 10
    return Series(
        count=count,
        rate_hz=count / span_s if span_s > 0.0 else 0.0,
        median=middle,
        error=max(middle - ranked[sure], ranked[-1 - sure] - middle),
        spread=ranked[-1 - tenth] - ranked[tenth],
        distinct=len(set(ranked)),
    )


def _commonest(values: Mapping[str, Sequence[float]]) -> list[str]:
    return sorted(values, key=lambda other: -len(values[other]))[:MOST_ENDS]


def _plain(text: str, longest: int = 64) -> str:
    """Return a device's text, shortened and without characters that JSON cannot hold."""
    return text[:longest].encode(errors="replace").decode()
