"""The fast world agrees with the whole simulation where it can, tells a policy no secret, and refuses the rest."""

import math
import re

import numpy as np
import pytest
import shapely

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.fast_world.limits import describe_error, list_left_out
from launcher.simulate.fast_world.mission import FastMission
from launcher.simulate.training import TeamEnv
from tests.launcher.simulate.fast_world.scenes import HERE, SEEN, prepare, write_scene
from tests.places import ROOT

RADIO = 'radio = { model = "path-loss", links = "radio", power_dbm = -14, wall_db = 20 }'


def track_of(outcome, peer):
    return np.array([row[:3] for one in outcome.tracks if one.peer == peer for row in one.rows])


@pytest.mark.parametrize(
    "more",
    [
        "",
        pytest.param('radio = { model = "sight", max_link_m = 5.0 }', marks=pytest.mark.long),
        pytest.param(RADIO, marks=pytest.mark.long),
        pytest.param(RADIO + "\nrouters.one.position = [8.0, 1.0]", marks=pytest.mark.long),
    ],
)
def test_with_robots_that_stand_both_worlds_have_the_same_tour_and_contact(tmp_path, more):
    file = write_scene(tmp_path, more, goal=None)
    whole, fast = (prepare(file, "still", world).run(3, keeps_tracks=True) for world in ("whole", "fast"))
    walks = track_of(whole, "agent"), track_of(fast, "agent")
    assert np.abs(walks[0][-15:] - walks[1][-15:]).max() < 0.25
    assert 0.0 < fast.chain == pytest.approx(whole.chain, abs=0.06)
    assert (whole.world, fast.world) == ("whole", "fast") and whole.state != fast.state


def test_a_robot_at_the_corner_keeps_the_contact_that_one_at_the_base_station_loses(tmp_path):
    file = write_scene(tmp_path)
    near, far = (prepare(file, f"{HERE}:Watch#x_m={x_m}").run(0) for x_m in (2, 8))
    assert near.chain < 0.4 and far.chain > 0.9
    assert far.driven_m == pytest.approx(4.0) and far.progress_m_min == pytest.approx(54.0)


def test_the_estimate_of_a_person_whom_nobody_ranges_does_not_depend_on_where_they_go(tmp_path):
    estimates = []
    for goal in ((8.5, 13.0), (8.5, 7.0)):
        prepare(write_scene(tmp_path, goal=goal), f"{HERE}:Watch").run(0)
        estimates.append([(one.agent, one.range_age_s) for one in SEEN])
    assert estimates[0] == estimates[1]
    assert math.dist(estimates[0][0][0], (8.5, 3.0)) < 0.2 and estimates[0][-1][0][1] > 5.0 < estimates[0][-1][1]


@pytest.mark.parametrize("world", ["fast", pytest.param("whole", marks=pytest.mark.long)])
def test_a_situation_has_the_time_the_age_of_the_last_range_and_the_links(tmp_path, world):
    prepare(write_scene(tmp_path), f"{HERE}:Watch+alone", world).run(0)
    early, late = (min(SEEN, key=lambda one: abs(one.time_s - time_s)) for time_s in (1.5, 9.5))
    assert early.range_age_s < 0.5 and late.range_age_s == pytest.approx(late.time_s - 2.8, abs=0.7)
    assert late.links.direct((1.0, 2.0), (8.0, 2.0)) and not late.links.direct((1.0, 2.0), (8.5, 9.0))
    assert not late.unheard


@pytest.mark.parametrize(("model", "comes_back"), [("ideal", True), ("sight", False)])
def test_a_robot_that_is_cut_off_gets_no_new_goal(tmp_path, model, comes_back):
    file = write_scene(tmp_path, f'radio.model = "{model}"', starts=[(6.5, 2.0)])
    outcome = prepare(file, f"{HERE}:ThereAndBack", duration_s=20.0).run(0, keeps_tracks=True)
    assert (math.dist(track_of(outcome, "robot1")[-1, 1:], (4.0, 2.0)) < 0.1) == comes_back
    assert SEEN[-1].unheard == (set() if comes_back else {"robot1"})
    assert comes_back or SEEN[-1].robots["robot1"][1] < 4.5, "the leader has only its last heard position"


def test_the_person_walks_through_robots_and_announces_their_route(tmp_path):
    outcome = prepare(write_scene(tmp_path, starts=[(8.5, 6.0)], announces=True), f"{HERE}:Watch#x_m=8.5#y_m=6").run(0)
    assert outcome.walked_m == pytest.approx(9.0)
    assert SEEN[-1].way == pytest.approx(np.array([(8.5, 11.5), (8.5, 13.0)]))


@pytest.mark.parametrize(
    ("needs", "text"),
    [("request", "request"), ("plan_request", "request"), ("ways", "forecast ways")],
)
def test_a_policy_that_needs_the_whole_simulation_is_refused(tmp_path, needs, text):
    with pytest.raises(ScenarioFault, match=f"{text}, which the fast world lacks; use the whole simulation"):
        prepare(write_scene(tmp_path), f"{HERE}:Needy#needs={needs}").run(0)


