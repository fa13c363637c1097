"""Before the first test: kernels are compiled, so that no test pays for it or runs a stale one; examples are seeded.

Compiled maps are kept in a folder of the session's own, which its processes share: nothing of the user's is read or
written. A test that is marked ``alone`` has the processor to itself.
"""

from __future__ import annotations

import fcntl
import gc
import os
import tempfile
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
    turns = tempfile.TemporaryDirectory(prefix="sightline-turns-")
    os.environ["SIGHTLINE_TEST_TURNS"] = turns.name
    config.add_cleanup(turns.cleanup)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item):
    """Let a test that runs alone wait for those of the other processes, and keep their next ones at the door."""
    folder = os.environ["SIGHTLINE_TEST_TURNS"]
    with Path(folder, "door").open("w") as door, Path(folder, "room").open("w") as room:
        fcntl.flock(door, fcntl.LOCK_EX)
        fcntl.flock(room, fcntl.LOCK_EX if item.get_closest_marker("alone") else fcntl.LOCK_SH)
        fcntl.flock(door, fcntl.LOCK_UN)
        try:
            return (yield)
        finally:
            fcntl.flock(room, fcntl.LOCK_UN)  # closing is not enough while a fork has the file


def pytest_sessionstart(session: pytest.Session) -> None:
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    warm_up(reporter.write_line if reporter is not None else print)


def pytest_collection_finish() -> None:
    # Modules and collected tests stay to the end, so the garbage collector need not search them again and again.
    gc.freeze()
    gc.set_threshold(20_000, 20, 20)
