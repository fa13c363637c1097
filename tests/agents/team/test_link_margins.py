"""Margins from reports, and the best routes over them."""

import math
from itertools import combinations, pairwise
from random import Random

import networkx as nx
import pytest

from agents.team.link_margins import FAILING_DB, Margins, margin_db
from protocol.messages import MeasuredLink


@pytest.mark.parametrize("seed", range(10))
def test_the_margin_of_a_route_is_the_weakest_link_of_the_best_of_all_paths(seed):
    chance = Random(seed)
    links_db = {
        frozenset(ends): chance.choice([-math.inf, chance.uniform(-3, 40)]) for ends in combinations("abcde", 2)
    }
    for peer in "bcde":
        paths = nx.all_simple_paths(nx.complete_graph("abcde"), "a", peer)
        best_db = max(min(links_db[frozenset(ends)] for ends in pairwise(path)) for path in paths)
        assert Margins("a", links_db).routes_db.get(peer, -math.inf) == best_db


@pytest.mark.parametrize(
    ("delivery", "signal_dbm", "fails"),
    [
        (1.0, -60.0, False),
        (1.0, -90.0, False),
        (0.5, -80.0, True),
        (0.0, -60.0, True),
        (0.5, None, True),
        (0.8, None, False),
    ],
)
def test_a_link_fails_by_its_delivery_with_and_without_a_signal(delivery, signal_dbm, fails):
    link = MeasuredLink(to="base", by="heard", delivery=delivery, signal_dbm=signal_dbm)
    assert (margin_db(link, -82.0) < FAILING_DB) is fails
