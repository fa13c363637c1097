"""SVG charts for the page of an evaluation: missions as dots, and curves of their contact."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from html import escape
from typing import Final

import numpy as np

from launcher.simulate.evaluation.summary import Mean

WIDTH: Final = 720
"""Width of a chart, in SVG units. The chart shrinks with the page."""

_LEFT = 150
_RIGHT = 24
_ROW = 30

_LETTER: Final = 8
"""Greatest width of a letter in a label."""

_LEAST_SCALE: Final = 0.78
"""Least size of a unit on a screen, in pixels, at which the labels can still be read."""


@dataclass(frozen=True)
class MissionRow:
    """The missions of a policy with teams of one size."""

    label: str
    colour: str
    faint: bool
    """Whether the row's curve is dashed. Dashes tell two teams of the same policy apart."""
    shares: Sequence[float]
    """Each mission's share of the time in contact, from 0 to 1."""
    titles: Sequence[str]
    """The tooltip of each mission."""
    mean: Mean
    known_way: float | None
    """A lower bound on the contact of a team that knows the person's path in advance; None in the fast world."""


@dataclass(frozen=True)
class SizePoint:
    """The missions of teams of one size. Shares run from 0 to 1."""

    robots: int
    share: float
    low: float
    high: float
    missions: Sequence[float]


def draw_missions(rows: Sequence[MissionRow]) -> str:
    """Draw a dot for each mission, the mean with its interval, and a diamond for teams that know the path."""
    least = min(0.9, *(min(row.shares) for row in rows))
    least = np.floor(least * 10.0) / 10.0
    height = _ROW * len(rows) + 52
    overhang = max(0, _LETTER * max(len(row.label) for row in rows) + 12 - _LEFT)

    parts = [_open(height, "Share of the time in contact, a dot for each mission", overhang)]
    parts += _grid(least, 6, _ROW * len(rows) + 6)

    for number, row in enumerate(rows):
        middle = 6 + _ROW * number + _ROW / 2
        parts.append(f'<text x="{_LEFT - 12}" y="{middle + 4:.1f}" text-anchor="end">{escape(row.label)}</text>')
        for place, (share, title) in enumerate(zip(row.shares, row.titles, strict=True)):
            y = middle + 9.0 * ((place * 0.618034) % 1.0 - 0.5)  # spread, so that dots at 100 % can be counted
            parts.append(
                f'<circle cx="{_x(share, least):.1f}" cy="{y:.1f}" r="3.2" fill="{row.colour}" fill-opacity=".38">'
                f"<title>{escape(title)}</title></circle>"
            )

        x = _x(row.mean.value, least)
        ends = row.mean.interval(least)
        low, high = (x, x) if ends is None else (_x(end, least) for end in ends)
        parts.append(
            f'<path d="M{low:.1f} {middle:.1f}H{high:.1f}M{x:.1f} {middle - 10:.1f}v20" stroke="{row.colour}" '
            f'stroke-width="2.4" fill="none"/>'
        )

        if row.known_way is not None:
            x = _x(row.known_way, least)
            parts.append(f'<path d="M{x:.1f} {middle - 5.5:.1f}l5.5 5.5-5.5 5.5-5.5-5.5z" class="known"/>')

    return "".join(parts) + "</svg>"


def draw_curves(rows: Sequence[MissionRow]) -> str:
    """Draw the share of the missions that keep contact for at least a given share of the time."""
    least = np.floor(10.0 * min(0.9, *(min(row.shares) for row in rows))) / 10.0
    top = 10
    bottom = 210

    parts = [_open(bottom + 46, "Share of missions that keep contact for at least a given share of the time")]
    parts += _grid(least, top, bottom)
    for share in (0.0, 0.5, 1.0):
        y = bottom - share * (bottom - top)
        parts.append(f'<text x="{_LEFT - 8}" y="{y + 4:.1f}" text-anchor="end">{100 * share:.0f} %</text>')
    parts.append(f'<text x="{_LEFT - 58}" y="{(top + bottom) / 2 + 4:.1f}" text-anchor="end">missions</text>')

    for row in rows:
        path = f"M{_LEFT} {top}"
        above = len(row.shares)
        for share in sorted(row.shares):
            path += f"H{_x(share, least):.1f}"
            above -= 1
            path += f"V{bottom - above / len(row.shares) * (bottom - top):.1f}"
        dashes = ' stroke-dasharray="5 4"' if row.faint else ""
        parts.append(
            f'<path d="{path}" fill="none" stroke="{row.colour}" stroke-width="2"{dashes}>'
            f"<title>{escape(row.label)}</title></path>"
        )

    return "".join(parts) + "</svg>"


