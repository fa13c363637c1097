"""`review FILE.rrd --console` plays what `simulate --record` has written."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from typer.testing import CliRunner

from agents.reporting.recording.recorder import RerunRecorder
from launcher.cli import app
from launcher.watch.console import showing
from launcher.watch.console.frames import (
    CallsFrame,
    ConsoleFrame,
    ContactFrame,
    MapFrame,
    MissionFrame,
    PastFrame,
    Play,
)
from launcher.watch.console.source import Source
from tests.launcher.watch.console.conftest import ROOM

SCENARIO = """
map = "room.json"
[base]
position = [1.0, 1.0]
[agent]
start = [3.0, 2.0]
announces = false
says = [{ at_s = 2.2, text = "Help", mayday = true }]
[robots]
starts = [[2.0, 1.0]]
"""


def test_the_file_of_a_simulation_plays_without_its_scenario(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    scenario = tmp_path / "room.toml"
    recording = str(tmp_path / "room.rrd")
    frames = list[ConsoleFrame]()
    ROOM.save(tmp_path / "room.json")
    scenario.write_text(SCENARIO)
    simulated = CliRunner().invoke(app, ["simulate", str(scenario), "--duration", "3", "--record", recording, "--json"])
    (call,) = json.loads(simulated.stdout)["missions"][0]["maydays"]
    for file in (scenario, tmp_path / "room.json"):
        file.unlink()

    def show(source: Source, **_: object) -> None:
        source.play(Play(at_s=3.0))
        frames.extend((*source.look(), *source.greeting()))

    monkeypatch.setattr(showing, "show", show)
    result = CliRunner().invoke(app, ["review", recording, "--console", "--no-open"])
    assert result.exit_code == 0, result.output
    last = {type(frame): frame for frame in frames}
    assert [entry["name"] for entry in last[MissionFrame].mission["roster"]] == ["base", "agent", "robot1"]
    assert set(last[MapFrame].map.outer) == {(0, 0), (6, 0), (6, 4), (0, 4)}
    assert last[ContactFrame].team.holds and last[PastFrame].frames[-1].time_s == pytest.approx(3.0, abs=0.15)
    assert [*last[CallsFrame].where.values()] == [call["where"]] and "Within" in call["where"]


@pytest.mark.long
def test_a_replay_has_the_break_of_the_verdict(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    scenario = tmp_path / "walk.toml"
    recording = str(tmp_path / "room.rrd")
    report = tmp_path / "room.html"
    frames = list[ConsoleFrame]()
    ROOM.save(tmp_path / "room.json")
    kill = '[[faults]]\nkind = "kill"\nat_s = 2.0\nfor_s = 2.0\nwho = "base"\n'
    scenario.write_text(f'name = "team"{SCENARIO}[radio]\nmodel = "sight"\n{kill}')
    words = ["simulate", str(scenario), "--duration", "8", "--record", recording, "--report", str(report)]
    verdict = CliRunner().invoke(app, words).stdout
    assert "<h1>walk</h1>" in report.read_text(encoding="utf-8"), "a report has the name of its scenario"

    monkeypatch.setattr(showing, "show", lambda source, **_: frames.extend(source.greeting()))
    CliRunner().invoke(app, ["review", recording, "--console", "--no-open"])
    (broken,) = {one.reviewed for one in frames if isinstance(one, ContactFrame)} - {""}
    assert broken.startswith("Break 1 at 2.0 s, for ")
    assert broken.removeprefix("Break 1 at ").removesuffix(".") in " ".join(verdict.split())


@pytest.mark.parametrize("is_damaged", [False, True])
def test_a_file_without_a_setting_is_refused_with_a_remedy(tmp_path: Path, is_damaged: bool) -> None:
    file = tmp_path / "other.rrd"
    RerunRecorder(file, team="team", recording_id="other", peer="base").close()
    if is_damaged:
        file.write_text("no recording")
    result = CliRunner().invoke(app, ["review", str(file), "--console", "--no-open"])
    assert result.exit_code == 2 and "other.rrd" in result.output and "again" in result.output
