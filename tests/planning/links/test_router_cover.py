"""The choice of routers' sites, against brute force; and the chances of links, against drawn radios."""

from dataclasses import replace
from itertools import combinations, islice

import numpy as np
import pytest
from scipy.sparse.csgraph import shortest_path
from scipy.spatial.distance import cdist

from planning.environment import Environment
from planning.links.fixed_links import find_link_chances, find_trunk_links
from planning.links.link_model import LinkModel
from planning.links.radio_links import PLANNED, RadioLinks
from planning.links.router_cover import count_relays_between, grow_cover
from planning.radio.coverage import Coverage
from planning.radio.radio_model import RadioModel

RADIO = RadioModel(model="path-loss", links="radio")
WALLS = [[(x, 0.5), (x + 0.2, 0.5), (x + 0.2, 3.5), (x, 3.5)] for x in range(5, 40, 5)]
ROOMS = Environment([(0, 0), (40, 0), (40, 4), (0, 4)], WALLS)
LINKS = LinkModel(ROOMS, radio=RadioLinks(RADIO, RADIO.known, PLANNED))
ROW = np.array([(x + 0.5, 2.0) for x in range(40)])


def is_joined(linked, choice) -> bool:
    return np.linalg.matrix_power(linked[np.ix_(choice, choice)], len(choice))[0].all()


@pytest.mark.parametrize("seed", range(12))
def test_the_choice_is_joined_and_within_half_a_point_of_the_best_of_all(seed):
    chance = np.random.default_rng(seed)
    sites = chance.random((20, 2))
    spots = chance.random((60, 2))
    linked = cdist(sites, sites) < 0.45
    values = np.exp(-((cdist(sites, spots) / 0.25) ** 2))
    found = [*islice(grow_cover(linked, values), 5)]
    assert len(found) == 5
    for routers, (choice, value) in enumerate(found):
        every = np.array([(0, *others) for others in combinations(range(1, 20), routers)])
        means = values[every].max(axis=1).mean(axis=1)
        best = next(means[row] for row in np.argsort(-means) if is_joined(linked, every[row]))
        assert len(set(choice)) == routers + 1 and choice[0] == 0 and is_joined(linked, choice)
        assert value == pytest.approx(values[[*choice]].max(axis=0).mean())
        assert value == pytest.approx(best, abs=0.005)


def test_a_router_that_covers_nothing_is_spent_to_join_one_that_covers_much():
    linked = np.eye(5, dtype=bool)
    linked[[0, 0, 2], [1, 2, 3]] = linked[[1, 2, 3], [0, 0, 2]] = True  # site 4 has no link
    values = np.diag([0.1, 0.2, 0.0, 0.9, 1.0])
    assert [choice for choice, _ in grow_cover(linked, values)] == [(0,), (0, 1), (0, 2, 3), (0, 1, 2, 3)]


def test_relays_are_counted_as_shortest_paths_count_them():
    sites, posts, spots = np.random.default_rng(0).random((3, 30, 2))
    first, among, last = (cdist(*ends) < 0.25 for ends in ((sites, posts), (posts, posts), (posts, spots)))
    relays = 1 + shortest_path(among, unweighted=True)
    fewest = np.array([[relays[np.ix_(one, other)].min(initial=np.inf) for other in last.T] for one in first])
    counts = count_relays_between(first, among, lambda rows, columns: last[np.ix_(rows, columns)], len(spots), 3)
    assert (counts == np.where(fewest <= 3, fewest, 0)).all()


def test_the_chance_of_a_link_is_how_often_it_holds_among_the_radios_that_may_be():
    chance = np.random.default_rng(0)
    start = np.tile(ROW[0], (len(ROW), 1))
    radios = [replace(RADIO, wall_db=chance.normal(7.0, 2.1), power_dbm=chance.normal(15.0, 2.0)) for _ in range(300)]
    held = np.mean(
        [Coverage(radio, ROOMS, seed).shares(start, ROW) >= 0.5 for seed, radio in enumerate(radios)], axis=0
    )
    assert held.min() < 0.2 and find_link_chances(LINKS, ROW[:1], ROW)[0] == pytest.approx(held, abs=0.1)


def test_links_between_routers_stay_good_in_a_shadow_behind_worse_walls_and_planned_links_do_not():
    concrete = Coverage(
        replace(RADIO, wall_db=1.9 * RADIO.wall_db, power_dbm=RADIO.power_dbm - RADIO.shadowing_db), ROOMS
    )
    trunk, planned = (
        concrete.shares(*ROW[np.argwhere(one).T]) for one in (find_trunk_links(LINKS, ROW), LINKS.matrix(ROW))
    )
    assert planned.min() < 0.8 <= trunk.min()
