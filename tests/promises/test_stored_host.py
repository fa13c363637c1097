"""The folders that ``sightline prepare`` of earlier commits wrote for a host still work, with keys and services.

The host is a TurtleBot 3 with ROS 2. It has a ranging kit, except at e8502518, where the agent is a robot with a folder
of its own. The folders are stored without the compiled kernels. The tests take the time of each commit's run for the
present, so no certificate expires.
"""

from __future__ import annotations

import json
import shutil

import msgspec
import pytest

from agents.mission import RULES, read_mission, write_mission
from agents.peer.team_identity import identity_of
from launcher.run.hosts.host_folder import read_host_folder
from protocol.credentials.key_folder import KeyFolder
from tests.promises.commits import FOLDERS
from tests.promises.joining import join_as_service
from tests.promises.stored_json import without_news

ROUTERS = {"afe5d3ba": (), "2c477553": (), "e0890404": ("hall", "spare"), "e8502518": ("hall",)}
"""Each commit that has stored a host → the routers of its team."""


@pytest.fixture(params=ROUTERS)
def folder(request):
    return FOLDERS[request.param]


@pytest.fixture
def then_s(folder):
    return read_mission(folder / "run" / "mission.json").epoch_unix_s


@pytest.fixture
def home(folder, tmp_path):
    return shutil.copytree(folder / "host", tmp_path / "robot1")


def test_the_mission_is_written_again_with_all_its_values(home):
    write_mission(home / "again.json", read_host_folder(home))
    stored = json.loads((home / "mission.json").read_bytes()) | {"rules": RULES}  # a new run has today's rules
    assert without_news(json.loads((home / "again.json").read_bytes()), stored) == stored


def test_the_keys_of_the_main_host_keep_their_offices_and_the_revoked_one_stays_void(folder, then_s):
    keys = KeyFolder(folder / "test_keys")
    peers, operators = ("agent", "base", "robot1", "robot2"), ("ada", "eve", "launcher")
    offices = dict.fromkeys(peers, "peer") | dict.fromkeys(operators, "operator")
    offices |= dict.fromkeys(ROUTERS[folder.name], "router")
    assert {name: keys.office(name) for name in keys.names()} == offices
    assert [name for name in keys.names() if keys.doubt(name, then_s)] == ["eve"]


def test_the_host_and_the_main_host_accept_each_others_signatures(home, folder, then_s):
    mission = read_host_folder(home)
    robot = identity_of(mission, "robot1", lambda: then_s)
    base = identity_of(msgspec.structs.replace(mission, keys=str(folder / "test_keys")), "base", lambda: then_s)
    for speaker, listener in ((robot, base), (base, robot)):
        key = f"flat/v1/{speaker.name}/heartbeat"
        assert listener.judge(key, b"{}", speaker.seal(key, b"{}")) == ""


@pytest.mark.long
def test_the_command_of_the_stored_service_gets_the_host_ready(home, then_s, monkeypatch):
    pytest.importorskip("cyclonedds")
    assert join_as_service(home, then_s, monkeypatch).mission.team == "flat"


@pytest.mark.long
def test_the_command_of_the_stored_service_gets_a_robot_ready_that_is_the_agent(tmp_path, monkeypatch):
    folder = FOLDERS["e8502518"]
    home = shutil.copytree(folder / "rover_host", tmp_path / "agent")
    then_s = read_mission(folder / "run" / "mission.json").epoch_unix_s

    mission = join_as_service(home, then_s, monkeypatch).mission

    assert mission.person_traits["agent"].is_robot
    stored = json.loads((home / "mission.json").read_bytes()) | {"rules": RULES}
    write_mission(home / "again.json", read_host_folder(home))
    assert without_news(json.loads((home / "again.json").read_bytes()), stored) == stored
