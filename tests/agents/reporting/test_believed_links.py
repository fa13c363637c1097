"""The route, and whom the chain cannot do without, by measured links, the map and routers."""

from __future__ import annotations

import pytest

from agents.belief.links.team_links import LinkFinding
from agents.core.records import Told
from agents.reporting.believed_links import BelievedLinks
from planning.environment import Environment
from planning.links.link_model import LinkModel
from protocol.messages import ChainReport, Point
from tests.split_team import DIES_S, split_mission

LINKS = LinkModel(Environment([(0, 0), (12, 0), (12, 12), (9, 12), (9, 3), (3, 3), (3, 12), (0, 12)], name="turns"))
BASE = (1.5, 11.0)
FIRST = (1.5, 1.5)
SECOND = (10.5, 1.5)
PERSON = (10.5, 11.0)
HEARD = LinkFinding(True, "heard")
UNHEARD = LinkFinding(False, "heard")


def connect(places: dict[str, Point], preferred=(), **measured: LinkFinding):
    """Members named ``node`` are routers. ``measured`` has keys such as ``base_robot1``."""

    def between(one: str, other: str) -> LinkFinding | None:
        return measured.get(f"{one}_{other}") or measured.get(f"{other}_{one}")

    believed = BelievedLinks(LINKS, {"base": BASE, **places}, ["node"], between)
    return believed.connect(
        "base",
        "agent",
        PERSON,
        lambda name, place: between(name, "agent") or LinkFinding(LINKS.direct(place, PERSON)),
        preferred,
    )


def find(places, **measured):
    return connect(places, **measured).indispensable


def test_the_route_takes_measured_links_that_deliver_and_else_stays_as_it_is() -> None:
    places = {"robot3": SECOND, "robot2": (2.0, 2.0), "robot1": FIRST}
    for robot in ("robot1", "robot2"):
        assert connect(places, [("base", robot)]).route == ("base", robot, "robot3", "agent")
    assert connect(places, [("base", "robot1")], base_robot2=HEARD).route[1] == "robot2"
    lossy = LinkFinding(True, "heard", 0.3)
    assert connect(places, base_agent=lossy, base_robot1=HEARD, robot1_agent=HEARD).route == ("base", "robot1", "agent")
    assert connect({"node": FIRST, "robot1": SECOND}, base_robot1=HEARD).route == ("base", "node", "robot1", "agent")
    assert connect(places, robot3_agent=UNHEARD).route == ()


@pytest.mark.long
def test_each_report_of_contact_names_a_route_and_none_keeps_a_dead_relay() -> None:
    told = [(at_s, one.body) for at_s, _, one in split_mission().records if isinstance(one, Told)]
    chains = [(at_s, body) for at_s, body in told if isinstance(body, ChainReport)]
    for _, chain in chains:
        assert chain.route[:1] + chain.route[-1:] == (("base", "agent") if chain.holds else ())
    healed = [chain.route for at_s, chain in chains if at_s > DIES_S + 2.0 and chain.holds]
    assert healed and all("robot2" not in route and len(route) >= 5 for route in healed)


def test_a_robot_beside_a_relay_stands_in_for_it_unless_its_link_carries_nothing() -> None:
    places = {"robot3": SECOND, "robot2": (2.0, 2.0), "robot1": FIRST}
    assert find(places) == ("robot3",)
    assert find(places, base_robot2=UNHEARD) == ("robot1", "robot3")
    assert find(places, base_agent=HEARD) == ()
    assert find(places, robot3_agent=LinkFinding(None)) is None


def test_a_router_is_named_although_the_peers_hear_each_other_over_it() -> None:
    assert find({"node": FIRST, "robot1": SECOND}, base_robot1=HEARD) == ("node", "robot1")
    assert find({"robot1": FIRST, "node": SECOND}, robot1_agent=HEARD) == ("robot1", "node")
    assert find({"node": (1.0, 10.0), "robot1": SECOND}, base_robot1=HEARD) == ("robot1",), "this link passes walls"
