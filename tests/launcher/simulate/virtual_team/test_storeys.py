"""Whole simulated missions in a small house: robots follow a person over the stairs, or take them over upstairs."""

import numpy as np
import pytest

from launcher.review.judging.text.measured_missions import counted_shares
from tests.campaigns.stairs import play, write_tour
from tests.further import further_but
from tests.launcher.describe.scenario_file.house_scenario import STAIRS
from tests.launcher.simulate.virtual_team.house_missions import BY_RADIO, run

pytestmark = pytest.mark.long

RANGED = "start = [3.0, 1.0]", "start = [3.0, 1.0]\nannounces = false\nspeed_m_s = 1.0\nbarometer = true"


@pytest.mark.further
def test_by_sight_the_person_waits_at_the_top_until_a_robot_has_climbed(tmp_path):
    trace, figures, layers = run(tmp_path, 36.0, *RANGED, "barometer = true", "heeds = true")
    assert layers["agent"] == [0, 2, 1]
    assert [0, 2, 1] in [layers[f"robot{number}"] for number in range(1, 5)]
    assert figures.estimate.contained == 1.0
    assert counted_shares(figures)[0].chain_connected > 0.97
    assert any(told.text.startswith("Wait at the top, about") for _, told in trace.persons["agent"].advised)


@pytest.mark.further
def test_a_robot_on_wheels_takes_the_person_over_upstairs(tmp_path):
    starts = "count = 4\nclimbs = true", 'starts = [[2.0, 3.0], [5.0, 4.0, "first"]]'
    trace, figures, layers = run(tmp_path, 24.0, *RANGED, *BY_RADIO, *starts)
    assert (layers["robot1"], layers["robot2"], figures.falls) == ([0], [1], 0)
    ends = {one.peer: one.positions[-1] for one in trace.trails}
    assert np.hypot(*(ends["robot2"] - ends["agent"])) < 4.0
    assert figures.estimate.right_storey > 0.95 and figures.estimate.sure_and_wrong == 0


def test_a_person_rides_the_lift_and_the_robots_stay_out_of_it(tmp_path):
    lift = STAIRS, "[[lifts]]\noutline = [[2, -1.5], [3.5, -1.5], [3.5, 0.3], [2, 0.3]]\n"
    starts = "count = 4", 'starts = [[2.0, 3.0], [5.0, 4.0, "first"]]'
    _, figures, layers = run(tmp_path, 24.0, *RANGED, *BY_RADIO, *lift, *starts)
    assert (layers["agent"], layers["robot1"], figures.lift_entries) == ([0, 1], [0], 0)
    assert (figures.estimate.contained, figures.estimate.sure_and_wrong) == (1.0, 0)


@pytest.mark.further
def test_scanners_correct_the_map_of_an_upper_storey_for_a_person_who_announces_the_way(tmp_path):
    cart = "[radio]", '[[world.things]]\nbox = [4.0, 5.0, 5.0, 6.0, "first"]\n[radio]'
    team = "count = 4", "count = 3\nscanner = true\nspeed_m_s = 1.5"
    trace, _, layers = run(tmp_path, 45.0, *cart, *team)
    assert layers["agent"] == [0, 2, 1]
    found = [area.outline[0] for area in trace.corrections[-1][1].areas if area.kind == "obstacle"]
    assert any(abs(x - 1013.5) < 1.0 and abs(y - 5.5) < 1.0 for x, y in found)


KINDS = {
    "winders": ('[6.7, 2.0, "first"]]\nturns = [[8.0, 3.0], [6.7, 3.0]]\nwidth_m = 1.0', 2.6, True),
    "three steps": ('[8.0, 2.6, "first"]]', 0.5, True),
    "ramp": ('[8.0, 4.5, "first"]]\nramp = true', 0.35, False),
}


@pytest.mark.parametrize("kind", further_but(["three steps"], KINDS))
def test_a_robot_whose_scanner_sees_the_steps_follows_the_person_over_each_kind_of_flight(tmp_path, kind):
    end, rise_m, climbs = KINDS[kind]
    flight = '[8.0, 6.0, "first"]]', end, "[[stairs]]", f"elevation_m = {rise_m}\n[[stairs]]"
    robot = f"starts = [[6.5, 1.0]]\nscanner = true\nspeed_m_s = 1.5\nclimbs = {str(climbs).lower()}"
    starts = (
        "count = 4\nclimbs = true",
        robot,
        "start = [3.0, 1.0]",
        "start = [8.0, 1.0]\nannounces = false\nspeed_m_s = 1.3\nstart_after_s = 0.0",
    )
    ranging = "[ranging]", "[ranging]\nrate_hz = 2.0"
    trace, figures, layers = run(tmp_path, 19.0, *flight, *starts, *BY_RADIO, *ranging)
    assert layers["agent"] == layers["robot1"] == [0, 2, 1]
    assert (figures.falls, figures.agent_contacts, trace.corrections) == (0, (), ())


@pytest.mark.further
def test_a_robot_follows_onto_the_packaged_dog_leg_without_a_barometer(tmp_path):
    tour = play(write_tour(tmp_path, "townhouse", 0, barometer=False, robots=2), 17.0)
    assert (tour.metrics.failures, tour.metrics.errors, tour.metrics.agent_contacts) == ((), 0, ())
    ends = [one.positions[-1] for one in tour.trace.trails if one.role == "robot"]
    assert tour.building.elevations_m(ends).max() > 0.2
    assert tour.contact >= 0.97 and tour.metrics.estimate.contained == 1.0


TURNING = """
storeys.ground.map = "floor.json"
storeys.cellar = { map = "floor.json", elevation_m = -3.0 }
stairs = [{ ends = [[4, 6.7, "cellar"], [8, 6.7, "ground"]], turns = [[4, 10], [8, 10]], width_m = 1.5 }]
base.position = [6, 1]
robots = { count = 1, climbs = true, speed_m_s = 1.5 }
radio = { model = "path-loss", links = "radio" }
ranging = { tag = "helmet", rate_hz = 2.0 }
[agent]
start = [5, 4.5]
behaviour = "script"
goals = [[6, 3, "cellar"]]
speed_m_s = 1.3
announces = false
barometer = true
"""


@pytest.mark.further
def test_a_lone_robot_without_a_scanner_follows_a_person_whose_tag_falls_silent_at_a_turn(tmp_path):
    (tmp_path / "floor.json").write_text('{"outer": [[0, 0], [12, 0], [12, 11], [0, 11]]}')
    (tmp_path / "turning.toml").write_text(TURNING)
    tour = play(tmp_path / "turning.toml", 30.0)
    assert (tour.metrics.failures, tour.metrics.errors, tour.metrics.agent_contacts) == ((), 0, ())
    (robot,) = (one for one in tour.trace.trails if one.role == "robot")
    assert tour.building.elevations_m(robot.positions)[-1] < -0.5
