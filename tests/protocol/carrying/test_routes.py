"""The next hop, beside the shortest paths of networkx."""

from __future__ import annotations

from itertools import combinations
from random import Random

import networkx as nx
import pytest

from protocol.carrying.routes import UNPLANNED, KnownLinks, next_hop


@pytest.mark.parametrize("seed", range(30))
def test_hop_by_hop_a_packet_takes_a_cheapest_path(seed):
    chance, names = Random(seed), [f"robot{number}" for number in range(8)]
    shares = {ends: chance.choice([0.0, 0.0, 0.0, 0.4, 1.0]) for ends in combinations([*names, "agent"], 2)}
    planned = [ends for ends in shares if chance.random() < 0.3]
    delivery = {
        one: {other: share for ends, share in shares.items() if one in ends for other in {*ends} - {one}}
        for one in names
    }
    graph = nx.Graph()
    graph.add_nodes_from([*names, "agent"])
    graph.add_weighted_edges_from(
        (*ends, (1.0 if ends in planned else UNPLANNED) / share) for ends, share in shares.items() if share
    )
    for start, end in (("robot0", "agent"), ("agent", "robot0"), ("robot0", "robot1")):
        path = [start]
        while path[-1] != end and (hop := next_hop(KnownLinks(delivery, planned), path[-1], end, path)):
            path.append(hop)
        usable = graph if "agent" in (start, end) else graph.subgraph(names)  # the person's peer relays nothing
        if nx.has_path(usable, start, end):
            assert nx.path_weight(usable, path, "weight") == pytest.approx(nx.dijkstra_path_length(usable, start, end))
        else:
            assert path == [start]


def test_where_all_hear_each_other_nothing_is_relayed():
    names = ("base", "robot1", "agent")
    delivery = {one: {other: 1.0 for other in names if other != one} for one in names[:2]}
    planned = [("base", "robot1"), ("robot1", "agent")]
    delivery["robot2"] = {"base": 1.0, "robot1": 1.0}
    for one in names[:2]:
        delivery[one]["robot2"] = 1.0
    assert next_hop(KnownLinks(delivery, planned), "base", "agent") == "agent"
