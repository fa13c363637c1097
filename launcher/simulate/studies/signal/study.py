"""The study of thesis §4.4.1: signal strength with and without a line of sight, figures 70 and 71.

The thesis measured it once, in a building whose plan it shows. Here the radio model replaces the measurement. It runs
on the thesis' map that is most like that plan. A receiver moves away from the base station along a corridor, then turns
into the hallway.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Final

import numpy as np

import maps
from launcher.simulate.studies import drawing
from launcher.simulate.studies.map_drawing import draw_walls
from planning import Environment
from planning.arrays import Bools, Floats
from planning.radio.coverage import Coverage
from planning.radio.radio_model import RadioModel

if TYPE_CHECKING:
    from matplotlib.axes import Axes

MAP: Final = "l457mod"
BASE: Final = (29.4, 1.2)
CORRIDOR: Final = [(x + 0.4, 1.2) for x in range(28, 13, -1)]
HALLWAY: Final = [(14.4, y + 0.2) for y in range(2, 12)]
"""The receiver's positions in the corridor and the hallway, in metres, in steps of 1 m."""

MEASURED: Final = 8
"""Number of measurements at each position. The receiver moves by some centimetres between measurements, so each
measurement has its own fading."""

IN_SIGHT = "#0b6b74"
HIDDEN = "#c227b9"


def study_signal(folder: Path, seed: int = 0, tell: Callable[[str], None] = print) -> str:
    """Measure along the path, draw both figures, and sum up.

    Args:
        folder: the output folder. It is created, and files of the same names in it are replaced.
        seed: the seed of shadowing and fading.
        tell: takes a message at each step.

    Returns:
        The text of ``summary.md``.
    """
    folder.mkdir(parents=True, exist_ok=True)

    environment = Environment.load(maps.path(MAP))
    radio = RadioModel(model="path-loss")
    places = np.array(CORRIDOR + HALLWAY)
    base = np.broadcast_to(BASE, places.shape)
    sees = np.asarray(environment.line_of_sight(base, places))
    ranges_m = np.hypot(*(places - base).T)

    losses_db = Coverage(radio, environment, seed).losses_db(base, places)
    power = np.random.default_rng(seed).exponential(size=(len(places), MEASURED))  # Rayleigh fading, 1 on average
    measured_db = losses_db[:, None] - 10.0 * np.log10(power)

    tell("figures")
    _draw_places(environment, places, sees, folder)
    _draw_losses(ranges_m, losses_db, measured_db, sees, folder)

    single = [f"measured_{number}_db" for number in range(1, MEASURED + 1)]
    drawing.write_table(
        folder / "signal.csv",
        ("place", "x_m", "y_m", "range_m", "in_sight", "loss_db", *single),
        [
            (number, *map(float, place), float(range_m), int(seen), float(loss_db), *map(float, measured))
            for number, (place, range_m, seen, loss_db, measured) in enumerate(
                zip(places, ranges_m, sees, losses_db, measured_db, strict=True), 1
            )
        ],
    )

    text = _sum_up(radio, ranges_m, losses_db, sees)
    (folder / "summary.md").write_text(text, encoding="utf-8")
    return text


def _draw_places(environment: Environment, places: Floats, sees: Bools, folder: Path) -> None:
    """Draw figure 70."""
    figure = drawing.new_figure(9.0, 6.6)
    axes = figure.add_subplot()
    draw_walls(axes, environment)
    _mark(axes, places[:, 0], places[:, 1], sees)
    for number, (x, y) in enumerate(places, 1):
        axes.annotate(str(number), (x, y), (0, 6), textcoords="offset points", ha="center", fontsize=7)
    axes.plot(*BASE, "s", color=drawing.INK, markersize=7)
    axes.annotate("B", BASE, (0, 7), textcoords="offset points", ha="center", fontsize=11, fontweight="bold")
    low, high = np.array(environment.bounds[:2]), np.array(environment.bounds[2:])
    drawing.dress_plane(axes, "Fig. 70: base station B, and where the receiver stands", low - 0.3, high + 0.3)
    drawing.legend_below(figure, 2)
    drawing.write_figure(figure, folder / "fig70-places.png")


def _draw_losses(ranges_m: Floats, losses_db: Floats, measured_db: Floats, sees: Bools, folder: Path) -> None:
    """Draw figure 71: by place, and by range."""
    figure = drawing.new_figure(10.5, 4.6)
    figure.suptitle("Fig. 71: loss between base station and receiver", fontsize=11, x=0.01, ha="left")
    numbers = np.arange(1.0, len(ranges_m) + 1.0)
    for column, (across, title, label) in enumerate(
        ((numbers, "by position", "position"), (ranges_m, "by range", "range [m]")), 1
    ):
        axes = figure.add_subplot(1, 2, column)
        _mark(axes, np.repeat(across, MEASURED), measured_db.ravel(), np.repeat(sees, MEASURED), faint=True)
        _mark(axes, across, losses_db, sees)
        drawing.dress_series(axes, title, label, "loss [dB]")
    drawing.legend_below(figure, 4)
    drawing.write_figure(figure, folder / "fig71-losses.png")


def _mark(axes: Axes, x: Floats, y: Floats, sees: Bools, *, faint: bool = False) -> None:
    """Mark places in sight by circles, others by triangles, as the thesis does."""
    for chosen, marker, colour, label in ((sees, "o", IN_SIGHT, "in sight"), (~sees, "^", HIDDEN, "not in sight")):
        size, opacity, what = (3, 0.3, f"{label}, single measurements") if faint else (6, 1.0, label)
        axes.plot(x[chosen], y[chosen], marker, color=colour, markersize=size, alpha=opacity, linewidth=0, label=what)


def _sum_up(radio: RadioModel, ranges_m: Floats, losses_db: Floats, sees: Bools) -> str:
    """The text of ``summary.md``."""
    last = np.flatnonzero(sees)[-1]
    first = np.flatnonzero(~sees)[0]
    step_db = losses_db[first] - losses_db[last]
    rise_db = losses_db[~sees].mean() - losses_db[last]

    return "\n".join(
        [
            "# Study of signal strength\n",
            f"A receiver moves away from the base station on the map {MAP}, at {radio.frequency_ghz:g} GHz. Walls, "
            "distance and shadowing are those of the radio model (docs/reference/radio.md), "
            "not of the thesis' building.\n",
            "| | places | range | loss |",
            "|---|---|---|---|",
            *(
                f"| {name} | {np.count_nonzero(some)} | {ranges_m[some].min():.1f} to {ranges_m[some].max():.1f} m | "
                f"{losses_db[some].min():.0f} to {losses_db[some].max():.0f} dB |"
                for name, some in (("in sight", sees), ("not in sight", ~sees))
            ),
            "",
            f"- **Fig. 71: a substantial drop when sight is lost.** From position {last + 1}, the last in sight, to "
            f"{first + 1} the loss grows by {step_db:.0f} dB; over all positions out of sight it is {rise_db:.0f} dB "
            "more.",
            "",
        ]
    )
