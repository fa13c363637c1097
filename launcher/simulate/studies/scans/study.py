"""Plays a bag through the guard, and writes the summary and the recording."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

import numpy as np

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.studies.scans.findings import Findings, find
from launcher.simulate.studies.scans.log import LaserLog
from launcher.simulate.studies.scans.recording import ReplayRecording
from launcher.simulate.studies.scans.replay import Answer, Period, Replay
from launcher.simulate.studies.scans.sentences import describe, list_assumptions, list_remedies
from planning.environment import Environment


class ScanStudy(NamedTuple):
    """The result of a study."""

    findings: Findings
    assumptions: list[str]
    remedies: list[str]
    recording: Path

    @property
    def lines(self) -> list[str]:
        """The lines of the summary."""
        remedies = [f"Remedy: {one}" for one in self.remedies] or ["Nothing in this bag calls for a remedy."]
        return [*describe(self.findings), *self.assumptions, *remedies]


def load_plan(file: Path, log: LaserLog) -> Environment:
    """The floor of a map on which a log was recorded.

    Raises:
        ValueError: the map cannot be read, has several storeys, or does not hold most of the drive.
    """
    track = np.array([one.place[:2] for one in log.poses])
    plan = Environment.load(file, track[len(track) // 2])
    if plan.building is not None:
        raise ScenarioFault(f"--map {file}: the map has several storeys; give the map of the one that the robot was on")
    if plan.contains(track).mean() < 0.5:
        remedy = "give the map that the localiser used, or the robot's first pose with --start"
        raise ScenarioFault(f"--map {file}: most of the drive is off this map's floor; {remedy}")
    return plan


def study_scans(folder: Path, name: str, replay: Replay, advance: Callable[[float], None]) -> ScanStudy:
    """Write ``scans.rrd`` and ``summary.txt`` for the bag ``name``. ``advance`` takes the share that is done."""
    with closing(ReplayRecording(file := folder / "scans.rrd", name, replay)) as recording:

        def watch(period: Period, driven: Answer | None, fastest: Answer) -> None:
            recording.draw(period, driven, fastest)
            advance(period.time_s / replay.log.scans[-1].arrived_s)

        found = find(replay, watch)
        study = ScanStudy(found, [*list_assumptions(replay)], [*list_remedies(found, replay)], file)
        recording.sum_up(study.lines)
    (folder / "summary.txt").write_text("\n".join(study.lines) + "\n", encoding="utf-8")
    return study