def draw_team_sizes(points: Sequence[SizePoint], reached: Sequence[float], aim: float) -> str:
    """Draw contact over team size, with intervals.

    A line marks the aim. A stepped curve shows the share of the floor that chains reach.

    Args:
        points: the results of each size, the smallest team first. There may be none.
        reached: the share of the floor that a chain of 0, 1, 2… robots reaches. The last value holds for larger teams.
        aim: the desired share of the time in contact.
    """
    sizes = [point.robots for point in points]
    first = max(0, min(len(reached) - 2, sizes[0] - 1)) if sizes else 0
    last = max([len(reached), *sizes])
    shares = [aim - 0.05, *(min(one.low, *one.missions) for one in points)] if points else [0.0]
    least = max(0.0, np.floor(10.0 * min(shares)) / 10.0)

    left = 56
    right = WIDTH - _RIGHT
    top = 12
    bottom = 250
    pitch = (right - left) / (last - first + 1)

    def x(robots: float) -> float:
        return left + (robots - first + 0.5) * pitch

    def y(share: float) -> float:
        return float(bottom - (max(share, least) - least) / (1.0 - least) * (bottom - top))

    parts = [_open(bottom + 46, "Share of the time in contact, by the number of robots")]
    for share in np.arange(1.0, least - 1e-9, -0.05 if least > 0.75 else -0.1 if least > 0.35 else -0.2):
        parts.append(f'<path d="M{left} {y(share):.1f}H{right}" class="grid"/>')
        parts.append(f'<text x="{left - 8}" y="{y(share) + 4:.1f}" text-anchor="end">{abs(100 * share):.0f} %</text>')

    for robots in range(first, last + 1):
        height = bottom - y(reached[min(robots, len(reached) - 1)])
        parts.append(
            f'<rect x="{x(robots - 0.5):.1f}" y="{bottom - height:.1f}" width="{pitch:.1f}" height="{height:.1f}" '
            f'fill="var(--wall)" fill-opacity=".16"/>'
        )
        if pitch > 22 or robots % 2 == 0:
            parts.append(f'<text x="{x(robots):.1f}" y="{bottom + 18}" text-anchor="middle">{robots}</text>')
    parts.append(f'<text x="{(left + right) / 2}" y="{bottom + 38}" text-anchor="middle">robots</text>')

    parts.append(f'<path d="M{left} {y(aim):.1f}H{right}" class="next"/>')
    parts.append(f'<text x="{left + 6}" y="{y(aim) + 15:.1f}">aim</text>')

    curve = " ".join(f"{x(one.robots):.1f},{y(one.share):.1f}" for one in points)
    parts.append(f'<g stroke="var(--hue0)" fill="var(--hue0)"><polyline points="{curve}" fill="none"/>')
    for one in points:
        middle = x(one.robots)
        parts.append(
            f'<path d="M{middle - 5:.1f} {y(one.low):.1f}h10m-5 0V{y(one.high):.1f}m-5 0h10" fill="none" '
            f'stroke-width="2"/><circle cx="{middle:.1f}" cy="{y(one.share):.1f}" r="4.5"/>'
        )
        parts += [
            f'<circle cx="{middle + 10 + 8 * (place * 0.618034 % 1.0):.1f}" cy="{y(share):.1f}" r="2.6" stroke="none" '
            'fill-opacity=".45"/>'
            for place, share in enumerate(one.missions)
        ]
    return "".join(parts) + "</g></svg>"


def _open(height: float, title: str, overhang: int = 0) -> str:
    """Return the opening SVG of a chart. The chart is widened to the left by ``overhang``, for long labels."""
    width = WIDTH + overhang
    style = f' style="min-width: {_LEAST_SCALE * width:.0f}px"' if overhang else ""
    return f'<svg viewBox="{-overhang} 0 {width} {height:.0f}"{style} role="img" aria-label="{escape(title)}">'


def _x(share: float, least: float) -> float:
    return _LEFT + (share - least) / (1.0 - least) * (WIDTH - _LEFT - _RIGHT)


def _grid(least: float, top: float, bottom: float) -> list[str]:
    """Return the grid lines, the labels and the title of the axis for the share of time."""
    step = 0.1 if least > 0.35 else 0.2
    middle = (_LEFT + WIDTH - _RIGHT) / 2
    title = "share of the time in contact"
    parts = [f'<text x="{middle:.1f}" y="{bottom + 38}" text-anchor="middle">{title}</text>']
    for share in np.arange(1.0, least - 1e-9, -step):
        x = _x(share, least)
        parts.append(f'<path d="M{x:.1f} {top}V{bottom}" class="grid"/>')
        parts.append(f'<text x="{x:.1f}" y="{bottom + 18}" text-anchor="middle">{100 * share:.0f} %</text>')
    return parts
