"""A plug-in estimator and the built-in track are judged alike, and each figure says whose it is."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest

from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from planning.environment import Environment
from protocol.messages import EstimateReport, EstimatorReport
from tests.launcher.review.judging.locating.estimate_traces import staged

HALL = """
map = "floor.json"
base.position = [1.0, 1.0]
robots.count = 1
agent = { start = [2.0, 3.0], announces = false }
"""

OUTLINE = (((0.0, 0.0), (12.0, 0.0), (12.0, 6.0), (0.0, 6.0)),)


@pytest.fixture(scope="module")
def metrics(tmp_path_factory):
    """The person walks east at 1 m/s through one room. The track errs by 0.5 m, and the plug-in repeats the truth."""
    folder = tmp_path_factory.mktemp("hall")
    Environment(OUTLINE[0]).save(folder / "floor.json")
    trace, floor = staged(folder / "walk.toml", HALL, lambda _: (2.0, 3.0), [None] * 4)
    trails = [
        replace(one, positions=one.positions + np.outer(one.times_s, (1.0, 0.0))) if one.peer == "agent" else one
        for one in trace.trails
    ]

    told = []
    for time_s, age_s in ((1.0, 0.2), (2.0, 0.2), (3.0, 0.7), (4.0, 0.0)):
        answer = EstimatorReport(name="mine:True", position=(2.0 + time_s - age_s, 3.0), radius_m=0.01, age_s=age_s)
        report = EstimateReport(epoch=1, agent="agent", center=(2.0 + time_s, 3.5), outline=OUTLINE, estimator=answer)
        told.append((time_s, report))
    return measure(replace(trace, trails=tuple(trails), told_estimates=told, estimator="mine:True"), floor)


def test_a_plug_in_that_repeats_the_truth_has_no_error(metrics):
    assert metrics.locating.error_p95_m == pytest.approx(0.0, abs=1e-9)
    assert (metrics.locating.contained, metrics.locating.answered) == (1.0, 1.0)


def test_the_verdict_says_whose_each_error_is_and_has_no_right_room_on_a_floor_of_one(metrics):
    verdict = dict(tell_verdict({0: metrics}))
    assert verdict["Located"] == "by the built-in track: median error 0.50 m"
    assert verdict["Estimator"].startswith("mine:True answered 100 % of the time: median error 0.00 m")
