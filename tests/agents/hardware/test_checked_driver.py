"""Whatever a driver does, its peer knows where the body is, or that nobody does, and says once what is wrong."""

from __future__ import annotations

import math
import threading

import pytest
from msgspec import structs

from agents.core.records import Mishap
from agents.driver import Driver, FallibleDriver, Pose, Ranged
from agents.hardware import checked_driver
from agents.hardware.checked_answers import RangeCheckpoint, checked_pose
from agents.hardware.checked_driver import CheckedDriver
from agents.mission import Mission, brief
from tests.agents.hardware import bad_drivers
from tests.agents.hardware.bad_drivers import BadDriver
from tests.agents.hardware.polling import watch
from tests.missions import make_mission


@pytest.fixture
def mission() -> Mission:
    return make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0), (2.0, 2.0)])


def virtual(mission: Mission, *arguments: object) -> tuple[CheckedDriver, list[BadDriver]]:
    built: list[BadDriver] = []

    def build() -> BadDriver:
        built.append(BadDriver("robot1", *arguments))
        return built[0]

    body = CheckedDriver(brief(mission), "robot1", build)
    body.live_virtually()
    return body, built


def test_a_good_driver_begins_where_the_mission_says_and_follows_its_way(mission: Mission) -> None:
    body, _ = virtual(mission)
    assert isinstance(body, FallibleDriver)
    body.advance(0.0)
    assert (body.pose(), body.lost, body.heading_rad) == ((1.0, 2.0), False, 0.5)
    body.follow([(1.5, 2.0), (1.5, 3.0)], 1.0, 0.8)
    assert not watch(body, 3.0)
    assert body.pose() == pytest.approx((1.5, 2.3))  # 0.8 s at 1 m/s; then it stands, as nobody has said more
    body.pace = 0.0
    body.follow([(9.0, 2.0)], 1.0, 0.8)
    assert not watch(body, 4.0, 3.0)
    assert body.pose() == pytest.approx((1.5, 2.3))


@pytest.mark.parametrize("pose", [Pose(1.0, math.nan), Pose(1.0, 2.0, math.inf)])
def test_one_value_that_is_not_finite_makes_a_pose_impossible(pose: Pose) -> None:
    assert "impossible pose" in str(checked_pose(pose, 0.1))


@pytest.mark.parametrize(
    ("what", "said"),
    [
        ("raise", "pose() raised ValueError: out of order"),
        ("nothing", "the robot is not localised"),
        ("nan", "pose() returned an impossible pose: Pose(x_m=nan"),
        ("tuple", "pose() returned a tuple instead of a Pose"),
        ("text", "pose() returned values that are not numbers"),
        ("unsure", "the pose error of 3.00 m exceeds robots.pose_error_m = 0"),
        ("jump", "the pose jumped 4.00 m in 0.10 s"),
    ],
)
def test_a_body_without_a_pose_is_lost_until_it_has_one(mission: Mission, what: str, said: str) -> None:
    body, _ = virtual(mission, what, 2.0, 2.8)
    mishaps = watch(body, 2.3)
    assert not body.lost  # a few bad answers count for nothing
    mishaps += watch(body, 2.7, 2.4)
    assert body.lost
    assert body.pose() == (1.0, 2.0)
    mishaps += watch(body, 6.0, 2.8)
    assert not body.lost
    texts = [(mishap.text, mishap.over) for _, mishap in mishaps]
    assert [over for _, over in texts] == [False, False, True, True]
    assert texts[0][0].startswith(f"driver of robot1: {said}")
    assert "counts as lost" in texts[1][0]
    assert all(mishap.who == ("robot1",) for _, mishap in mishaps)


def test_a_body_that_stays_where_it_has_jumped_to_was_carried(mission: Mission) -> None:
    body, _ = virtual(mission, "jump", 2.0)
    watch(body, 2.9)
    assert body.lost
    watch(body, 3.2, 3.0)
    assert not body.lost
    assert body.pose() == (5.0, 2.0)


