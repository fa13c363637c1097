"""The charts of an evaluation's page, which matplotlib draws as SVG elements in the page's colours."""

from __future__ import annotations

import io
import math
import re
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple
from xml.etree import ElementTree

import numpy as np
from markupsafe import Markup

from launcher.simulate.evaluation.plots import COLOURS, STYLE, draw_missions, finish_panel, save_svg
from launcher.simulate.evaluation.summary import mean_of, name_mission
from launcher.wording import printable
from planning.environment.room_labels import text_length

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from launcher.simulate.evaluation.outcomes import Outcome

WIDTH_PT: Final = 310
"""Width of a chart. It scales with the page, and its labels can still be read on a small phone."""

MARGIN_PT: Final = 18
"""Room beside a panel, for half of a label of its x axis."""

LETTER_PT: Final = STYLE["font.size"]
"""Size of the letters."""

LINE_PT: Final = 12
"""Height of a line of text."""

DOTS_PT: Final = 18
"""Height of a row of dots."""

THEME: Final = {"#000000": "var(--ink)"} | {colour: f"var(--hue{number})" for number, colour in enumerate(COLOURS)}
"""A colour of matplotlib → the page's colour for it, which follows a light or a dark theme."""


class MissionRow(NamedTuple):
    """The missions of a policy with teams of one size."""

    label: str
    hue: int
    is_dashed: bool
    """Dashes tell two teams of the same policy apart."""
    missions: Sequence[Outcome]
    known_way: float | None
    """A lower bound on the contact of a team that knows the person's path in advance; None in the fast world."""


def chart_missions(rows: Sequence[MissionRow]) -> Markup:
    """Draw a dot for each mission, the mean with its interval, and a triangle for teams that know the path."""
    # A label stands above its dots, so that the dots get the whole width. Heights are in rows of dots.
    labels = [_wrap(printable(row.label)) for row in rows]
    ends = np.cumsum([1.2 + len(lines) * LINE_PT / DOTS_PT for lines in labels])

    def draw(axes: Axes) -> None:
        least = _label_contact(axes, rows)
        for row, lines, end in zip(rows, labels, ends, strict=True):
            place = end - 0.5
            axes.text(least, place - 0.4, "\n".join(lines), va="bottom")
            axes.axhline(end, color="k", alpha=0.3, linewidth=0.6)
            shares = [one.chain for one in row.missions]
            mean = mean_of(shares)
            dots = draw_missions(axes, place, COLOURS[row.hue], shares, mean.value, mean.interval(least))
            dots.set_zorder(3)  # the mean must not cover a tooltip
            dots.set_urls([printable(f"{name_mission(one)}: {100.0 * one.chain:.1f} %") for one in row.missions])
            if row.known_way is not None:
                axes.plot(row.known_way, place, "k>", markersize=7, markerfacecolor="none")
        axes.set(yticks=[], ylim=(ends[-1], 0.0))

    return _make_chart(draw, "Share of the time in contact, a dot for each mission", round(DOTS_PT * ends[-1]))


def _wrap(label: str) -> list[str]:
    """Break a label into lines that fit a panel. Names of classes have no blanks, so a line may end anywhere."""
    lines = [""]
    for letter in label:
        if 1.2 * LETTER_PT * text_length(lines[-1] + letter) > WIDTH_PT - 2 * MARGIN_PT:  # fonts differ in width
            lines.append("")
        lines[-1] += letter
    return lines


def chart_curves(rows: Sequence[MissionRow]) -> Markup:
    """Draw the share of the missions that keep contact for at least a given share of the time."""

    def draw(axes: Axes) -> None:
        least = _label_contact(axes, rows)
        for row in rows:
            shares = [least, *sorted(one.chain for one in row.missions)]
            (curve,) = axes.step(shares, np.linspace(1.0, 0.0, len(shares)), where="post")
            curve.set(color=COLOURS[row.hue], linestyle="--" if row.is_dashed else "-", url=printable(row.label))
        axes.set_yticks([0.0, 0.5, 1.0], ["0 %", "50 %", "100 %"])
        axes.set(ylabel="missions", ylim=(0.0, 1.0))

    return _make_chart(draw, "Share of missions that keep contact for at least a given share of the time", 130, 58)


def _label_contact(axes: Axes, rows: Sequence[MissionRow]) -> float:
    """Make x the share of the time in contact, and return the least share that it shows."""
    least = math.floor(10.0 * min(0.9, *(one.chain for row in rows for one in row.missions))) / 10.0
    axes.set(xlim=(least, 1.0), xlabel="share of the time in contact")
    axes.locator_params(axis="x", nbins=5, steps=[1, 2, 5, 10])
    axes.xaxis.set_major_formatter(lambda share, _: f"{100.0 * share:z.0f} %")
    axes.tick_params(length=0, pad=6)
    finish_panel(axes, "x")
    return least


def _make_chart(draw: Callable[[Axes], None], label: str, panel_pt: int, left_pt: int = MARGIN_PT) -> Markup:
    """Return an SVG element with one panel, whose text is escaped. ``label`` names it for screen readers.

    The panel is ``panel_pt`` high, and has ``left_pt`` for its labels. The ``url`` of an artist becomes its tooltip.
    """
    from matplotlib import rc_context
    from matplotlib.figure import Figure

    height_pt = panel_pt + 44
    file = io.StringIO()
    with rc_context(STYLE):
        figure = Figure(figsize=(WIDTH_PT / 72, height_pt / 72), frameon=False)
        box = left_pt / WIDTH_PT, 36 / height_pt, 1.0 - (left_pt + MARGIN_PT) / WIDTH_PT, panel_pt / height_pt
        draw(figure.add_axes(box, frame_on=False))
        for artist in figure.findobj():
            artist.set_clip_on(False)  # a dot at 100 % stays whole
        save_svg(figure, file)

    svg = ElementTree.Element("svg", {"viewBox": f"0 0 {WIDTH_PT} {height_pt}", "role": "img", "aria-label": label})
    svg.extend(ElementTree.fromstring(file.getvalue()).iterfind("{*}g"))  # without metadata and style sheet
    for element in svg.findall(".//*"):
        _adapt(element)
    return Markup(ElementTree.tostring(svg, encoding="unicode"))


def _adapt(element: ElementTree.Element) -> None:
    """Make an element of matplotlib's file fit for HTML, with the page's font and colours."""
    element.tag = element.tag.partition("}")[2]
    if style := element.get("style"):
        style = re.sub("font-family: [^;]*;?", "", style)
        element.set("style", re.sub(r"#\w{6}", lambda colour: THEME.get(colour[0], colour[0]), style))

    link = element.attrib.pop("{http://www.w3.org/1999/xlink}href", "")
    if element.tag == "use":
        element.set("xlink:href", link)
    elif element.tag == "a":
        element.tag = "g"
        ElementTree.SubElement(element, "title").text = link
    if element.tag == "g":
        element.attrib.pop("id", None)  # each chart has the same ones
