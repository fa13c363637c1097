"""Exports the contact, the estimates and the tracks of a mission as CSV (``docs/reference/recording.md``).

The records are read once, in the order of time, so a mission of hours needs little memory.
"""

from __future__ import annotations

import csv
import heapq
import math
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path
from typing import Final, TypeAlias

from agents.belief.team.self_report import silence_s
from agents.core.records import AnyRecord, Connectivity, Told, Track
from agents.estimators.checked_estimator import region_of
from agents.mission import Mission
from agents.reporting.map_report import rebuild
from agents.reporting.recording.recorder import REFEREE
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review.judging.conclusion import MeasuredRun, recorded
from launcher.review.judging.referee import judge
from launcher.review.judging.storage.recordings import read_setting, stream_records
from launcher.review.trace.contact_spells import LASTS_S
from planning.space import Space
from protocol.messages import ChainReport, EstimateReport, EstimatorReport, LikelyRoom, Point

COLUMNS: Final = {
    "contact": ("agent", "true_contact", "reported_contact"),
    "estimates": (
        "agent", "sender", "epoch", "x_m", "y_m", "storey", "within_m", "area_m2", "age_s", "room", "room_chance",
        "track_x_m", "track_y_m", "track_storey", "track_radius_m", "track_room", "track_room_chance", "track_is_lost",
        "text", "estimator", "estimator_x_m", "estimator_y_m", "estimator_storey", "estimator_radius_m",
        "estimator_area_m2", "estimator_age_s",
    ),
    "tracks": ("peer", "role", "x_m", "y_m", "storey", "velocity_x_m_s", "velocity_y_m_s", "heading_rad", "mode"),
}  # fmt: skip
"""Name of each table → its columns after ``time_s`` and ``wall_time``."""

DECIMALS: Final = 4

FORMULA_SIGNS: Final = ("=", "+", "-", "@")
"""A spreadsheet evaluates a text as a formula if it begins with one of these characters."""

Cell: TypeAlias = float | str | None
Entry: TypeAlias = tuple[float, str, AnyRecord]
"""Mission time in seconds, peer and record."""


def export_run(run_folder: RunFolder, run: MeasuredRun, folder: Path) -> None:
    """Write the tables of a run into a folder, which is created.

    Contact is judged anew, as for the run's figures, because a run that was killed has not recorded that judgement.

    Raises:
        OSError: a file cannot be written.
    """
    judged = ((time_s, REFEREE, verdict) for time_s, verdict in judge(run.trace, run.environment))
    with recorded(run_folder) as recording:
        own = (entry for entry in stream_records(recording) if entry[1] != REFEREE)
        _write(heapq.merge(own, judged, key=lambda entry: entry[0]), run.mission, run.environment.space, folder)


def export_simulation(recording: Path, folder: Path) -> None:
    """Write the tables of a simulation's recording into a folder, which is created.

    Raises:
        RecordingFault: the recording is damaged, or lacks its mission.
        OSError: a file cannot be written.
    """
    setting = read_setting(recording)
    building = None if setting.map.building is None else rebuild(setting.map.building)
    _write(stream_records(recording), setting.mission, Space.of(building), folder)


def _write(records: Iterable[Entry], mission: Mission, space: Space, folder: Path) -> None:
    folder.mkdir(exist_ok=True)
    with ExitStack() as files:
        writers = {
            table: csv.writer(files.enter_context((folder / f"{table}.csv").open("w", encoding="utf-8", newline="")))
            for table in COLUMNS
        }
        for table, columns in COLUMNS.items():
            writers[table].writerow(("time_s", "wall_time", *columns))
        for table, time_s, cells in _list_rows(records, mission, space):
            writers[table].writerow(map(_as_field, (time_s, _wall_time(mission, time_s), *cells)))


