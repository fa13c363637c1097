"""The folder for a host has all that its peers need, and can be copied anywhere."""

from __future__ import annotations

import inspect
import json
import shutil
import time
from pathlib import Path

import msgspec
import pytest

from agents.core.plug_ins import DriverChoice, PolicyChoice
from agents.hardware.loading import load
from agents.policies.loading import check_policy
from launcher.describe.scenario_file.network_table import Network
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.host_folder import (
    check_keys,
    digest_mission,
    find_host_folder,
    packages_to_install,
    read_host_folder,
    write_host_folders,
)
from launcher.run.hosts.places import spread
from planning.environment import Environment
from protocol.credentials.key_folder import REVOKED, KeyFolder
from tests.missions import make_mission

ROOM = Environment([(0, 0), (9, 0), (9, 9), (0, 9)])
DRIVER = """
import rover_parts.wheels
import rover_tools

class Rover:
    def __init__(self, name): ...
    def pose(self): ...
    def drive(self, *_): ...
    def stop(self): ...
"""


def test_drivers_come_with_all_that_they_import_from_beside_the_scenario(tmp_path: Path) -> None:
    home = tmp_path / "here"
    (home / "rover_parts" / "data").mkdir(parents=True)
    (home / "scenario.toml").write_text("")
    (home / "rover_driver.py").write_text(DRIVER)
    (home / "rover_tools.py").write_text("")
    (home / "rover_other.py").write_text("")
    (home / "rover_parts" / "wheels.py").write_text("")
    (home / "rover_parts" / "data" / "table.csv").write_text("1,2\n")
    choice = DriverChoice(driver="rover_driver:Rover", folder=str(home))
    load(choice)
    team = make_mission((1, 1), (2, 1), [(3, 1), (4, 1)], drivers={"robot1": choice})
    network = Network(address="10.0.0.10", hosts={"robot1": "10.0.0.11", "robot2": "10.0.0.12"})
    mission = spread(team, network)
    written = write_host_folders(tmp_path / "out", home / "scenario.toml", mission, ROOM)
    assert written == {"robot1": ["robot1"], "robot2": ["robot2"]}
    assert not (tmp_path / "out" / "robot2" / "drivers").exists()
    assert packages_to_install(mission, ["robot1", "robot2"]) == []
    moved = tmp_path / "another machine"
    shutil.move(tmp_path / "out" / "robot1", moved)
    files = {file.relative_to(moved).as_posix() for file in moved.rglob("*") if file.is_file()}
    taken = {"rover_driver.py", "rover_tools.py", "rover_parts/wheels.py", "rover_parts/data/table.csv"}
    assert files == {"mission.json", "map.json", "scenario.toml"} | {f"drivers/{name}" for name in taken}

    there = read_host_folder(find_host_folder(moved, "robot1"))
    assert digest_mission(there, Environment.load(moved / "map.json")) == digest_mission(mission, ROOM)
    (home / "rover_parts" / "data" / "table.csv").write_text("1,3\n")
    assert digest_mission(there, ROOM) != digest_mission(spread(team, network), ROOM), "its driver is an old one"
    shutil.rmtree(home)
    assert inspect.getfile(load(there.drivers["robot1"])) == str(moved / "drivers" / "rover_driver.py")


def test_two_scenarios_with_drivers_of_one_name_each_give_their_hosts_their_own(tmp_path: Path) -> None:
    for home in (tmp_path / "first", tmp_path / "second"):
        (home / "rover_parts").mkdir(parents=True)
        (home / "scenario.toml").write_text("")
        (home / "rover_driver.py").write_text(DRIVER)
        (home / "rover_tools.py").write_text(f"# {home.name}")
        (home / "rover_parts" / "wheels.py").write_text("")
        choice = DriverChoice(driver="rover_driver:Rover", folder=str(home))
        load(choice)
        team = make_mission((1, 1), (2, 1), [(3, 1)], drivers={"robot1": choice})
        mission = spread(team, Network(address="10.0.0.10", hosts={"robot1": "10.0.0.11"}))
        write_host_folders(home / "out", home / "scenario.toml", mission, ROOM)
        taken = home / "out" / "robot1" / "drivers"
        assert {file.name for file in taken.iterdir()} == {"rover_driver.py", "rover_tools.py", "rover_parts"}
        assert (taken / "rover_tools.py").read_text() == f"# {home.name}"


