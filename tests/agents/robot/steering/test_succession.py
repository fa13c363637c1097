"""A relay counts on its successor only as far as the successor's guard lets it drive."""

from types import SimpleNamespace

import numpy as np
import pytest

from agents.robot.steering.succession import expect_intention
from agents.robot.steering.teammates import Teammates
from planning.steering.rollouts import MOMENT_S, MOMENTS
from protocol.messages import DrivingReport, RobotTask


@pytest.mark.parametrize(("limit", "speed_m_s"), [("", 1.5), ("ground", 1.5), ("unseen", 0.3), ("person", 0.3)])
def test_a_successor_that_its_guard_slows_is_expected_to_crawl(limit, speed_m_s):
    intention = tuple((0.0, 1.5 * MOMENT_S * moment) for moment in range(1, MOMENTS + 1))
    teammates = Teammates("relay", {"next": 0.6})
    teammates.hear("next", (0.0, 0.0), DrivingReport(activity="driving", limit=limit, intention=intention), 0.0)
    (mate,) = teammates.now([RobotTask(robot="next", goal=(0.0, 9.0))], 0.0)

    snapshot = SimpleNamespace(position=(0.0, 1.8), floor=SimpleNamespace(find_path=lambda *ends: np.array(ends)))
    expected = expect_intention(mate, snapshot, SimpleNamespace(ground_m=0.6, top_m_s=2.0))
    assert np.diff(expected[:3, 1]) == pytest.approx(speed_m_s * MOMENT_S)
