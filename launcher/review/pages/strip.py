"""Draws rows along the time axis of a mission. The timeline and the curves of links consist of such rows.

A row's boxes are placed by shares of the mission's time, so that their text keeps its size on any screen.
"""

from __future__ import annotations

from html import escape
from typing import Final

MOST_TICKS: Final = 8

STEPS_S: Final = (1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 10800, 14400)
"""The possible times between two ticks. The last one suits a mission of a day."""


def draw_box(
    duration_s: float, kind: str, from_s: float, until_s: float, title: str, text: str = "", link: str = ""
) -> str:
    """Return a box that spans an interval of a mission. ``kind`` has the box's CSS classes."""
    left, right = (100.0 * min(max(at_s / duration_s, 0.0), 1.0) for at_s in (from_s, until_s))
    tag, href = ("a", f' href="#{link}"') if link else ("span", "")
    return (
        f'<{tag}{href} class="{kind}" style="left:{left:.2f}%;width:{right - left:.2f}%" title="{escape(title)}">'
        f"{escape(text)}</{tag}>"
    )


def draw_plot(label: str, curves: str) -> str:
    """Return an SVG of curves that fills its row. Time runs from x = 0 to 1000, and height from y = 100 to 0."""
    return f'<svg viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label="{label}">{curves}</svg>'


def draw_row(name: str, inside: str, kind: str = "", colour: str = "") -> str:
    """Return a row with its name, which must already be escaped."""
    own = f' style="color:{colour};font-weight:600" title="{name}"' if colour else ""
    return f'<div class="row {kind}"><span{own}>{name}</span><div>{inside}</div></div>'


def draw_ticks(duration_s: float) -> str:
    """Return the row with the time axis."""
    ticks = (f'<i style="left:{100 * at_s / duration_s:.2f}%">{at_s} s</i>' for at_s in ticks_of(duration_s))
    return draw_row("", "".join(ticks), "ticks")


def ticks_of(duration_s: float) -> range:
    """Return round times for the ticks of a mission.

    At most :data:`MOST_TICKS` of them follow the mission's beginning.
    """
    step_s = next((step for step in STEPS_S if duration_s / step <= MOST_TICKS), STEPS_S[-1])
    return range(0, int(duration_s) + 1, step_s)
