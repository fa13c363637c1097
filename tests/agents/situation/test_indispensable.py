"""Whom the chain cannot do without, by measured links, the map and routers."""

from __future__ import annotations

from agents.situation.indispensable import BelievedLinks
from agents.team.team_links import LinkFinding
from planning.environment import Environment
from planning.links.link_model import LinkModel
from protocol.messages import Point

LINKS = LinkModel(Environment([(0, 0), (12, 0), (12, 12), (9, 12), (9, 3), (3, 3), (3, 12), (0, 12)], name="turns"))
BASE, FIRST, SECOND, PERSON = (1.5, 11.0), (1.5, 1.5), (10.5, 1.5), (10.5, 11.0)
HEARD, UNHEARD = LinkFinding(True, "heard"), LinkFinding(False, "heard")


def find(places: dict[str, Point], **measured: LinkFinding) -> tuple[str, ...] | None:
    """Members named ``node`` are routers. ``measured`` has keys such as ``base_robot1``."""

    def between(one: str, other: str) -> LinkFinding | None:
        return measured.get(f"{one}_{other}") or measured.get(f"{other}_{one}")

    believed = BelievedLinks(LINKS, {"base": BASE, **places}, ["node"], between)
    return believed.indispensable(
        "base", PERSON, lambda name, place: between(name, "agent") or LinkFinding(LINKS.direct(place, PERSON))
    )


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
