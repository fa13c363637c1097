"""``sightline plan`` with routers, and with a second way to the agent."""

from __future__ import annotations

import networkx as nx

from tests.launcher.plan.plan_command import ROOM3, TWO, answer, check_tree, sightline


def test_routers_are_relays_that_need_no_robot() -> None:
    needed = answer(*ROOM3)["relays"]
    places = [word for x, y in needed for word in ("--router", f"{x},{y}")]
    assert answer(*ROOM3, *places)["relays"] == []
    plan = answer(*TWO, *places, "--robot", "12,36", "--robot", "12,38", "--robot", "12,34", "--idle")
    check_tree({**plan, "relays": [*plan["relays"], *plan["routers"]]})
    assert len(plan["relays"]) < answer(*TWO)["relays_needed"]
    assert plan["motion"]["certified"]


def test_two_ways_outlive_any_relay() -> None:
    router = ("--router", "34.8,15.2")
    for options in ((), router):
        plan = answer(*ROOM3, *options, "--redundancy", "2")
        net = nx.Graph([(tuple(here), tuple(there)) for here, there in plan["links"]])
        ends = tuple(plan["base"]), tuple(plan["agents"][0])
        assert nx.node_connectivity(net, *ends) == 2
        assert len(plan["relays"]) + len(plan["routers"]) == len(net) - 2
        assert len(plan["relays"]) >= 2 * answer(*ROOM3)["relays_needed"] - len(plan["routers"])
    words = sightline(*ROOM3, "--redundancy", "2", "--robots", "5").output
    assert "two chains to the person need" in " ".join(words.split())