def test_a_body_that_is_not_where_the_mission_has_it_begin_is_named(mission: Mission) -> None:
    body, _ = virtual(mission, "jump")
    ((_, mishap),) = watch(body, 5.0)
    assert mishap.text == (
        "driver of robot1: the robot is 4.00 m from its start position (1.0, 2.0) m; put it there, or set "
        "robots.starts to its position"
    )
    assert (body.pose(), body.lost) == ((5.0, 2.0), False)


@pytest.mark.parametrize(
    ("problem", "until_s", "fault_s"), [(LookupError, 5.0, None), (LookupError, 20.0, 8.0), (KeyError, 5.0, 2.0)]
)
def test_a_driver_may_wait_for_its_first_messages(mission: Mission, problem: type, until_s: float, fault_s) -> None:
    class Listening(BadDriver):
        def pose(self) -> Pose:
            if body._now_s < until_s:
                raise problem("nothing has arrived")
            return Pose(1.0, 2.0)

    body = CheckedDriver(brief(mission), "robot1", lambda: Listening("robot1", ""))
    body.live_virtually()
    said = watch(body, 4.0)
    assert body.lost
    said += watch(body, 9.0, 4.1)
    assert next((at_s for at_s, one in said if isinstance(one, Mishap)), None) == fault_s
    lines = [(one.level, one.text) for _, one in said if not isinstance(one, Mishap)]
    assert lines == [("info", "driver of robot1: waiting for the first pose of robot1")] * (problem is LookupError)


def test_a_driver_that_cannot_be_built_is_tried_again(mission: Mission) -> None:
    builds = []

    def build() -> BadDriver:
        builds.append(1)
        return BadDriver("robot1", "__init__" if len(builds) < 3 else "")

    body = CheckedDriver(brief(mission), "robot1", build)
    body.live_virtually()
    (_, first), (_, second) = watch(body, 3.9)
    assert first.text == "driver of robot1: __init__() raised OSError: no such port"
    assert "lost" in second.text
    assert body.lost
    watch(body, 4.1, 4.0)
    assert (len(builds), body.lost) == (3, False)


@pytest.mark.parametrize("what", ["itself", "stranger", "negative", "far", "number"])
def test_ranges_that_cannot_be_do_not_count(mission: Mission, what: str) -> None:
    body, _ = virtual(mission, what)
    ((at_s, mishap),) = watch(body, 1.0)
    assert at_s == 0.0
    assert mishap.text.endswith("such ranges are ignored")
    assert not body.ranges()
    assert not body.lost


def test_no_more_ranges_pass_than_the_mission_allows(mission: Mission) -> None:
    class Chatterbox(BadDriver):
        def ranges(self) -> list[Ranged]:
            return [
                Ranged(self.place, 1.0, 0.1),
                Ranged(self.place, 2.0, 0.1, to="agent"),
                Ranged(self.place, 3.0, 0.1, "base"),
            ]

    body = CheckedDriver(brief(mission), "robot1", lambda: Chatterbox("robot1"))
    body.live_virtually()
    assert not watch(body, 10.0)
    ranges = body.ranges()
    to_agent = [ranged for ranged in ranges if ranged.to == "agent"]
    assert mission.ranging.rate_hz * 10.0 - 1 <= len(to_agent) <= mission.ranging.rate_hz * 10.0 + 2
    assert len(ranges) - len(to_agent) == 101
    # what the agent may have walked since the last look is allowed for
    assert to_agent[-1].bound_m == pytest.approx(0.1 + 0.1 * mission.agent_speed_m_s)


def test_commands_that_fail_and_obstacles_are_named(mission: Mission) -> None:
    body, built = virtual(mission, "drive")
    body.advance(0.0)
    body.follow([(2.0, 2.0)], 1.0, 0.5)
    ((_, mishap),) = watch(body, 0.2, 0.1)
    assert mishap.text == "driver of robot1: drive() raised RuntimeError: motor; robot1 may be stuck"
    body.follow([], 1.0, 0.5)
    assert built[0].told == ["drive", "stop"]
    body, _ = virtual(mission, "blocked")
    ((_, mishap),) = watch(body, 0.2)
    assert mishap.text == "driver of robot1: the robot is blocked: a chair"


