"""A robot that has heard no order yet."""

from __future__ import annotations

import pytest

from agents.mission import Mission
from tests.agents.life import Life
from tests.agents.thesis.stages.ordered_robot import make_robot


@pytest.fixture
def life(mission: Mission) -> Life:
    return Life(make_robot(mission))
