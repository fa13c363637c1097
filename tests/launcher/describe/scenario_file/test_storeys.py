"""Scenarios with storeys: how positions are read, and what `check` refuses or warns of."""

import pytest

from agents.leader.batteries.chargers import survey
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario
from planning.plane import PITCH_M
from tests.launcher.describe.scenario_file.house_scenario import STAIRS, write

LIFT = "[base]", "[[lifts]]\noutline = [[4, 5], [6, 5], [6, 7], [4, 7]]\n[base]"
STAYS = 'goals = [[2.0, 7.0, "first"]]', "goals = [[2.0, 7.0]]"


def test_a_position_is_on_the_storey_that_it_names_and_else_on_the_first(tmp_path):
    thing = '[[world.things]]\nbox = [1, 1, 2, 2, "first"]\n[radio]'
    scenario = read_scenario(write(tmp_path, "[radio]", thing, "[1.0, 1.0]", '[1.0, 1.0, "ground"]'))
    assert (scenario.base.position, scenario.agent.start) == ((1.0, 1.0), (3.0, 1.0))
    assert scenario.agent.goals == ((2.0 + PITCH_M, 7.0),)
    assert scenario.world.things[0].box == (1 + PITCH_M, 1, 2 + PITCH_M, 2)


@pytest.mark.parametrize(
    ("changes", "says"),
    [
        (('7.0, "first"]]', '7.0, "frist"]]'), "agent.goals[0] names the storey 'frist'; choose one of ground, first"),
        (("[storeys.ground]", 'map = "office"\n[storeys.ground]'), "map and [storeys] are both given"),
        (('[storeys.first]\nmap = "floor.json"', "[storeys.first]"), "map is missing; add map = "),
        (('[8.0, 6.0, "first"]', '[8.0, 7.9, "first"]'), "stairs[0] end at [8, 7.9] on 'first' in a wall"),
        (('[8.0, 6.0, "first"]', "[8.0, 6.0]"), "is not two positions with their storeys"),
        (('[8.0, 6.0, "first"]', '[8.0, 2.1, "first"]'), "stairs[0] has 0.10 m of steps"),
        (("ends =", "width = 2\nends ="), "unknown key 'width' in [stairs[0]]; did you mean 'width_m'"),
        (('[2.0, 7.0, "first"]', '[8.0, 4.0, "first"]'), 'agent.goals[0] [8, 4, "first"] is on the stairs; move it'),
        (
            ('[2.0, 7.0, "first"]', '[12.0, 4.0, "first"]'),
            "off the map (x 0 to 10, y 0 to 8); move it, for example to [9.",
        ),
        (
            ("count = 4\nclimbs = true", 'starts = [[8.0, 6.35, "first"]]'),
            "too near to the stairs for a robot that does not",
        ),
        ((*LIFT, "[1.0, 1.0]", "[5.0, 6.0]"), 'base.position [5, 6, "ground"] is within the outline of one of the'),
        ((*LIFT, "count = 4", 'starts = [[5.0, 6.0, "first"]]'), 'starts[0] [5, 6, "first"] is within the outline'),
        ((STAIRS, ""), 'no stairs or lift lead from agent.start to agent.goals[0] [2, 7, "first"]'),
        (("[radio]", '[planning]\npolicy = "thesis"\n[radio]'), "plans on one floor, and the map has storeys"),
        (("[radio]", '[planning]\nmotion = "stages"\n[radio]'), "a method of the thesis for one floor"),
        (("[radio]", '[world]\nmap = "floor.json"\n[radio]'), "world.map has other storeys"),
    ],
)
def test_what_does_not_fit_is_refused_in_a_sentence(tmp_path, changes, says):
    with pytest.raises(ScenarioFault) as refusal:
        prepare(write(tmp_path, *changes), lambda _: None)
    assert says in str(refusal.value)
    assert str(refusal.value).startswith(str(tmp_path / "house.toml")) and "\n" not in str(refusal.value)


def test_one_floor_has_no_storeys_to_name(tmp_path):
    one = '[storeys.ground]\nmap = "floor.json"\n[storeys.first]\nmap = "floor.json"\n'
    with pytest.raises(ScenarioFault, match="names the storey 'first', and the map is one floor"):
        read_scenario(write(tmp_path, one + STAIRS, 'map = "floor.json"\n'))


@pytest.mark.long
def test_check_names_the_storeys_that_no_robot_or_link_can_reach(tmp_path):
    def warnings(*changes):
        return [one for one in prepare(write(tmp_path, *changes), lambda _: None).warnings if one.startswith("no ")]

    assert warnings() == []
    assert warnings("climbs = true", "") == [
        "no robot can get to the storey 'first'; set robots.climbs = true, or let robots start there"
    ]
    assert [one.partition(",")[0].partition(";")[0] for one in warnings(STAIRS, "", *STAYS)] == [
        "no robot can get to the storey 'first'",
        "no link reaches the storey 'first'",
    ]
    assert warnings("count = 4", 'starts = [[1, 3], [2, 3], [3, 3], [2, 2, "first"]]')[0].startswith(
        "no link joins robot4"
    )


@pytest.mark.long
def test_a_router_in_the_stairwell_stands_on_the_flight(tmp_path):
    ready = prepare(
        write(tmp_path, 'model = "sight"', 'model = "sight"\nrouters = [[8.4, 4.0, "first"]]'), lambda _: None
    )
    assert ready.mission.radio.routers == (ready.environment.building.place((8.4, 4.0), 2),)


@pytest.mark.long
def test_a_robot_on_wheels_upstairs_has_no_way_to_charge_and_a_climber_needs_longer(tmp_path):
    team = 'starts = [[1, 3], [2, 2, "first"], [2, 4, "first"]]\nbattery_s = 600\n[robots.robot3]\nclimbs = true'
    ready = prepare(write(tmp_path, "count = 4\nclimbs = true", team), lambda _: None)
    assert any(one.startswith("no path leads robot2 to the base station to charge") for one in ready.warnings)
    roadmap = ready.casting.roadmap
    starts = {robot: roadmap.team.starts[robot] for robot in roadmap.team.robots}
    found = survey(roadmap, starts)
    assert found.stranded == {"robot2"}
    level_m = roadmap.graph.geodesics.length(starts["robot3"], (1.0, 1.0))
    assert found.lengths_m["robot3"] == pytest.approx(level_m + 4.0), "4 m of stairs at half its speed"


def test_robots_get_no_start_in_a_lift_beside_the_base_station(tmp_path):
    ready = prepare(write(tmp_path, *LIFT, "[1.0, 1.0]", "[5.0, 4.6]", *STAYS), lambda _: None)
    assert not any(4.0 < x < 6.0 and 5.0 < y < 7.0 for x, y in (one.start for one in ready.mission.robots))
