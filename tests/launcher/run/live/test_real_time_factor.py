"""Which real-time factor a run gets."""

import pytest
from msgspec import structs

from agents.core.plug_ins import DriverChoice, SensorChoice
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.run.hosts.kit.processor_findings import judge_processor
from launcher.run.hosts.kit.survey import ProcessorSurvey
from launcher.run.live.real_time_factor import choose_factor, simulator_domain, unfollowed_simulator


@pytest.fixture(scope="module")
def demo():
    return prepare(find_scenario("rescue"), print).mission


@pytest.mark.parametrize(
    ("cores", "speed", "factor"),
    [(64, 1.0, 1.0), (4, 1.0, 1.0), (2, 1.9, 1.0), (2, 1.0, 0.6), (1, 1.9, 0.55), (1, 0.2, 0.25)],
)
def test_the_pace_follows_the_number_and_the_speed_of_the_cores(demo, cores, speed, factor):
    assert choose_factor(demo, cores * speed) == factor


@pytest.mark.parametrize("speed", [1.0, 1.5, 1.7, 3.0])
def test_a_team_is_slowed_on_just_those_hosts_of_which_doctor_warns(demo, speed):
    peers = [entry.name for entry in demo.processes]
    survey = ProcessorSurvey(cores=2, busy=0.0, speed=speed)
    assert (choose_factor(demo, 2 * speed) == 1.0) == (judge_processor(demo, "here", peers, survey).grade == "good")


def test_a_building_needs_twice_the_cores(demo):
    assert choose_factor(demo, 4, has_storeys=True) == choose_factor(demo, 2) < 1.0


def test_the_user_has_the_last_word(demo):
    assert (choose_factor(demo, 2, 1.0), choose_factor(demo, 64, 0.3)) == (1.0, 0.3)


@pytest.mark.parametrize(
    "real",
    [
        {"keys": "keys"},
        {"meeting": "tcp/10.0.0.1:17446"},
        {"drivers": {"robot1": DriverChoice(driver="zenoh")}},
        {"agent_simulated": False},
        {"agent_device": True},
    ],
)
def test_nothing_real_is_slowed(demo, real):
    mission = structs.replace(demo, **real)
    assert choose_factor(mission, 1) == choose_factor(mission, 1, 1.0) == 1.0
    with pytest.raises(ScenarioFault, match="so it runs in real time"):
        choose_factor(mission, 1, 0.5)


def ros2(**options):
    return DriverChoice(driver="ros2", options=options)


SIMULATED = {"robot1": ros2(use_sim_time=True, domain=7)}


def test_a_team_whose_drivers_are_all_in_one_simulator_follows_it(demo):
    mission = structs.replace(demo, drivers=SIMULATED)
    assert simulator_domain(mission)["domain"] == 7
    assert simulator_domain(demo) is None
    assert unfollowed_simulator(mission) == unfollowed_simulator(demo) == ""
    assert choose_factor(mission, 1) == choose_factor(mission, 1, 1.0) == 1.0
    with pytest.raises(ScenarioFault, match="set the pace in the simulator"):
        choose_factor(mission, 1, 0.5)


@pytest.mark.parametrize(
    ("real", "named"),
    [
        ({"keys": "keys"}, "keys"),
        ({"meeting": "tcp/10.0.0.1:17446"}, "several hosts"),
        ({"agent_simulated": False}, "a real person"),
        ({"sensors": {"base": {"wifi": SensorChoice(driver="wifi")}}}, "sensors"),
        ({"drivers": SIMULATED | {"robot2": ros2(domain=7)}}, "drivers without use_sim_time"),
        ({"drivers": SIMULATED | {"robot2": DriverChoice(driver="zenoh")}}, "drivers without use_sim_time"),
        ({"drivers": SIMULATED | {"robot2": ros2(use_sim_time=True, domain=8)}}, "drivers in several ROS domains"),
    ],
)
def test_nothing_real_follows_a_simulator(demo, real, named):
    mission = structs.replace(demo, **{"drivers": SIMULATED} | real)
    assert simulator_domain(mission) is None
    assert f"has {named}, so the team does not follow /clock" in unfollowed_simulator(mission)
