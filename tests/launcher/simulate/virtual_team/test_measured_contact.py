"""In a hall with a shelf that the map lacks, the team says what is true of its contact, and on what that rests."""

from __future__ import annotations

import math
from typing import ClassVar

import numpy as np
import pytest
import shapely

from agents.core.plug_ins import DriverChoice
from agents.driver import ClockedDriver, Pose, Ranged
from agents.mission import RangingModel, Replay
from agents.peer.composition import Casting
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.figures.claims import STEP_S, Listener, judge_claims, true_contact
from tests.further import FURTHER
from tests.missions import make_mission

OUTER = [(0, 0), (16, 0), (16, 9), (0, 9)]
SHELF = [(7, 3), (8, 3), (8, 8.9), (7, 8.9)]
MAP = Environment(OUTER, name="hall")
TRUE = Environment(OUTER, [SHELF], name="hall with a shelf")
BASE = (1.0, 5.0)
WALK = ((0.0, 6.0, 2.0), (5.0, 6.0, 2.0), (8.0, 9.0, 2.0), (11.0, 9.0, 5.0), (14.0, 9.0, 2.0), (17.0, 6.0, 2.0))
"""Behind the shelf, and back."""


def listen(duration_s, robots, true_floor=TRUE, **settings):
    mission = make_mission(BASE, WALK[0][1:], robots, **settings)
    listener = Listener()
    casting = Casting(mission, MAP, true_floor=true_floor)
    return listener, simulate(mission, MAP, duration_s=duration_s, casting=casting, recorder=listener)


@pytest.mark.long
@pytest.mark.parametrize(
    ("radio", "announces", "evidence"),
    [("sight", False, "heard"), pytest.param("sight", True, "heard", marks=FURTHER), ("ideal", False, "ranged")],
)
def test_a_simulated_person_behind_a_shelf_is_soon_missed(radio, announces, evidence):
    listener, trace = listen(
        19.0,
        [(1.0, 6.0), (2.0, 7.0)],
        behaviour=Replay(track=WALK),
        announces=announces,
        robot_speed_m_s=0.05,
        radio=RadioModel(model=radio),
        ranging=RangingModel(needs_sight=True),
    )
    claims = judge_claims(listener, *true_contact(trace, MAP))
    assert max(claims.breaks_s) > 5.0
    assert max(claims.false_s) <= 1.0
    assert max(claims.alarms_s) <= 2.5
    assert claims.denied_s < 1.0
    first, last = (listener.chains[row][1] for row in (8, -1))
    for chain in (first, last):
        assert (chain.holds, chain.rests_on, "by the map" in chain.text) == (True, "measurements", False)
        assert {(link.rests_on, link.delivery) for link in chain.links} == {(evidence, 1.0)}


def test_without_any_measurement_the_team_says_by_the_map():
    listener, _ = listen(3.0, [(1.0, 6.0), (2.0, 7.0)])
    chain = listener.chains[-1][1]
    assert (chain.holds, chain.rests_on, chain.text.endswith(", by the map")) == (True, "map", True)
    assert {(link.rests_on, link.delivery) for link in chain.links} == {("map", None)}


class Post(ClockedDriver):
    """A robot that cannot move, or the base station, in a world of its own with a real person.

    The shelf is there from ``shelf_s`` on. Its radio ranges the person; it ``tells`` of teammates by ranges, by
    qualities, or not at all.
    """

    places: ClassVar[dict] = {}

    def __init__(self, name, walk, shelf_s, tells):
        self._name = name
        self._walk = np.array(walk)
        self._shelf_s = shelf_s
        self._tells = tells
        self._now_s = 0.0
        self._ranges_s = 0.0

    def begin(self, x_m, y_m):
        self._place = self.places[self._name] = (x_m, y_m)

    def advance(self, now_s):
        self._now_s = now_s

    def pose(self):
        return Pose(*self._place)

    def drive(self, *_):
        pass

    def stop(self):
        pass

    def ranges(self):
        if self._now_s < self._ranges_s:
            return []
        self._ranges_s += 0.25
        others = {"": person_at(self._walk, self._now_s), **(self._teammates() if self._tells == "ranges" else {})}
        seen = {to: place for to, place in others.items() if sees(self._place, place, self._now_s >= self._shelf_s)}
        return [Ranged(self._place, math.dist(self._place, place), 0.2, to) for to, place in seen.items()]

    def link_qualities(self):
        others = self._teammates() if self._tells == "qualities" else {}
        return {to: 0.9 for to, place in others.items() if sees(self._place, place, self._now_s >= self._shelf_s)}

    def _teammates(self):
        return {name: place for name, place in self.places.items() if name != self._name}


def person_at(walk, time_s):
    return tuple(float(np.interp(time_s, walk[:, 0], walk[:, axis])) for axis in (1, 2))


def sees(one, other, has_shelf):
    return not (has_shelf and shapely.LineString([one, other]).intersects(shapely.Polygon(SHELF)))


@pytest.mark.long
@pytest.mark.parametrize(
    ("walk", "shelf_s", "robot", "tells", "needs_sight"),
    [
        (WALK, 0.0, (1.0, 6.0), "nothing", False),
        pytest.param(WALK, 0.0, (1.0, 6.0), "nothing", True, marks=FURTHER),
        pytest.param(((0.0, 12.0, 6.0),), 7.0, (10.0, 7.0), "ranges", True, marks=FURTHER),
        (((0.0, 12.0, 6.0),), 7.0, (10.0, 7.0), "qualities", True),
    ],
)
def test_the_radios_of_drivers_are_evidence_of_a_real_person(walk, shelf_s, robot, tells, needs_sight, monkeypatch):
    monkeypatch.setattr(Post, "places", {})
    choice = DriverChoice(driver=f"{__name__}:Post", options={"walk": walk, "shelf_s": shelf_s, "tells": tells})
    listener, _ = listen(
        13.0,
        [robot, (2.0, 7.0)],
        None,
        announces=False,
        agent_simulated=False,
        agent_speed_m_s=1.3,
        drivers=dict.fromkeys(("base", "robot1", "robot2"), choice),
        ranging=RangingModel(needs_sight=needs_sight),
    )
    times_s = np.arange(0.0, 12.8, STEP_S)
    posts = list(Post.places.values())

    def is_connected(time_s):
        joined = [post for post in posts if sees(BASE, post, time_s >= shelf_s)]
        return any(sees(post, person_at(np.array(walk), time_s), time_s >= shelf_s) for post in joined)

    claims = judge_claims(listener, times_s, np.array([is_connected(time_s) for time_s in times_s]))
    assert max(claims.breaks_s) > 3.0
    assert max(claims.false_s) <= 1.0
    assert max(claims.alarms_s) <= 2.5
    assert any(chain.holds for _, chain in listener.chains)


@pytest.mark.long
def test_a_link_that_ranges_show_to_be_blocked_reaches_the_planner():
    walk = ((0.0, 12.0, 6.0), (1.0, 12.0, 6.0))
    mission = make_mission(
        BASE,
        walk[0][1:],
        [(10.0, 7.0), (2.0, 7.0)],
        behaviour=Replay(track=walk),
        announces=False,
        robot_speed_m_s=0.02,
        ranging=RangingModel(needs_sight=True),
    )
    trace = simulate(mission, MAP, duration_s=8.0, casting=Casting(mission, MAP, true_floor=TRUE))
    assert any("despite line of sight: plans avoid this link" in line.text for _, _, line in trace.logs)
