"""Neither Sightline nor a program that it starts asks a server. Rerun sends usage data from its second command on."""

from __future__ import annotations

import os
import select
import socket
import subprocess
import sys
from pathlib import Path

import pytest

from tests.processes.live_run import ROOMS, SCENARIO

# One process imports everything, and a fork of it runs each command.
COMMANDS = """
import contextlib, os, subprocess, sys
from pathlib import Path
from agents.peer.runtime import import_all
from launcher.cli import app
from launcher.review.judging.storage import recordings
import launcher.run.live.run, launcher.review.pages.run_page

def view():
    # Without a renderer the viewer ends at once. With one, it has reported its start within this time.
    with recordings._HeadlessViewer(Path("simulated.rrd")) as viewer, contextlib.suppress(subprocess.TimeoutExpired):
        viewer._process.wait(4.0)

def review():
    Path("runs/latest/metrics.json").unlink()  # so that the review merges
    app(["review", "--no-open"])

import_all()
for command in (
    lambda: app(["simulate", "trial.toml", "--duration", "1", "--record", "simulated.rrd"]),
    lambda: app(["run", "trial.toml", "--duration", "1"]),
    review,
    view,
):
    for _ in range(2):
        if not (pid := os.fork()):
            command()
            sys.exit()
        assert os.waitpid(pid, 0)[1] == 0
"""


@pytest.mark.processes
@pytest.mark.long
def test_no_command_asks_a_server(tmp_path: Path) -> None:
    (tmp_path / "rooms.json").write_text(ROOMS)
    (tmp_path / "trial.toml").write_text(SCENARIO)
    (home := tmp_path / "home").mkdir()
    environment = {name: value for name, value in os.environ.items() if not name.lower().endswith(("_proxy", "_home"))}
    environment.pop("CI", None)
    environment |= {"HOME": str(home), "XDG_CACHE_HOME": os.environ.get("XDG_CACHE_HOME", str(Path.home() / ".cache"))}

    with socket.create_server(("127.0.0.1", 0)) as proxy:
        address = f"http://127.0.0.1:{proxy.getsockname()[1]}"
        environment |= dict.fromkeys(("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY"), address)
        command = [sys.executable, "-c", COMMANDS]
        ended = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
        assert select.select([proxy], [], [], 0.0)[0] == [], "somebody has connected to the proxy"

    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert not [*home.rglob("analytics*")], "rerun's settings stay as they are"
