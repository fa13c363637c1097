"""Finds the steps in a user's log, tracks them on a map, and writes the figure, the tables and the summary."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from pathlib import Path
from typing import Final, NamedTuple

import numpy as np

from estimation.steps.detector import StepDetector
from estimation.steps.step import Step, Strides
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.studies import drawing
from launcher.simulate.studies.steps.figure import MappedWalk, draw_walk
from launcher.simulate.studies.steps.log import MotionLog
from launcher.simulate.studies.steps.replay import PERIOD_S, WalkReplay, compare_with_marks, tabulate_track
from launcher.wording import counted, printable, text_of, text_of_bounds
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from protocol.messages import Point

TURN_RAD: Final = math.radians(45.0)
TURN_STEPS: Final = 4
"""The summary counts a turn where the heading changes by `TURN_RAD` within this many steps."""

OFF_FLOOR_M: Final = 1.0
"""Greatest distance by which a start may lie off the floor."""


class Setting(NamedTuple):
    """The map and the marks of a walk. Units are metres in the map frame, and seconds since the first reading."""

    map_file: Path
    start: Point | None
    """The person's position at the first reading. With None, the track begins at the first mark."""
    north_rad: float | None
    marks: Floats | None
    """The positions that the person has marked, (n, 3): t, x, y."""


def track_walk(log: MotionLog, setting: Setting, advance: Callable[[float], None]) -> MappedWalk:
    """The track of a log on its map. ``advance`` is told the share that is done.

    Raises:
        ValueError: the log has no gyroscope, or no compass although north is given; the map cannot be read or has
            several storeys; or the start is off it.
    """
    if not log.has_gyroscope:
        raise ScenarioFault("--map: the log has no gyroscope, so its turns are unknown; record gx, gy and gz too")
    if setting.north_rad is not None and all(one.compass_deg is None for one in log.readings):
        raise ScenarioFault("--north: the log has no compass; leave the option out, or record the column compass")

    marks = np.empty((0, 3)) if setting.marks is None else setting.marks
    begun_s, x, y = marks[0].tolist() if setting.start is None else (0.0, *setting.start)
    floor = Environment.load(setting.map_file, (x, y))
    named = f"--map {setting.map_file}"
    if floor.building is not None:
        raise ScenarioFault(f"{named}: the map has several storeys; give the map of the one that the walk was on")
    if math.dist(pulled_inside(floor, (x, y))[0], (x, y)) > OFF_FLOOR_M:
        extent = text_of_bounds(*floor.bounds)
        raise ScenarioFault(f"{named}: the start {text_of((x, y))} is off the floor ({extent}); give one on it")

    track = []
    for one in WalkReplay(floor, setting.north_rad).play(log.readings, (x, y), begun_s):
        track.append(one)
        advance(min(max(one.time_s, 0.0) / log.readings[-1].time_s, 1.0))
    marks = marks[marks[:, 0] > begun_s]
    return MappedWalk(floor, track, marks, compare_with_marks(track, marks))


def study_steps(folder: Path, log: MotionLog, mapped: MappedWalk | None) -> str:
    """Write ``steps.png``, its tables and ``summary.txt`` into a folder that exists. Return the summary."""
    spans = StepDetector().feed(log.readings)
    rows = [
        (one.time_s, one.length_m, math.degrees(one.turned_rad), int(one.is_regripped))
        for span in spans
        for one in span.steps
    ]
    drawing.write_table(folder / "steps.csv", ("t_s", "length_m", "turned_deg", "is_regripped"), rows)

    lines = [*_describe_steps(log, spans)]
    for name in ("track.csv", "errors.csv"):  # old files would be mistaken for results of this run
        (folder / name).unlink(missing_ok=True)
    if mapped is not None:
        drawing.write_table(folder / "track.csv", ("t_s", "x_m", "y_m", "radius_m"), tabulate_track(mapped.track))
        if len(mapped.marks):
            errors = np.column_stack([mapped.marks, mapped.misses.errors_m, mapped.misses.radii_m])
            drawing.write_table(folder / "errors.csv", ("t_s", "x_m", "y_m", "error_m", "radius_m"), errors)
        lines += _describe_track(mapped)

    drawing.write_figure(draw_walk(spans, mapped), folder / "steps.png")
    text = "\n".join([*lines, *log.sources, *log.notes]) + "\n"
    (folder / "summary.txt").write_text(text, encoding="utf-8")
    return text


def _describe_steps(log: MotionLog, spans: Sequence[Strides]) -> Iterator[str]:
    steps = [step for span in spans for step in span.steps]
    lasts_s = log.readings[-1].time_s
    walked_m = sum(step.length_m for step in steps)
    yield f"{counted(len(steps), 'step')} in {lasts_s:.0f} s: about {walked_m:.0f} m for a person of average stride."
    if log.has_gyroscope:
        left, right = _count_turns(steps)
        yield f"{counted(left, 'turn')} to the left and {right} to the right, of {math.degrees(TURN_RAD):.0f}° or more."
    else:
        yield "The log has no gyroscope, so its turns are unknown."
    if regrips := sum(step.is_regripped for step in steps):
        yield f"The grip on the sensor changed {counted(regrips, 'time')}. The heading is uncertain after each change."
    if (dark_s := lasts_s - sum(span.until_s - span.since_s for span in spans)) >= 1.0:
        yield f"For {dark_s:.0f} s the readings are missing or faulty. Steps in that time are not counted."


def _count_turns(steps: Sequence[Step]) -> tuple[int, int]:
    """The numbers of turns to the left and to the right."""
    turns_rad = (after.turned_rad - one.turned_rad for one, after in zip(steps, steps[TURN_STEPS:], strict=False))
    sides = [side for side, _ in groupby((turn >= TURN_RAD) - (turn <= -TURN_RAD) for turn in turns_rad)]
    return sides.count(1), sides.count(-1)


def _describe_track(mapped: MappedWalk) -> Iterator[str]:
    last = mapped.track[-1].report
    misses = mapped.misses
    x, y = last.position
    if last.is_lost:
        yield f"The track is lost at the end: its radius is {last.radius_m:.0f} m."
    else:
        room = f", most likely in {printable(last.likely[0].name)}" if last.likely and last.likely[0].name else ""
        yield f"The track ends within {last.radius_m:.1f} m of [{x:.1f}, {y:.1f}]{room}. Nothing is guaranteed."
    if lost := sum(one.report.is_lost for one in mapped.track):
        yield f"The track was lost for {lost * PERIOD_S:g} s in all."
    if number := len(mapped.marks):
        errors = "median {:.1f} m, 95th percentile {:.1f} m, greatest {:.1f} m"
        yield f"Error at {counted(number, 'mark')}: {errors.format(*np.quantile(misses.errors_m, (0.5, 0.95, 1.0)))}."
        yield f"The stated radius held {misses.held} of them. Its median was {np.median(misses.radii_m):.1f} m."
