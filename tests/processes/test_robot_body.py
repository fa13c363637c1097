"""A robot's body in a program of its own: the example, run as a user runs it, and the driver that it speaks with."""

from __future__ import annotations

import ast
import contextlib
import json
import subprocess
import sys
import time
from collections.abc import Callable, Iterator

import pytest

from agents.driver import Battery, Pose, WheelLimits
from agents.hardware.checked_driver import CheckedDriver
from agents.hardware.zenoh_driver import ZenohDriver
from agents.mission import brief
from protocol.buses.zenoh_settings import free_endpoints, open_session
from protocol.messages import Advice
from tests.missions import make_mission
from tests.places import ROOT

pytestmark = pytest.mark.processes

EXAMPLE = ROOT / "examples" / "robot_body.py"


@pytest.fixture
def driver() -> Iterator[tuple[ZenohDriver, str]]:
    (endpoint,) = free_endpoints(1)
    driver = ZenohDriver("robot2", listen=endpoint)
    yield driver, endpoint
    driver.close()


def wait_for(condition: Callable[[], object]) -> None:
    deadline_s = time.monotonic() + 45.0
    while not condition():
        assert time.monotonic() < deadline_s
        time.sleep(0.02)


def place(robot: ZenohDriver) -> Pose | None:
    """Where the body is; None while its program is silent."""
    with contextlib.suppress(LookupError):
        return robot.pose()
    return None


def rest(robot: ZenohDriver) -> Pose:
    """Where the body stands, once it does."""
    said = [place(robot)]
    while len(said) < 10 or len({*said[-10:]}) > 1 or said[-1] is None:
        time.sleep(0.03)
        said.append(place(robot))
    return said[-1]


@pytest.mark.long
def test_the_body_follows_its_way_and_stands_when_nobody_speaks(driver: tuple[ZenohDriver, str]) -> None:
    robot, endpoint = driver
    with pytest.raises(LookupError, match=f"nothing arrives on body/v1/robot2/pose; connect .* to {endpoint}"):
        robot.pose()
    body = subprocess.Popen([sys.executable, EXAMPLE, "robot2", "--at", "3,4", "--connect", endpoint])
    try:
        wait_for(lambda: place(robot) == Pose(3.0, 4.0))
        robot.drive([(3.2, 4.0), (3.2, 4.3)], 2.0, 60.0)
        wait_for(lambda: place(robot) == Pose(3.2, 4.3))
        robot.drive([(9.0, 4.3)], 0.5, 0.3)
        wait_for(lambda: place(robot) not in (None, Pose(3.2, 4.3)))
        stands = rest(robot)
        assert 3.2 < stands.x_m < 3.2 + 0.5 * 0.4
        robot.drive([(9.0, 4.3)], 0.5, 60.0)
        wait_for(lambda: place(robot) not in (None, stands))
        robot.stop()
        assert rest(robot).x_m < 9.0
    finally:
        body.kill()
        body.wait()
    wait_for(lambda: place(robot) is None)


def test_an_agents_program_dates_its_poses_tells_its_path_and_gets_advice(driver: tuple[ZenohDriver, str]) -> None:
    robot, endpoint = driver
    session = open_session(None, [endpoint])
    told = []

    def age_of(x_m: float, **more: float) -> float:
        def has_arrived() -> bool:
            session.put("body/v1/robot2/pose", json.dumps({"x_m": x_m, "y_m": 0.0, **more}))
            ages.append(place(robot))
            return ages[-1] == Pose(x_m, 0.0)

        ages: list[Pose | None] = []
        wait_for(has_arrived)
        return ages[-1].age_s

    try:
        session.declare_subscriber("body/v1/robot2/advice", told.append)
        assert 0.0 <= age_of(1.0) < 100.0 <= age_of(2.0, measured_unix_s=time.time() - 100.0)
        assert age_of(3.0, measured_unix_s=time.time() + 100.0) < 0.0
        wait_for(lambda: session.put("body/v1/robot2/path", '{"way": [[3, 0], [5, 1]]}') or robot.planned_path())
        session.put("body/v1/robot2/path", '{"way": [[3, NaN]]}')
        with pytest.raises(ValueError, match="path is not a valid message"):
            wait_for(lambda: robot.planned_path() is None)
        assert robot.planned_path() == ()
        advice = Advice(epoch=2, what="back", way=((3.0, 0.0), (1.0, 0.0)), valid_for_s=1.0, text="Go back")
        wait_for(lambda: robot.advise(advice) or told)
        said = json.loads(told[0].payload.to_string())
        assert (said["what"], said["way"], said["valid_for_s"]) == ("back", [[3.0, 0.0], [1.0, 0.0]], 1.0)
    finally:
        session.close()


