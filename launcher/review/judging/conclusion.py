"""Concludes a run by merging its recordings and writing its figures, or measures a run without changing it."""

from __future__ import annotations

import errno
import heapq
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp
from typing import Final

from msgspec import json, structs

from agents.core.records import Unrecorded
from agents.mission import Mission
from agents.peer.floor_files import load_floors, load_scenery
from agents.reporting.recording.recorder import REFEREE, RerunRecorder
from agents.reporting.recording.recording_spool import read_losses
from launcher.describe.scenario_file.run_folder import RECORDINGS, RunFolder
from launcher.review.judging.account import record_account
from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.safety.refuted_motions import refuted_motions
from launcher.review.judging.storage.recordings import merge, stream_records
from launcher.review.trace.kept_records import KeptRecords
from launcher.review.trace.lean_records import without_drawings
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.map_files.own_json import write_atomically

STOPPING_S: Final = 2.0
"""Time within which all peers of a run end."""

_ACCOUNT: Final = f"{REFEREE}.rrd"


@dataclass(frozen=True, eq=False)
class MeasuredRun:
    """The figures of a run, with the mission, the map and the trace from which they were measured."""

    mission: Mission
    environment: Environment
    trace: MissionTrace
    metrics: Metrics

    @property
    def true_floor(self) -> Environment:
        """The floor as it truly was, without things."""
        floor = self.trace.true_floor
        return self.environment if floor is None else floor.with_rooms(self.environment.rooms)


def conclude_run(folder: RunFolder) -> MeasuredRun:
    """Merge the recordings of a run, measure them, and write ``metrics.json``.

    Call this after the processes have ended. The run counts as lasting until they began to stop.

    Raises:
        ValueError: recordings, mission or map are missing or damaged.
        OSError: a file cannot be written.
    """
    merge(folder.path, folder.recording)
    read = _read(folder, folder.recording)
    run = MeasuredRun(*read, _measure(*read))
    _write_account(folder.path / RECORDINGS / _ACCOUNT, run)
    merge(folder.path, folder.recording)
    write_atomically(folder.metrics_file, json.format(json.encode(run.metrics), indent=1) + b"\n")
    return run


def review_run(folder: RunFolder) -> MeasuredRun:
    """Measure a run, and change nothing in its folder. If the recording is not merged yet, the records so far are used.

    Each ordered motion is certified again, from the recording alone. The rules of leading, orders and trees are checked
    too (:mod:`launcher.review.trace.recorded_rules`).

    Raises:
        ValueError: recording, mission or map are missing or damaged.
    """
    with recorded(folder) as recording:
        read = _read(folder, recording)
        return MeasuredRun(*read, _measure(*read))


def file_to_view(folder: RunFolder, run: MeasuredRun) -> Path:
    """Return one file that shows a run with the review's results. With several files, the viewer would drop the layout.

    A run that still goes on, or was killed, has no merged recording. Its records so far are merged in a temporary
    folder. That folder is kept, because the viewer outlives the command.

    Raises:
        RecordingFault: merging failed.
    """
    if folder.recording.is_file():
        return folder.recording
    with TemporaryDirectory(prefix="sightline-") as place:
        (pieces := Path(place, RECORDINGS)).mkdir()
        for piece in (folder.path / RECORDINGS).glob("*.rrd"):
            (pieces / piece.name).symlink_to(piece.absolute())
        if not (pieces / _ACCOUNT).exists():
            _write_account(pieces / _ACCOUNT, run)
        return merge(Path(place), Path(mkdtemp(prefix="sightline-"), folder.recording.name))


@contextmanager
def recorded(folder: RunFolder) -> Iterator[Path]:
    """Provide the recording of a run. If the folder has none yet, merge a temporary one for the ``with`` block.

    Raises:
        RecordingFault: there is nothing to merge, or merging failed.
    """
    if folder.recording.is_file():
        yield folder.recording
        return
    with TemporaryDirectory(prefix="sightline-") as place:
        yield merge(folder.path, Path(place) / folder.recording.name)


def _read(folder: RunFolder, recording: Path) -> tuple[Mission, Environment, MissionTrace]:
    mission = folder.read_mission()
    environment, true_floor = load_floors(folder.path, mission)
    losses = sorted(read_losses(folder.path / RECORDINGS), key=lambda loss: loss[1])
    noted = [(from_s, REFEREE, Unrecorded(peer=peer, until_s=until_s)) for peer, from_s, until_s in losses]
    entries = heapq.merge(stream_records(recording), noted, key=lambda entry: entry[0])
    records = KeptRecords((at_s, peer, without_drawings(record)) for at_s, peer, record in entries)
    trace = MissionTrace.of(
        records, mission, true_floor=true_floor, scenery=load_scenery(folder.path), space=environment.space
    )
    return mission, environment, _until_stopped(trace)


def _until_stopped(trace: MissionTrace) -> MissionTrace:
    """Cut a trace where its peers began to stop. Peers stop one after the other, and that must not count as a break."""
    ends_s = [float(trail.times_s[-1]) for trail in trace.trails if len(trail.times_s)]
    first_s = min((end_s for end_s in ends_s if end_s > trace.duration_s - STOPPING_S), default=trace.duration_s)
    return replace(trace, duration_s=min(first_s + 1.0 / trace.control_hz, trace.duration_s))


def _write_account(file: Path, run: MeasuredRun) -> None:
    recorder = RerunRecorder(
        file, team=run.mission.team, recording_id=run.mission.recording_id, peer=REFEREE, in_bulk=True
    )
    try:
        recorder.know(run.mission, run.environment)
        for span in run.trace.unrecorded:  # so that the merged recording needs no loss notes
            for peer in span.peers:
                recorder.record(span.from_s, REFEREE, Unrecorded(peer=peer, until_s=span.until_s))
        record_account(recorder, run.mission, run.environment, run.trace, run.metrics)
    finally:
        recorder.close()
    if recorder.is_cut_short:
        file.unlink()
        raise OSError(errno.ENOSPC, "the disk is probably full", str(file))


def _measure(mission: Mission, environment: Environment, trace: MissionTrace) -> Metrics:
    metrics = measure(trace, environment)
    refuted = tuple(refuted_motions(mission, environment, trace))
    faults = trace.leader_terms.broken
    return structs.replace(metrics, leading_faults=faults, failures=metrics.failures + refuted + faults)
