"""Where the leader takes a router to be that a person has put down."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from agents.belief.links.carried_routers import Asked, CarriedRouters
from agents.leader.node_drops import NodeDrops
from agents.mission import brief
from agents.peer.composition import Casting
from planning.environment import Environment
from protocol.messages import Router
from tests.missions import make_mission

ROOM = Environment([(0, 0), (8, 0), (8, 4), (0, 4)])
MISSION = make_mission((1.0, 1.0), (6.0, 2.0), [(2.0, 2.0)])


@pytest.mark.parametrize(
    ("position", "planned", "counts"),
    [
        pytest.param((4.0, 2.0), (4.0, 2.0), True, id="in the open"),
        pytest.param((4.0, 0.08), (4.0, 0.2), True, id="against a wall"),
        pytest.param((7.98, 3.98), (7.8, 3.8), True, id="in a corner"),
        pytest.param((4.0, -1.0), (4.0, -1.0), False, id="outside"),
    ],
)
def test_planners_count_on_a_router_that_is_nearer_to_a_wall_than_the_pose_error(position, planned, counts):
    briefing = brief(MISSION)
    world = Casting(MISSION, ROOM).roadmap.world
    briefing = replace(briefing, radio=replace(briefing.radio, margin_m=0.2))
    requests = SimpleNamespace(world=world, carried=CarriedRouters(briefing.team))
    drops = NodeDrops(briefing, requests, SimpleNamespace(nodes=(Router(name="spare", position=position),)))
    assert drops.routers["spare"] == pytest.approx(planned, abs=0.02)
    assert world.sight(0.2).contains([drops.routers["spare"]])[0] == counts
    assert drops.news["nodes"][0].position == position, "robots keep clear of the router where it lies"


@pytest.mark.parametrize(("times_s", "began_s"), [((1, 2, 3, 6, 7, 8), 1), ((1, 2, 14, 15), 14)])
def test_a_request_begins_anew_only_after_a_long_pause(times_s, began_s):
    carried = CarriedRouters(brief(MISSION).team)
    for time_s in times_s:
        carried.note_request("spare", Asked(time_s, (time_s, 2.0), 0.5, ()))
    assert carried.asked["spare"].position == (began_s, 2.0)
