"""``review --csv`` says what the figures say. Arrow reads the files, which shares no code with their writer."""

from __future__ import annotations

import json
import math
from datetime import UTC, datetime
from pathlib import Path
from statistics import fmean
from typing import Any

import pytest
from pyarrow import csv
from typer.testing import CliRunner

from agents.core.records import Told
from agents.reporting.recording.recorder import RerunRecorder
from launcher.cli import app
from launcher.review.judging.referee import record_verdicts
from launcher.review.judging.storage.recorded_setting import SETTING, Setting
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import ChainReport, EstimateReport, EstimatorReport, LikelyRoom, TrackReport
from tests.launcher.review.judging import made_traces
from tests.launcher.review.judging.two_storeys import FIRST, at, house, walks
from tests.missions import make_mission
from tests.promises.commits import FOLDERS


def read(folder: Path, table: str) -> list[dict[str, Any]]:
    options = csv.ParseOptions(newlines_in_values=True)
    return csv.read_csv(folder / f"{table}.csv", parse_options=options).to_pylist()


@pytest.mark.long
def test_the_tables_of_a_stored_run_agree_with_its_figures(tmp_path: Path) -> None:
    run = FOLDERS["afe5d3ba"] / "run"
    done = CliRunner().invoke(app, ["review", str(run), "--json", "--csv", str(tmp_path / "tables")])
    assert done.exit_code == 0, done.output
    figures = json.loads(done.stdout)
    mission = json.loads((run / "mission.json").read_bytes())
    contact, tracks, estimates = (read(tmp_path / "tables", one) for one in ("contact", "tracks", "estimates"))
    share = figures["whole_run"]["chain_connected"]
    assert fmean(row["true_contact"] for row in contact) == pytest.approx(share, abs=1.0 / len(contact))
    for entry in mission["roster"]:
        first = next(row for row in tracks if row["peer"] == entry["name"])
        assert (first["x_m"], first["y_m"]) == pytest.approx(entry["start"], abs=0.05)
    last = estimates[-1]
    since_s = (last["wall_time"] - datetime.fromtimestamp(mission["epoch_unix_s"], UTC)).total_seconds()
    assert since_s * mission.get("real_time_factor", 1.0) == pytest.approx(last["time_s"], abs=0.002)


def test_a_simulation_in_a_building_has_its_storeys_and_users_text_stays_text(tmp_path: Path) -> None:
    floor = house()
    upstairs = at(10.0, 6.0, FIRST)
    text = 'Küche, "alt"\nzwei'
    mission = make_mission((10.0, 5.0), (10.0, 6.0), [])
    track = TrackReport(position=upstairs, radius_m=2.0, likely=(LikelyRoom(name="=1+1", chance=0.9),))
    answer = EstimatorReport(name="fit:Fit", position=at(9.0, 7.0, FIRST), radius_m=1.0, age_s=0.2)
    records = [
        *walks(base=(10.0, 5.0), agent=lambda time_s: (10.0, 6.0) if time_s < 2.5 else upstairs),
        (1.0, "base", Told(body=ChainReport(epoch=1, leader="base", holds=True, since_s=0.0, links=(), text=""))),
        (4.0, "base", Told(body=EstimateReport(epoch=2, agent="agent", track=track, text=text, estimator=answer))),
    ]
    recorder = RerunRecorder(file := tmp_path / "house.rrd", team="team", recording_id="run", peer="simulation")
    recorder.attach(SETTING, Setting.of(mission, floor))
    for record in records:
        recorder.record(*record)
    record_verdicts(MissionTrace.of(records, mission, 10.0), floor, recorder)
    recorder.close()
    done = CliRunner().invoke(app, ["review", str(file), "--csv", str(tmp_path)])
    assert done.exit_code == 0, done.output

    (estimate,) = read(tmp_path, "estimates")
    assert {column: value for column, value in estimate.items() if value is not None} == {
        "time_s": 4.0,
        "agent": "agent",
        "sender": "base",
        "epoch": 2,
        "track_x_m": 10.0,
        "track_y_m": 6.0,
        "track_storey": "first",
        "track_radius_m": 2.0,
        "track_room": "'=1+1",
        "track_room_chance": 0.9,
        "track_is_lost": 0,
        "text": text,
        "estimator": "fit:Fit",
        "estimator_x_m": 9.0,
        "estimator_y_m": 7.0,
        "estimator_storey": "first",
        "estimator_radius_m": 1.0,
        "estimator_area_m2": pytest.approx(math.pi, rel=0.01),
        "estimator_age_s": 0.2,
    }
    last = [row for row in read(tmp_path, "tracks") if row["peer"] == "agent"][-1]
    assert (last["x_m"], last["y_m"], last["storey"]) == (10.0, 6.0, "first")
    contact = {row["time_s"]: (row["true_contact"], row["reported_contact"]) for row in read(tmp_path, "contact")}
    assert [contact[time_s] for time_s in (0.95, 1.05, 2.95, 3.05)] == [(1, None), (1, 1), (0, 1), (0, None)]


def test_a_body_that_coasts_has_its_true_velocity(tmp_path: Path) -> None:
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [(3.0, 1.0)])
    recorder = RerunRecorder(file := tmp_path / "coast.rrd", team="team", recording_id="run", peer="simulation")
    recorder.attach(SETTING, Setting.of(mission, made_traces.CORNER))
    for record in made_traces.tracks("robot1", lambda time_s: (1.0 + 1.7 * time_s, 3.0 - 0.5 * time_s), end_s=1.0):
        recorder.record(*record)  # the robot reports the velocity 0
    recorder.close()
    assert CliRunner().invoke(app, ["review", str(file), "--csv", str(tmp_path)]).exit_code == 0

    velocities = [(row["velocity_x_m_s"], row["velocity_y_m_s"]) for row in read(tmp_path, "tracks")]
    assert velocities == [(None, None)] + [(1.7, -0.5)] * 10


def test_a_file_in_place_of_the_folder_is_refused(tmp_path: Path) -> None:
    (file := tmp_path / "run.csv").write_text("mine")
    done = CliRunner().invoke(app, ["review", "--csv", str(file)])
    assert (done.exit_code, file.read_text()) == (2, "mine")
    assert "name a folder" in " ".join(done.stderr.split())
