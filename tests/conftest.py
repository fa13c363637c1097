"""Before the first test: kernels are compiled, so that no test pays for it or runs a stale one; examples are seeded.

Compiled maps are kept in a folder of the session's own, which its processes share: nothing of the user's is read or
written. A test that is marked ``alone`` has the processor to itself.

Live processes and browsers run in real time, so a test beside them can starve them. Such a test that fails is run once
more, alone. That attempt decides, and the summary names the test.
"""

from __future__ import annotations

import fcntl
import gc
import os
import tempfile
from contextlib import closing
from pathlib import Path

import pytest
from hypothesis import settings

from launcher.kernels import warm_up

# The same examples every time; a new one that fails is printed with what is needed to run it again.
settings.register_profile("sightline", deadline=None, derandomize=True, print_blob=True)
settings.load_profile("sightline")


def pytest_configure(config: pytest.Config) -> None:
    if hasattr(config, "workerinput"):  # one of several processes of the session, which inherits the folder
        return
    folder = tempfile.TemporaryDirectory(prefix="sightline-maps-")
    os.environ["SIGHTLINE_CACHE"] = folder.name
    config.add_cleanup(folder.cleanup)
    os.environ["SIGHTLINE_REAL_TIME_FACTOR"] = "1"  # the same missions on any host
    turns = tempfile.TemporaryDirectory(prefix="sightline-turns-")
    os.environ["SIGHTLINE_TEST_TURNS"] = turns.name
    config.add_cleanup(turns.cleanup)


class Turn:
    """A test's share of the processor, among the processes of one session. It is held until it is closed."""

    def __init__(self) -> None:
        folder = os.environ["SIGHTLINE_TEST_TURNS"]
        self._door, self._room = Path(folder, "door").open("w"), Path(folder, "room").open("w")  # noqa: SIM115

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


TURN, TIMER = pytest.StashKey[Turn](), pytest.StashKey[object]()


def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    for item in items:
        if item.get_closest_marker("processes") or "browser" in item.fixturenames:
            item.add_marker(pytest.mark.flaky(reruns=1))


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item):
    with closing(Turn()) as item.stash[TURN]:
        item.stash[TURN].take(alone=item.get_closest_marker("alone") is not None)
        return (yield)


@pytest.hookimpl(tryfirst=True)
def pytest_timeout_set_timer(item: pytest.Item, settings: object) -> None:
    item.stash[TIMER] = settings


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    """The second attempt of a test runs alone, and has its whole time again."""
    if getattr(item, "execution_count", 1) > 1:
        item.ihook.pytest_timeout_cancel_timer(item=item)
        item.stash[TURN].take(alone=True)
        if TIMER in item.stash:
            item.ihook.pytest_timeout_set_timer(item=item, settings=item.stash[TIMER])


def pytest_sessionstart(session: pytest.Session) -> None:
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    warm_up(reporter.write_line if reporter is not None else print)


def pytest_collection_finish() -> None:
    # Modules and collected tests stay to the end, so the garbage collector need not search them again and again.
    gc.freeze()
    gc.set_threshold(20_000, 20, 20)
