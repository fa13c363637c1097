"""The section of a report with the signal and the delivery of each link over time."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Final

import numpy as np

from launcher.review.judging.breaks.measured_links import STEP_S, LinkSeries, MeasuredLinks
from launcher.review.pages.strip import Curve, Level, Row, Span

if TYPE_CHECKING:
    from launcher.review.judging.figures.contact_breaks import Break
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.arrays import Bools, Floats

MOST_OPEN: Final = 6
"""Number of links that are shown at first. The others are folded away."""

FINENESS: Final = 400
"""Greatest number of points that are drawn for a curve. Each point is the worst value in its interval."""

GRID_DB: Final = 20


class LinkCurves:
    """The section on the links. All links share one scale.

    Args:
        trace: the mission's trace.
        links: the links as the peers measured them.
        breaks: the breaks that the page numbers.
    """

    def __init__(self, trace: MissionTrace, links: MeasuredLinks, breaks: Sequence[Break]) -> None:
        self._naming = trace.naming
        self.open = links.links[:MOST_OPEN]
        self.folded = links.links[MOST_OPEN:]
        self.duration_s = max(trace.duration_s, 1e-3)
        self.sensitivity_dbm = trace.radio.sensitivity_dbm
        signals_dbm = np.concatenate([[self.sensitivity_dbm], *(one.signals_dbm for one in links.links)])
        self.has_signals = np.isfinite(signals_dbm[1:]).any()
        self._low_dbm = np.nanmin(signals_dbm) - 5.0
        self._high_dbm = np.nanmax(signals_dbm) + 5.0
        self._firsts = np.arange(0, len(links.times_s), max(math.ceil(len(links.times_s) / FINENESS), 1))
        """Index of the first sample of each interval."""
        self._xs = 1000.0 * np.append(links.times_s[self._firsts], self.duration_s) / self.duration_s
        """The x coordinates at which the intervals begin and end."""
        self.gaps = [
            Span("gap", piece.at_s, piece.at_s + piece.lasted_s, "no contact")
            for listed in breaks
            for piece in listed.measured_pieces
        ]

    def rows(self, links: Sequence[LinkSeries]) -> list[Row]:
        """Return a heading, the signal and the delivery of each link."""
        return [row for link in links for row in self._link(link)]

    def _link(self, link: LinkSeries) -> Iterator[Row]:
        name = " – ".join(self._naming.call(end).removeprefix("the ") for end in link.ends)
        yield Row(name, kind="heading", label=_summarise(link))
        if np.isfinite(link.signals_dbm).any():
            heights = self._height(np.fmin.reduceat(link.signals_dbm, self._firsts))
            lines = [*map(Curve, self._steps(heights, np.isfinite(heights)))]
            yield Row("signal", self.gaps, "tall", label=f"Signal of {name}", curves=lines, levels=self._grid())
        shares = np.fmin.reduceat(link.deliveries, self._firsts)
        is_on_route = np.logical_or.reduceat(link.is_on_route, self._firsts)
        areas = [
            Curve(points, kind)
            for kind, is_shown in (("routed", is_on_route), ("spare", ~is_on_route))
            for points in self._steps(shares, is_shown & (shares > 0.0), is_closed=True)
        ]
        yield Row("delivery", self.gaps, "flat", label=f"Delivery of {name}", curves=areas)

    def _height(self, signals_dbm: Floats) -> Floats:
        return np.asarray((signals_dbm - self._low_dbm) / (self._high_dbm - self._low_dbm))

    def _grid(self) -> list[Level]:
        highest_dbm = int(self._high_dbm) - GRID_DB // 2  # the line's label stands above it
        levels_dbm = np.arange(self.sensitivity_dbm, max(highest_dbm, self.sensitivity_dbm + 1.0), GRID_DB)
        return [
            Level(height, f"{level_dbm:g} dBm", "" if row else "limit")
            for row, (level_dbm, height) in enumerate(zip(levels_dbm, self._height(levels_dbm), strict=True))
        ]

    def _steps(self, heights: Floats, is_shown: Bools, *, is_closed: bool = False) -> Iterator[str]:
        """Yield the SVG points of each stretch of a curve that is shown.

        ``heights`` has a value from 0 to 1 for each interval. With ``is_closed``, each stretch begins and ends on the
        axis.
        """
        for first, after in np.flatnonzero(np.diff(is_shown, prepend=False, append=False)).reshape(-1, 2):
            changes = first + np.flatnonzero(np.diff(heights[first:after], prepend=np.inf))
            xs = np.repeat(self._xs[[*changes, after]], 2)
            ys = np.repeat(100.0 - 100.0 * heights[changes], 2)
            points = [f"{x:.1f},{y:.0f}" for x, y in zip(xs, (100.0, *ys, 100.0), strict=True)]
            yield " ".join(points if is_closed else points[1:-1])


def _summarise(link: LinkSeries) -> str:
    """Return in words how long a link was on a route, and its signal while it delivered."""
    routed_s = STEP_S * link.is_on_route.sum()
    text = f"on the route for {routed_s:.0f} s" if routed_s else "never on the route"
    if len(signals_dbm := link.signals_dbm[np.isfinite(link.signals_dbm)]):
        text += f"; median {np.median(signals_dbm):.0f} dBm, weakest {signals_dbm.min():.0f} dBm"
    return text
