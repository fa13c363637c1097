"""Writes the recording of a mission in virtual time, with the same contents as that of a run."""

from __future__ import annotations

import errno
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.storage.recorded_setting import SETTING, Setting
from launcher.review.judging.storage.told_breaks import BREAKS

if TYPE_CHECKING:
    from agents.reporting.recording.recorder import Recorder
    from launcher.describe.scenario_file.preparation import Preparation
    from launcher.review.trace.mission_trace import MissionTrace


def record_simulation(
    file: Path | None,
    preparation: Preparation,
    name: str,
    live: Callable[[Recorder | None], MissionTrace],
) -> tuple[MissionTrace, Metrics]:
    """Simulate a mission, measure it, and record it if a file is given.

    Args:
        file: the ``.rrd`` to write. If it is None, nothing is recorded.
        preparation: the prepared mission.
        name: the id of the recording, which distinguishes it from those of other missions.
        live: a function that takes a recorder, and simulates the mission with it.

    Raises:
        OSError: the file cannot be written, or can be written only in part.
    """
    if file is None:
        trace = live(None)
        return trace, measure(trace, preparation.environment)

    from agents.reporting.recording.recorder import RerunRecorder
    from launcher.review.judging.account import record_account
    from launcher.review.judging.text.mission_events import list_told_breaks

    mission = preparation.mission
    environment = preparation.environment
    graph = preparation.casting.roadmap.graph
    recorder = RerunRecorder(file, team=mission.team, recording_id=name, peer="simulation", in_bulk=True)
    try:
        recorder.attach(SETTING, Setting.of(mission, environment))
        recorder.log_map(environment, graph.outlines, graph.positions)
        recorder.log_blueprint(mission)
        recorder.know_truth(mission, preparation.casting.true_floor, draws=True)
        trace = live(recorder)
        metrics = measure(trace, environment)
        record_account(recorder, mission, environment, trace, metrics)
        recorder.attach(BREAKS, list_told_breaks(metrics))
    finally:
        recorder.close()
    if recorder.is_cut_short:
        raise OSError(errno.EIO, "the recording is cut short, probably because the disk is full", str(file))
    return trace, metrics
