"""A robot that sends nothing gets no ranges, and must not take that for the person's absence."""

from __future__ import annotations

import pytest
from msgspec import structs

from launcher.describe.scenario_file.fault_timetable import Cut
from tests.faults.chaos import run_chaos
from tests.faults.crew_team import draw_crew_case


@pytest.mark.long
def test_a_robot_that_nobody_hears_retreats_without_driving_into_a_person():
    deaf = Cut(at_s=5.0, for_s=12.0, speakers=("robot1", "robot3"))
    verdict = run_chaos(structs.replace(draw_crew_case(8), faults=(deaf,), walls=True, ends_s=14.0))
    assert verdict.broken is None
    assert verdict.went_back
