"""Before the first test, kernels are compiled (:mod:`tests.once`), and examples are seeded.

Compiled maps are kept in a folder of the session's own, which its processes share: nothing of the user's is read or
written.
"""

from __future__ import annotations

import gc
import os
import sys
import tempfile

import pytest
from hypothesis import settings

# Before numpy is imported. Further threads would spin on the cores of the tests' other processes.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")

pytest_plugins = ["tests.once", "tests.real_time"]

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


def pytest_runtest_teardown() -> None:
    # Whether a test's missions are forked must not depend on the plug-ins of earlier tests.
    if (plug_ins := sys.modules.get("agents.core.plug_ins")) is not None:
        plug_ins.LOADED.clear()


def pytest_collection_finish() -> None:
    # Modules and collected tests stay to the end, so the garbage collector need not search them again and again.
    gc.freeze()
    gc.set_threshold(20_000, 20, 20)
