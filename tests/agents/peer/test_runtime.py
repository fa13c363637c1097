"""The process of a peer, as far as it can be tried out without one."""

from __future__ import annotations

from pathlib import Path
from typing import NoReturn

import pytest

from agents.mission import Mission
from agents.peer.composition import Casting
from agents.peer.runtime import open_recorder
from agents.reporting.recording import recorder
from agents.reporting.recording.recorder import NullRecorder
from planning.environment import Environment


def test_a_peer_whose_recording_cannot_be_written_goes_on_without(
    mission: Mission,
    corner: Environment,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    """What rerun says when the disk is full."""

    def full(*_: object, **__: object) -> NoReturn:
        raise RuntimeError("Failed to encode LogMsg: Failed to write: No space left on device (os error 28)")

    monkeypatch.setattr(recorder, "RerunRecorder", full)
    file = tmp_path / "run" / "recordings" / "agent.0.rrd"
    agent = mission.tracked_agent.name
    opened = open_recorder(file, mission, agent, 0, Casting(mission, corner))
    assert isinstance(opened, NullRecorder)
    said = capsys.readouterr().err
    assert (
        f"{agent} continues without a recording, because {file} cannot be written" in said and "No space left" in said
    )
