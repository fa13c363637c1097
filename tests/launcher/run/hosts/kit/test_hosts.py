"""``doctor`` opens real devices, here and on a host that waits in ``join``, and leaves none open."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from launcher.commands.doctor import check_scenario
from launcher.run.hosts import network_checks
from launcher.run.hosts.kit import surveyor
from launcher.run.hosts.kit.checks import survey_hosts
from tests.launcher.run.hosts.kit import devices
from tests.launcher.run.hosts.kit.kit_scenario import SCENARIO, starts_of

pytestmark = [pytest.mark.processes, pytest.mark.long]

SIGHTLINE = (
    "from launcher.run.hosts.kit import surveyor; surveyor.SETTLES_S, surveyor.WINDOW_S = 0.5, 2.5;"
    "from launcher.cli import main; main()"
)
TEAM = """
map = "office"
[base]
position = [4.0, 14.6]
sensors.uwb = {{ driver = "{devices}:Radio", height_m = 1.7, port = "{ports}/base", reads_m = 3.0 }}
[robots]
starts = [[9.0, 14.6]]
driver = "{devices}:Body"
options = {{ port = "{ports}/robot1", reads_m = 1.2 }}
[agent]
start = [7.0, 14.6]
simulated = false
sensors.uwb = {{ driver = "{devices}:Radio", height_m = 1.7, address = 7 }}
[network]
address = "127.0.0.1"
base_port = {port}
hosts = {{ robot1 = "127.0.0.2" }}
"""


@pytest.fixture(autouse=True)
def _briefly(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(surveyor, "SETTLES_S", 0.5)
    monkeypatch.setattr(surveyor, "WINDOW_S", 2.5)


def is_free(port: Path) -> bool:
    try:
        os.close(devices.lock(str(port)))
    except BlockingIOError:
        return False
    return True


def await_that(holds: Callable[[], bool]) -> None:
    while not holds():  # the test's time limit ends it
        time.sleep(0.1)


def test_a_sensor_that_hangs_or_crashes_is_named_and_released(tmp_path: Path) -> None:
    text = SCENARIO.replace(':Radio", height_m = 0.3', f':Hanging", height_m = 0.3, port = "{tmp_path}/port"')
    text = text.replace(':Barometer" }', ':Crashing", height_m = 1.0 }').replace("sensors.air", "sensors.uwb")
    found = "\n".join(one.text for one in survey_hosts(starts_of(text), ["base", "robot1"], None) if one.remedy)
    assert "the process that reads the devices of base has crashed" in found
    assert "the uwb of robot1: ranges() does not return" in found
    assert (tmp_path / "port.log").read_text() == "opened by robot1\n"
    assert is_free(tmp_path / "port")


def test_the_kit_of_a_host_that_waits_is_judged_and_released(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(network_checks, "_gauge", lambda *_: ())
    file = tmp_path / "team.toml"
    port = 20000 + 8 * (os.getpid() % 1500)
    file.write_text(TEAM.format(devices=devices.__name__, ports=tmp_path, port=port))
    sightline = [sys.executable, "-c", SIGHTLINE]
    subprocess.run([*sightline, "prepare", file, tmp_path / "prepared"], check=True)
    with subprocess.Popen([*sightline, "join", tmp_path / "prepared/robot1", "robot1"]) as join:
        try:
            found = [*check_scenario(str(file), 600.0)]
            await_that(lambda: is_free(tmp_path / "robot1"))
            assert join.poll() is None
        finally:
            join.terminate()
    said = "\n".join(one.text for one in found)
    for device, reads_m in (("driver of robot1", 1.2), ("uwb of base", 3.0)):
        (read,) = re.findall(rf"the {device} ranges the person at \S+ Hz and reads (\S+) m", said)
        assert float(read) == pytest.approx(reads_m, abs=0.03)
    assert "the driver of robot1 hears base at -47 dBm" in said
    assert {one.text.split()[0] for one in found if one.what == "processor"} == {"127.0.0.1", "127.0.0.2"}
    assert (tmp_path / "base.log").read_text() == "opened by base\nclosed\n"
    assert not (tmp_path / "robot1.commanded").exists()
