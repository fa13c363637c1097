"""What users' own code logs is in the recording, at the right time."""

from __future__ import annotations

import runpy
import sys
import time
from pathlib import Path

import pytest
import rerun as rr
from msgspec import structs
from rerun.chunk import RrdReader

from agents.core.records import Echoes, LogLine, Planned
from agents.hardware.call_thread import CallThread
from agents.mission import write_mission
from agents.peer.scan_thinning import MOST_POINTS
from agents.reporting.recording.recorder import RerunRecorder
from agents.reporting.recording.recorder_layout import OWN_ROOTS
from agents.user_logs import recording_user_logs
from launcher.describe.scenario_file.preparation import prepare
from launcher.review import merge, read_records
from launcher.review.judging.recorded_simulation import record_simulation
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.agents.reporting.recording import synthetic_mission as synthetic
from tests.agents.reporting.recording.recorded_rows import rows
from tests.places import ROOT

POLICY = """\
import rerun as rr
from agents.policies import Posts

class Talkative:
    def __init__(self, site):
        pass

    def plan(self, situation):
        rr.log("mine/robots", rr.Scalars(len(situation.robots)))
        return Posts({})
"""

SCENARIO = """\
map = "hall.json"
[base]
position = [1.0, 1.0]
[agent]
start = [6.0, 3.0]
[robots]
starts = [[3.0, 1.5]]
scanner = true
[planning]
policy = "talkative:Talkative"
"""


def list_times_s(file: Path, entity: str) -> list[tuple[float, float]]:
    """The run time and the wall time of each row."""
    batches = [chunk.to_record_batch() for chunk in RrdReader(file).stream().filter(content=entity)]
    columns = ([one.column(name).cast("int64").to_pylist() for name in ("run_time", "wall_time")] for one in batches)
    return sorted((1e-9 * run_ns, 1e-9 * wall_ns) for both in columns for run_ns, wall_ns in zip(*both, strict=True))


@pytest.fixture(scope="module")
def simulated(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("talkative")
    Environment([(0, 0), (8, 0), (8, 4), (0, 4)]).save(folder / "hall.json")
    (folder / "talkative.py").write_text(POLICY)
    (folder / "hall.toml").write_text(SCENARIO)
    ready = prepare(folder / "hall.toml", lambda _: None)
    record_simulation(
        folder / "hall.rrd",
        ready,
        "hall",
        lambda to: simulate(ready.mission, ready.environment, recorder=to, casting=ready.casting, duration_s=3.0),
    )
    return folder / "hall.rrd"


@pytest.mark.long
def test_a_policy_logs_at_the_time_of_its_plan_and_only_its_logs_are_in_the_users_tab(simulated: Path) -> None:
    logged = rows(simulated, "/mine/robots", "Scalars:scalars")
    began_s = [at_s - one.planning_s for at_s, _, one in read_records(simulated) if isinstance(one, Planned)]
    assert len(began_s) >= 2
    assert logged[: len(began_s)] == [(pytest.approx(at_s, abs=1e-6), [1.0]) for at_s in began_s]
    shown = RrdReader(simulated).stream().filter(components=["Scalars:scalars", "TextLog:text"])
    assert {chunk.entity_path.split("/")[1] for chunk in shown} - {*OWN_ROOTS} == {"mine"}
    assert rr.get_global_data_recording() is None


@pytest.mark.long
def test_a_thinned_scan_is_drawn_twice_a_second_on_the_walls(simulated: Path) -> None:
    scans = rows(simulated, "/world/peers/robot1/scan", "Points2D:positions")
    assert len(scans) == 6 == sum(isinstance(record, Echoes) for *_, record in read_records(simulated))
    for _, points in scans:
        on_walls = [min(abs(x), abs(8.0 - x), abs(y), abs(4.0 - y)) < 0.15 for x, y in points]
        assert 0.4 * MOST_POINTS < sum(on_walls) <= len(points) <= MOST_POINTS


def test_a_driver_logs_from_its_thread_and_a_slowed_run_has_the_true_wall_time(tmp_path: Path) -> None:
    recorder = RerunRecorder(file := tmp_path / "robot.rrd", team="demo", recording_id="run", peer="robot")
    recorder.know(structs.replace(synthetic.mission(), epoch_unix_s=1.8e9, real_time_factor=0.5))
    with recording_user_logs(recorder, lambda: 7.0):
        CallThread("driver").call(rr.log, "motor", rr.Scalars(1.5)).result()
    recorder.record(8.0, "robot", LogLine(level="info", text="hello"))
    recorder.close()
    assert list_times_s(file, "/motor") == [pytest.approx((7.0, 1.8e9 + 14.0), abs=1e-5)]
    for entity in ("/log/robot", "/journal/robot"):  # a single value, and a column
        assert list_times_s(file, entity) == [pytest.approx((8.0, 1.8e9 + 16.0), abs=1e-5)]


def test_a_recording_that_the_user_has_chosen_keeps_their_logs(tmp_path: Path) -> None:
    recorder = RerunRecorder(tmp_path / "robot.rrd", team="demo", recording_id="run", peer="robot")
    own = rr.RecordingStream("own", recording_id="own", make_default=True)
    try:
        with recording_user_logs(recorder, lambda: 7.0):
            assert rr.get_recording_id() == "own"
        assert rr.get_recording_id() == own.get_recording_id()
    finally:
        rr.set_global_data_recording(None)
        recorder.close()


@pytest.mark.long
def test_the_example_adds_to_the_recording_of_a_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    mission = structs.replace(synthetic.mission(), epoch_unix_s=1.8e9 + 0.25, real_time_factor=0.5)
    write_mission(tmp_path / "mission.json", mission)
    file = tmp_path / "recordings" / "base.0.rrd"
    recorder = RerunRecorder(file, team=mission.team, recording_id=mission.recording_id, peer="base")
    recorder.know(mission)
    recorder.record(5.0, "base", LogLine(level="info", text="hello"))
    recorder.close()
    try:
        with monkeypatch.context() as patch:
            patch.setattr(sys, "argv", ["add_to_recording.py", str(tmp_path)])
            patch.setattr(time, "time", lambda: mission.epoch_unix_s + 10.0)
            patch.setattr(time, "sleep", lambda _: (tmp_path / "run.rrd").touch())  # the run ends
            runpy.run_path(str(ROOT / "examples" / "add_to_recording.py"))
    finally:
        rr.disconnect()
        rr.set_global_data_recording(None)
    merged = merge(tmp_path)
    assert len(RrdReader(merged).recordings()) == 1
    assert list_times_s(merged, "/host/load") == [pytest.approx(*list_times_s(merged, "/log/base"), abs=1e-5)]
