"""Folders of runs: they can be moved, and take in what other hosts have recorded."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.mission import read_mission, write_mission
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from tests.missions import make_mission

MISSION = make_mission((1, 1), (2, 1), [(3, 1)], epoch_unix_s=5.0)


def folder(path: Path, epoch_unix_s: float, **files: str) -> RunFolder:
    for name, content in files.items():
        (path / "recordings").mkdir(parents=True, exist_ok=True)
        (path / "recordings" / f"{name}.0.rrd").write_text(content)
    write_mission(path / "mission.json", structs.replace(MISSION, epoch_unix_s=epoch_unix_s))
    return RunFolder(path)


def test_a_run_takes_in_the_recordings_of_its_other_hosts_once(tmp_path: Path) -> None:
    run = folder(tmp_path / "trial", 5.0, base="here")
    other = folder(tmp_path / "trial-robot1", 5.0, robot1="there", base="not this")
    assert run.take_in(other) == 1
    assert run.take_in(other) == 0
    said = {file.name: file.read_text() for file in (run.path / "recordings").iterdir()}
    assert said == {"base.0.rrd": "here", "robot1.0.rrd": "there"}
    with pytest.raises(ScenarioFault, match="belongs to a different run"):
        run.take_in(folder(tmp_path / "yesterday", 4.0, robot1="there"))


def test_a_mission_and_its_drivers_can_be_moved_together(tmp_path: Path) -> None:
    choice = DriverChoice(driver="rover:Rover", folder=str(tmp_path / "here"))
    (tmp_path / "here" / "runs").mkdir(parents=True)
    file = tmp_path / "here" / "runs" / "mission.json"
    write_mission(file, structs.replace(MISSION, drivers={"robot1": choice}))
    assert str(tmp_path) not in file.read_text()
    assert read_mission(file).drivers["robot1"] == choice
    shutil.move(tmp_path / "here", tmp_path / "there")
    moved = read_mission(tmp_path / "there" / "runs" / "mission.json")
    assert moved.drivers["robot1"].folder == str(tmp_path / "there")


def test_a_folder_owns_only_the_merged_recording_of_its_run(tmp_path: Path) -> None:
    folder = RunFolder(tmp_path)
    assert not folder.owns(tmp_path / "run.rrd")
    folder.mission_file.touch()
    assert folder.owns(tmp_path / "run.rrd")
    assert not folder.owns(tmp_path / "simulated.rrd")
