"""Converts ranges, digests and bases between messages and the shared log, and drops those that cannot be true.

A *digest* lists the ranges that a peer has. A *base* is the feasible set after all ranges up to some time, and replaces
those ranges in the log.

A received message may be wrong in any way. It is dropped if it names a peer that is no voter, a position outside the
map, or a time in the future. Each process numbers its ranges. So a message is also dropped if a number is too high for
the time since the mission began.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from functools import lru_cache, partial
from typing import Final

import numpy as np
from msgspec import UNSET

from agents.belief.locating.one_sided_set import OneSidedSet
from agents.belief.locating.radio_message import checks_of, checks_to_wire, radios_of, radios_to_wire
from agents.belief.locating.region_message import box_around, region_of, region_to_wire
from agents.belief.locating.sighted_set import AgentSight, PersonSet, SightedSet
from agents.belief.locating.sighting import SightedState, Sighting
from agents.core.briefing import Ranging
from estimation.exact_sets.tight_set import TightSet
from estimation.exact_sets.tight_snapshot import TightPiece, TightSnapshot
from estimation.measurements.log_summaries import Digest, LogBase
from estimation.measurements.range_log import KnownRanges, RangeKey, TimedRange
from planning.space import Space
from protocol.messages import ConvexPiece, HeardRanges, Point, RangeBase, RangeDigest, Ring, SharedRange

MOST_RANGES: Final = 32
"""Greatest number of ranges in one message."""

MOST_SOURCES: Final = 128
"""Greatest number of sources. A *source* is one process of one peer, so each restart adds a source."""

MOST_BEYOND: Final = 256
"""A digest lists the range numbers that follow a source's first missing range. It lists at most this many."""

NUMBER_SLACK: Final = 16
"""Tolerance for range numbers. A source's number may be at most rate * mission time + this tolerance."""


BEFORE_S: Final = 10.0
"""Processes begin at most this long before mission time zero."""


def source_of(owner: str, start: int) -> str:
    """Name of a process as a source of ranges. It differs after every restart, as each process counts from 0."""
    return f"{owner}.{start}"


def range_to_wire(record: TimedRange) -> SharedRange:
    """The message of a range."""
    owner, start = _parts(record.peer)
    bound_m = max(record.bound_m) if isinstance(record.bound_m, tuple) else record.bound_m
    return SharedRange(
        owner=owner,
        start=start,
        number=record.number,
        time_s=record.time_s,
        anchor=record.anchor,
        range_m=record.range_m,
        bound_m=bound_m,
        checks=checks_to_wire(record.checks),
        spare=record.spare,
        clear_m=record.clear_m if record.clear_m < math.inf else UNSET,
    )


@lru_cache(maxsize=256)  # messages repeat the last ranges, and all peers of a simulation hear them
def _range_of(said: SharedRange) -> TimedRange:
    source = source_of(said.owner, said.start)
    checks = checks_of(said.checks)
    clear_m = math.inf if said.clear_m is UNSET else said.clear_m
    return TimedRange(
        source, said.number, said.time_s, said.anchor, said.range_m, said.bound_m, checks, said.spare, clear_m
    )


def digest_to_wire(digest: Digest) -> RangeDigest:
    """The message of a digest."""
    return RangeDigest(clock_s=digest.clock_s, heard=_heard_to_wire(digest.heard))


def base_to_wire(base: LogBase[PersonSet]) -> RangeBase:
    """The message of a base. It is exact, unless the last range was left out as a probable outlier.

    In that case, the distance that the person may have walked since the previous range is added to ``slack_m``.
    """
    time_s, source, number = base.key
    owner, start = _parts(source)
    message = partial(
        RangeBase,
        time_s=time_s,
        owner=owner,
        start=start,
        number=number,
        heard=_heard_to_wire(base.heard),
        fingerprint=base.fingerprint,
    )

    if isinstance(state := base.state, OneSidedSet):
        region = region_to_wire(state.held)
        origin, box = box_around(state.region)
        return message(origin=origin, pieces=(box,), rings=(), rejections=0, slack_m=state.walked_m, region=region)

    held = state.tight.snapshot()
    seen = state.seen
    return message(
        origin=held.origin,
        pieces=tuple(ConvexPiece(corners=piece.corners, checked_m=piece.checked_m) for piece in held.pieces),
        rings=tuple(Ring(center=(x, y), inner_m=inner, outer_m=outer) for x, y, inner, outer in held.annuli),
        rejections=held.rejections,
        anchor=None if seen is None else seen.anchor,
        slack_m=0.0 if seen is None else seen.slack_m + state.value.walked_m,
        known=radios_to_wire(state.radios),
    )


