"""Losses are those of the published formulas, and packets fare as under simulated fading."""

from __future__ import annotations

import math
from dataclasses import replace
from itertools import combinations
from typing import Literal

import networkx as nx
import numpy as np
import pytest

from planning.environment import Environment
from planning.radio.coverage import Coverage
from planning.radio.path_loss import surviving_share
from planning.radio.radio_model import RadioModel
from planning.radio.shadowing import CORRELATED_M, Shadowing

HALL = Environment([(0, 0), (200, 0), (200, 20), (0, 20)], [[(20, 5), (20.2, 5), (20.2, 15), (20, 15)]])


def loss_db(radio: RadioModel, p: tuple[float, float], q: tuple[float, float]) -> float:
    return float(Coverage(radio, HALL).losses_db([p], [q])[0])


def test_losses_by_hand() -> None:
    radio = RadioModel()
    fast = RadioModel(frequency_ghz=4.8, wall_db=12.0)
    assert loss_db(radio, (1, 1), (1.5, 1)) == pytest.approx(40.05)  # nothing is nearer than 1 m
    assert loss_db(radio, (1, 1), (11, 1)) == pytest.approx(60.05)
    assert loss_db(radio, (1, 1), (101, 1)) == pytest.approx(95.05)
    assert loss_db(radio, (15, 10), (25, 10)) == pytest.approx(67.05)
    assert loss_db(fast, (15, 10), (25, 10)) == pytest.approx(60.05 + 12.0 + 20.0 * math.log10(2.0))


def test_packets_survive_as_often_as_enough_power_arrives() -> None:
    chance = np.random.default_rng(3)
    waves = chance.normal(size=(2, 200_000)) / math.sqrt(2.0)
    power = (waves**2).sum(axis=0)  # of many waves from all sides, 1 on average
    for margin_db in (-3.0, 0.0, 5.0, 15.0):
        enough = np.mean(power >= 10.0 ** (-margin_db / 10.0))
        assert surviving_share(np.array([margin_db]))[0] == pytest.approx(enough, abs=0.005)


def test_each_model_says_what_it_is_named_after() -> None:
    p = [(15, 10), (15, 10), (1, 1)]
    q = [(19, 10), (25, 10), (199, 1)]
    shares = {model: Coverage(RadioModel(model=model), HALL).shares(p, q) for model in ("ideal", "sight", "path-loss")}
    assert shares["ideal"].tolist() == [1, 1, 1]
    assert shares["sight"].tolist() == [1, 0, 1]
    near, behind_a_wall, far = shares["path-loss"]
    assert 0.99 < behind_a_wall < near < 1
    assert far == 0  # a median of 105 dB: one packet in 900


def test_shadowing_has_the_spread_and_the_correlation_that_it_says() -> None:
    p = np.array([(0.0, 0.0)] * 4)
    q = np.array([(50.0, 0.0)] * 4)
    p[1, 0] += 3.0  # one end moves
    p[2, 0] += 3.0
    q[2, 1] += 3.0  # both do
    drawn = np.array([Shadowing(seed, 5.0).between(p, q) for seed in range(500)])
    assert drawn.mean() == pytest.approx(0.0, abs=0.6)
    assert drawn.std() == pytest.approx(5.0, abs=0.3)
    correlation = np.corrcoef(drawn.T)[3]
    assert correlation[1] == pytest.approx(math.exp(-3.0 / CORRELATED_M), abs=0.1)
    assert correlation[2] == pytest.approx(math.exp(-6.0 / CORRELATED_M), abs=0.1)
    field = Shadowing(7, 5.0)
    assert field.between(p, q) == pytest.approx(field.between(q, p))


@pytest.mark.parametrize("model", ["sight", "path-loss"])
def test_over_routers_packets_take_the_best_way(model: Literal["sight", "path-loss"]) -> None:
    radio = RadioModel(model=model, power_dbm=-20.0)
    routers = ((20.1, 2.0), (60.0, 10.0), (90.0, 5.0), (20.1, 18.0))
    places = [(1.0, 10.0), (15.0, 10.0), (30.0, 10.0), (120.0, 3.0)]
    stops = [*places, *routers]
    plain = Coverage(radio, HALL)
    net: nx.Graph[int] = nx.empty_graph(len(stops))
    for one, other in combinations(range(len(stops)), 2):
        share = plain.shares([stops[one]], [stops[other]])[0]
        if share > 0.0:
            net.add_edge(one, other, weight=-math.log(share))
    coverage = Coverage(replace(radio, routers=routers), HALL)
    pairs = list(combinations(range(len(places)), 2))
    shares = coverage.shares([places[one] for one, _ in pairs], [places[other] for _, other in pairs])
    for (one, other), share in zip(pairs, shares, strict=True):
        way = net.subgraph([one, other, *range(len(places), len(stops))])
        joined = nx.has_path(way, one, other)
        assert share == pytest.approx(math.exp(-nx.dijkstra_path_length(way, one, other)) if joined else 0.0)
    assert (shares > plain.shares([places[one] for one, _ in pairs], [places[other] for _, other in pairs])).any()
