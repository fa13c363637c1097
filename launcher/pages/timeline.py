"""A strip over the time of a mission: the chain, how well the agent was located, who led, and what failed.

It is made of boxes whose places are shares of the time, so that its text keeps its size on any screen.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterator, Mapping
from html import escape
from typing import TYPE_CHECKING, Final

import numpy as np

from launcher.review.chain_breaks import describe_break

if TYPE_CHECKING:
    from agents.records import Estimate, Mishap
    from launcher.review.report import Metrics
    from launcher.trace.mission_trace import MissionTrace

MOST_TICKS: Final = 8

STEPS_S: Final = (1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 10800, 14400)
"""Times between two ticks; the last of them does for a day."""

FINENESS: Final = 600
"""So many points of the region's size are drawn at most: the greatest of each piece of time."""


MOST_NUMBERS: Final = 20
"""More breaks have no numbers in the strip, as these would hide one another."""

ROOM: Final = 0.12
"""Share of the strip that words need."""


class Timeline:
    """Draws the strip.

    Args:
        trace: of the mission.
        metrics: its figures.
        colours: of the peers.
    """

    def __init__(self, trace: MissionTrace, metrics: Metrics, colours: Mapping[str, str]) -> None:
        self._trace, self._metrics, self._colours = trace, metrics, colours
        self._duration_s = max(metrics.duration_s, 1e-3)

    def draw(self) -> Iterator[str]:
        """The rows of which something is known."""
        yield '<div class="strip">'
        if self._metrics.chain_breaks is not None:
            yield _row("chain", "".join(self._chain()))
        if estimates := estimates_of_one(self._trace):
            yield _row("region", self._region(estimates), "tall")
        if self._metrics.reigns:
            yield _row("leader", "".join(self._leaders()))
        if mishaps := self._trace.leader_terms.mishaps:
            yield _row("faults", "".join(self._faults(mishaps)))
        yield _row("", "".join(self._ticks()), "ticks")
        yield "</div>"

    def _box(self, kind: str, from_s: float, until_s: float, title: str, text: str = "", link: str = "") -> str:
        """Something that lasted from one moment to another."""
        left, right = (100.0 * min(max(at_s / self._duration_s, 0.0), 1.0) for at_s in (from_s, until_s))
        tag, href = ("a", f' href="#{link}"') if link else ("span", "")
        return (
            f'<{tag}{href} class="{kind}" style="left:{left:.2f}%;width:{right - left:.2f}%" title="{escape(title)}">'
            f"{escape(text)}</{tag}>"
        )

    def _chain(self) -> Iterator[str]:
        """When it held, and each break with its number."""
        made_s, breaks = self._metrics.chain_made_s, self._metrics.chain_breaks or ()
        if made_s is None:
            yield self._box("never", 0.0, self._duration_s, "", "never made")
            return
        since_s = made_s
        for one in breaks:
            yield self._box("held", since_s, one.at_s, f"in contact from {since_s:.1f} to {one.at_s:.1f} s")
            since_s = one.at_s + one.lasted_s
        if self._duration_s - since_s > 1.0 / self._trace.control_hz:
            yield self._box("held", since_s, self._duration_s, f"in contact from {since_s:.1f} s on")
        for number, one in enumerate(breaks, 1):
            text = str(number) if len(breaks) <= MOST_NUMBERS else ""
            until_s = one.at_s + one.lasted_s
            yield self._box("lost", one.at_s, until_s, f"{number}. {describe_break(one)}", text, f"break{number}")

    def _region(self, estimates: list[tuple[float, Estimate]]) -> str:
        """The area of the set in which the agent was known to be, on a logarithmic scale."""
        areas_m2 = np.array([max(one.area_m2, 0.01) for _, one in estimates])
        shares = np.array([at_s for at_s, _ in estimates]) / self._duration_s
        low, high = math.floor(np.log10(areas_m2.min())), math.ceil(np.log10(areas_m2.max()) + 1e-9)
        greatest: dict[int, tuple[float, float]] = {}
        for share, height in zip(shares.tolist(), ((np.log10(areas_m2) - low) / (high - low)).tolist(), strict=True):
            place = int(share * FINENESS)
            greatest[place] = max(greatest.get(place, (0.0, share)), (height, share))
        points = " ".join(f"{1000 * share:.1f},{100 - 100 * height:.1f}" for height, share in greatest.values())
        lines = "".join(
            f'<i style="bottom:{100 * (power - low) / (high - low):.1f}%">{10.0**power:g} m²</i>'
            for power in range(low, high, max(1, (high - low + 1) // 2))
        )
        return (
            f'{lines}<svg viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label="Area of the '
            f'estimate of the person"><polyline points="{points}"/></svg>'
        )

    def _leaders(self) -> Iterator[str]:
        for one in self._metrics.reigns:
            title = f"{one.peer} led from {one.from_s:.1f} to {one.until_s:.1f} s"
            box = self._box("led", one.from_s, one.until_s, title, one.peer)
            yield f'<b style="--c:{self._colours.get(one.peer, "var(--soft)")}">{box}</b>'

    def _faults(self, mishaps: tuple[tuple[float, Mishap], ...]) -> Iterator[str]:
        """Each until it was over, as far as that was recorded, and what it was where there is room for the words."""
        begun = [(at_s, mishap) for at_s, mishap in mishaps if not mishap.over]
        clear_s = 0.0
        for place, (at_s, mishap) in enumerate(begun):
            ends = (
                later_s
                for later_s, other in mishaps
                if other.over and later_s >= at_s and (other.kind, other.who) == (mishap.kind, mishap.who)
            )
            until_s, text = next(ends, at_s), f"{at_s:.1f} s: {mishap.text}"
            yield self._box("fault", at_s, until_s, text)
            clear_s = max(clear_s, until_s)
            next_s = begun[place + 1][0] if place + 1 < len(begun) else self._duration_s
            if next_s - clear_s > ROOM * self._duration_s:
                yield self._box("told", clear_s, next_s, text, mishap.text)

    def _ticks(self) -> Iterator[str]:
        for at_s in ticks_of(self._duration_s):
            yield f'<i style="left:{100 * at_s / self._duration_s:.2f}%">{at_s} s</i>'


def ticks_of(duration_s: float) -> range:
    """Round times in a mission, at most :data:`MOST_TICKS` after its beginning."""
    step_s = next((step for step in STEPS_S if duration_s / step <= MOST_TICKS), STEPS_S[-1])
    return range(0, int(duration_s) + 1, step_s)


def estimates_of_one(trace: MissionTrace) -> list[tuple[float, Estimate]]:
    """The estimates of the peer that recorded the most of them; all peers have equal sets."""
    number = Counter(peer for _, peer, _ in trace.estimates)
    if not number:
        return []
    (who, _), = number.most_common(1)  # fmt: skip
    return [(at_s, one) for at_s, peer, one in trace.estimates if peer == who]


def _row(name: str, inside: str, kind: str = "") -> str:
    return f'<div class="row {kind}"><span>{name}</span><div>{inside}</div></div>'
