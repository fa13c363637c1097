"""The evaluation that commit 389ad7c7 stored opens whole: its missions, and the ranges that its replays need.

``sightline evaluate scenario.toml --estimators range_ekf:RangeEkf,ellipsoid,track --replay --seeds 2`` wrote it, with
the scenario of that commit's live run.
"""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import msgspec
import pytest
from typer.testing import CliRunner

from agents.core.plug_ins import EstimatorChoice
from launcher.cli import app
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.locating.floor_rooms import FloorRooms
from launcher.simulate.evaluation.figures import LOCATING
from launcher.simulate.evaluation.outcomes import Outcome, OutcomeFile
from launcher.simulate.evaluation.range_tap import describe_sites
from launcher.simulate.evaluation.replay import Replay
from tests.promises.commits import FOLDERS, RUNS
from tests.promises.csv_files import read_table
from tests.promises.stored_json import without_news

STORED = FOLDERS["389ad7c7"] / "evaluation"
SCENARIO = RUNS["389ad7c7"] / "scenario.toml"


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    return shutil.copytree(STORED, tmp_path / "evaluation")


@pytest.fixture
def outcomes(folder: Path) -> list[Outcome]:
    return [*OutcomeFile(folder / "missions.jsonl").read().values()]


def test_every_mission_is_read_with_all_its_values_and_ranges(outcomes: list[Outcome]) -> None:
    stored = [json.loads(line) for line in (STORED / "missions.jsonl").read_bytes().splitlines()]
    assert [bool(walk["arrivals"] and walk["moments"]) for one in stored for walk in one["ranged"]] == [True, True]
    assert without_news(json.loads(msgspec.json.encode(outcomes)), stored) == stored


@pytest.mark.parametrize("estimator", ["range_ekf:RangeEkf", "ellipsoid"])
def test_a_replay_of_the_stored_ranges_finds_the_stored_errors(estimator: str, outcomes: list[Outcome]) -> None:
    ready = prepare(SCENARIO, lambda _: None)
    choice = EstimatorChoice(estimator=estimator, folder=str(SCENARIO.parent))
    rows = {int(row["seed"]): row for row in read_table(STORED / "replays.csv") if row["estimator"] == estimator}

    for outcome in outcomes:
        replayed = Replay(outcome, choice, describe_sites(ready), FloorRooms(ready.environment)).run()
        assert replayed.failures == ()
        for figure in LOCATING:
            if figure.column.startswith("error"):
                assert figure.read(replayed) == pytest.approx(float(rows[outcome.seed][figure.column]), rel=1e-4)


@pytest.mark.long
def test_an_evaluation_in_the_stored_folder_keeps_its_missions_and_columns(folder: Path) -> None:
    options = ["--estimators", "range_ekf:RangeEkf,ellipsoid,track", "--replay", "--seeds", "2"]
    done = CliRunner().invoke(app, ["evaluate", str(SCENARIO), *options, "--output", str(folder)])
    assert done.exit_code == 0, done.output

    assert (folder / "missions.jsonl").read_bytes().startswith((STORED / "missions.jsonl").read_bytes())
    assert "Reused  0 of 2 missions" in done.output, "their share in the right room has another meaning"
    assert [row["missions"] for row in read_table(folder / "cells.csv")] == ["2"]
    for table in ("cells.csv", "comparison.csv", "missions.csv", "replays.csv"):
        columns = [*read_table(STORED / table)[0]]
        assert [*read_table(folder / table)[0]][: len(columns)] == columns