@pytest.mark.parametrize(
    ("policy", "options"), [("hosted_policy:Still", {}), ("foresight", {"hosted_policy:Still": 1})]
)
def test_every_host_gets_the_policy_or_term_for_any_robot_may_lead(tmp_path: Path, policy: str, options: dict) -> None:
    home = tmp_path / "here"
    home.mkdir()
    (home / "scenario.toml").write_text("")
    (home / "hosted_policy.py").write_text("class Still:\n    def __init__(self, site): ...\n    plan = cost = print\n")
    choice = PolicyChoice(policy=policy, options=options, folder=str(home))
    check_policy(choice)
    team = make_mission((1, 1), (2, 1), [(3, 1), (4, 1)], policy=choice)
    mission = spread(team, Network(address="10.0.0.10", hosts={"robot1": "10.0.0.11", "robot2": "10.0.0.12"}))
    write_host_folders(tmp_path / "out", home / "scenario.toml", mission, ROOM)
    for robot in ("robot1", "robot2"):
        there = read_host_folder(tmp_path / "out" / robot)
        assert there.policy is not None
        assert (Path(there.policy.folder) / "hosted_policy.py").exists()
        assert digest_mission(there, ROOM) == digest_mission(mission, ROOM)
    assert packages_to_install(mission, ["robot1"]) == []


def test_a_driver_of_an_installed_package_has_to_be_installed_there_too(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    package = tmp_path / "installed" / "somebodys_rovers"
    package.mkdir(parents=True)
    (package / "rover.py").write_text("class Rover:\n    pose = drive = stop = lambda *_: None\n")
    monkeypatch.syspath_prepend(package.parent)
    drivers = {
        "robot1": DriverChoice(driver="somebodys_rovers.rover:Rover", folder=str(tmp_path)),
        "robot2": DriverChoice(driver="zenoh", folder=str(tmp_path)),
    }
    load(drivers["robot1"])
    mission = make_mission((1, 1), (2, 1), [(3, 1), (4, 1)], drivers=drivers)
    assert packages_to_install(mission, ["robot1", "robot2"]) == ["somebodys_rovers"]
    assert packages_to_install(mission, ["robot2"]) == []


def test_a_host_gets_the_private_keys_of_its_own_peers_alone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    keys = KeyFolder(tmp_path / "keys")
    keys.create()
    for name in ("base", "agent", "robot1", "robot2"):
        keys.add(name)
    (tmp_path / "scenario.toml").write_text("")
    team = make_mission((1, 1), (2, 1), [(3, 1), (4, 1)], keys=str(keys.path))
    mission = spread(team, Network(address="10.0.0.10", hosts={"robot1": "10.0.0.11", "robot2": "10.0.0.12"}))
    write_host_folders(tmp_path / "out", tmp_path / "scenario.toml", mission, ROOM)
    moved = tmp_path / "another machine"
    shutil.move(tmp_path / "out" / "robot1", moved)
    there = read_host_folder(moved)
    assert there.keys == str(moved / "keys")
    assert {file.name for file in Path(there.keys).glob("*.key")} == {"robot1.key"}
    check_keys(there, ["robot1"])
    with pytest.raises(ScenarioFault, match="was prepared for robot1, and has no key of robot2"):
        check_keys(there, ["robot2"])
    with monkeypatch.context() as clock:
        clock.setattr(time, "time", lambda: 86400.0)
        check_keys(there, ["robot1"])
        clock.setattr(time, "time", lambda: 4102444800.0)
        with pytest.raises(ScenarioFault, match=r"has expired \(this host's clock says 2100-01-01; .*sudo date"):
            check_keys(there, ["robot1"])
    keys.revoke("robot1")
    shutil.copy(keys.path / REVOKED, there.keys)
    with pytest.raises(ScenarioFault, match=r"robot1 was revoked; on the main host.* run `sightline prepare` again"):
        check_keys(there, ["robot1"])
    assert digest_mission(there, ROOM) == digest_mission(mission, ROOM)


def test_a_folder_that_lacks_newer_keys_is_for_the_same_mission(tmp_path: Path) -> None:
    mission = make_mission((1, 1), (2, 1), [(3, 1)])
    written = json.loads(msgspec.json.encode(mission))
    del written["radio"]["max_link_m"], written["channels"], written["rules"]
    (tmp_path / "mission.json").write_text(json.dumps(written))
    assert digest_mission(read_host_folder(tmp_path), ROOM) == digest_mission(mission, ROOM)


def test_a_folder_of_something_else_is_named(tmp_path: Path) -> None:
    with pytest.raises(ScenarioFault, match="sightline prepare"):
        find_host_folder(tmp_path, "robot1")
    (tmp_path / "mission.json").write_text("{}")
    with pytest.raises(ScenarioFault, match="same version"):
        read_host_folder(tmp_path)