def test_any_other_exception_fails_the_mission(tmp_path):
    (failure,) = prepare(write_scene(tmp_path), f"{HERE}:Needy#needs=luck").run(0).failures
    assert failure.startswith("2.50 s") and "AttributeError" in failure and "scenes.py, line" in failure


@pytest.mark.parametrize(
    ("scenario", "policy", "text"),
    [
        ("storeys", "still", "has no storeys"),
        ("crew", "still", "has no crews"),
        ("demo", "still", "has no faults"),
        ("room1", "foresight", "needs the leader's request"),
        ("room1", "thesis+alone", "needs the leader's request"),
    ],
)
def test_what_the_fast_world_lacks_is_refused(scenario, policy, text):
    with pytest.raises(ScenarioFault, match=text):
        prepare(scenario, policy)


@pytest.mark.parametrize("goal", [(8.5, 8.0), (5.5, 1.0)], ids=["beyond the zone", "in the zone"])
def test_a_robot_keeps_out_of_a_zone(tmp_path, goal):
    def drive(zones):
        file = write_scene(tmp_path, zones, starts=[(3.0, 2.0)])
        outcome = prepare(file, f"{HERE}:Watch#x_m={goal[0]}#y_m={goal[1]}").run(0, keeps_tracks=True)
        return shapely.LineString(track_of(outcome, "robot1")[:, 1:])

    zone = shapely.box(5.0, 0.0, 6.0, 3.0)
    path = drive("zones = [{ box = [5.0, 0.0, 6.0, 3.0] }]")
    assert drive("").intersects(zone)
    assert shapely.multipoints(path.coords).distance(zone) >= 0.2 and path.length > 1.5


def test_speed_zones_are_refused(tmp_path):
    with pytest.raises(ScenarioFault, match="has no speed zones; choose another scenario, or use the whole simulation"):
        prepare(write_scene(tmp_path, "zones = [{ box = [5, 0, 6, 3], speed_m_s = 0.3 }]"), "still")


def test_what_the_fast_world_leaves_out_is_listed(tmp_path):
    assert list_left_out(prepare("benchmark/ring_sight", "still").floor.scenario) == ["the advice"]
    assert list_left_out(prepare(write_scene(tmp_path), "still").floor.scenario) == []

    file = write_scene(tmp_path, "ranging = { rate_hz = 1, simulated.outliers = 0.5 }")
    assert len(list_left_out(prepare(file, "still").floor.scenario)) == 2
    with pytest.warns(UserWarning, match="corner: the fast world leaves out the faults of the ranging radios"):
        TeamEnv(file)


@pytest.mark.parametrize(
    ("scenario", "kind"),
    [
        ("benchmark/ring_sight", "small robots by sight"),
        ("benchmark-hard/zigzag_jackals", "Jackals by sight"),
        ("benchmark/ring_radio", "Jackals by radio"),
    ],
)
def test_a_team_gets_a_warning_if_the_manual_has_an_error_above_ten_points_for_its_kind(scenario, kind):
    manual = (ROOT / "docs" / "reference" / "measurements.md").read_text()
    (error,) = re.findall(rf"For {kind}, the mean error is ([\d.]+) points", manual)
    warning = describe_error(read_floor(scenario).scenario)
    assert kind in warning if float(error) > 10.0 else not warning


def test_an_environment_warns_of_a_team_for_which_the_fast_world_is_far_off(tmp_path):
    with pytest.warns(UserWarning, match="by radio, contact in the fast world is off by more than ten points"):
        TeamEnv(write_scene(tmp_path, RADIO))


@pytest.mark.parametrize(("key", "is_ranged"), [("through_walls", False), ("simulated.through_walls", True)])
def test_ranges_pass_walls_if_they_truly_do_whatever_the_team_is_told(tmp_path, key, is_ranged):
    prepare(write_scene(tmp_path, f"ranging.{key} = true", goal=(8.5, 5.5)), f"{HERE}:Watch").run(0)
    assert (SEEN[-1].range_age_s == 0.0) == is_ranged
    assert "Whereabouts(center=" in repr(SEEN[-1])


def test_a_robot_stays_farther_from_the_person_if_it_needs_longer_to_stop(tmp_path):
    """The robot is sent to the person, who stands. A latency of 0.5 s lets them come 0.5 m nearer at 1 m/s."""
    gaps_m = []
    for latency_s in (0.1, 0.6):
        file = write_scene(tmp_path, goal=(8.5, 3.0), starts=[(2.0, 3.0)])
        file.write_text(file.read_text().replace("1.4 }", f'1.4, profile = "jackal", latency_s = {latency_s} }}'))
        mission = FastMission(prepare(file, "still").fast_world, 0)
        for _ in range(30):
            mission.step(np.array([(8.5, 3.0)]))
        gaps_m.append(math.dist(*mission.members[1:]))
    assert gaps_m[0] > 0.334 + 0.2 and gaps_m[1] - gaps_m[0] == pytest.approx(0.5, abs=0.05)


def test_a_single_range_through_a_wall_tells_no_direction(tmp_path):
    file = write_scene(tmp_path, "ranging.simulated.through_walls = true")
    estimate = FastMission(prepare(file, "still").fast_world, 0, start=(7.5, 6.5)).situate()
    assert estimate.range_age_s == 0.0 and math.dist(estimate.agent, (7.5, 6.5)) > 2.0
