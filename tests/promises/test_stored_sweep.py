"""The evaluations of the fast world that commit a9964226 stored open whole, with their options and tracks.

``sightline evaluate scenario.toml --world fast --seeds 2 --tracks`` wrote them, with the scenario of that commit's live
run and the further words in :data:`WORDS`.
"""

from __future__ import annotations

import json
import shutil

import msgspec
import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.simulate.evaluation.outcomes import OutcomeFile
from tests.promises.commits import RUNS, SAMPLES_0_10
from tests.promises.csv_files import read_table
from tests.promises.stored_json import without_news

WORDS = {
    "evaluation": ["--policies", "shadow:Shadow,shadow:Shadow#moves=false,still"],
    "sweep": ["--policies", "shadow:Shadow,still", "--sweep", "behind_m=1.5,6"],
}


@pytest.mark.parametrize("name", WORDS)
def test_every_mission_is_read_with_all_its_values_and_tracks(name, tmp_path):
    file = shutil.copy(SAMPLES_0_10 / name / "missions.jsonl", tmp_path / "missions.jsonl")
    stored = [json.loads(line) for line in file.read_bytes().splitlines()]
    assert [len(one["tracks"]) for one in stored] == [4] * 6

    outcomes = [*OutcomeFile(file).read().values()]
    assert without_news(json.loads(msgspec.json.encode(outcomes)), stored) == stored


@pytest.mark.long
@pytest.mark.parametrize("name", WORDS)
def test_an_evaluation_in_the_stored_folder_keeps_its_missions_and_columns(name, tmp_path):
    stored = SAMPLES_0_10 / name
    folder = shutil.copytree(stored, tmp_path / name)
    scenario = RUNS["a9964226"] / "scenario.toml"
    options = ["--world", "fast", "--seeds", "2", "--tracks", *WORDS[name], "--output", str(folder)]
    done = CliRunner().invoke(app, ["evaluate", str(scenario), *options])
    assert done.exit_code == 0, done.output

    kept = {line for file in folder.rglob("*.jsonl") for line in file.read_bytes().splitlines()}
    assert kept >= {*(stored / "missions.jsonl").read_bytes().splitlines()}
    for table in stored.glob("*.csv"):
        columns = [*read_table(table)[0]]
        assert [*read_table(folder / table.name)[0]][: len(columns)] == columns
