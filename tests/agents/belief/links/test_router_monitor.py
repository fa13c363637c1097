"""Which routers count as silent, and for how long plans do without them."""

from __future__ import annotations

from collections.abc import Mapping

from agents.belief.links.router_monitor import PATIENCE_S, TRIED_AGAIN_S, RouterWatch
from protocol.messages import NamedEdge, Point

EDGES: tuple[NamedEdge, ...] = (("base", "router1"), ("router1", "router2"), ("router2", "robot1"), ("robot1", "agent"))
PLACES: dict[str, Point] = {
    name: (float(x), 0.0) for x, name in enumerate(("base", "router1", "router2", "robot1", "robot2"))
}


class Looks:
    """Looks at a chain four times a second."""

    def __init__(self, **hears: set[str]) -> None:
        self.hears = hears
        self.routers = RouterWatch(["base", "robot1", "robot2", "agent"], lambda name: self.hears.get(name))
        self.now_s = 0.0

    def look(
        self,
        for_s: float,
        places: Mapping[str, Point] = PLACES,
        *,
        edges: tuple[NamedEdge, ...] = EDGES,
        sees: bool | None = True,
    ) -> frozenset[str]:
        for _ in range(round(4 * for_s)):
            self.now_s += 0.25
            self.routers.look(edges, {frozenset(ends): sees for ends in edges}, places, self.now_s)
        return self.routers.silent(self.now_s)


def test_routers_are_silent_if_the_ends_do_not_hear_each_other_over_them() -> None:
    looks = Looks(base={"robot2"}, robot1={"robot2", "agent"})
    assert not looks.look(PATIENCE_S)
    assert looks.look(0.25) == {"router1", "router2"}
    found_s = looks.now_s
    assert looks.routers.silent(found_s + TRIED_AGAIN_S - 1.0)
    assert not looks.routers.silent(found_s + TRIED_AGAIN_S)


def test_nothing_is_known_of_routers_out_of_sight_or_between_those_that_have_not_said_whom_they_hear() -> None:
    assert not Looks(base={"robot2"}, robot1=set()).look(10.0, sees=False)
    assert not Looks().look(10.0)
    assert not Looks(base={"robot1"}, robot1={"base"}).look(10.0)


def test_a_robot_that_is_gone_and_was_heard_over_routers_alone_makes_them_silent_at_once() -> None:
    """By the next look there may be a plan without it."""
    looks = Looks(base={"robot1"}, robot1={"base"})
    assert not looks.look(1.0)
    without = {name: place for name, place in PLACES.items() if name != "robot1"}
    assert looks.look(0.25, without, edges=()) == {"router1", "router2"}


def test_a_base_station_that_is_gone_has_some_time_to_come_back() -> None:
    """The chain begins there all the same."""
    looks = Looks(base={"robot1"}, robot1={"base"})
    assert not looks.look(1.0)
    looks.hears["robot1"] = set()
    without = {name: place for name, place in PLACES.items() if name != "base"}
    assert not looks.look(PATIENCE_S, without)
    assert looks.look(0.25, without) == {"router1", "router2"}


def test_robots_that_lose_the_base_station_doubt_the_router_that_serves_the_person() -> None:
    looks = Looks(base={"agent"})
    edges = (("base", "router1"), ("router1", "agent"))
    assert not looks.look(1.0, edges=edges)
    without = {name: place for name, place in PLACES.items() if name != "base"}
    assert not looks.look(PATIENCE_S, without, edges=edges)
    assert looks.look(0.25, without, edges=edges) == {"router1"}


def test_others_that_are_gone_tell_nothing_of_routers() -> None:
    looks = Looks(base={"robot1"}, robot1={"base"})
    assert not looks.look(1.0)
    assert not looks.look(5.0, {name: place for name, place in PLACES.items() if name != "robot2"})


def test_an_agent_that_should_be_heard_over_a_router_and_is_not_makes_it_silent() -> None:
    looks = Looks(base={"robot2"})
    edges: tuple[NamedEdge, ...] = (("base", "router1"), ("router1", "agent"))
    assert looks.look(PATIENCE_S + 0.25, edges=edges, sees=None) == {"router1"}


def test_a_base_station_that_is_heard_again_only_from_elsewhere_was_lost_by_the_routers() -> None:
    without = {name: place for name, place in PLACES.items() if name != "base"}
    for places, expected in (PLACES, set()), (PLACES | {"robot1": (2.5, 0.5)}, {"router1", "router2"}):
        looks = Looks(base={"robot1"}, robot1={"base"})
        assert not looks.look(1.0)
        assert not looks.look(0.5, without)
        assert looks.look(0.25, places) == expected
