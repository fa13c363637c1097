"""Margins from reports, and the best routes over them."""

import math
from itertools import combinations, pairwise
from random import Random

import networkx as nx
import pytest

from agents.belief.links.link_margins import FAILING_DB, Margins, margin_db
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
        (1.0, -90.0, True),
        (0.5, -80.0, True),
        (0.0, -60.0, True),
        (0.5, None, True),
        (0.8, None, False),
    ],
)
def test_a_link_fails_by_its_delivery_or_by_its_signal(delivery, signal_dbm, fails):
    link = MeasuredLink(to="base", by="heard", delivery=delivery, signal_dbm=signal_dbm)
    assert (margin_db(link, -82.0) < FAILING_DB) is fails


@pytest.mark.parametrize("tries", [1, 2, 7])
@pytest.mark.parametrize("true_db", [-3.0, 0.0, 3.0, 4.0, 10.0])
def test_retries_do_not_change_whether_a_link_is_failing(true_db, tries):
    lost = 1.0 - math.exp(-(10.0 ** (-true_db / 10.0)))
    link = MeasuredLink(to="base", by="heard", delivery=1.0 - lost**tries, signal_dbm=true_db - 82.0)
    assert (margin_db(link, -82.0) < FAILING_DB) is (true_db < FAILING_DB)


def test_a_radio_that_delivers_below_its_stated_sensitivity_has_no_negative_margin():
    assert margin_db(MeasuredLink(to="base", by="heard", delivery=1.0, signal_dbm=-90.0), -82.0) == 0.0


@pytest.mark.parametrize(("by", "fails"), [("heard", False), ("driver", True)])
def test_a_weak_direct_signal_does_not_fail_what_a_router_may_deliver(by, fails):
    link = MeasuredLink(to="base", by=by, delivery=1.0, signal_dbm=-84.0)
    assert (margin_db(link, -82.0, has_routers=True) < FAILING_DB) is fails
