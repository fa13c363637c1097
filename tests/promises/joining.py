"""Runs the command of a stored host's service, until that host would start its processes."""

from __future__ import annotations

import re
import shlex
import time
from pathlib import Path
from string import Template

import pytest
from typer.testing import CliRunner

from agents.peer.composition import Casting
from launcher.cli import app


class Ready(BaseException):
    """Ends ``join`` when it has checked and loaded the folder, before it starts a process or opens a port."""


def join_as_service(home: Path, then_s: float, monkeypatch: pytest.MonkeyPatch) -> Casting | None:
    """What the host has loaded for its peers at this time since 1970; None on a router."""

    def stop(casting: Casting | None) -> None:
        raise Ready(casting)

    monkeypatch.setattr("launcher.run.live.join.ForkServer", stop)
    monkeypatch.setattr("launcher.run.live.join.CleanServer", lambda team, _: stop(team and team.cast()))
    monkeypatch.setattr("launcher.run.hosts.host_kernels.other_folders", [])
    monkeypatch.setattr(time, "time", lambda: then_s)
    unit = (home / "services" / "sightline.service").read_text(encoding="utf-8")
    words = shlex.split(re.search(r"ExecStart=/usr/bin/env \$\{SIGHTLINE\} (.*)", unit)[1])
    with pytest.raises(Ready) as ready:
        done = CliRunner().invoke(app, [Template(word).substitute(SIGHTLINE_FOLDER=home) for word in words])
        pytest.fail(done.output or repr(done.exception))
    return ready.value.args[0]
