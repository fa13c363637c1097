"""Draws what the team has measured: each link's signal and delivery, and each person's path, margin and breaks.

The review draws these measurements, because only the review has the readings of all peers in one place.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import cycle

import numpy as np
import rerun as rr

from agents.mission import Mission
from agents.reporting.recording.margin_grades import MarginGrade
from agents.reporting.recording.recorder_columns import scalar_columns
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import DELIVERY, MARGIN, MEASURED, SIGNAL, label_agents
from agents.reporting.recording.recorder_style import GRADES, OUT_OF_SIGHT, TERM_CURVES, colours_of
from planning.arrays import Floats
from protocol.messages import NamedEdge, Point


class MeasuredDrawing:
    """Draws the measurements of a mission. Times are mission time in seconds, and positions are points of the plane.

    Args:
        file: the recording's file.
        mission: lists the persons.
    """

    def __init__(self, file: RecordingFile, mission: Mission) -> None:
        self._file = file
        self._labels = label_agents(mission)
        self._colours = colours_of(mission)
        self._link_colours = cycle(TERM_CURVES)

    def link(self, ends: NamedEdge, times_s: Floats, signals_dbm: Floats, deliveries: Floats) -> None:
        """Draw the curves of a link at times (t,). NaN leaves a gap, and deliveries run from 0 to 1."""
        names = [self._labels.get(end, end) for end in ends]
        colour = next(self._link_colours)
        for entity, values in ((SIGNAL, signals_dbm), (DELIVERY, 100.0 * deliveries)):
            self._curve(f"{entity}/{'/'.join(names)}", " – ".join(names), colour, times_s, values)

    def margin(self, person: str, times_s: Floats, margins_db: Floats) -> None:
        """Draw a person's margin at times (t,). A value that is not finite leaves a gap."""
        label = self._labels[person]
        self._curve(f"{MARGIN}/{label}", label, self._colours[person], times_s, margins_db)

    def path(self, person: str, pieces: Iterable[tuple[MarginGrade, Floats]]) -> None:
        """Draw a person's believed path, without a time. Each piece (k ≥ 2, 2) gets the colour of its margin."""
        space = self._file.space
        graded = list(pieces)
        for grade, colour in GRADES.items():
            if ways := space.ways(piece.tolist() for own, piece in graded if own == grade):
                lines = space.lines(ways, colors=colour, radii=-2.5, order=2.0)
                self._file.log(f"{MEASURED}/{self._labels[person]}/path/{grade}", lines, static=True)

    def breaks(self, person: str, marks: Sequence[tuple[float, Point]]) -> None:
        """Mark the believed position of each break, labelled with its time. The marks are always visible."""
        if marks:
            space = self._file.space
            labels = [f"break at {at_s:.1f} s" for at_s, _ in marks]
            places = [space.point(position) for _, position in marks]
            dots = space.points(places, colors=OUT_OF_SIGHT, radii=-3.0, labels=labels, show_labels=False, order=25.0)
            self._file.log(f"{MEASURED}/{self._labels[person]}/breaks", dots, static=True)

    def _curve(self, entity: str, name: str, colour: int, times_s: Floats, values: Floats) -> None:
        """Draw a step curve, which needs only the changes and the last value."""
        if not np.isfinite(values).any():
            return
        steps = rr.components.InterpolationMode.StepAfter
        self._file.log(entity, rr.SeriesLines(colors=colour, names=name, interpolation_mode=steps), static=True)
        values = np.where(np.isfinite(values), values, np.nan)
        is_same = np.isclose(values[1:], values[:-1], equal_nan=True)
        # Keep each change, the first and the last value, and the last value before each gap.
        is_kept = np.append(True, ~is_same) | np.append(~is_same & np.isnan(values[1:]), True)
        for time_s, value in zip(times_s[is_kept].tolist(), values[is_kept].tolist(), strict=True):
            self._file.gather(round(time_s * 1e9), entity, scalar_columns, [value])
