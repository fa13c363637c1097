"""The folders that ``sightline prepare`` of earlier commits wrote for the router ``hall`` still work.

They are stored without the list of packages, ``router.lock``. The tests take the time of each commit's run for the
present, so no certificate expires.
"""

from __future__ import annotations

import json
import shutil

import msgspec
import pytest

from agents.mission import RULES, read_mission, write_mission
from agents.peer.floor_files import load_floors
from agents.peer.team_identity import identity_of
from launcher.run.hosts.host_folder import digest_mission, digest_router_folder, read_host_folder
from tests.promises.commits import FOLDERS
from tests.promises.joining import join_as_service
from tests.promises.stored_json import without_news


@pytest.fixture(params=["e0890404", "e8502518"])
def folder(request):
    return FOLDERS[request.param]


@pytest.fixture
def then_s(folder):
    return read_mission(folder / "run" / "mission.json").epoch_unix_s


@pytest.fixture
def home(folder, tmp_path):
    return shutil.copytree(folder / "router", tmp_path / "hall")


def test_the_mission_is_written_again_with_all_its_values(home):
    write_mission(home / "again.json", read_host_folder(home))
    stored = json.loads((home / "mission.json").read_bytes()) | {"rules": RULES}
    assert without_news(json.loads((home / "again.json").read_bytes()), stored) == stored


def test_the_router_and_a_robot_agree_on_the_mission_and_the_map(home, folder):
    """The router compares the stored bytes of the map, and the robot those that today's code writes."""
    mission = read_host_folder(folder / "host")
    floor = load_floors(folder / "host", mission)[0]
    assert digest_router_folder(read_host_folder(home), home) == digest_mission(mission, floor)


def test_the_routers_credentials_sign_its_reports_but_no_vote(home, folder, then_s):
    mission = read_host_folder(home)
    router = identity_of(mission, "hall", lambda: then_s)
    base = identity_of(msgspec.structs.replace(mission, keys=str(folder / "test_keys")), "base", lambda: then_s)

    def is_accepted(speaker, listener, kind):
        key = f"flat/v1/{speaker.name}/{kind}"
        return listener.judge(key, b"{}", speaker.seal(key, b"{}")) == ""

    assert is_accepted(base, router, "heartbeat")
    assert is_accepted(router, base, "heartbeat") and is_accepted(router, base, "links")
    assert not is_accepted(router, base, "vote/robot1")


@pytest.mark.long
def test_the_command_of_the_stored_service_gets_the_router_ready_without_a_map(home, then_s, monkeypatch):
    assert join_as_service(home, then_s, monkeypatch) is None
