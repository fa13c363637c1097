"""A router runs with the libraries of its lock file alone, in the versions that all other hosts have."""

import re
import subprocess
import sys
import tomllib
import zipfile

import pytest

from agents.mission import write_mission
from launcher import __main__ as console_script
from tests.launcher.run.hosts.router_environment import SERVICES, make_router_environment, read_lock
from tests.missions import make_mission
from tests.places import ROOT

ROUTER = """
from importlib.util import find_spec
from pathlib import Path
assert not find_spec("scipy")

import launcher.cli, launcher.run.live.join, launcher.watch.device.beside, launcher.watch.device.phone_door
import launcher.run.hosts.kit.listening, launcher.run.hosts.kit.processor, pyroute2.iwutil, serial
from agents.peer.sensor_loading import BUILT_IN, load_sensor
from agents.core.plug_ins import SensorChoice
from agents.peer.runtime import import_all

import_all(routers_only=True)
for sensor in BUILT_IN:
    load_sensor(SensorChoice(driver=sensor, folder=""))

from agents.mission import read_mission
from launcher.describe.scenario_file.run_folder import RunFolder
RunFolder.create("trial", "team").write(Path("mission.json"), read_mission(Path("mission.json")), None)
"""

LOCK = read_lock()


def test_the_lock_is_a_part_of_that_of_all_hosts():
    """`make lock` writes both."""
    assert LOCK.items() <= read_lock(ROOT / "requirements.lock").items()
    group = tomllib.loads((ROOT / "pyproject.toml").read_text())["dependency-groups"]["router"]
    locked = {line.partition("==")[0] for line in LOCK}
    assert set(group) <= locked and not locked & {"numba", "scipy", "matplotlib"}


@pytest.mark.long
def test_a_router_imports_nothing_beyond_its_lock(tmp_path):
    """If this fails, import the library where it is used, or add it to the group `router` in pyproject.toml."""
    write_mission(tmp_path / "mission.json", make_mission((1, 1), (2, 1), []))
    python = make_router_environment(tmp_path / "router")
    done = subprocess.run([python, "-E", "-c", ROUTER], cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


def test_another_command_on_a_router_says_what_it_lacks(monkeypatch):
    monkeypatch.setenv("RUST_LOG", "warn")
    monkeypatch.setattr("launcher.cli.main", lambda: __import__("not_for_routers"))
    with pytest.raises(ModuleNotFoundError):
        console_script.main()
    monkeypatch.setattr(sys, "prefix", re.search(r"^place=(.*)", (SERVICES / "software.sh").read_text(), re.M)[1])
    with pytest.raises(SystemExit, match=r"lacks not_for_routers; .* install all of Sightline"):
        console_script.main()


def test_the_installer_refuses_another_version_and_deletes_no_foreign_folder(tmp_path):
    def install(clone):
        shell = {"HOME": str(tmp_path), "PATH": "/usr/bin:/bin", "PYTHON": sys.executable}
        return subprocess.run(["sh", SERVICES / "software.sh", clone], env=shell, capture_output=True, text=True).stderr

    (notes := tmp_path / "sightline-router" / "notes.txt").parent.mkdir()
    notes.touch()
    assert "give the folder of Sightline's source" in install(tmp_path)
    (other := tmp_path / SERVICES.relative_to(ROOT)).mkdir(parents=True)
    (other / "router.lock").write_text("rich==1.0\n")
    assert "another version" in install(tmp_path)
    assert "move it away" in install(ROOT) and notes.exists()

    for home, said in ((tmp_path, "another version"), (ROOT, "move it away")):
        lock = SERVICES.relative_to(ROOT) / "router.lock"
        with zipfile.ZipFile(tmp_path / "sightline.whl", "w") as wheel:
            wheel.write(home / lock, lock)
        assert said in install(tmp_path / "sightline.whl")
