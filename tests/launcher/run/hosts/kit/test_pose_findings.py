"""``doctor`` reads the pose driver of an agent that is a robot, and tells that driver nothing."""

from __future__ import annotations

from typing import Any, ClassVar

import pytest
from msgspec import json

from agents.driver import Pose
from agents.hardware import checked_driver
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.host_kernels import MAP_PARTS, parts_of_host
from launcher.run.hosts.kit import pose_ear
from launcher.run.hosts.kit.devices import devices_of
from launcher.run.hosts.kit.findings import judge_kit
from launcher.run.hosts.kit.pose_ear import PoseEar
from launcher.run.hosts.kit.survey import DRIVER, DeviceSurvey, HostSurvey
from tests.launcher.run.hosts.kit import devices
from tests.launcher.run.hosts.kit.kit_scenario import IDLE, OPEN, WALLED, starts_of, worst

SCENARIO = f"""
map = "office"
base = {{ position = [1.0, 3.0] }}
robots = {{ starts = [[3.0, 3.0]], driver = "{devices.__name__}:Body" }}
[agent]
start = [5.0, 3.0]
pose_driver = "{__name__}:Rover"
"""


class Rover:
    """Gives the answers that a test has set, in turn, and notes each call that would tell it something."""

    poses: ClassVar[list[Any]] = []
    told: ClassVar[list[str]] = []

    def __init__(self, _name: str) -> None:
        self._looks = 0

    def pose(self) -> Any:
        self._looks += 1
        if isinstance(answer := self.poses[self._looks % len(self.poses)], Exception):
            raise answer
        return answer

    def planned_path(self) -> list[tuple[float, float]]:
        return [(5.0, 3.0), (9.0, 3.0)]

    def advise(self, *_: Any) -> None:
        self.told.append("a command")

    drive = stop = set_velocity = advise


def examine(poses: list[Any], monkeypatch: pytest.MonkeyPatch) -> list[Finding]:
    """The findings after 11 s of looks."""
    now_s = [0.0]
    starts = starts_of(SCENARIO, WALLED)
    monkeypatch.setattr(pose_ear, "monotonic", lambda: now_s[0])
    monkeypatch.setattr(checked_driver, "LOOKS_S", 60.0)  # so that a busy machine makes no answer late
    monkeypatch.setattr(Rover, "poses", poses)
    ear = PoseEar(starts.mission, "agent", (5.0, 3.0), 6.0)
    for _ in range(110):
        now_s[0] += 0.1
        ear.look(0.0)
    survey = json.decode(json.encode(ear.survey()), type=DeviceSurvey)
    ear.close(0.0)
    found = judge_kit(starts, {"agent": HostSurvey(processor=IDLE, devices={"agent": {DRIVER: survey}})})
    return [one for one in found if one.what == "pose"]


@pytest.mark.parametrize(
    ("poses", "grade", "said"),
    [
        ([Pose(5.2, 3.0)], "good", "gives the position [5.2, 3], 0.2 m from its start"),
        ([None], "wrong", "gives no pose, because the robot is not localised"),
        ([LookupError("nothing arrives; plug it in")], "wrong", "nothing arrives: plug it in"),
        ([Pose(5.0, 3.0, error_m=0.5)], "wrong", "exceeds agent.pose_error_m = 0.3"),
        ([Pose(5.0, 3.0, age_s=1.0)], "wrong", "1.00 s old"),
        ([Pose(5.0, 3.0), None], "wrong", "a usable pose only 50 % of the time"),
        ([Pose(4.1, 3.0)], "wrong", "inside a wall or outside the map"),
        ([Pose(8.0, 3.0)], "wrong", "3.0 m from its start [5, 3]"),
    ],
)
def test_poses_are_judged_as_in_a_run(poses: list[Any], grade: str, said: str, monkeypatch: pytest.MonkeyPatch) -> None:
    found = examine(poses, monkeypatch)
    assert worst(found)[0] == grade
    assert said in worst(found)[1]
    assert grade != "good" or "a planned path, of which 3.8 m are left" in found[-1].text
    assert not Rover.told


def test_nobody_has_to_range_a_robot_and_its_host_gets_the_kernels_for_routes() -> None:
    mission = starts_of(SCENARIO).mission
    assert not any(device.must_range for peer in ("base", "robot1") for device in devices_of(mission, peer))
    assert {*MAP_PARTS, "planning.mission"} <= {*parts_of_host(mission, OPEN, ["agent"])}


def test_the_driver_of_a_ros_2_robot_is_not_opened_because_it_would_publish_the_lock() -> None:
    pytest.importorskip("cyclonedds")
    mission = starts_of(SCENARIO.replace(f"{__name__}:Rover", "ros2")).mission
    assert not devices_of(mission, "agent")
