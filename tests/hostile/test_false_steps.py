"""False steps lead a robot's track far away from the person. Its guard must drive as if it had no track at all."""

from dataclasses import replace
from itertools import count, islice
from unittest.mock import patch

import numpy as np
import pytest

from agents.robot.perception import ranged_hazards
from tests.hostile.judge import judge
from tests.hostile.playing import play
from tests.hostile.scenes import draw_scene


def reads_tracks(scene):
    """Only a robot with a scanner relies on its track, and only for a person who is ranged."""
    has_scanners = all(one.build.scanner for one in scene.robots)
    return has_scanners and scene.duration_s < 5.0 and any(one.known == "ranged" for one in scene.walkers)


@pytest.mark.long
def test_false_steps_make_no_robot_bolder():
    bolder = 0
    for scene in islice(filter(reads_tracks, map(draw_scene, count())), 12):
        scene = replace(scene, is_track_wrong=True)
        misled = play(replace(scene, has_false_steps=True))
        with patch.object(ranged_hazards, "sample_track", lambda *_: None):
            unaided = play(scene)
        assert np.array_equal(misled.robots, unaided.robots)
        assert not judge(misled).breaches
        bolder = bolder or not np.array_equal(play(scene).robots, unaided.robots)
    assert bolder, "the same track does change how a robot drives if ranges have made it"
