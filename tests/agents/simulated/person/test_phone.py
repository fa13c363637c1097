"""The simulated phone errs as real ones do, and knows nothing of the filter."""

import ast
import cmath
import math
from itertools import pairwise
from random import Random

import numpy as np
import pytest

from agents.simulated.person import phone
from agents.simulated.person.phone import SimulatedPhone
from tests.places import ROOT

REAL = {
    "length, %": ((5.0, 7.0), (20.0, 32.0)),
    "turn, °": ((5.0, 12.0), (26.0, 30.0)),
    "compass, °": ((6.0, 11.0), (20.0, 31.0)),
}
"""The least and the greatest median, and 95th percentile, of the errors on four floors: 347 legs of 5 m or more in
location-competition/indoor-location-competition-20. The length is given each walk's stride."""

REAL_BIAS_DEG = 7.2
"""The root mean square of a walk's mean compass error, over 19 of those walks with 162 such legs."""

LEGS = 9
LEG_M = (5.0, 12.5)
SPEED_M_S = 1.3
"""As in those walks."""

TICK_S = 0.25


def walk(seed, legs_m):
    """The steps of each leg, given as a complex displacement. North is +y."""
    one = SimulatedPhone(str(seed), 0.5 * math.pi)
    corners = np.cumsum([0.0, *legs_m])
    corners_s = np.cumsum([0.0, *np.abs(legs_m)]) / SPEED_M_S
    times_s = np.arange(0.0, corners_s[-1] + 1.0, TICK_S)
    moments = zip(np.interp(times_s, corners_s, corners).tolist(), times_s.tolist(), strict=True)
    steps = [step for at, now_s in moments for found in one.read((at.real, at.imag), now_s) for step in found.steps]
    return [[step for step in steps if since_s <= step.time_s < until_s] for since_s, until_s in pairwise(corners_s)]


def survey(seed):
    """The errors of one walk's legs, in the order and the units of `REAL`."""
    chance = Random(seed)
    courses_rad = np.cumsum([chance.choice((-0.5, 0.0, 0.5)) * math.pi + chance.gauss(0.0, 0.3) for _ in range(LEGS)])
    true = np.array([cmath.rect(chance.uniform(*LEG_M), course_rad) for course_rad in courses_rad])
    legs = walk(seed, true)
    turned = np.array([sum(cmath.rect(step.length_m, step.turned_rad) for step in leg) for leg in legs]) / true
    by_compass = np.array([sum(cmath.rect(1.0, step.compass_rad) for step in leg) for leg in legs]) / true
    lengths = np.abs(turned) / np.average(np.abs(turned), weights=np.abs(true))
    return 100.0 * (lengths - 1.0), np.angle(turned[1:] / turned[:-1], deg=True), np.angle(by_compass, deg=True)


@pytest.mark.long
def test_legs_err_as_those_of_surveyors_who_never_turn_their_phones(monkeypatch):
    monkeypatch.setattr(phone, "TURNED_S", math.inf)
    errors = dict(zip(REAL, map(np.array, zip(*map(survey, range(400)), strict=True)), strict=True))
    found = {name: np.percentile(np.abs(one), (50, 95)).round(1).tolist() for name, one in errors.items()}
    for name, spans in REAL.items():
        assert all(least <= one <= most for one, (least, most) in zip(found[name], spans, strict=True)), found
    assert np.sqrt(np.mean(errors["compass, °"].mean(axis=1) ** 2)) == pytest.approx(REAL_BIAS_DEG, rel=0.15)


@pytest.fixture(scope="module")
def straight_walk():
    """Two hours along a line."""
    return walk(0, np.array([7200.0 * SPEED_M_S + 0.0j]))[0]


def test_a_walker_s_steps_are_missed_and_false_ones_are_counted(straight_walk):
    gaps_s = np.diff([step.time_s for step in straight_walk])
    assert 0.01 < np.mean(gaps_s > 1.5 * np.median(gaps_s)) < 0.05
    assert 0.01 < np.mean(gaps_s < 0.5 * np.median(gaps_s)) < 0.05


def test_the_phone_is_turned_about_once_in_two_minutes_and_does_not_always_notice(straight_walk):
    turned_deg = np.degrees([step.turned_rad for step in straight_walk])
    is_turned = np.abs(turned_deg[2:] - turned_deg[:-2]) > 40.0
    turns = np.count_nonzero(is_turned[1:] & ~is_turned[:-1])
    assert 40 <= turns <= 80
    assert 0.25 * turns < sum(step.is_regripped for step in straight_walk) < 0.75 * turns


def test_steel_disturbs_the_compass(straight_walk):
    off_deg = np.angle([cmath.rect(1.0, step.compass_rad - step.turned_rad) for step in straight_walk], deg=True)
    assert np.count_nonzero(np.abs((np.diff(off_deg) + 180.0) % 360.0 - 180.0) > 30.0) > 40


def test_a_person_who_stands_shakes_the_phone_into_false_steps():
    one = SimulatedPhone("0")
    assert 20 < sum(len(found.steps) for now_s in range(600) for found in one.read((0.0, 0.0), now_s)) < 120


def imports_of(file):
    """The full name of all that a file imports."""
    nodes = [node for node in ast.walk(ast.parse(file.read_bytes())) if isinstance(node, ast.Import | ast.ImportFrom)]
    return {f"{getattr(node, 'module', '')}.{one.name}".lstrip(".") for node in nodes for one in node.names}


def test_the_phone_and_the_filter_share_only_the_types_of_steps_and_of_positions():
    own = {
        name for name in imports_of(ROOT / "agents/simulated/person/phone.py") if (ROOT / name.split(".")[0]).is_dir()
    }
    assert own == {
        "estimation.steps.step.Step",
        "estimation.steps.step.Strides",
        "planning.space.ONE_FLOOR",
        "planning.space.Space",
        "protocol.messages.Point",
    }
    files = [
        file for folder in ("agents/belief/tracking", "estimation/steps") for file in (ROOT / folder).rglob("*.py")
    ]
    assert files
    assert not [name for file in files for name in imports_of(file) if "simulated" in name]
