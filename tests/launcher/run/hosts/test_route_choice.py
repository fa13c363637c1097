"""Launchers find the shortest route to that of the run, whatever the links do, and never a loop."""

from __future__ import annotations

from itertools import combinations

import numpy as np
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy.sparse.csgraph import shortest_path

from launcher.run.hosts.route_choice import SHUNNED_S, RouteChoice

HOSTS = 6
"""The first one is that of the run."""
STEP_S = 0.5


@settings(deadline=None, max_examples=40)
@given(st.lists(st.sets(st.sampled_from(list(combinations(range(HOSTS), 2)))), min_size=1, max_size=4))
def test_routes_become_the_shortest_after_every_change(graphs: list[set[tuple[int, int]]]) -> None:
    choices = {host: RouteChoice(str(host)) for host in range(1, HOSTS)}
    now_s = 0.0
    for pairs in graphs:
        linked = np.zeros((HOSTS, HOSTS), dtype=bool)
        for one, other in pairs:
            linked[one, other] = linked[other, one] = True
        for _ in range(round(SHUNNED_S / STEP_S) + 4 * HOSTS):
            now_s += STEP_S
            for host, choice in choices.items():
                if choice.is_due(now_s):
                    offers = [choices[other].offer if other else () for other in np.flatnonzero(linked[host])]
                    choice.choose([offer for offer in offers if offer is not None], now_s)
                path = [host, *map(int, choice.route), 0]
                assert len(set(path)) == len(path)
                choice.note(choice.route, now_s, answered=bool(linked[path[:-1], path[1:]].all()))
        hops = [len(choice.route) + 1 if choice.works else np.inf for choice in choices.values()]
        assert hops == list(shortest_path(linked, unweighted=True, indices=0)[1:])


def test_a_neighbour_that_offers_a_route_and_brings_no_answer_is_passed_over() -> None:
    choice = RouteChoice("robot3")
    offers = [("robot1",), ("robot2", "robot4")]
    choice.choose(offers, 0.0)
    assert choice.route == ("robot1",)
    choice.note(choice.route, 0.1, answered=False)
    choice.choose(offers, 0.2)
    assert choice.route == ("robot2", "robot4")
    choice.note(choice.route, 0.3, answered=True)
    choice.choose(offers, 0.2 + SHUNNED_S)
    assert choice.route == ("robot1",), "it gets another chance"
