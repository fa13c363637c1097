"""A body in the scans that may be somebody else's does not switch off the caution at a corner."""

from collections import deque
from dataclasses import replace
from types import SimpleNamespace

import numpy as np
import pytest
import shapely

from agents.mission import brief
from agents.robot.perception.passers_by import Mover
from agents.robot.perception.ranged_hazards import RangedHazards
from agents.robot.perception.scanned_person import DOUBT_S, ScannedPerson
from agents.robot.perception.vicinity import Vicinity
from planning.environment import Environment
from planning.paths.corner_paths import list_corners
from tests.agents.robot.perception.estimates import estimate_with
from tests.planning.guard.scenes import BODY, MISSION

BRANCH = Environment([(-9, -1), (12, -1), (12, 1), (6, 1), (6, 12), (4, 12), (4, 1), (-9, 1)])
REGION = SimpleNamespace(shape=shapely.box(4, -1, 6, 4), is_near=lambda *_: True)


@pytest.fixture(autouse=True)
def every_walker_fits(monkeypatch):
    monkeypatch.setattr(ScannedPerson, "_fits", lambda *_: True)


def walker_at(centre, found_s=0.0):
    return Mover(np.array([centre]), centre, centre, found_s, found_s, deque([(found_s, centre)]), has_walked=True)


def scan_of(time_s, *movers):
    for mover in movers:
        mover.centres.append((time_s, mover.centre))
    latest = SimpleNamespace(time_s=time_s)
    return SimpleNamespace(latest=latest, movers=[*movers], touch_m=lambda: 0.3, age_s=lambda *_: 0.1)


@pytest.mark.parametrize("is_answered", [True, False])
def test_the_corners_count_as_soon_as_the_robot_gets_no_range(is_answered):
    told = brief(MISSION)
    estimate = estimate_with(own_ranges=(), where=lambda now_s: (REGION, now_s), sees=lambda _: is_answered)
    finder = RangedHazards(told.team.robots["robot1"], told.team.first_person, told.ranging, estimate, None)
    near = Vicinity(SimpleNamespace(possible=BRANCH, corners=list_corners(BRANCH)), (2.5, 0.0))
    body = walker_at((5.5, -0.5))

    found = finder.find(near, BODY, 1.0, scan_of(1.0, body))
    assert found.body is body
    assert any([4.0, 1.0] in hazard.places.tolist() for hazard in found.hazards) != is_answered


@pytest.mark.parametrize(
    ("found_s", "now_s", "is_doubtful"),
    [
        pytest.param(0.0, 2.0, True, id="it was seen together with the body that has vanished"),
        pytest.param(0.0, 1.1 + DOUBT_S, False, id="it has fitted the ranges for long since"),
        pytest.param(1.5, 2.0, False, id="it has appeared since"),
    ],
)
def test_of_two_bodies_that_fit_a_worn_tag_the_one_that_stays_in_sight_is_doubtful(found_s, now_s, is_doubtful):
    person = ScannedPerson(brief(MISSION).team.first_person, None, has_tag=True)
    leaves = walker_at((4.5, 0.8))
    stays = walker_at((4.5, -0.5), found_s)
    person.identify(scan_of(1.0, leaves, *([] if found_s else [stays])), REGION, 0.0, 1.0, None)

    assert person.identify(scan_of(now_s, stays), REGION, 0.0, now_s, None) is stays
    assert person.is_doubtful(stays, now_s) == is_doubtful


def test_a_body_that_fits_the_tags_of_two_persons_is_doubtful():
    first = brief(MISSION).team.first_person
    anna, ben = (ScannedPerson(replace(first, name=name), None, has_tag=True) for name in ("anna", "ben"))
    body = walker_at((4.5, -0.5))
    scans = scan_of(1.0, body)

    assert not anna.is_doubtful(anna.identify(scans, REGION, 0.0, 1.0, None), 1.0)
    assert ben.is_doubtful(ben.identify(scans, REGION, 0.0, 1.0, None), 1.0)
    assert anna.is_doubtful(body, 1.0)
