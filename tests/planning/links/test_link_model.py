"""The link model and its kernel, against shapely's lines and networkx' paths."""

import math
from itertools import combinations

import networkx
import numpy as np
import pytest

from planning.certificate import certify
from planning.environment import Environment
from planning.links.link_kernels import linked_from, locate
from planning.links.link_model import LinkModel
from planning.motion import plan_motion
from planning.radio.coverage import LEAST_SHARE, Coverage
from planning.radio.radio_model import RadioModel
from planning.radio.reach import RELIABLE_SHARE, nominal_reach_m, reliable_reach_m
from tests.planning.readiness.ring import RING, sees

TUNNEL = Environment([(0, 0), (900, 0), (900, 3), (0, 3)])


@pytest.mark.parametrize("seed", range(6))
@pytest.mark.parametrize("reach_m", [4.0, 7.0, math.inf])
def test_two_positions_are_linked_if_a_path_over_working_routers_joins_them(seed, reach_m):
    drawn = np.random.default_rng(seed).uniform(0.0, 12.0, (200, 2))
    places = drawn[RING.contains(drawn)][:25]
    routers = tuple((f"router{n}", tuple(places[n])) for n in range(5))
    model = LinkModel(RING, reach_m, routers, silent_routers=frozenset({"router4"}))
    network = networkx.empty_graph(25)
    pairs = combinations(range(25), 2)
    network.add_edges_from(p for p in pairs if sees(*places[list(p)]) and math.dist(*places[list(p)]) <= reach_m)
    direct = model.matrix(places)
    linked = model.linked(places, places)
    for i, j in combinations(range(5, 25), 2):
        assert direct[i, j] == model.direct(places[i], places[j]) == network.has_edge(i, j)
        by_kernel = linked_from(locate(*places[i], model.tables), *places[i], *places[j], model.tables)
        assert (
            linked[i, j] == linked[j, i] == by_kernel == networkx.has_path(network.subgraph([0, 1, 2, 3, i, j]), i, j)
        )


@pytest.mark.parametrize("power_dbm", [-30.0, -10.0, 15.0])
def test_the_reach_of_a_radio_is_where_its_packets_cease_to_arrive(power_dbm):
    radio = RadioModel(model="path-loss", power_dbm=power_dbm, shadowing_db=0.0)

    def share(length_m):
        return Coverage(radio, TUNNEL).shares((1.0, 1.0), (1.0 + length_m, 1.0))[0]

    assert share(reliable_reach_m(radio)) == pytest.approx(RELIABLE_SHARE)
    assert share(0.999 * nominal_reach_m(radio)) >= LEAST_SHARE and share(1.001 * nominal_reach_m(radio)) == 0.0


@pytest.mark.parametrize(("reach_m", "holds"), [(9.9, False), (10.1, True)])
def test_the_certificate_refuses_a_link_that_gets_too_long(reach_m, holds):
    motion = plan_motion(TUNNEL, [(1.0, 1.0), (3.0, 1.0)], [(1.0, 1.0), (11.0, 1.0)], 0.2, members=["base", "robot"])
    assert certify(motion.schedule, TUNNEL).valid
    assert certify(motion.schedule, TUNNEL, max_link_m=reach_m).valid == holds


def test_a_motion_keeps_every_link_within_reach_whoever_is_late():
    """The robot in front has the shorter path, so it has to wait for the other."""
    starts = [(1.0, 1.0), (2.0, 1.0), (7.5, 2.0)]
    goals = [(1.0, 1.0), (6.5, 1.0), (12.0, 2.0)]
    motion = plan_motion(LinkModel(TUNNEL, 6.5), starts, goals, 0.2, members=["base", "rear", "front"])
    assert motion.arrives and certify(motion.schedule, TUNNEL, max_link_m=6.5).valid
    for team in motion.schedule.positions(np.linspace(0.0, 30.0, 300)):
        assert networkx.is_connected(networkx.from_numpy_array(np.linalg.norm(team[:, None] - team, axis=2) <= 6.5))
