"""Runs the command line in this process."""

from __future__ import annotations

from typer.testing import CliRunner, Result

from launcher.cli import app


def sightline(*arguments: str) -> Result:
    return CliRunner().invoke(app, list(arguments))


def refusal(*arguments: str) -> str:
    """The one sentence with which a command refuses."""
    result = sightline(*arguments)
    assert result.exit_code == 2, (result.output, result.exception)
    assert result.stderr.startswith("sightline: ")
    assert result.stderr.count("\n") == 1
    return result.stderr.strip()
