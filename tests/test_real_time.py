"""Only a live test whose host has stalled gets a second try."""

import os
import re
import signal
import subprocess
import sys
import time

import pytest

from tests.places import ROOT
from tests.stalls import TICK_S, StallWatch, describe_stall, read_usage, starved_s

SESSION = """
import pytest
from tests.real_time import WATCH

def fail(request, stall, times=1):
    if watch := request.node.stash.get(WATCH, None):  # the true host may stall at any time
        watch.finish()
        watch.finish = lambda: stall
    assert getattr(request.node, "execution_count", 1) > times

@pytest.mark.processes
def test_stalled(request): fail(request, "3 s late")

@pytest.mark.processes
def test_broken(request): fail(request, "4 s late", times=2)

@pytest.mark.processes
def test_calm(request): fail(request, "")

def test_not_live(request): fail(request, "5 s late")

@pytest.mark.processes
@pytest.mark.skip
def test_skipped(): ...
"""


@pytest.mark.long
def test_only_a_stall_gives_a_live_test_one_second_try_and_the_summary_names_it(tmp_path):
    (tmp_path / "test_it.py").write_text(SESSION)
    command = [sys.executable, "-m", "pytest", "-p", "tests.real_time", "-n", "1", "-o", "markers=processes"]
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    printed = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False).stdout
    assert re.search(r"3 failed, 1 passed, 1 skipped, .*2 rerun", printed), printed
    assert re.findall(r"^test_it.py::(.*: .*)", printed, re.MULTILINE) == [
        "test_stalled got a second try: 3 s late",
        "test_broken got a second try: 4 s late",
        "test_broken failed: 4 s late",
        "test_calm failed: the host did not stall",
    ]


def test_a_watch_that_was_frozen_reports_a_late_wake_up():
    watch = StallWatch()
    watch.process.send_signal(signal.SIGSTOP)
    os.waitpid(watch.process.pid, os.WUNTRACED)
    time.sleep(0.4)
    watch.process.send_signal(signal.SIGCONT)
    assert float(re.match(r"a wake-up came (\S+) s late", watch.finish())[1]) > 0.3


@pytest.mark.parametrize(
    ("own_s", "other_s", "waited_s", "stall"),
    [
        (1.2, 0.8, 0.5, "other work kept the test from a core for 0.50 s within 1 s"),
        (1.9, 0.1, 3.0, ""),
        (0.5, 1.0, 0.05, ""),
    ],
    ids=["starved by a neighbour", "starved by itself", "a core for each"],
)
def test_waiting_for_a_core_is_a_stall_if_other_work_had_the_core(tmp_path, own_s, other_s, waited_s, stall):
    """Process 10 is the test, 11 is its child, and 20 is a neighbour."""

    def usage_after(seconds):
        (tmp_path / "stat").write_text(f"cpu {seconds * (own_s + other_s) / TICK_S:.0f} 0 0 {seconds * 50} 0 0 0 0")
        for pid, parent, runs_s, waits_s in ((10, 1, 0.0, 0.0), (11, 10, own_s, waited_s), (20, 1, other_s, 1.0)):
            (thread := tmp_path / f"{pid}/task/{pid}").mkdir(parents=True, exist_ok=True)
            (thread / "schedstat").write_text(f"0 {seconds * waits_s * 1e9:.0f} 0")
            ticks = round(seconds * runs_s / TICK_S)
            (tmp_path / f"{pid}/stat").write_text(f"{pid} (a) b) R {parent} {'0 ' * 9}{ticks} 0 0 0")
        return read_usage(10, tmp_path)

    assert describe_stall(0.01, starved_s(usage_after(7), usage_after(8))) == stall