def _list_rows(records: Iterable[Entry], mission: Mission, space: Space) -> Iterator[tuple[str, float, Sequence[Cell]]]:
    """Yield the table, the mission time and the other cells of each row."""
    chain: ChainReport | None = None
    told_s = -math.inf
    speedometer = _Speedometer(mission, space)
    for time_s, peer, record in records:
        match record:
            case Track():
                place = _locate(record.position, space)
                velocity = speedometer.measure(time_s, peer, record)
                yield "tracks", time_s, (peer, record.role, *place, *velocity, record.heading_rad, record.mode)
            case Told(body=EstimateReport() as estimate):
                yield "estimates", time_s, _estimate_cells(peer, estimate, space)
            case Told(body=ChainReport() as chain):
                told_s = time_s
            case Connectivity() if peer == REFEREE:
                inside = record.persons if mission.crew else {mission.tracked_agent.name: record.chain_connected}
                for agent, is_linked in inside.items():
                    holds = chain.for_person(agent).holds if chain and time_s <= told_s + LASTS_S else None
                    yield "contact", time_s, (agent, is_linked, holds)


class _Speedometer:
    """Measures simulated bodies' velocities. A track has only the commanded one, which is 0 while a robot brakes."""

    def __init__(self, mission: Mission, space: Space) -> None:
        self._space = space
        self._real = mission.drivers.keys()
        self._longest_step_s = silence_s(mission.control_hz)
        self._last: dict[str, tuple[float, Point]] = {}

    def measure(self, time_s: float, peer: str, track: Track) -> tuple[float | None, float | None]:
        """Return the mean velocity since a peer's previous track, in m/s in the map frame; None if there is none."""
        if peer in self._real or track.role in ("base_station", "router"):
            return track.velocity

        before_s, before = self._last.get(peer, (-math.inf, track.position))
        self._last[peer] = time_s, track.position
        if not 0.0 < time_s - before_s <= self._longest_step_s:
            return None, None
        x, y = (self._space.offsets(before, track.position) / (time_s - before_s)).tolist()
        return x, y


def _estimate_cells(sender: str, estimate: EstimateReport, space: Space) -> Sequence[Cell]:
    tracked: Sequence[Cell] = (None,) * sum(column.startswith("track_") for column in COLUMNS["estimates"])
    if track := estimate.track:
        tracked = (*_locate(track.position, space), track.radius_m, *_likeliest(track.likely), track.is_lost)
    area_m2 = None if estimate.center is None else estimate.area_m2
    region = (*_locate(estimate.center, space), estimate.within_m, area_m2, estimate.age_s)
    built_in = (*region, *_likeliest(estimate.likely), *tracked, estimate.text)
    return estimate.agent, sender, estimate.epoch, *built_in, *_answer_cells(estimate.estimator or None, space)


def _answer_cells(answer: EstimatorReport | None, space: Space) -> Sequence[Cell]:
    """Return the cells for the result of the scenario's estimator."""
    if answer is None:
        return (None,) * sum(column.startswith("estimator") for column in COLUMNS["estimates"])

    region = region_of(answer)
    area_m2 = None if region is None else region.area
    return answer.name, *_locate(answer.position, space), answer.radius_m, area_m2, answer.age_s


def _locate(position: Point | None, space: Space) -> Sequence[Cell]:
    """Return the coordinates of a position in the map frame, and its storey."""
    if position is None:
        return None, None, None
    where = space.locate(position)
    return where.x_m, where.y_m, where.storey


def _likeliest(rooms: Sequence[LikelyRoom]) -> Sequence[Cell]:
    return (rooms[0].name, rooms[0].chance) if rooms else (None, None)


def _wall_time(mission: Mission, time_s: float) -> str | None:
    """Return the wall-clock time of a mission time in ISO 8601; None for a simulation."""
    if not mission.epoch_unix_s:
        return None
    unix_s = mission.epoch_unix_s + time_s / mission.real_time_factor
    return datetime.fromtimestamp(unix_s, UTC).isoformat(timespec="milliseconds")


def _as_field(cell: Cell) -> Cell:
    if isinstance(cell, str):
        return f"'{cell}" if cell.lstrip().startswith(FORMULA_SIGNS) else cell
    return None if cell is None else round(cell, DECIMALS)  # also turns a flag into 1 or 0
