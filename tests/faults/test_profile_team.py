"""A short version of the campaign's missions with two to four robots of a profile, and links by radio."""

import pytest

from agents.hardware.profiles import PROFILES
from tests.faults.chaos import run_chaos
from tests.faults.chaos_mission import read_case, write_case
from tests.faults.profile_team import cast_profile_team, draw_profile_case
from tests.further import further


def test_each_profile_comes_in_each_size_and_the_cases_read_back():
    cases = [draw_profile_case(seed) for seed in range(100)]
    assert {(one.profile, one.robots) for one in cases} == {(name, count) for name in PROFILES for count in (2, 3, 4)}
    assert all(read_case(write_case(case)) == case for case in cases)


@pytest.mark.long
@pytest.mark.parametrize("seed", [0, *further(1, 2)])
def test_a_team_of_a_profile_breaks_no_rule(seed):
    case = draw_profile_case(seed, (18, 20))
    mission, _ = cast_profile_team(case)
    assert (mission.radio.links, mission.robot_radius_m) == ("radio", PROFILES[case.profile].radius_m)
    verdict = run_chaos(case)
    assert verdict.broken is None, verdict.trace()
