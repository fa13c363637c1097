"""The legs of people stay out of the map."""

from dataclasses import replace
from types import SimpleNamespace
from unittest.mock import Mock

import numpy as np
import pytest

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.core.scanned import Scanned
from agents.mapping.known_bodies import KIT_STARTS_S, KnownBodies, LocatedPerson, _on_person
from agents.mission import brief
from agents.simulated.bodies.disc import DiscDriver
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from tests.agents.mapping.mapped_team import MappedTeam
from tests.campaigns.corridors import Scene, draw_floor, play
from tests.planning.guard.scenes import MISSION

HALL = Environment([(0, 0), (9, 0), (9, 8), (0, 8)])


@pytest.mark.long
@pytest.mark.parametrize("x", [4.0, 7.5], ids=["followed", "too far to be followed"])
def test_the_resting_foot_of_a_slow_walker_is_no_thing(x, monkeypatch):
    team = MappedTeam(HALL, (0.5, 3.0), (0.5, 5.0), [(2.0, 4.0)], truth=HALL, robot_speed_m_s=0.01)
    honest = DiscDriver.scan
    seen = []

    def with_walker(body):
        """Each foot rests for 0.8 s, while the other swings a metre."""
        if (scan := honest(body)) is None:
            return None
        strides, phases = np.divmod(team.team.time.now_s / 1.6 + np.array([0.0, 0.5]), 1.0)
        feet = np.column_stack([(x, x + 0.2), strides + np.minimum(2.0 * phases, 1.0) + (1.0, 0.5), (0.07, 0.07)])
        seen.append(feet)
        return Scanned(scan.origin, np.radians(np.arange(360)), cast_rays(scan.origin, 0.0, 360, 8.0, HALL.walls, feet))

    monkeypatch.setattr(DiscDriver, "scan", with_walker)
    assert not team.until(7.0).trace.corrections and len(seen) > 30


def test_a_leg_in_full_stride_is_on_the_person_and_a_cupboard_as_near_is_not():
    place = SimpleNamespace(circle=((0.0, 0.0), 0.0))
    source = SimpleNamespace(where=lambda now_s: (place, now_s), is_out_of_sight=lambda _: False)
    located = LocatedPerson(SimpleNamespace(radius_m=0.17, speed_m_s=1.3), source, lambda: None)
    hits = np.vstack([np.linspace((0.38, 0.0), (0.48, 0.0), 3), np.linspace((-0.5, 0.4), (0.5, 0.4), 20)])
    assert _on_person(located, hits, 1.0, None).tolist() == [True] * 3 + [False] * 20


@pytest.mark.long
def test_a_person_who_stands_at_a_wall_stays_out_of_the_map():
    """One robot ranges the person, so their region is an arc. Their hits and those of the wall make one run."""
    scene = Scene(
        "", draw_floor([(5, 4), (12, 4), (12, 9)], 1.3), [(12.44, 8.0)], 6.0, links="sight", start=(12.44, 5.0)
    )
    still = '[planning]\npolicy = "still"\nwithout = "all"'
    outcome = play(scene._replace(starts=[(11.3, 4.0)], agent="start_after_s = 7.0", tables=still))
    assert not outcome.trace.corrections


@pytest.mark.parametrize(("now_s", "is_spared"), [(1.0, True), (KIT_STARTS_S + 1.0, False)])
def test_legs_stay_out_of_the_map_while_the_ranging_kit_starts(now_s, is_spared):
    told = brief(MISSION)
    source = SimpleNamespace(where=lambda _: None)
    located = LocatedPerson(told.team.first_person, source, lambda: None, wears_tag=True)
    bodies = KnownBodies(told.team, told.rates, told.radio, "robot1", None, [located])
    hits = np.vstack([np.linspace((2.0, -0.2), (2.0, 0.2), 5), np.linspace((-0.5, 2.0), (0.5, 2.0), 20)])
    bodies.on_unranged(hits, 60.0)
    assert bodies.on_unranged(hits, 60.0 + now_s).tolist() == [is_spared] * 5 + [False] * 20


def ranged(name, range_m, time_s=5.0):
    person = replace(brief(MISSION).team.first_person, name=name, speed_m_s=1.3)
    own = SimpleNamespace(time_s=time_s, anchor=(0.0, 0.0), range_m=range_m, bound_m=0.2)
    return LocatedPerson(person, None, lambda: own)


def announcing(name, position):
    person = replace(brief(MISSION).team.first_person, name=name)
    return LocatedPerson(person, Mock(AnnouncedPlace, latest=(position, 5.0)), lambda: None)


@pytest.mark.parametrize(
    ("persons", "name"),
    [
        pytest.param([ranged("anna", 3.0, time_s=4.0), ranged("ben", 3.0)], "ben", id="only one tag answers"),
        pytest.param([ranged("anna", 2.0), ranged("ben", 3.0)], "ben", id="the nearer person is in no scan"),
        pytest.param([ranged("anna", 3.1), ranged("ben", 3.0)], None, id="two ranges explain the body"),
        pytest.param([ranged("anna", 3.0), announcing("ben", (3.0, 0.1))], None, id="somebody says to be there"),
        pytest.param([ranged("anna", 3.0), announcing("ben", (0.0, 3.0))], "anna", id="somebody says to be elsewhere"),
    ],
)
def test_a_body_is_a_persons_only_if_nobody_else_explains_it(persons, name):
    told = brief(MISSION)
    bodies = KnownBodies(told.team, told.rates, told.radio, "robot1", None, persons)
    seen = bodies.find_person((0.0, 0.0), np.linspace((2.85, -0.15), (2.85, 0.15), 7), 5.0)
    assert (seen and seen.name) == name
