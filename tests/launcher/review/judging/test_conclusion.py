"""A run is measured alike whatever became of its launcher and its folder, and a review only adds what it lacks."""

from __future__ import annotations

import csv
import json
import shutil
import tempfile
from pathlib import Path
from typing import Any

import msgspec
import pytest
from rerun.chunk import RrdReader
from typer.testing import CliRunner

from agents.core.records import Connectivity
from agents.mission import Mission
from agents.reporting.recording.recorder import RerunRecorder
from launcher.cli import app
from launcher.commands.ending import conclude_with_report
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review.judging.conclusion import conclude_run, file_to_view, review_run
from launcher.review.judging.storage.recordings import merge, read_records
from tests.agents.reporting.recording import synthetic_mission as synthetic


@pytest.fixture
def silent() -> Mission:
    """The synthetic mission, with an agent that announces nothing: only the review knows who saw it."""
    return msgspec.structs.replace(synthetic.mission(), announces=False)


def leave_run(folder: Path, mission: Mission, stranger: str = "") -> RunFolder:
    """Make the folder as it is while a run lasts, and after its launcher was killed.

    The peer ``stranger`` records under an id of its own.
    """
    folder.mkdir()
    (folder / "mission.json").write_bytes(msgspec.json.encode(mission))
    synthetic.environment().save(folder / "map.json")
    for name, _, _ in synthetic.ROSTER:
        file = folder / "recordings" / f"{name}.0.rrd"
        recording_id = mission.recording_id
        recorder = RerunRecorder(
            file, team=mission.team, recording_id="another" if name == stranger else recording_id, peer=name
        )
        for time_s, track in synthetic.tracks(name):
            recorder.record(time_s, name, track)
        recorder.close()
    return RunFolder(folder)


def contents(folder: Path) -> dict[str, tuple[int, bytes]]:
    """All files below a folder: when each was written, and what is in it."""
    return {
        str(file.relative_to(folder)): (file.stat().st_mtime_ns, file.read_bytes())
        for file in folder.rglob("*")
        if file.is_file()
    }


def review(folder: Path) -> dict[str, Any]:
    done = CliRunner().invoke(app, ["review", str(folder), "--json"])
    assert done.exit_code == 0, done.output
    figures: dict[str, Any] = json.loads(done.stdout)
    return figures


@pytest.mark.long
@pytest.mark.parametrize("has_ended", [False, True])
def test_a_review_changes_nothing_and_knows_all(tmp_path: Path, silent: Mission, has_ended: bool) -> None:
    run = leave_run(tmp_path / "run", silent)
    with run.lock() as launchers_lock:
        if has_ended:
            conclude_with_report(run)
            launchers_lock.close()
        renamed = run.path.rename(tmp_path / "renamed")
        before = contents(renamed)
        first = review(renamed)
        second = review(renamed)
    assert contents(renamed) == before
    assert first == second
    assert Path(first["recording"]).exists()
    assert first["distance_m"]["robot_1"] > 1.0
    assert first["whole_run"] == msgspec.to_builtins(conclude_run(RunFolder(renamed)).metrics.whole_run)


@pytest.mark.long
def test_a_review_completes_a_run_that_was_cut_off(tmp_path: Path, silent: Mission) -> None:
    run = leave_run(tmp_path / "run", silent)
    figures = review(run.path)
    assert figures["recording"] == str(run.recording)
    assert json.loads(run.metrics_file.read_text())["whole_run"] == figures["whole_run"]

    run.report.unlink()
    before = contents(run.path)
    review(run.path)
    after = contents(run.path)
    assert after.pop("report.html") and after == before


@pytest.mark.long
def test_a_run_that_has_lost_records_says_so_everywhere_and_fails(tmp_path: Path, silent: Mission) -> None:
    run = leave_run(tmp_path / "run", silent)
    (run.path / "recordings" / "robot_1.0.4000-7000.lost").touch()
    told = CliRunner().invoke(app, ["review", str(run.path), "--csv", str(tmp_path)])
    assert told.exit_code == 1
    assert "UNRECORDED nothing is known from 4.0 to 7.0 s" in told.stdout
    assert "nothing is known from 4.0 to 7.0" in run.report.read_text()
    with (tmp_path / "contact.csv").open() as table:
        unknown_s = [float(row["time_s"]) for row in csv.DictReader(table) if not row["true_contact"]]
    assert (unknown_s[0], unknown_s[-1]) == (4.05, 7.45)

    shutil.rmtree(run.path / "recordings")
    figures = json.loads(CliRunner().invoke(app, ["review", str(run.path), "--json"]).stdout)
    assert figures["unrecorded"] == [{"from_s": 4.0, "until_s": 7.0, "peers": ["robot_1"]}]


def test_verdicts_of_the_referee_join_the_recording_of_the_peers(tmp_path: Path, silent: Mission) -> None:
    run = leave_run(tmp_path / "run", silent)
    renamed = RunFolder(run.path.rename(tmp_path / "renamed"))
    conclude_run(renamed)
    assert len(RrdReader(renamed.recording).recordings()) == 1
    assert any(isinstance(record, Connectivity) for _, _, record in read_records(renamed.recording))


def test_a_killed_run_is_shown_with_its_account_and_its_folder_stays_as_it_is(
    tmp_path: Path, silent: Mission, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    run = leave_run(tmp_path / "run", silent)
    before = contents(run.path)
    shown = RrdReader(file_to_view(run, review_run(run)))
    assert contents(run.path) == before
    assert [one.recording_id for one in shown.recordings()] == [silent.recording_id]
    assert {"/events/contact", "/verdict", "/journal/base"} <= {chunk.entity_path for chunk in shown.stream()}


def test_a_file_with_several_recordings_is_read_whole(tmp_path: Path, silent: Mission) -> None:
    """Runs were left so that were reviewed under another name, or had a peer on another machine."""
    whole = review_run(leave_run(tmp_path / "run", silent)).metrics
    run = leave_run(tmp_path / "other", silent, stranger="agent")
    merge(run.path)
    assert len(RrdReader(run.recording).recordings()) == 2
    assert review_run(run).metrics == whole


def test_the_latest_run_was_renamed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "runs").mkdir()
    (tmp_path / "runs" / "latest").symlink_to("gone")
    done = CliRunner().invoke(app, ["review"])
    assert done.exit_code != 0
    assert "removed or renamed" in done.output
