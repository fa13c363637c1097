"""A live run that commit 8d885418 stored opens whole: mission, journal, figures, report and replay.

Two robots follow a ranged person into the next room, and their leader is killed on the way.
"""

from __future__ import annotations

import json
from pathlib import Path

import msgspec
import pytest
from rerun.chunk import RrdReader
from typer.testing import CliRunner

from launcher.cli import app
from launcher.console.recorded_film import RecordedFilm
from launcher.review import read_records
from launcher.scenario_file.run_folder import RunFolder
from tests.promises.stored_json import without_news

RUN = RunFolder(Path(__file__).with_name("8d885418") / "run")


def test_the_mission_is_read_with_all_its_values() -> None:
    stored = json.loads(RUN.mission_file.read_bytes())
    assert without_news(json.loads(msgspec.json.encode(RUN.read_mission())), stored) == stored


def test_every_record_is_read_with_all_its_values() -> None:
    reader, stored = RrdReader(RUN.recording), []
    for store in reader.recordings():
        for chunk in reader.stream(store=store).filter(content="/journal/**", components="TextDocument:text"):
            batch, peer = chunk.to_record_batch(), chunk.entity_path.rpartition("/")[2]
            times_ns = batch.column("run_time").cast("int64").to_pylist()
            for time_ns, texts in zip(times_ns, batch.column("TextDocument:text").to_pylist(), strict=True):
                stored += [[time_ns * 1e-9, peer, json.loads(text)] for text in texts]
    stored.sort(key=lambda entry: entry[:2])
    assert {"track", "decision", "ordered", "advance", "office", "estimate"} <= {one["record"] for *_, one in stored}
    assert without_news(json.loads(msgspec.json.encode(read_records(RUN.recording))), stored) == stored


def _rounded(text: str | bytes) -> dict:
    """The last digits of a sum depend on the processor."""
    return json.loads(text, parse_float=lambda number: round(float(number), 6))


def test_a_review_finds_the_stored_figures_and_writes_the_report(tmp_path: Path) -> None:
    done = CliRunner().invoke(app, ["review", str(RUN.path), "--json", "--report", str(tmp_path / "report.html")])
    assert done.exit_code == 0, done.output
    stored = _rounded(RUN.metrics_file.read_bytes()) | {"run": str(RUN.path), "recording": str(RUN.recording)}
    assert without_news(_rounded(done.stdout), stored) == stored
    assert stored["takeovers"][0]["what"] in (tmp_path / "report.html").read_text(encoding="utf-8")


def test_the_console_replays_it_to_the_end() -> None:
    film = RecordedFilm(RUN)
    assert film.duration_s == pytest.approx(json.loads(RUN.metrics_file.read_bytes())["duration_s"], abs=0.5)
    assert len(film.reel.moments) >= 5 * film.duration_s
