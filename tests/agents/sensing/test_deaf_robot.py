"""A robot that sends nothing gets no ranges, and must not take that for the person's absence."""

from __future__ import annotations

import pytest

from tests.faults.chaos import run_chaos
from tests.faults.crew_team import draw_crew_case


@pytest.mark.long
def test_a_robot_that_nobody_hears_retreats_without_driving_into_a_person():
    verdict = run_chaos(draw_crew_case(8))
    assert verdict.broken is None
    assert verdict.went_back
