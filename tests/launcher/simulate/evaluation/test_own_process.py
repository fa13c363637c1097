"""In the fast world, missions with a user's policy share a process, and neither its failures nor its state."""

import shutil
import sys
from pathlib import Path

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.simulate.evaluation.outcomes import OutcomeFile
from tests.launcher.simulate.fast_world.scenes import write_scene

FLAKY = '''
import os
import time

from agents.policies import Abilities, Posts
from left_over import PLANNED


class Flaky:
    """Fails with the seed 1. It also fails if it finds what another mission has left."""

    abilities = Abilities(patience_s=2.0)

    def __init__(self, site, how, at_s):
        assert not PLANNED and not hasattr(site, "mark")
        site.mark = True
        self.fail = {"die": lambda: os._exit(3), "hang": lambda: time.sleep(1000), "raise": lambda: 1 / 0}[how]
        self.at_s = at_s if site.seed == 1 else 1000.0

    def plan(self, situation):
        if situation.time_s >= self.at_s:
            self.fail()
        PLANNED.append(situation.time_s)
        return Posts({}, dict.fromkeys(situation.robots, (8.0, 2.0)))
'''

FAILURES = {
    "how=die#at_s=5": "5.00 s: the policy fails_once:Flaky was running when its process ended with status 3",
    "how=die#at_s=0": "0.00 s: the policy fails_once:Flaky was running when its process ended with status 3",
    "how=hang#at_s=5": "has not returned within 2 s",
    "how=raise#at_s=0": "raised ZeroDivisionError",
}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [*sys.path])
    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0})
    write_scene(tmp_path)


@pytest.mark.long
def test_a_policy_fails_only_its_own_mission_and_finds_nothing_of_an_earlier_one():
    Path("fails_once.py").write_text(FLAKY)
    Path("left_over.py").write_text("PLANNED = []")

    policies = ",".join(f"fails_once:Flaky#{options}" for options in FAILURES)
    done = CliRunner().invoke(
        app, ["evaluate", "corner.toml", "--world", "fast", "--policies", policies, "--seeds", "3"]
    )
    del sys.modules["fails_once"], sys.modules["left_over"]
    assert done.exit_code == 1 and "4 missions failed" in done.output, done.output

    stored = OutcomeFile(Path("runs/evaluation/missions.jsonl")).read_all()
    assert [(one.seed, len(one.failures)) for one in stored] == [(0, 0), (1, 1), (2, 0)] * 4
    for one, text in zip(stored[1::3], FAILURES.values(), strict=True):
        assert text in one.failures[0]
        assert (one.driven_m > 0.0) == (one.policy_options["at_s"] > 0), "the robots keep their last goals"


LOGS = """
import os

from agents.policies import Posts

log = open(f"{__name__}.log", "a")


class Logs:
    def __init__(self, site):
        print(os.getpid(), file=log)

    def plan(self, situation):
        return Posts({})
"""

FIRST_LINES = {
    "plain": "",
    "once_only": "import socket; assert not hasattr(socket, 'is_set_up'); socket.is_set_up = True",
    "compiled": "import ctypes; ctypes.CDLL('./own_library.so')",
}


@pytest.mark.long
def test_missions_share_a_process_only_if_their_module_can_begin_anew_and_its_files_are_written():
    shutil.copy(sys.modules["msgspec._core"].__file__, "own_library.so")
    for name, line in FIRST_LINES.items():
        Path(f"{name}.py").write_text(line + LOGS)

    policies = ",".join(f"{name}:Logs" for name in FIRST_LINES)
    words = ["evaluate", "corner.toml", "--world", "fast", "--policies", policies, "--seeds", "2"]
    done = CliRunner().invoke(app, words)
    del sys.modules["socket"].is_set_up
    for name in FIRST_LINES:
        sys.modules.pop(name).log.close()
    assert done.exit_code == 0, done.output

    processes = {name: Path(f"{name}.log").read_text().split() for name in FIRST_LINES}
    assert [(len(own), len({*own})) for own in processes.values()] == [(2, 1), (2, 2), (2, 2)]
