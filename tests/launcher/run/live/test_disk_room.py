"""A disk that is full, or nearly: said before a run, and while it lasts."""

from __future__ import annotations

import shutil
from io import StringIO
from pathlib import Path
from types import SimpleNamespace

import pytest
from rich.console import Console

from agents.core.records import Mishap
from agents.mission import Mission
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.storage.recordings import merge, read_records
from launcher.run.live.disk_room import RoomWatch, check_room
from launcher.run.live.journal import Journal
from planning.environment import Environment


class Disk:
    """Stands in for one of a size that the test chooses."""

    free = 0.0

    def usage(self, _folder: Path) -> SimpleNamespace:
        return SimpleNamespace(free=self.free)


@pytest.fixture
def disk(monkeypatch: pytest.MonkeyPatch) -> Disk:
    disk = Disk()
    monkeypatch.setattr(shutil, "disk_usage", disk.usage)
    return disk


def test_a_run_needs_room_for_its_first_minute_and_is_warned_where_the_rest_has_none(
    disk: Disk, tmp_path: Path
) -> None:
    disk.free = 14.4e6  # five peers: 5 MB, and 160 kB a second
    with pytest.raises(ScenarioFault) as refused:
        check_room(tmp_path, 5, 3600.0)
    assert str(refused.value) == (
        f"the disk of {tmp_path} has 14.4 MB left, and the run needs 14.6 MB to start; make room, or change to a "
        "folder on another disk"
    )
    assert check_room(tmp_path, 5, 20.0) == ""
    disk.free = 14.7e6
    assert check_room(tmp_path, 5, None) == ""
    assert check_room(tmp_path, 5, 3600.0).endswith("14.7 MB left on the disk, and the whole run takes about 581.0 MB")


def test_a_disk_that_fills_up_is_said_once_each_time(disk: Disk, tmp_path: Path) -> None:
    said: list[str] = []
    watch = RoomWatch(tmp_path, said.append)
    for free_b in (2e6, 0.9e6, 0.0, 2e6, 0.5e6, 6e6, 0.5e6):
        disk.free = free_b
        watch.look()
    assert [text.partition(":")[0] for text in said] == [
        f"only 0.9 MB left on the disk of {tmp_path}",
        f"only 0.5 MB left on the disk of {tmp_path}",
    ]


def test_a_folder_that_cannot_be_written_is_one_sentence_and_nothing_is_left_of_it(
    mission: Mission, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    scenario = tmp_path / "scenario.toml"
    scenario.write_text('map = "square.json"')
    square = Environment([(0, 0), (4, 0), (4, 4), (0, 4)])
    RunFolder.create("first", "team").write(scenario, mission, square)

    def fail(_environment: Environment, _file: Path) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(Environment, "save", fail)
    second = RunFolder.create("second", "team")
    with pytest.raises(ScenarioFault) as refused:
        second.write(scenario, mission, square)
    assert str(refused.value).startswith("runs/second cannot be written (No space left on device); free disk space")
    assert sorted(path.name for path in Path("runs").iterdir()) == ["first", "latest"]
    assert RunFolder.find(None).read_mission() == mission, "the latest is the first"


def test_what_befell_the_team_is_said_at_once_and_recorded_when_there_is_room(mission: Mission, tmp_path: Path) -> None:
    paper = StringIO()
    (tmp_path / "file").touch()  # so no recording can be created
    journal = Journal(mission, tmp_path / "file", Console(file=paper, width=200), lambda: 0.0)
    journal.revived("robot1")
    (tmp_path / "file").unlink()
    journal.close()
    said = paper.getvalue().splitlines()
    assert said[0].endswith("s  Fault      robot1 was restarted")
    assert [type(record) for _, _, record in read_records(merge(tmp_path / "file"))] == [Mishap]