def test_ranges_arrive_from_where_the_body_is_and_nonsense_is_named(driver: tuple[ZenohDriver, str]) -> None:
    robot, endpoint = driver
    session = open_session(None, [endpoint])
    try:

        def says(kind: str, payload: str) -> None:
            session.put(f"body/v1/robot2/{kind}", payload)

        def knows_its_place() -> bool:
            says("pose", '{"x_m": 1, "y_m": 2, "blocked": "a chair"}')
            return place(robot) == Pose(1.0, 2.0)

        def is_told_what_is_wrong() -> bool:
            says("pose", '{"x": 1, "y": 2}')
            with pytest.raises(LookupError) as silence:
                robot.pose()
            return str(silence.value).startswith(
                "body/v1/robot2/pose is not a valid message: Object missing required field"
            )

        wait_for(is_told_what_is_wrong)
        wait_for(knows_its_place)
        assert robot.blocked() == "a chair"
        says("range", '{"range_m": 3.5, "bound_m": 0.2}')
        measured: list[object] = []
        wait_for(lambda: measured.extend(robot.ranges()) or measured)
        (ranged,) = measured
        assert (ranged.anchor, ranged.range_m, ranged.bound_m, ranged.to) == ((1.0, 2.0), 3.5, 0.2, "agent")
        says("range", '{"range_m": "far"}')
        with pytest.raises(ValueError, match="body/v1/robot2/range is not a valid message: Expected `float`"):
            wait_for(robot.ranges)
    finally:
        session.close()


def test_the_example_needs_nothing_but_zenoh_and_the_standard_library() -> None:
    tree = ast.parse(EXAMPLE.read_text(encoding="utf-8"))
    imported = {alias.name for node in ast.walk(tree) if isinstance(node, ast.Import) for alias in node.names}
    imported |= {node.module or "" for node in ast.walk(tree) if isinstance(node, ast.ImportFrom)}
    assert {name.split(".")[0] for name in imported} - sys.stdlib_module_names == {"zenoh"}


def test_scans_and_link_qualities_reach_the_peer_checked(driver: tuple[ZenohDriver, str]) -> None:
    robot, endpoint = driver
    body = CheckedDriver(brief(make_mission((0.0, 0.0), (5.0, 0.0), [(9.0, 9.0), (1.0, 2.0)])), "robot2", lambda: robot)
    scan = {"x_m": 1, "y_m": 2, "heading_rad": 0, "first_rad": 0, "step_rad": 1, "ranges_m": [3, None]}
    hits = []
    troubles = []
    with open_session(None, [endpoint]) as session:

        def look(to: str) -> None:
            for kind, said in (("pose", {"x_m": 1, "y_m": 2}), ("scan", scan), ("link", {"to": to, "delivery": 0.8})):
                session.put(f"body/v1/robot2/{kind}", json.dumps(said))
            body.advance(time.monotonic())
            hits.extend([] if (new := body.scan()) is None else new.hits.tolist())
            troubles.extend(mishap.text for mishap in body.mishaps())

        wait_for(lambda: look("base") or (hits and body.link_qualities == {"base": 0.8}))
        assert hits[0] == [4.0, 2.0]
        scan["step_rad"] = 90
        wait_for(lambda: look("base") or any("give angles in radians" in text for text in troubles))
        wait_for(lambda: look("robot9") or any("named 'robot9', which is not" in text for text in troubles))


def test_a_charge_reaches_the_peer_checked(driver: tuple[ZenohDriver, str]) -> None:
    robot, endpoint = driver
    body = CheckedDriver(brief(make_mission((0.0, 0.0), (5.0, 0.0), [(9.0, 9.0), (1.0, 2.0)])), "robot2", lambda: robot)
    with open_session(None, [endpoint]) as session:

        def say(charge: float) -> str:
            session.put("body/v1/robot2/battery", json.dumps({"charge": charge}))
            body.advance(time.monotonic())
            return " ".join(mishap.text for mishap in body.mishaps())

        wait_for(lambda: "battery" not in say(0.4) and body.battery == Battery(0.4))
        wait_for(lambda: "body/v1/robot2/battery is not a valid message" in say(40))


WHEELS = {"gain_m_s2": 1.0, "turning_rad_s": 1.9, "turn_gain_rad_s2": 3.2}


def test_a_program_with_wheels_is_told_velocities() -> None:
    (endpoint,) = free_endpoints(1)
    robot = ZenohDriver("robot2", listen=endpoint, wheels=WHEELS)
    session = open_session(None, [endpoint])
    heard = []
    try:
        session.declare_subscriber("body/v1/robot2/velocity", heard.append)
        assert robot.wheel_limits() == WheelLimits(1.0, 1.9, 3.2)
        wait_for(lambda: robot.set_velocity(-0.2, 0.5, 0.15) or heard)
        said = json.loads(heard[0].payload.to_string())
        assert said == {"number": said["number"], "speed_m_s": -0.2, "turning_rad_s": 0.5, "valid_for_s": 0.15}
    finally:
        session.close()
        robot.close()


@pytest.mark.parametrize("wheels", [True, {"gain_m_s2": 1.0}, WHEELS | {"gain": 1.0}, WHEELS | {"gain_m_s2": "1"}])
def test_wheels_that_cannot_be_are_refused(wheels) -> None:
    with pytest.raises(ValueError, match="gain_m_s2"):
        ZenohDriver.check_options("robot2", wheels=wheels)


def test_a_program_that_connects_late_learns_its_storey_and_gives_the_pressure(driver: tuple[ZenohDriver, str]) -> None:
    robot, endpoint = driver
    robot.set_storey("ground", "first")
    told = []
    with open_session(None, [endpoint]) as session:
        session.declare_subscriber("body/v1/robot2/storey", lambda said: told.append(said.payload.to_bytes()))
        wait_for(lambda: place(robot) or told)
        assert json.loads(told[0]) == {"storey": "ground", "stairs_to": "first"}
        session.put("body/v1/robot2/pressure", '{"pressure_pa": 100812.5}')
        wait_for(lambda: robot.air_pressure() == 100812.5)
