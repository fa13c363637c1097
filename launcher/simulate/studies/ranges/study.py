"""The study of a data set: localise its beacons or its moving node, draw them, write the numbers, and sum up."""

from __future__ import annotations

import math
from collections.abc import Callable
from pathlib import Path

import numpy as np

from estimation.ellipsoids.feasible_set import Region
from estimation.measurements.containment_monitor import Verdict
from launcher.simulate.studies import drawing
from launcher.simulate.studies.ranges.data import RangeData
from launcher.simulate.studies.ranges.findings import (
    MARGIN,
    PASSES,
    BeaconFinding,
    TargetFinding,
    find_beacons,
    find_fastest,
    find_target,
)
from launcher.simulate.studies.ranges.misplaced_beacons import MisplacedBeacon, find_misplaced
from planning.arrays import Floats

MOST_NAMED = 5
"""Greatest number of rejected ranges that the summary names; all are in ``rejected.csv``."""

PAUSE = 20
"""A gap between two ranges counts as a pause if it is longer than this many median intervals."""


def study_beacons(folder: Path, data: RangeData, bound_m: float | None, tell: Callable[[str], None] = print) -> str:
    """Localise the beacons, draw them, and write the numbers. Return the summary."""
    folder.mkdir(parents=True, exist_ok=True)
    tell(f"{data.name}: {len(data.beacons)} beacons from {_counted(data)}")
    found = find_beacons(data, bound_m)

    reading = ("beacon", "ranges", "scale", "offset_m", "bound_m")
    result = ("center_error_m", "solved_error_m", "tight_m2", "inside", "tight_inside")
    rows = [
        (*(getattr(one, name) for name in reading), one.feasible.area_m2, *(getattr(one, name) for name in result))
        for one in found
    ]
    drawing.write_table(folder / "beacons.csv", (*reading, "area_m2", *result), rows)
    _draw_beacons(data, found, folder / "beacons.png")

    errors = {
        f"error of the ellipsoid's centre after {PASSES} passes": [one.center_error_m for one in found],
        "error of least squares from the tight set": [one.solved_error_m for one in found],
    }
    lines = [
        f"{data.name}: {sum(one.inside for one in found)} of {len(found)} beacons inside the ellipsoid's set, "
        f"{sum(one.tight_inside for one in found)} inside the tight set",
        *(f"  {name:47} mean {np.mean(some):.3f} m, largest {max(some):.3f} m" for name, some in errors.items()),
        f"  {'area of the tight set':47} {min(one.tight_m2 for one in found):.2f} to "
        f"{max(one.tight_m2 for one in found):.2f} m², of the ellipsoid's mean "
        f"{np.mean([one.feasible.area_m2 for one in found]):.1f} m²",
    ]
    lines += [
        f"  beacon {one.beacon}: r = {one.scale:.4f} z {one.offset_m:+.3f} m, ε = {one.bound_m:.2f} m"
        + _worry(one.verdict)
        for one in found
    ]

    if bound_m is None and (wide := [one for one in found if one.bound_m > 2 * MARGIN * one.usual_m]):
        names = ", ".join(one.beacon for one in wide)
        usual = max(one.usual_m for one in wide)
        lines.append(
            f"  ε for {names} is decided by less than 1 % of the ranges, the others keep {usual:.2f} m: with "
            f"--bound {1.5 * usual:.2g} or so the sets are smaller, and those few count as corrupt"
        )

    lines += _name_rejected(folder, data, sorted({index for one in found for index in one.rejected}))
    return _finish(folder, data, lines, find_misplaced(data))


