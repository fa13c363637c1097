"""Jobs that fail or hang are events, and the next job runs."""

import sys
import threading
import time
from contextlib import suppress

import pytest

from agents.core.role import Compute
from agents.leader.leadership import PLANNING
from agents.peer import worker
from agents.peer.right_of_way import RightOfWay


def outcome(job, record=lambda *_: None):
    done = []

    def deliver(event):
        done.append(event)
        if event.job == "next":
            raise EOFError

    one = worker.Worker(RightOfWay(), deliver, time.monotonic, record)
    one.execute(job)
    one.execute(Compute("next", abs, (-3,)))
    with pytest.raises(EOFError):
        one.serve()
    assert done[1].result == 3
    return done[0]


def spin():
    while True:
        time.monotonic()


def retry():
    for _ in range(3):
        with suppress(Exception):
            spin()


def test_a_policy_that_exits_fails_only_its_plan():
    assert outcome(Compute(PLANNING, sys.exit, (4,))).failure == "SystemExit: 4"


@pytest.mark.parametrize("hang", [spin, retry, threading.Event().wait])
def test_a_plan_that_hangs_is_interrupted(hang, monkeypatch):
    monkeypatch.setattr(worker, "LOOK_S", 0.001)
    assert outcome(Compute(PLANNING, hang)).failure.startswith("PlanOverdue")


def test_another_long_job_is_reported_and_may_finish(monkeypatch):
    monkeypatch.setattr(worker, "LOOK_S", 0.001)
    reported = threading.Event()
    assert outcome(Compute("building", reported.wait, (60.0,)), lambda *_: reported.set()).result is True