class Vetting:
    """Converts the messages of other peers, and rejects messages that cannot be true.

    Args:
        voters: the names of the peers that measure.
        ranging: has the rate, and the greatest difference of clocks.
        sight: has the map.
    """

    def __init__(self, voters: Collection[str], ranging: Ranging, sight: AgentSight) -> None:
        self._sight = sight
        self._voters = frozenset(voters)
        self._rate_hz = ranging.rate_hz
        self._clock_bound_s = ranging.clock_bound_s

        self._box = sight.environment.bounds
        x0, y0, x1, y1 = self._box
        self._across_m = self._longest_m = math.hypot(x1 - x0, y1 - y0)
        if (building := sight.environment.building) is not None:
            vertices = sight.environment.vertices
            rises_m = np.ptp([storey.elevation_m for storey in building.storeys])
            self._longest_m = math.hypot(
                *np.ptp(Space.of(building).project_all(vertices, vertices[0]), axis=0), rises_m
            )

    def range(self, said: SharedRange, now_s: float) -> TimedRange | None:
        """The range of a message; None if it is impossible."""
        fits = (
            said.owner in self._voters
            and self._has_come(said.time_s, now_s)
            and self._counted(said.number, said.time_s)
            and self._is_near(said.anchor, self._sight.pose_error_m)
            and self.is_measure(said.range_m, said.bound_m)
        )
        if not fits:
            return None
        return _range_of(said)

    def is_measure(self, range_m: float, bound_m: float) -> bool:
        """Whether such a distance is possible on the map, and the bound is small enough to be of use."""
        return bound_m <= self._longest_m and range_m <= self._longest_m + bound_m

    def digest(self, said: RangeDigest, peer: str, start: int, now_s: float) -> Digest | None:
        """The digest in a peer's message; None if the peer's clock is wrong."""
        if peer not in self._voters or not self._has_come(said.clock_s, now_s):
            return None
        return Digest(peer, said.clock_s, self._heard(said.heard, now_s), source_of(peer, start))

    def base(self, said: RangeBase, now_s: float) -> LogBase[PersonSet] | None:
        """The base in a message; None if it is invalid."""
        reach_m = 2.0 * self._across_m
        corners = [(x + said.origin[0], y + said.origin[1]) for piece in said.pieces for x, y in piece.corners]
        fits = (
            said.owner in self._voters
            and self._has_come(said.time_s, now_s)
            and self._counted(said.number, said.time_s)
            and self._is_near(said.origin, reach_m)
            and (said.anchor is None or self._is_near(said.anchor, self._sight.pose_error_m))
            and all(self._is_near(corner, reach_m) for corner in corners)
            and len(self._heard(said.heard, said.time_s)) == len(said.heard)
        )
        if not fits:
            return None

        key: RangeKey = (said.time_s, source_of(said.owner, said.start), said.number)
        state = self._state(said)
        return None if state is None else LogBase(key, state, self._heard(said.heard, said.time_s), said.fingerprint)

    def _state(self, said: RangeBase) -> PersonSet | None:
        """The feasible set in a base's message; None if it is invalid."""
        sight = self._sight
        if not sight.has_regions:
            known = sight.recall(said) or self._read(said)
            return None if known is None else SightedSet(sight, *known)
        if said.region is None:
            return OneSidedSet(sight)
        held = region_of(said.region, sight.room)
        return None if held is None or said.slack_m > self._across_m else OneSidedSet(sight, held, said.slack_m)

    def _read(self, said: RangeBase) -> SightedState | None:
        """The state of a :class:`SightedSet` in a base's message; None if it is invalid."""
        held = TightSnapshot(
            said.origin,
            tuple(TightPiece(piece.corners, piece.checked_m) for piece in said.pieces),
            tuple((*ring.center, ring.inner_m, ring.outer_m) for ring in said.rings),
            said.rejections,
        )

        tight = TightSet()
        try:
            tight.restore(held)
            radios = radios_of(said.known, self._sight.stated)
        except ValueError:
            return None

        proves_sight = not radios.through_walls
        agrees = said.anchor is not None if proves_sight else said.rejections == 0
        seen = Sighting(tight, said.anchor, said.slack_m) if agrees else None
        return SightedState(tight, seen, radios, walked_m=0.0)

    def _heard(self, said: tuple[HeardRanges, ...], now_s: float) -> dict[str, KnownRanges]:
        return {
            source: known
            for heard in said
            if heard.owner in self._voters and self._counted(max(heard.below, *heard.beyond, 0), now_s)
            for source, known in (_heard_of(heard),)
        }

    def _has_come(self, time_s: float, now_s: float) -> bool:
        """Whether some clock of the mission can already have shown this time."""
        return -BEFORE_S <= time_s <= now_s + self._clock_bound_s

    def _counted(self, number: int, time_s: float) -> bool:
        """Whether a process can have measured this many ranges by this time."""
        return number <= self._rate_hz * max(time_s + self._clock_bound_s, 0.0) + NUMBER_SLACK

    def _is_near(self, place: Point, margin_m: float) -> bool:
        x0, y0, x1, y1 = self._box
        x, y = place
        return x0 - margin_m <= x <= x1 + margin_m and y0 - margin_m <= y <= y1 + margin_m


@lru_cache(maxsize=256)  # all peers of a simulation hear the same digests
def _heard_of(said: HeardRanges) -> tuple[str, KnownRanges]:
    return source_of(said.owner, said.start), KnownRanges(said.below, frozenset(said.beyond))


def _parts(source: str) -> tuple[str, int]:
    owner, _, start = source.rpartition(".")
    return owner, int(start)


def _heard_to_wire(heard: Mapping[str, KnownRanges]) -> tuple[HeardRanges, ...]:
    return tuple(
        HeardRanges(owner=owner, start=start, below=have.below, beyond=tuple(sorted(have.beyond)[:MOST_BEYOND]))
        for (owner, start), have in sorted((_parts(source), have) for source, have in heard.items())
    )
