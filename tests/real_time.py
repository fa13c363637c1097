"""A plug-in of pytest for live tests, whose processes and browsers run in real time.

A test that is marked ``alone`` has the processor to itself. A live test that fails gets a second try only if its host
stalled before the failure (:mod:`tests.stalls`). That try runs alone and decides. The summary names test and stall.
"""

from __future__ import annotations

import fcntl
import os
import tempfile
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest

from tests.stalls import StallWatch


class Turn:
    """A test's share of the processor, among the processes of one session. It is held until it is closed."""

    def __init__(self) -> None:
        folder = os.environ["SIGHTLINE_TEST_TURNS"]
        self._door = Path(folder, "door").open("w")  # noqa: SIM115
        self._room = Path(folder, "room").open("w")  # noqa: SIM115

    def take(self, *, alone: bool) -> None:
        """A test that runs alone waits for those of the other processes, and keeps their next ones at the door."""
        fcntl.flock(self._room, fcntl.LOCK_UN)
        fcntl.flock(self._door, fcntl.LOCK_EX)
        fcntl.flock(self._room, fcntl.LOCK_EX if alone else fcntl.LOCK_SH)
        fcntl.flock(self._door, fcntl.LOCK_UN)

    def close(self) -> None:
        fcntl.flock(self._room, fcntl.LOCK_UN)  # closing is not enough while a fork has the file
        self._door.close()
        self._room.close()


TURN = pytest.StashKey[Turn]()
TIMER = pytest.StashKey[object]()
WATCH = pytest.StashKey[StallWatch]()


def pytest_configure(config: pytest.Config) -> None:
    if hasattr(config, "workerinput"):  # one of several processes of the session, which inherits the folder
        return
    turns = tempfile.TemporaryDirectory(prefix="sightline-turns-")
    os.environ["SIGHTLINE_TEST_TURNS"] = turns.name
    config.add_cleanup(turns.cleanup)


def has_stalled(item: pytest.Item) -> bool:
    return bool(item.stash[WATCH].finish())


def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    for item in items:
        if item.get_closest_marker("processes") or "browser" in item.fixturenames:
            item.add_marker(pytest.mark.flaky(reruns=1, condition=partial(has_stalled, item)))


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item):
    with closing(Turn()) as item.stash[TURN]:
        item.stash[TURN].take(alone=item.get_closest_marker("alone") is not None)
        return (yield)


@pytest.hookimpl(tryfirst=True)
def pytest_timeout_set_timer(item: pytest.Item, settings: object) -> None:
    item.stash[TIMER] = settings


@pytest.hookimpl(wrapper=True)
def pytest_runtest_setup(item: pytest.Item):
    """Each try of a live test is watched. The second try runs alone, and has its whole time again."""
    if getattr(item, "execution_count", 1) > 1:
        item.ihook.pytest_timeout_cancel_timer(item=item)
        item.stash[TURN].take(alone=True)
        if TIMER in item.stash:
            item.ihook.pytest_timeout_set_timer(item=item, settings=item.stash[TIMER])
    if item.get_closest_marker("flaky"):
        item.stash[WATCH] = StallWatch()
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item):
    report = yield
    if WATCH in item.stash and (report.failed or report.when == "teardown"):
        report.stall = item.stash[WATCH].finish()
    return report


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    for outcome, verb in (("rerun", "got a second try"), ("failed", "failed"), ("error", "failed")):
        for report in terminalreporter.stats.get(outcome, ()):
            if hasattr(report, "stall"):
                terminalreporter.write_line(f"{report.nodeid} {verb}: {report.stall or 'the host did not stall'}")
