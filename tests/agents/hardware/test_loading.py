"""Drivers are found by name, and what does not fit is said with a remedy before anything is built."""

from __future__ import annotations

import sys
import tomllib
from pathlib import Path

import pytest

from agents.core.plug_ins import DriverChoice, UnfitPlugIn
from agents.hardware.loading import build, check, follows_clock
from tests.agents.hardware.bad_drivers import BadDriver
from tests.places import ROOT

MODULE = """
from agents.driver import Driver

class Cart(Driver):
    def __init__(self, name, port, baud=9600):
        self.name, self.port = name, port
    def pose(self): ...
    def drive(self, way, speed_m_s, valid_for_s): ...
    def stop(self): ...

class Half:
    def pose(self): ...
    def stop(self): ...

class Abstract(Driver):
    def pose(self): ...
    def drive(self, way, speed_m_s, valid_for_s): ...
"""


@pytest.fixture
def folder(tmp_path: Path) -> str:
    (tmp_path / "sound_carts.py").write_text(MODULE)
    (tmp_path / "broken_cart.py").write_text("raise OSError('no bus')")
    (tmp_path / "needy_cart.py").write_text("import no_such_library")
    return str(tmp_path)


def test_a_driver_beside_the_scenario_is_built_with_name_and_options(folder: str) -> None:
    choice = DriverChoice(driver="sound_carts:Cart", options={"port": "/dev/ttyUSB0"}, folder=folder)
    assert not follows_clock(check(choice, "robot2"))
    driver = build(choice, "robot2")
    assert (driver.name, driver.port) == ("robot2", "/dev/ttyUSB0")
    assert (driver.ranges(), driver.blocked()) == ((), "")
    assert follows_clock(BadDriver)


@pytest.mark.parametrize(
    ("driver", "options", "said"),
    [
        ("sound_carts", {}, "names no class; write package.module:Class or 'ros2' or 'zenoh'"),
        ("no_carts:Cart", {}, "names a module that does not exist; put no_carts into "),
        ("no_carts.new:Cart", {}, "names a module that does not exist; put no_carts into "),
        ("sound_carts.py:Cart", {}, "names a file instead of a module; write sound_carts:Cart"),
        ("./new/cart.py:Cart", {}, "names a file instead of a module; write new.cart:Cart"),
        ("needy_cart:Cart", {}, "cannot be imported, as it needs the module no_such_library; install that"),
        ("broken_cart:Cart", {}, "cannot be imported (OSError: no bus); fix broken_cart"),
        ("sound_carts:Card", {}, "names a class that does not exist; choose Cart or Abstract"),
        ("sound_carts:Half", {}, "has no method drive; docs/reference/drivers.md says what a driver does"),
        ("sound_carts:Abstract", {}, "has no method stop; docs/reference/drivers.md says what a driver does"),
        ("sound_carts:Cart", {}, "does not fit its options: missing a required argument: 'port'; it takes port, baud"),
        ("sound_carts:Cart", {"prot": 1}, "it takes port, baud"),
    ],
)
def test_what_does_not_fit_is_said_with_a_remedy(folder: str, driver: str, options: dict, said: str) -> None:
    with pytest.raises(UnfitPlugIn) as fault:
        check(DriverChoice(driver=driver, options=options, folder=folder), "robot1")
    assert said in str(fault.value)


def test_what_only_some_need_is_installed_by_one_command(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in [name for name in sys.modules if name.startswith(("agents.ros2.", "cyclonedds"))]:
        monkeypatch.delitem(sys.modules, module)
    monkeypatch.setitem(sys.modules, "cyclonedds", None)
    with pytest.raises(UnfitPlugIn, match="needs the module cyclonedds") as fault:
        check(DriverChoice(driver="ros2"), "robot1")
    (extra,) = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["optional-dependencies"]["ros2"]
    assert f"pip install '{extra}'" in str(fault.value)
