"""A person goes upstairs and turns back, while robots are following on a flight that is too narrow to pass them."""

import numpy as np
import pytest

from tests.further import further
from tests.launcher.simulate.virtual_team.test_storeys import BY_RADIO, run

pytestmark = pytest.mark.long

HEAD = '[8.0, 6.0, "first"]]'
STRAIGHT = HEAD, f"{HEAD}\nwidth_m = 0.9"
DOG_LEG = HEAD, '[6.9, 2.0, "first"]]\nturns = [[8.0, 4.5], [6.9, 4.5]]\nwidth_m = 0.9\nlandings = true'
UNANNOUNCED = "[agent]", "[agent]\nannounces = false\nbarometer = true"
SCANNERS = "[robots]", '[robots]\nscanner = true\nbody = "differential"\npose_noise_m = 0.02'

TEAMS = {
    "worn tag": (*STRAIGHT, *UNANNOUNCED, *SCANNERS, *BY_RADIO),
    "dog-leg": (*DOG_LEG, *UNANNOUNCED, *SCANNERS, *BY_RADIO),
    "no scanners": (*STRAIGHT, *UNANNOUNCED),
}


def turn_back(folder, team, seed, duration_s=52.0):
    return run(
        folder, duration_s, *TEAMS[team], "[storeys.ground]", f"seed = {seed}\n[storeys.ground]",
        "count = 4", "count = 3\nspeed_m_s = 1.5\nradius_m = 0.17",
        "start = [3.0, 1.0]", "start = [5.0, 1.0]\nspeed_m_s = 1.3\nradius_m = 0.25\npause_s = 5.0",
        '[[2.0, 7.0, "first"]]', '[[4.0, 7.0, "first"], [2.0, 5.0], [2.0, 7.0]]',
    )[:2]  # fmt: skip


CRAWLS = pytest.mark.xfail(strict=False, reason="a tag right behind a robot may be before it, so it stops and goes")


@pytest.mark.parametrize("team", ["no scanners", *further("worn tag"), *further("dog-leg", marks=[CRAWLS])])
def test_the_robots_back_down_the_flight_and_the_person_gets_out(tmp_path, team):
    trace, _ = turn_back(tmp_path, team, 0)
    heights_m = {one.peer: one.space.elevations_m(one.positions) for one in trace.trails}
    own_m = heights_m.pop("agent")
    assert own_m.max() == 3.5 and own_m[-1] == 0.0
    assert max(map(np.max, heights_m.values())) > 1.5, "a robot was in the way"
