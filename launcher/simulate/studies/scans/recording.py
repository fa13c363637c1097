"""Draws a replay for rerun: the floor as the guard sees it, the speeds, and what slows the robot."""

from __future__ import annotations

import errno
import math
import uuid
from collections.abc import Sequence
from pathlib import Path
from typing import Final

import numpy as np
import rerun as rr
import rerun.blueprint as rrb
from numpy.typing import ArrayLike

from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_style import AGENT, CUT_OFF, FRONTIER, GAP, ROBOT, WALL
from launcher.simulate.studies.scans.replay import Answer, Period, Replay
from launcher.simulate.studies.scans.sentences import name_cause
from planning.arrays import Floats
from planning.guard.scene import NOWHERE, ScanScene

AROUND_M: Final = 4.0
"""Width of the margin that the view shows around the drive."""

LEGEND: Final = "Blue: robot. Grey: echoes. Red: passers-by. Violet: unseen floor."


class ReplayRecording:
    """One rerun file. Raises OSError if it cannot be written."""

    def __init__(self, path: Path, name: str, replay: Replay) -> None:
        self._path = path
        self._replay = replay
        file = self._file = RecordingFile(path, team=name, recording_id=str(uuid.uuid4()), peer="study")

        track = _drawn([one.place[:2] for one in replay.log.poses])
        file.log("floor/drive", rr.LineStrips2D([track], colors=ROBOT, radii=0.005), static=True)
        if replay.plan is not None:
            file.log("floor/map", rr.LineStrips2D(_drawn(replay.plan.walls), colors=FRONTIER), static=True)
        for curve, colour in (("driven", ROBOT), ("permitted", GAP)):
            file.log(f"speed/{curve}", rr.SeriesLines(colors=colour, names=curve), static=True)

        x_range, y_range = np.transpose([track.min(axis=0) - AROUND_M, track.max(axis=0) + AROUND_M])
        bounds = rrb.VisualBounds2D(x_range=x_range, y_range=y_range)
        endless = rrb.TimeRangeBoundary.infinite()
        whole = rrb.TimeAxis(view_range=rrb.TimeRange(start=endless, end=endless))
        beside = rrb.Vertical(
            rrb.TextDocumentView(origin="summary", name="Summary"),
            rrb.TimeSeriesView(origin="speed", name="Speed, m/s", axis_x=whole),
            rrb.StateTimelineView(origin="slowed", name="What slows the robot", time_view=whole),
        )
        floor = rrb.Spatial2DView(origin="floor", name=LEGEND, visual_bounds=bounds)
        file.open_with(rrb.Blueprint(rrb.Horizontal(floor, beside), collapse_panels=True))

    def draw(self, period: Period, driven: Answer | None, fastest: Answer) -> None:
        """Add one period, with the guard's answers for the driven speed and for the top speed."""
        file = self._file
        x, y, heading_rad = period.place
        sweep = self._replay.view.latest
        file.set_time(round(1e9 * period.time_s))

        angles_rad = heading_rad + np.linspace(0.0, math.tau, 25)
        rim = self._replay.robot.body.radius_m * np.column_stack([np.cos(angles_rad), np.sin(angles_rad)])
        outline = np.add((x, y), np.vstack([(0.0, 0.0), rim]))
        file.log("floor/robot", rr.LineStrips2D([_drawn(outline)], colors=ROBOT, radii=0.02))

        if period.scan is not None:
            hits = period.scan.hits if period.scene is None or sweep is None else sweep.hits
            file.log("floor/echoes", rr.Points2D(_drawn(hits), colors=WALL, radii=0.02))
        seen = (period.scene.scan if period.scene else None) or ScanScene(math.inf)
        moving = np.vstack([NOWHERE, *(one.places for one in seen.passers_by)])
        file.log("floor/passers_by", rr.Points2D(_drawn(moving), colors=AGENT, radii=0.05, draw_order=40.0))
        file.log("floor/unseen", rr.Points2D(_drawn(np.vstack([seen.unseen, seen.blind])), colors=CUT_OFF, radii=0.015))

        file.log("speed/driven", rr.Scalars(period.speed_m_s))
        file.log("speed/permitted", rr.Scalars(driven.speed_m_s if driven and driven.cause else period.speed_m_s))
        file.enter("slowed/as_driven", "not driving" if driven is None else name_cause(driven.cause) or "nothing")
        file.enter("slowed/at_top_speed", name_cause(fastest.cause) or "nothing")

    def sum_up(self, lines: Sequence[str]) -> None:
        """Add the study's text."""
        self._file.log("summary", rr.TextDocument("\n".join(lines)), static=True)

    def close(self) -> None:
        """Finish the file."""
        self._file.close()
        if self._file.is_cut_short:
            raise OSError(errno.EIO, "the recording is cut short, as on a full disk", str(self._path))


def _drawn(points: ArrayLike) -> Floats:
    """Positions (..., 2) of the map in the view, whose y axis points down."""
    return np.asarray(np.multiply(points, (1.0, -1.0)))
