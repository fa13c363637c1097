"""The argument against collisions: in a model of the protocol with many faults, and at its edges."""

from __future__ import annotations

import numpy as np
import pytest
from msgspec import structs

from agents.leader.reservations import accounts
from agents.leader.reservations.accounts import GroundNeed
from agents.leader.reservations.reserved_areas import GroundBook
from agents.robot.steering.held_ground import HeldGround
from planning.guard.tracks import ONTO_M
from planning.steering.grounds import grant_claim
from protocol.election.roster import Roster
from protocol.messages import Authority, Term
from tests.agents.leader.reservations.ground_model import BODY, GROUND_M, GroundModel, excess_m, overlap_m
from tests.further import further

STARTS = {"robot1": (0.0, 0.0), "robot2": (1.0, 0.0)}
EAST = np.linspace((0.0, 0.0), (1.8, 0.0), 7)
"""A claim of the first robot that leads through the second."""


def run_model(seeds):
    for seed in seeds:
        model = GroundModel(seed)
        for _ in range(250):
            model.step()
        yield model.driven_m


@pytest.mark.parametrize(
    "seeds", [range(2), pytest.param(range(2, 12), marks=pytest.mark.long), *further(range(12, 60))], ids=str
)
def test_no_two_robots_hold_the_same_ground(seeds):
    assert np.mean([*run_model(seeds)]) > 20.0


def _forget_open_grants(monkeypatch):
    ground = property(lambda account: np.concatenate([account.holds, account.unasked]))
    monkeypatch.setattr(accounts.Account, "ground", ground)


def _ignore_the_others(monkeypatch):
    monkeypatch.setattr(accounts, "grant_claim", lambda a, b, taken, d: grant_claim(a, b, taken[:0], d))


def _ignore_the_bounds(monkeypatch):
    monkeypatch.setattr(accounts, "grant_claim", lambda a, b, c, bounds: grant_claim(a, b, c, bounds[:0]))


def _trust_the_restarted(monkeypatch):
    acknowledge = HeldGround.acknowledge
    monkeypatch.setattr(HeldGround, "acknowledge", lambda held: structs.replace(acknowledge(held), has_forgotten=False))


@pytest.mark.parametrize(
    "mutate",
    [
        _forget_open_grants,
        _ignore_the_others,
        pytest.param(_ignore_the_bounds, marks=pytest.mark.long),
        pytest.param(_trust_the_restarted, marks=pytest.mark.long),
    ],
)
def test_the_model_finds_a_step_of_the_argument_left_out(mutate, monkeypatch):
    mutate(monkeypatch)
    with pytest.raises(AssertionError, match="ground"):
        [*run_model(range(60))]


@pytest.mark.parametrize("gap_m", [0.03, 0.0, -0.1])
def test_a_way_out_has_leeway_and_reaches_no_deeper_than_the_robot(gap_m):
    taken = np.array([(-1.0, -0.5 - gap_m, 1.0, -0.5 - gap_m, 0.25)])
    none = np.empty((0, 5))
    granted = grant_claim(np.array([(0.0, 0.0), (0.3, 0.02)]), GROUND_M, taken, none)
    assert overlap_m(granted, taken) <= max(-gap_m, 0.0) + 1e-9
    assert granted[0, 4] >= GROUND_M + 0.035
    assert excess_m(np.array([(0.0, 0.0, 0.3, 0.02, GROUND_M)]), granted[0]) <= 0.002
    assert not len(grant_claim(np.array([(0.0, 0.0), (0.3, -0.05)]), GROUND_M, taken, none))


@pytest.mark.parametrize("gap_m", [0.03, 0.0, -0.06])
@pytest.mark.parametrize("apart_deg", [60, 90, 110])
def test_a_robot_between_two_others_can_drive_on_its_way_out(gap_m, apart_deg):
    angles = np.radians([180 - apart_deg / 2, 180 + apart_deg / 2])
    taken = np.array([(*at, *at, 0.25) for at in (0.5 + gap_m) * np.column_stack([np.cos(angles), np.sin(angles)])])
    granted = grant_claim(np.array([(0.0, 0.0), (0.3, 0.0)]), GROUND_M, taken, np.empty((0, 5)))
    assert overlap_m(granted, taken) <= max(-gap_m, 0.0) + 1e-9
    assert excess_m(np.array([(0.1, 0.0, 0.3, 0.0, GROUND_M)]), granted[0]) <= 0.0
    assert excess_m(np.array([(0.0, 0.0, 0.0, 0.0, GROUND_M)]), granted[0]) <= ONTO_M + 0.002


class Team:
    """A base station that leads, and two robots of which the first claims :data:`EAST`."""

    def __init__(self):
        self.now_s = 0.0
        self.term = Term(epoch=0, leader="base", incarnation=0)
        self.held = {name: HeldGround(name, 0, lambda: self.term) for name in ("base", *STARTS)}
        self.elect()

    def elect(self):
        self.term = structs.replace(self.term, epoch=self.term.epoch + 1)
        needs = {name: GroundNeed(start, GROUND_M, 1.5, 0.1) for name, start in STARTS.items()}
        authority = Authority(epoch=self.term.epoch, leader="base", sequence=0)
        self.book = GroundBook(authority, needs, Roster(("base", *STARTS)), self.now_s)

    def reach_m(self, periods, robots=("robot1",), freed=(), lost=()):
        """How far east the first robot is granted ground after some periods in which only some robots are heard."""
        for _ in range(periods):
            self.now_s += 0.1
            self.book.hear("base", 0, self.held["base"].acknowledge(), self.now_s)
            for robot in robots:
                held = self.held[robot]
                claim = EAST if robot == "robot1" else None
                held.let_go(np.array([STARTS[robot]]), BODY, self.now_s, claims=claim is not None)
                report = held.report(None if robot in lost else STARTS[robot], BODY, claim, self.now_s)
                self.book.hear(robot, 0, report, self.now_s)
            grants = self.book.grant([*STARTS], self.now_s, freed)
            for voter in ("base", *robots):
                self.held[voter].take(grants, self.term, self.now_s)
        return max((one[2] for one in grants.holdings[0].granted), default=0.0) if grants.holdings else 0.0


def test_a_silent_robot_keeps_its_ground_until_it_is_freed_and_has_it_again_when_it_returns():
    team = Team()
    assert 0.3 < team.reach_m(10, STARTS, freed=["robot2"]) < 0.5
    assert 0.3 < team.reach_m(100) < 0.5
    assert team.reach_m(10, freed=["robot2"]) == 1.8
    team.elect()
    assert team.reach_m(10) == 1.8
    assert team.reach_m(5, STARTS) < 0.5


def test_a_robot_without_a_pose_keeps_its_ground_and_can_be_freed():
    team = Team()
    team.reach_m(10, STARTS)
    assert 0.3 < team.reach_m(30, STARTS, lost=["robot2"]) < 0.5
    assert team.reach_m(10, STARTS, freed=["robot2"], lost=["robot2"]) == 1.8


def test_a_new_leader_grants_with_its_third_message():
    team = Team()
    team.reach_m(10, STARTS)
    team.elect()
    assert [team.reach_m(1, STARTS) > 0.0 for _ in range(3)] == [False, False, True]


def test_nothing_is_granted_while_the_ground_of_a_silent_robot_is_forgotten():
    team = Team()
    team.reach_m(10, STARTS)
    team.held["base"] = HeldGround("base", 1, lambda: team.term, is_restarted=True)
    team.elect()
    assert team.reach_m(50) == 0.0
    assert team.book.unbounded == ("robot2",)
    assert team.reach_m(10, freed=["robot2"]) == 1.8
