"""For how long a robot in a narrow corridor expects a person whom it has held up."""

from types import SimpleNamespace

import numpy as np
import pytest

from agents.robot.steering.meetings import PATIENCE_S, RETURNS_S, Meetings
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.steering.narrows import Narrows
from tests.agents.robot.steering.forecasts import walking

CORRIDOR = Environment([(0.0, 0.0), (20.0, 0.0), (20.0, 1.2), (0.0, 1.2)])
WALLS = CORRIDOR.walls.reshape(-1, 4)
NARROWS = Narrows(np.column_stack([WALLS, np.zeros(len(WALLS))]), 0.35, 0.3, 0.2)
ROBOT = (10.0, 0.6)
HELD_AT_X = 10.7


@pytest.mark.parametrize(
    ("person_x", "expected_s"),
    [
        pytest.param(12.2, RETURNS_S, id="has stepped back"),
        pytest.param(8.7, PATIENCE_S, id="has passed"),
    ],
)
def test_a_person_who_has_stepped_back_is_expected_for_longer_than_one_who_has_passed(person_x, expected_s):
    meetings = Meetings()
    destinations = SimpleNamespace(geodesics=GeodesicMap(CORRIDOR))

    def meet(x, now_s):
        forecasts = {"agent": walking((x, 0.6), (0.0, 0.0))}
        return meetings.update(ROBOT, forecasts, (), NARROWS, destinations, now_s)

    assert meet(HELD_AT_X, 0.0)[0].is_held_up
    assert meet(person_x, expected_s - 0.1)
    assert not meet(person_x, expected_s + 0.1)
