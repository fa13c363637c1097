"""False steps lead a robot's track far away from the person. Its guard must drive as if it had no track at all."""

from dataclasses import replace
from unittest.mock import patch

import numpy as np
import pytest

from agents.scene import ranged_hazards
from agents.tracking.expectation import ask_track
from tests.hostile.judge import judge
from tests.hostile.playing import play
from tests.hostile.scenes import FIRST_TAGGED, draw_scene


@pytest.mark.long
def test_false_steps_make_no_robot_bolder():
    bolder = 0
    for scene in map(draw_scene, range(FIRST_TAGGED, FIRST_TAGGED + 6)):
        misled = play(replace(scene, has_false_steps=True))
        with patch.object(ranged_hazards, "ask_track", lambda _, *others: ask_track(None, *others)):
            unaided = play(scene)
        assert np.array_equal(misled.robots, unaided.robots)
        assert not judge(misled).breaches
        bolder += not np.array_equal(play(scene).robots, unaided.robots)
    assert bolder, "the same track does change how a robot drives if ranges have made it"
