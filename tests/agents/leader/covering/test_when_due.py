"""The team and the floor decide whether robots take posts, and nothing that happens on a walk changes that."""

from dataclasses import replace

import numpy as np
import pytest
import shapely
from msgspec import structs

from agents.belief.links.silences import Unheard
from agents.belief.locating.target_set import describe
from agents.belief.tracking.target import Target
from agents.belief.tracking.track import ParticleTrack
from agents.core.plug_ins import PolicyChoice
from agents.leader.covering.when_due import explain_posts
from agents.peer.composition import Casting
from agents.policies.assignment import assign
from agents.policies.robot_modes import Mode
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.messages import Sighting
from tests.agents.leader.covering.corner_floor import BASE, CORNER, GOAL
from tests.agents.leader.planner.radio_requests import WALK, at_starts, cast

FAST_M_S = 2.0
BY_SIGHT = RadioModel(model="sight")
FAST = {"count": 1, "speed_m_s": FAST_M_S, "announces": False}
"""One robot cannot escort a person round the corner, where its radio does not reach the base station."""


def takes_posts(team):
    return bool(explain_posts(team.roadmap, team.roadmap.team.robots))


@pytest.mark.parametrize(
    ("settings", "takes"),
    [
        (FAST, True),
        (FAST | {"count": 2}, False),
        (FAST | {"announces": True}, False),
        (FAST | {"redundancy": 2}, False),
        (FAST | {"radio": BY_SIGHT}, False),
        (FAST | {"without": ("posts",)}, False),
        (FAST | {"policy": PolicyChoice(policy="convoy")}, False),
        ({"count": 7}, True),
        ({"count": 3, "redundancy": 2}, True),
        ({"count": 4, "redundancy": 2}, False),
        ({"radio": BY_SIGHT, "announces": False}, True),
        ({"radio": BY_SIGHT, "announces": True}, False),
    ],
)
def test_slow_robots_take_posts_and_fast_ones_only_if_they_cannot_spare_an_escort_by_radio(settings, takes):
    assert takes_posts(cast(**settings)) == takes


def test_fast_robots_keep_their_short_moves_for_a_crew():
    mission = cast(**FAST).mission
    ben = structs.replace(mission.roster[1], name="ben", start=(7.0, 1.5))
    assert not takes_posts(Casting(structs.replace(mission, roster=(*mission.roster, ben)), CORNER))


def test_a_revised_map_does_not_change_the_planner():
    roadmap = cast(**FAST).roadmap
    corridor = replace(roadmap.world, free=Environment([(0, 0), (24, 0), (24, 3), (0, 3)]))
    revised = roadmap.on(corridor)
    assert revised.robots_needed == 1 and explain_posts(revised, ["robot1"])


def list_planners(team, position, **known):
    """Whether the default policy or the posts plan for a ranged person."""
    track = ParticleTrack(0.0, np.full((16, 2), position), np.zeros((16, 2)))
    person = Target(name="agent", region=describe(shapely.Point(position).buffer(0.5)), track=track)
    result = team.team_planner().plan(replace(at_starts(team, **known), targets=(person,)))
    return {name for name in ("of_policy", "of_posts") if getattr(result.memory, name) is not None}


@pytest.mark.parametrize(("count", "planner"), [(1, "of_posts"), (2, "of_policy")])
@pytest.mark.parametrize("mode", [Mode.HELD, Mode.AT_POST, Mode.DEPLOYED])
@pytest.mark.parametrize("position", [WALK[0], GOAL])
def test_neither_the_person_nor_the_last_tasks_change_the_planner(count, planner, mode, position):
    team = cast(**FAST | {"count": count})
    assert list_planners(team, position, tasks=(assign("robot1", mode, (2.0, 0.7)),)) == {planner}


@pytest.mark.parametrize(("missed_from", "planner"), [((), "of_policy"), ((BASE,), "of_posts")], ids=["away", "dead"])
def test_the_choice_is_made_again_when_a_robot_has_died(missed_from, planner):
    team = cast(**FAST | {"count": 2, "without": ("mender",)})
    unheard = {"robot2": Unheard((3.0, 0.7), 0.0, (3.0, 0.7), missed_from=missed_from)}
    assert list_planners(team, WALK[0], unheard=unheard) == {planner}


@pytest.mark.parametrize(("x_m", "planner"), [(15.0, "of_policy"), (10.0, "of_posts")], ids=["corridor", "narrows"])
def test_enough_robots_take_posts_only_if_a_dead_one_closes_a_passage(x_m, planner):
    narrows = CORNER.polygon - shapely.box(9.0, 0.0, 11.0, 1.0) - shapely.box(9.0, 2.0, 11.0, 3.0)
    team = Casting(cast(**FAST | {"count": 3, "without": ("mender",)}).mission, Environment(narrows.exterior.coords))
    wreck = Unheard((x_m, 1.5), 0.0, None, missed_from=(BASE,), sighting=Sighting(robot="robot3", position=(x_m, 1.5)))
    assert list_planners(team, WALK[0], unheard={"robot3": wreck}) == {planner}
