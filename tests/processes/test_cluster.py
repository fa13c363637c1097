"""``--cluster`` with a real Dask scheduler and real workers, each in a folder that has none of the user's files."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
from contextlib import ExitStack, suppress

import psutil
import pytest

from agents.core.scenario_modules import OUR_PACKAGES
from tests.figures.live_runs import SIGHTLINE
from tests.figures.trees import environment_of
from tests.places import ROOT
from tests.processes.live_run import ROOMS, wait_for

pytest.importorskip("distributed")
pytestmark = [pytest.mark.processes, pytest.mark.long, pytest.mark.timeout(900)]

HERE = "--host", "127.0.0.1", "--no-dashboard", "--dashboard-address", "127.0.0.1:0"

SCENARIO = """
map = "rooms.json"
base = { position = [1.0, 1.0] }
agent = { start = [3, 3], behaviour = "tour", speed_m_s = 1.5 }
robots = { count = 1, speed_m_s = 2.0 }
"""

POLICY = "from agents.policies.convoy import Convoy\n\n\nclass Mine(Convoy):\n    pass\n"


class Dask:
    def __init__(self, folder, stack):
        self._folder = folder
        self._stack = stack
        self.scheduler, self.address = self._start("scheduler", *HERE, "--port", "0", says=r"Scheduler at: +(\S+)\n")

    def add_worker(self, tree=ROOT):
        words = "worker", self.address, *HERE, "--nthreads", "1", "--no-nanny", "--local-directory", "."
        return self._start(*words, says="(Registered to)", tree=tree)[0]

    def _start(self, *words, says, tree=ROOT):
        (folder := self._folder / str(len([*self._folder.iterdir()]))).mkdir()
        with (folder / "log").open("w") as log:
            process = subprocess.Popen(
                [sys.executable, "-m", "dask", *words],
                cwd=folder,
                env=environment_of(tree),
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        self._stack.callback(end, process)
        wait_for(lambda: re.search(says, (folder / "log").read_text()), f"dask {words[0]}", 120.0)
        return process, re.search(says, (folder / "log").read_text())[1]


def end(process):
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


@pytest.fixture
def dask(tmp_path_factory):
    with ExitStack() as stack:
        yield Dask(tmp_path_factory.mktemp("dask"), stack)


@pytest.fixture
def start(tmp_path):
    (tmp_path / "rooms.json").write_text(ROOMS)
    (tmp_path / "mine.py").write_text(POLICY)
    (tmp_path / "plain.toml").write_text(SCENARIO)
    (tmp_path / "own.toml").write_text(SCENARIO + 'planning = { policy = "mine:Mine" }\n')
    with ExitStack() as stack:

        def start_command(*words):
            process = subprocess.Popen(
                [*SIGHTLINE, *words],
                cwd=tmp_path,
                env=environment_of(ROOT),
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                text=True,
                start_new_session=True,
                preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # a shell's background job ignores it
            )
            stack.enter_context(process)
            stack.callback(end, process)
            return process

        yield start_command


def printed(process):
    out, err = process.communicate()
    assert process.returncode == 0, err
    return out


def runners_of(worker):
    with suppress(psutil.Error):
        return [one for one in psutil.Process(worker.pid).children() if "workers.runner" in " ".join(one.cmdline())]
    return []


def test_all_three_commands_give_the_local_figures_although_a_worker_is_killed(dask, start, tmp_path):
    doomed = dask.add_worker()
    other = dask.add_worker()
    words = ("simulate", "own.toml", "--seeds", "3", "--duration", "6", "--json")
    cluster = ("--cluster", dask.address)
    far = start(*words, *cluster)
    wait_for(lambda: runners_of(doomed) or far.poll() is not None, "a mission on the worker", 300.0)
    end(doomed)
    wait_for(lambda: runners_of(other), "a mission on the other worker", 300.0)
    runners_of(other)[0].kill()
    figures = [json.loads(printed(one))["missions"] for one in (far, start(*words))]
    for mission in (*figures[0], *figures[1]):
        del mission["planning"]  # measured by the wall clock
    assert figures[0] == figures[1]

    words = "evaluate", "plain.toml", "--policies", "mine:Mine", "--robots", "1", "--seeds", "1", "--duration", "10"
    printed(start(*words, "--output", "far", *cluster))
    printed(start(*words, "--output", "near"))
    far, near = (json.loads((tmp_path / name / "missions.jsonl").read_text()) for name in ("far", "near"))
    del far["series"], near["series"]  # named by the wall clock
    assert far == near

    words = "size", "plain.toml", "--teams", "1x1", "--json"
    far_tours, near_tours = (json.loads(printed(start(*words, *more)))["tours"] for more in (cluster, ()))
    assert far_tours == near_tours != []


@pytest.mark.further
def test_ctrl_c_frees_the_workers_and_a_lost_scheduler_or_another_version_gets_a_sentence(dask, start, tmp_path):
    words = "simulate", "plain.toml", "--duration", "80000", "--cluster", dask.address

    def refusal():
        refused = start(*words)
        _, err = refused.communicate()
        assert (refused.returncode, err.count("\n")) == (2, 1), err
        return err

    assert "has no worker; start one" in refusal()
    worker = dask.add_worker()
    endless = start(*words)
    wait_for(lambda: runners_of(worker), "a mission on the worker", 300.0)
    os.killpg(endless.pid, signal.SIGINT)
    _, err = endless.communicate()
    assert endless.returncode == 130 and "Traceback" not in err
    wait_for(lambda: not runners_of(worker), "the end of the mission")

    for package in OUR_PACKAGES:
        shutil.copytree(ROOT / package, tmp_path / "other" / package)
    (tmp_path / "other/agents/more.py").write_text("MORE = 1\n")
    endless = start(*words)
    wait_for(lambda: runners_of(worker), "a mission on the worker", 300.0)
    dask.add_worker(tmp_path / "other")
    assert "has another version of Sightline" in refusal()

    end(dask.scheduler)
    _, err = endless.communicate()
    assert endless.returncode == 2 and "does not answer any more" in err and "Traceback" not in err