def study_target(
    folder: Path, data: RangeData, speed_m_s: float | None, bound_m: float | None, tell: Callable[[str], None] = print
) -> str:
    """Follow the moving node, draw it, and write the numbers. Return the summary."""
    folder.mkdir(parents=True, exist_ok=True)
    tell(f"{data.name}: a moving node from {_counted(data)} to {len(data.beacons)} beacons")
    found = find_target(data, speed_m_s, bound_m)
    misplaced = find_misplaced(data)
    fastest_m_s = find_fastest(data.path)
    is_faster = fastest_m_s > found.speed_m_s

    columns = ("t_s", "x_m", "y_m", "center_x_m", "center_y_m", "error_m", "area_m2", "tight_m2")
    series = (found.truth, found.centers, found.errors_m[:, None], found.areas[:, None], found.tight_areas[:, None])
    numbers = np.hstack([found.times[:, None], *series])
    drawing.write_table(
        folder / "target.csv",
        (*columns, "inside", "tight_inside"),
        [
            (*map(float, line), int(inside), int(tight))
            for line, inside, tight in zip(numbers, found.inside, found.tight_inside, strict=True)
        ],
    )
    _draw_target(data, found, folder / "target.png")

    lines = [
        f"{data.name}: ε = {found.bound_m:.2f} m, v = {found.speed_m_s:.3g} m/s, {found.ranges} ranges at "
        f"{len(found.times)} times, {len(found.rejected)} contradict the ellipsoid",
        f"  ellipsoid  RMSE {found.rmse_m:.3f} m, median error {np.median(found.errors_m):.3f} m, largest "
        f"{found.errors_m.max():.3f} m; outside {1 - found.inside.mean():.2%} of the times, median area "
        f"{np.median(found.areas):.2f} m²",
        f"  tight set  outside {1 - found.tight_inside.mean():.2%} of the times, median area "
        f"{np.median(found.tight_areas):.2f} m²" + ("" if is_faster or misplaced else _worry(found.verdict)),
    ]

    if is_faster:
        lines.append(
            f"  The path is at up to {fastest_m_s:.2f} m/s, faster than v, so the sets may lose the node: use --speed "
            f"{math.ceil(11.0 * fastest_m_s) / 10.0:g}"
        )
    if len(found.untold_areas):
        lines.append(
            f"  a team that knows no path and assumes ε = {found.untold_bound_m:g} m, from 10 s on: outside "
            f"{1 - found.untold_inside.mean():.2%} of the times, median area {np.median(found.untold_areas):.2f} m² "
            f"(v = {found.untold_speed_m_s:.3g} m/s)"
        )
    if not found.tight_inside.all() and not found.verdict.too_small and not is_faster and not misplaced:
        lines.append(
            "  The tight set lost the node, so some ranges were further off than ε or the node was faster than v; "
            "the ranges alone did not show it. Try a larger --bound or --speed"
        )

    lines += [
        f"  beacon {name}: its ranges read {-one.offset_m:+.2f} m, and are then at most {one.bound_m:.2f} m off "
        f"(learned from {one.kept})"
        for name, one in found.readings.items()
        if all(other.beacon != name for other in misplaced)
    ]
    lines += _name_rejected(folder, data, sorted({*found.outliers, *found.rejected}))
    return _finish(folder, data, lines, misplaced)


def _counted(data: RangeData) -> str:
    return f"{len(data.ranges)} ranges" + (", brought to one height by column z," if data.has_heights else "")


def _name_rejected(folder: Path, data: RangeData, indices: list[int]) -> list[str]:
    """Write all rejected ranges to ``rejected.csv``, and name those that are furthest off."""
    rows = [(float(data.times[i]), str(data.names[i]), float(data.ranges[i])) for i in indices]
    drawing.write_table(folder / "rejected.csv", ("t_s", "beacon", "range_m"), rows)
    if not rows:
        return []
    off = np.abs(data.ranges - data.distances)[indices]
    named = [rows[i] for i in np.sort(np.argsort(-off, kind="stable")[:MOST_NAMED])]
    worst = ", ".join(f"{z:.2f} m to {beacon} at {t:.2f} s" for t, beacon, z in named)
    return [f"  rejected: {len(rows)} of {len(data.ranges)} ranges (rejected.csv), the largest errors: {worst}"]


def _worry(verdict: Verdict) -> str:
    if not verdict.too_small:
        return ""
    return (
        f" – the monitor says that ε is too small: {verdict.contradictions} of {verdict.ranges} ranges in a row "
        f"contradicted the set; try {verdict.suggested_bound_m:.2f} m or more"
    )


def _finish(folder: Path, data: RangeData, lines: list[str], misplaced: list[MisplacedBeacon]) -> str:
    if misplaced:
        lines = [
            lines[0],
            *(f"  {one.describe()}" for one in misplaced),
            "  Until then, the figures below mislead",
            *lines[1:],
        ]
    if data.changes:
        lines = [*lines, f"  as read: {'; '.join(data.changes)}"]
    if data.guessed:
        lines = [*lines, f"  units guessed: {', '.join(data.guessed)}. A column's name can give its unit: range_mm"]
    text = "\n".join(lines) + "\n"
    (folder / "summary.txt").write_text(text, encoding="utf-8")
    return text


