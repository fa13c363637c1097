"""Reads the ranges out of the messages of one topic, and takes only those that are new."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from typing import Any, Final, NamedTuple

from agents.hardware.failure_codes import is_failure_code
from agents.ros2.ranging.topics import RANGE, RangeTopic
from agents.slant import horizontal
from protocol.messages import Slant

STALE_S: Final = 0.3
"""Greatest age of a range that is used. The team's estimate allows for this age."""

STALE_IN_A_ROW: Final = 3
"""Number of consecutive stale ranges to one target that indicate a wrong clock, and not a delay."""


class NewRange(NamedTuple):
    """A horizontal range in metres, and when it was measured, by the robot's clock."""

    to: str
    range_m: float
    bound_m: float
    stamp_s: float
    slant: Slant | None = None


class NewRanges:
    """Remembers the last range to each target of a topic.

    A range with a stamp is new if its stamp is new. Many drivers of radios give no stamps, and repeat their last value
    while a tag is silent. A range without a stamp is new only if it differs from the previous range. So the first such
    range is never new.

    Args:
        topic: the topic whose messages are read.
        complain: receives the reason why a message cannot be used, with a remedy.
    """

    def __init__(self, topic: RangeTopic, complain: Callable[[str], None]) -> None:
        self._topic = topic
        self._complain = complain
        self._stale: Counter[str] = Counter()
        self._stamps_s: dict[str, float] = {}
        self._values: dict[str, float] = {}
        self._knows_a_tag = False

    def read(self, message: Any, after_s: float, now_s: float) -> Iterator[NewRange]:
        """The new ranges of a message that has arrived between ``after_s`` and ``now_s``, by the robot's clock."""
        stamp_s = _stamp_s(message)
        for to, value in self._values_by_target(message):
            is_new = self._is_fresh(to, stamp_s, after_s, now_s) if stamp_s else self._differs(to, value)
            measured_s = stamp_s or after_s
            if is_new and now_s - measured_s <= STALE_S and (measured := self._metres(message, value)) is not None:
                yield self._level(to, *measured, measured_s)

    def _level(self, to: str, range_m: float, bound_m: float, measured_s: float) -> NewRange:
        if not (rise_m := self._topic.targets[to]):  # the topic's ranges are horizontal already
            return NewRange(to, range_m, bound_m, measured_s)
        antenna_m = max(self._topic.antenna_m, -rise_m)
        level = horizontal(range_m, bound_m, antenna_m, antenna_m + rise_m)
        return NewRange(to, level.range_m, level.bound_m, measured_s, level.slant)

    def _values_by_target(self, message: Any) -> list[tuple[str, float]]:
        topic = self._topic
        values = _at(message, topic.path)
        if not topic.tags:
            return [(next(iter(topic.targets)), values[0])]
        tags = [*map(_tag, _at(message, topic.tag_path) if topic.tag_path else range(len(values)))]
        if len(tags) != len(values):
            self._complain(f"{topic.topic} has {len(values)} ranges and {len(tags)} tags; name another tag_field")
            return []
        known = [(topic.tags[tag], value) for tag, value in zip(tags, values, strict=True) if tag in topic.tags]
        self._knows_a_tag = self._knows_a_tag or bool(known)
        if tags and not self._knows_a_tag:
            self._complain(f"{topic.topic} has only unknown tags, such as {tags[0][:40]!r}; name its carrier in tags")
        return known

    def _differs(self, to: str, value: float) -> bool:
        before = self._values.get(to, value)
        self._values[to] = value
        return value != before

    def _is_fresh(self, to: str, stamp_s: float, after_s: float, now_s: float) -> bool:
        last_s = self._stamps_s.get(to, -math.inf)
        if stamp_s <= last_s <= now_s + STALE_S:  # last_s is in the future after a simulator's restart
            return False
        if stamp_s <= now_s + STALE_S:
            self._stamps_s[to] = stamp_s
        # A range that is old only because the peer was busy does not indicate a wrong clock in the radio.
        self._stale[to] = 0 if after_s - STALE_S <= stamp_s <= now_s + STALE_S else self._stale[to] + 1
        if self._stale[to] >= STALE_IN_A_ROW:
            off = f"more than {STALE_S} s {'behind' if stamp_s < now_s else 'ahead of'} the poses"
            self._complain(f"the stamps on {self._topic.topic} are {off}; give both the same clock")
        return abs(now_s - stamp_s) <= STALE_S

    def _metres(self, message: Any, value: float) -> tuple[float, float] | None:
        """Return range and bound; None for a missing answer: zero, a failure code, or an invalid value of REP 117."""
        scale = self._topic.metres_per_unit
        bound_m = self._topic.bound_m
        least = 0.0
        most = math.inf
        if self._topic.kind == RANGE and message.max_range > 0.0:  # some drivers leave both limits at zero
            least = message.min_range
            most = message.max_range
        if value == -math.inf and least > 0.0:  # nearer than the radio can measure
            return 0.5 * scale * least, bound_m + 0.5 * scale * least
        is_range = least <= value <= most and 0.0 < value < math.inf and not is_failure_code(scale * value)
        return (scale * value, bound_m) if is_range else None


def _at(message: Any, path: Sequence[str]) -> list[Any]:
    """The values that a path of field names leads to. Each array along the path gives one value for each item."""
    found = [message]
    for name in path:
        values = [getattr(one, name) for one in found]
        found = [item for one in values for item in (one if isinstance(one, list | tuple | bytes) else [one])]
    return found


def _tag(value: str | float) -> str:
    return value if isinstance(value, str) else f"{value:.0f}" if isinstance(value, float) else str(int(value))


def _stamp_s(message: Any) -> float:
    """The time of a message's header, or of its field ``stamp``; zero if it has none."""
    stamp = getattr(getattr(message, "header", message), "stamp", None)
    return float(getattr(stamp, "sec", 0) + 1e-9 * getattr(stamp, "nanosec", 0))
