"""``review --csv`` writes the tables that earlier commits wrote of their runs. It may add columns."""

from __future__ import annotations

from pathlib import Path

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.scenario_file.run_folder import RunFolder
from tests.promises.commits import RUNS
from tests.promises.csv_files import read_table
from tests.promises.stored_json import without_news


@pytest.mark.parametrize("name", ["e8502518", "e8502518-rover", "389ad7c7", "a9964226", "fb9d16f0"])
def test_each_table_has_its_stored_rows_columns_and_values(name: str, tmp_path: Path) -> None:
    done = CliRunner().invoke(app, ["review", str(RUNS[name]), "--csv", str(tmp_path)])
    assert done.exit_code == 0, done.output

    for table in ("contact.csv", "estimates.csv", "tracks.csv"):
        stored = read_table(RUNS[name] / "tables" / table)
        assert stored
        if (name, table) == ("e8502518", "contact.csv"):
            # The base station was killed at 8 s. That commit took it for down since its last written record.
            next(row for row in stored if row["time_s"] == "7.95")["true_contact"] = "1"
        if table == "tracks.csv":
            # Those commits wrote a simulated body's commanded velocity in place of its true one.
            real = RunFolder(RUNS[name]).read_mission().drivers
            for row in (row for row in stored if row["peer"] not in real):
                del row["velocity_x_m_s"], row["velocity_y_m_s"]
        assert without_news(read_table(tmp_path / table), stored) == stored