def _draw_beacons(data: RangeData, found: list[BeaconFinding], file: Path) -> None:
    columns = math.ceil(len(found) / 2)
    figure = drawing.new_figure(5.5 + 3.2 * columns, 6.4)
    figure.suptitle(f"{data.name}: beacons from ranges alone", fontsize=11, x=0.01, ha="left")
    grid = figure.add_gridspec(2, columns + 2)

    whole = figure.add_subplot(grid[:, :2])
    whole.plot(*data.path[:, 1:].T, color=drawing.ROBOTS[0], linewidth=0.5, alpha=0.7, label="path")
    places = np.array([one.place for one in found])
    whole.plot(*places.T, "D", color=drawing.INK, markersize=5, linestyle="none")
    for one, (x, y) in zip(found, places, strict=True):
        whole.annotate(one.beacon, (float(x), float(y)), (5, 4), textcoords="offset points", fontsize=9)
    drawing.dress_plane(whole, "path and beacons", *_window(np.vstack([data.path[:, 1:], places])))

    for number, one in enumerate(found):
        axes = figure.add_subplot(grid[number // columns, 2 + number % columns])
        drawing.draw_ellipse(axes, one.feasible.base_projection(), drawing.PROJECTION, "base projection")
        drawing.draw_regions(axes, one.feasible.regions, drawing.FEASIBLE, "feasible set", alpha=0.25)
        drawing.draw_regions(axes, [Region(piece) for piece in one.tight], drawing.TIGHT, "tight set", 0.9, 0.5)
        axes.plot(*one.center, "x", color=drawing.FEASIBLE, markersize=6, label="centre", zorder=8)
        axes.plot(*one.solved, "o", color=drawing.SLICE, markersize=4, label="least squares", zorder=8)
        axes.plot(*one.place, "+", color=drawing.INK, markersize=10, label="truth", zorder=8)
        low, high = one.feasible.base_projection().bounding_box()
        middle = 0.5 * (low + high)
        half = 0.55 * float((high - low).max())
        title = f"beacon {one.beacon}: feasible {one.feasible.area_m2:.1f}, tight {one.tight_m2:.2f} m²"
        drawing.dress_plane(axes, title, middle - half, middle + half)

    drawing.legend_below(figure, 7)
    drawing.write_figure(figure, file)


def _draw_target(data: RangeData, found: TargetFinding, file: Path) -> None:
    figure = drawing.new_figure(12, 6.3)
    figure.suptitle(
        f"{data.name}: a moving node from ranges alone, ε = {found.bound_m:.2f} m, v = {found.speed_m_s:.3g} m/s",
        fontsize=11,
        x=0.01,
        ha="left",
    )
    grid = figure.add_gridspec(2, 2, width_ratios=(1, 1.25))
    plane = figure.add_subplot(grid[:, 0])

    columns = (found.truth, found.centers, found.errors_m[:, None], found.areas[:, None], found.tight_areas[:, None])
    times, x, y, center_x, center_y, error, area, tight_area = _with_pauses(found.times, np.hstack(columns)).T
    plane.plot(x, y, color=drawing.INK, linewidth=1.2, label="truth")
    plane.plot(center_x, center_y, color=drawing.FEASIBLE, linewidth=0.7, alpha=0.8, label="ellipsoid's centre")
    places = np.array(list(data.beacons.values()))
    plane.plot(*places.T, "D", color=drawing.ROBOTS[0], markersize=5, linestyle="none", label="beacons")
    drawing.dress_plane(plane, "path", *_window(np.vstack([places, found.truth])))

    errors = figure.add_subplot(grid[0, 1])
    areas = figure.add_subplot(grid[1, 1])
    errors.semilogy(times, error, color=drawing.FEASIBLE, linewidth=0.8)
    drawing.dress_series(errors, f"error of the ellipsoid's centre, RMSE {found.rmse_m:.3f} m", "time [s]", "metres")
    areas.semilogy(times, area, color=drawing.FEASIBLE, linewidth=0.8, label="feasible set")
    areas.semilogy(times, tight_area, color=drawing.TIGHT, linewidth=0.8, label="tight set")
    for inside, where, colour, whose in (
        (found.inside, found.areas, drawing.FEASIBLE, "feasible"),
        (found.tight_inside, found.tight_areas, drawing.INK, "tight"),
    ):
        if not inside.all():
            label = f"outside of the {whose} set"
            areas.plot(found.times[~inside], where[~inside], "x", color=colour, markersize=4, label=label)
    drawing.dress_series(areas, "area", "time [s]", "m²")
    drawing.legend_below(figure, 7)
    drawing.write_figure(figure, file)


def _with_pauses(times: Floats, columns: Floats) -> Floats:
    """Join times (k,) and values (k, m) to an array (k', 1 + m).

    A row of nan is inserted in each pause, so that no line is drawn across the pause.
    """
    steps = np.diff(times)
    pauses = np.flatnonzero(steps > PAUSE * np.median(steps)) + 1
    return np.insert(np.column_stack([times, columns]), pauses, np.nan, axis=0)


def _window(points: Floats) -> tuple[Floats, Floats]:
    low, high = points.min(axis=0), points.max(axis=0)
    margin = 0.06 * float((high - low).max())
    return low - margin, high + margin