def test_a_driver_that_hangs_holds_up_nobody(mission: Mission, monkeypatch: pytest.MonkeyPatch) -> None:
    """Live: the peer goes on with what it knows, and sends what it wants next when the driver comes back."""
    back = threading.Event()
    monkeypatch.setattr(bad_drivers, "FOREVER", back)
    driver = BadDriver("robot1", "hang", 1.0, 2.0)
    body = CheckedDriver(brief(structs.replace(mission, control_hz=10.0)), "robot1", lambda: driver)
    mishaps = watch(body, 0.9)
    assert not mishaps
    while body.lost:  # on a busy machine the first look may come late
        body.advance(0.9)
    mishaps = watch(body, 3.0, 1.0)
    assert [mishap.text for _, mishap in mishaps] == [
        "driver of robot1: pose() does not return",
        "driver of robot1: robot1 counts as lost until it reports a pose",
    ]
    body.follow([(2.0, 2.0)], 1.0, 60.0)
    assert "drive" not in driver.told
    back.set()
    now_s = 3.0
    while body.lost or "drive" not in driver.told:
        now_s += 0.1
        body.advance(now_s)
    body.close()
    assert driver.told[-1] == "stop"


def test_in_virtual_time_a_driver_that_hangs_is_given_up(mission: Mission, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(checked_driver, "VIRTUALLY_HANGS_S", 0.05)
    body, _ = virtual(mission, "hang", 1.0)
    mishaps = watch(body, 5.0)
    assert [at_s for at_s, _ in mishaps] == pytest.approx([1.0, 1.45], abs=0.06)
    assert body.lost
    assert math.dist(body.pose(), (1.0, 2.0)) == 0.0


def test_in_a_crew_each_range_names_its_person_and_grows_by_that_persons_speed(mission: Mission) -> None:
    (traits,) = mission.person_traits.values()
    crew = {"anna": structs.replace(traits, speed_m_s=1.0), "ben": structs.replace(traits, speed_m_s=2.0)}
    roster = (
        mission.base_station,
        *(structs.replace(mission.tracked_agent, name=name) for name in crew),
        *mission.robots,
    )
    checkpoint = RangeCheckpoint(
        brief(structs.replace(mission, crew=crew, roster=roster)).team, mission.ranging, "robot1"
    )
    checkpoint.check([], (1.0, 2.0), 0.0)
    taken, wrong = checkpoint.check([Ranged((1.0, 2.0), 3.0, 0.25, to) for to in ("anna", "ben", "")], (1.0, 2.0), 0.5)
    assert [(one.to, one.bound_m) for one in taken] == [("anna", 0.75), ("ben", 1.25)]
    assert "name the person in `to`: anna, ben" in wrong
    assert checkpoint.check([Ranged((1.0, 2.0), 655.35, 0.25, "anna")], (1.0, 2.0), 1.0) == ([], "")


@pytest.mark.parametrize(("robot", "is_lost"), [("robot1", True), ("robot2", False)])
def test_in_a_mixed_fleet_a_pose_is_judged_by_that_robots_own_bound(mission: Mission, robot, is_lost) -> None:
    class Unsure(Driver):
        def drive(self, way, speed_m_s, valid_for_s) -> None:
            pass

        def stop(self) -> None:
            pass

        def pose(self) -> Pose:
            return Pose(*mission.entry(robot).start, error_m=0.3)

    exact = structs.replace(mission.build_of("robot1"), pose_error_m=0.1)
    fleet = mission.with_fleet({"robot1": exact, "robot2": structs.replace(exact, pose_error_m=0.5)})
    body = CheckedDriver(brief(fleet), robot, Unsure)
    body.live_virtually()
    watch(body, 2.0)
    assert body.lost == is_lost


def test_a_router_counts_as_dropped_only_if_the_driver_has_released_it(mission: Mission) -> None:
    class Jamming(BadDriver):
        def drop_router(self, name: str) -> None:
            if name == "second":
                raise OSError("the chute is jammed")

    body = CheckedDriver(brief(mission), "robot1", lambda: Jamming("robot1"))
    body.live_virtually()
    body.advance(0.0)
    body.drop_router("first")
    body.drop_router("second")
    body.advance(0.1)
    assert (body.take_dropped(), body.take_dropped()) == (["first"], [])
    assert "the chute is jammed; second counts as still carried" in str(body.mishaps())
