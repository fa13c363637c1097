"""Drivers in a scenario: for all robots or for one, and what does not fit, in one sentence."""

from __future__ import annotations

from pathlib import Path

import pytest
from msgspec import structs

from agents.core.plug_ins import DriverChoice
from launcher.describe.scenario_file.drivers import check_virtual, checked_drivers
from launcher.describe.scenario_file.robot_tables import braking
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario
from tests.missions import make_mission

CART = """
class Cart:
    def __init__(self, name, port=1, baud=9600): ...
    def pose(self): ...
    def drive(self, way, speed_m_s, valid_for_s): ...
    def stop(self): ...
"""
TOP = 'map = "office"\nbase = { position = [1.5, 11.0] }\n'
AGENT = "[agent]\nstart = [4.5, 10.5]\n"


def write(folder: Path, robots: str, agent: str = "") -> Path:
    (folder / "cart_of_the_tables.py").write_text(CART)
    file = folder / "trial.toml"
    file.write_text(f"{TOP}{AGENT}{agent}\n[robots]\ncount = 3\n{robots}")
    return file


ALL = 'driver = "cart_of_the_tables:Cart"\n'


def test_each_robot_has_its_driver_and_its_options(tmp_path: Path) -> None:
    file = write(
        tmp_path,
        f"{ALL}options = {{ port = 2, baud = 1200 }}\n[robots.robot2]\noptions = {{ port = 7 }}\n"
        '[robots.robot3]\ndriver = "zenoh"',
    )
    scenario = read_scenario(file)
    drivers = checked_drivers(file, scenario)
    shared = {"driver": "cart_of_the_tables:Cart", "folder": str(tmp_path)}
    assert drivers == {
        "robot1": DriverChoice(options={"port": 2, "baud": 1200}, **shared),
        "robot2": DriverChoice(options={"port": 7, "baud": 1200}, **shared),
        "robot3": DriverChoice(driver="zenoh", folder=str(tmp_path)),
    }
    # Bodies with drivers do not stand at once, and so no built-in one beside them does.
    assert (scenario.body, scenario.tracking_error_m) == ("differential", 0.1)
    with pytest.raises(ScenarioFault, match="robot1, 'cart_of_the_tables:Cart', cannot run in virtual time"):
        check_virtual(file, structs.replace(make_mission((0, 0), (1, 0), [(2, 0)]), drivers=drivers))


def test_how_long_a_body_brakes_follows_from_latency_and_deceleration(tmp_path: Path) -> None:
    robots = read_scenario(write(tmp_path, f"{ALL}speed_m_s = 2.0\nlatency_s = 0.5\ndeceleration_m_s2 = 1.0\n")).robots
    assert braking(robots, inert=True) == (0.5 + 2.0, 2.0 * 0.5 + 2.0**2 / (2.0 * 1.0))
    assert braking(robots, inert=False) == (0.0, 0.0)


@pytest.mark.parametrize(
    ("robots", "said"),
    [
        (
            'driver = "no_carts:Cart"',
            "robots.driver 'no_carts:Cart' names a module that does not exist; put no_carts into",
        ),
        ('[robots.robot2]\ndriver = "cart_of_the_tables:Car"', "robots.robot2.driver 'cart_of_the_tables:Car' names a"),
        (f"{ALL}options = {{ speed = 1 }}", "does not fit its options: got an unexpected keyword argument 'speed'"),
        ('[robots.robot4]\ndriver = "zenoh"', "[robots.robot4] is given, but the team has 3 robots; remove it"),
        ('[robots.robot2]\ndrive = "zenoh"', "unknown key 'drive' in [robots.robot2]; did you mean 'driver'"),
        ("[robots.robot2]\nport = 1", "charge_s, charge; those of the driver belong in its options"),
        ('[robot2]\ndriver = "zenoh"', "unknown key 'robot2' at the top of the file; write [robots.robot2]"),
        ("[robots.robot2]\ndriver = 3", "robots.robot2.driver is a whole number; it must be text in quotes"),
        ("[robots.robot2]\noptions = { port = 1 }", "robots.robot2.options are given and robot2 has no driver"),
        ("options = { port = 1 }", "robots.options are given and robots.driver is not; add driver"),
        ("latency_s = 0.2", "robots.latency_s is given, and a disc has no such limit"),
        (f'{ALL}body = "disc"', "robots.body is 'disc' and robots have drivers"),
    ],
)
def test_what_does_not_fit_is_one_sentence(tmp_path: Path, robots: str, said: str) -> None:
    file = write(tmp_path, robots)
    with pytest.raises(ScenarioFault) as fault:
        checked_drivers(file, read_scenario(file))
    assert str(fault.value).startswith(f"{file}: ")
    assert said in str(fault.value)


def test_the_base_station_may_have_a_radio_that_only_ranges(tmp_path: Path) -> None:
    (tmp_path / "radio_of_the_base.py").write_text(
        "class Radio:\n    def __init__(self, name): ...\n    def ranges(self): ..."
    )

    def drivers(base: str, robots: str = "") -> dict[str, DriverChoice]:
        file = write(tmp_path, robots, "simulated = false")
        file.write_text(f"{file.read_text().replace(TOP, TOP.replace(' }', f', {base} }}'))}")
        return checked_drivers(file, read_scenario(file))

    assert list(drivers('driver = "radio_of_the_base:Radio"')) == ["base"]
    for base, robots, said in (
        ('driver = "cart_of_the_tables:Cart"', "", "base.driver 'cart_of_the_tables:Cart' has no method ranges"),
        ("options = { port = 1 }", ALL, "base.options are given and base.driver is not"),
        (
            "options = {}",
            ALL,
            "agent.simulated is false and no driver has ranges(), so nothing measures ranges to the person",
        ),
    ):
        with pytest.raises(ScenarioFault) as fault:
            drivers(base, robots)
        assert said in str(fault.value)


def test_a_person_without_a_program_announces_nothing(tmp_path: Path) -> None:
    assert not read_scenario(write(tmp_path, ALL, "simulated = false")).announces
    assert read_scenario(write(tmp_path, ALL)).announces
    for agent, robots, said in (
        ("announces = true", ALL, "agent.announces is true and agent.simulated is false"),
        ("goals = [[3, 4]]", ALL, "agent.goals is given and agent.simulated is false; it is for simulated people only"),
        ("", "", "agent.simulated is false and no robot has a driver, so nothing measures ranges to the person"),
    ):
        with pytest.raises(ScenarioFault) as fault:
            read_scenario(write(tmp_path, robots, f"simulated = false\n{agent}"))
        assert said in str(fault.value)
