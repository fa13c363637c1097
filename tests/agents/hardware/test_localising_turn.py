"""A robot with too large an error turns on the spot only when that is safe, and not for ever."""

from __future__ import annotations

import math
from typing import Any, ClassVar

import pytest

from agents.core.plug_ins import DriverChoice
from agents.driver import Battery, Pose, Scan
from agents.hardware.checked_driver import CheckedDriver
from agents.hardware.localising_turn import TURNS_S
from agents.mission import brief
from tests.agents.hardware.bad_drivers import BadDriver
from tests.launcher.simulate.virtual_team.operated_team import Trial
from tests.missions import make_mission


class Unsure(BadDriver):
    """Its error shrinks only while it turns."""

    built: ClassVar[list[Unsure]] = []

    def __init__(self, name: str, error_m: float = 1.0, gain_m_s: float = 0.3) -> None:
        super().__init__(name)
        self.error_m = error_m
        self.gain_m_s = gain_m_s
        self.turns_s = 0.0
        self.turned_s = 0.0
        self.refusal = ""
        self.charging = False
        self.nearest_m = None
        self.built.append(self)

    def advance(self, now_s: float) -> None:
        turned_s = max(0.0, min(now_s, self.turns_s) - self.now_s)
        self.turned_s = self.turned_s + turned_s
        self.error_m = max(0.0, self.error_m - self.gain_m_s * turned_s)
        super().advance(now_s)

    def pose(self) -> Pose:
        return Pose(*self.place, 0.0, self.error_m)

    def drive(self, *order: Any) -> None:
        self.turns_s = 0.0
        super().drive(*order)

    def stop(self) -> None:
        self.way = []
        self.turns_s = 0.0

    def turn_to_localise(self, valid_for_s: float) -> str:
        self.turns_s = 0.0 if self.refusal else self.now_s + valid_for_s
        return self.refusal

    def battery(self) -> Battery | None:
        return Battery(1.0, charging=True) if self.charging else None

    def laser_scan(self) -> Scan | None:
        return None if self.nearest_m is None else Scan(self.pose(), 0.0, 1.0, [3.0, self.nearest_m])


class Peer:
    """Lets its robot turn whenever it is lost."""

    def __init__(self, scanner: bool = False, **state: object) -> None:
        mission = make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0)], pose_error_m=0.25, scanner=scanner)
        self.driver = Unsure("robot1")
        self.now_s = 0.0
        self.log = ""
        vars(self.driver).update(state)
        self.body = CheckedDriver(brief(mission), "robot1", lambda: self.driver)
        self.body.live_virtually()

    def run(self, for_s: float) -> None:
        for _ in range(round(10 * for_s)):
            self.now_s += 0.1
            self.body.advance(self.now_s)
            self.log += " ".join(mishap.text for mishap in self.body.mishaps())
            self.body.may_turn(0.5) if self.body.lost else self.body.follow([(9.0, 2.0)], 0.1, 0.5)


def test_a_robot_turns_until_it_has_a_reserve_and_stops_at_once_when_it_is_unsure() -> None:
    peer = Peer(nearest_m=0.5)
    peer.run(5.0)
    assert "robot1 turns on the spot" in peer.log
    assert not peer.body.lost
    assert 0.16 < peer.driver.error_m <= 0.2
    assert peer.driver.way
    peer.driver.error_m = 0.3
    peer.run(0.1)
    assert not peer.driver.way


def test_a_robot_gives_up_until_it_gets_a_new_initial_pose() -> None:
    peer = Peer(error_m=0.4, gain_m_s=0.0)
    peer.run(3 * TURNS_S)
    assert peer.driver.turned_s == pytest.approx(TURNS_S)
    assert "has left an error of 0.40 m; give its localiser the pose anew" in peer.log
    peer.driver.error_m = 1.5
    peer.driver.gain_m_s = 0.5
    peer.run(4.0)
    assert not peer.body.lost


@pytest.mark.parametrize(
    ("state", "why"),
    [
        ({"charging": True}, "while it charges"),
        ({"what": "blocked"}, "while it is blocked"),
        ({"scanner": True}, "while its scanner is silent"),
        ({"nearest_m": 0.25}, "sees something within 0.30 m"),
        ({"refusal": "it has tracks"}, "cannot turn to improve its pose, because it has tracks; give"),
    ],
)
def test_a_robot_that_must_not_turn_says_why(state, why) -> None:
    peer = Peer(**state)
    peer.run(3.0)
    assert (peer.driver.turned_s, peer.body.lost) == (0.0, True)
    assert why in peer.log


@pytest.mark.long
def test_a_robot_turns_only_under_a_leader_and_without_a_hold_and_its_team_goes_on() -> None:
    driver = DriverChoice(driver=f"{__name__}:Unsure", options={"error_m": 0.0, "gain_m_s": 0.0})
    trial = Trial(drivers={"robot1": driver}, pose_error_m=0.05, tracking_error_m=0.05, braking_s=0.3)

    def turned_s(for_s: float) -> float:
        before_s = robot.turned_s
        trial.run(for_s)
        return robot.turned_s - before_s

    def reach(share: float) -> None:
        for other in ("base", "robot2", "robot3"):
            trial.team.network.set_passing(other, "robot1", share)

    trial.run(3.0)
    robot = Unsure.built[-1]
    robot.error_m = 0.5
    assert turned_s(3.0) > 1.0
    assert trial.order.motion is not None, "the others have a plan again"
    for number, whom in enumerate(({}, {"robot": "robot1"})):
        trial.ask(f"hold{number}", what="hold", **whom)
        assert turned_s(1.0) == 0.0
        trial.ask(f"go{number}", what="go_on", **whom)
        assert math.isclose(turned_s(1.0), 1.0, abs_tol=0.1)
    reach(0.0)
    trial.run(3.0)
    assert turned_s(1.0) == 0.0
    reach(1.0)
    robot.gain_m_s = 0.5
    trial.run(6.0)
    assert "robot1" in {way.member for way in trial.order.motion.ways}


@pytest.mark.parametrize("scan_comes", [True, False])
def test_an_uncertain_first_pose_is_no_fault_while_the_first_scan_is_due(scan_comes: bool) -> None:
    peer = Peer(scanner=True, pose=_not_arrived)
    peer.run(3.0)
    del peer.driver.pose
    peer.run(0.3)
    assert peer.body.lost
    if scan_comes:
        peer.driver.nearest_m = 2.0
        peer.driver.error_m = 0.07
    peer.run(2.0)
    assert ("counts as lost" in peer.log) == peer.body.lost == (not scan_comes)


def _not_arrived() -> Pose:
    raise LookupError("nothing has arrived")
