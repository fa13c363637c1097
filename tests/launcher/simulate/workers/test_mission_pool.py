"""Missions run at once, each in its own process, and their results come in order."""

from __future__ import annotations

import os
import time
from multiprocessing import active_children

import pytest

from launcher.simulate.workers.mission_pool import run_seeds


@pytest.fixture(params=[1, 3])
def processors(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> int:
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: set(range(request.param)))
    return request.param


def test_results_come_in_the_order_of_the_seeds(processors: int) -> None:
    def run(seed: int) -> tuple[int, int]:
        time.sleep(0.02 * (seed % 3 == 0))  # some take longer than the next ones
        return seed, os.getpid()

    found = list(run_seeds(run, range(4, 16)))
    assert [seed for seed, _ in found] == list(range(4, 16))
    assert (os.getpid() in {process for _, process in found}) == (processors == 1)
    assert not active_children()


def test_a_process_that_dies_is_one_sentence(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: {0, 1})
    with pytest.raises(ChildProcessError, match="the process of a mission was killed"):
        list(run_seeds(os._exit, range(2)))


def test_a_fault_ends_all_other_missions(processors: int) -> None:
    def run(seed: int) -> None:
        if seed == 0:
            raise ValueError("this mission cannot be run")
        time.sleep(3600.0)

    with pytest.raises(ValueError, match="cannot be run"):
        list(run_seeds(run, range(3)))
    assert not active_children()
