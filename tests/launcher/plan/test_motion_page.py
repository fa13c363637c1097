"""The manual's command that plans a motion certifies it, and draws both pictures."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from tests.places import ROOT

PAGE = (ROOT / "docs" / "reference" / "planning.md").read_text(encoding="utf-8")


def test_the_command_of_the_page_answers_as_it_says(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (command,) = re.findall(r"^    sightline (plan .* --diagram .*)$", PAGE, re.MULTILINE)
    result = CliRunner().invoke(app, command.split())
    assert result.exit_code == 0, result.output
    assert {file.name for file in tmp_path.iterdir()} == {"plan.png", "pair.png"}
    assert "certified" in result.stdout
    assert "waiting for robot 4" in result.stdout
