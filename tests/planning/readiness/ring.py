"""A ring of corridors, its links, and networks of positions."""

from itertools import combinations

import networkx
import shapely

from planning.environment import Environment
from planning.links.link_model import LinkModel

RING = Environment([(0, 0), (12, 0), (12, 12), (0, 12)], [[(2, 2), (10, 2), (10, 10), (2, 10)]])
LINKS = LinkModel(RING).tables


def sees(one, other):
    return RING.polygon.covers(shapely.LineString([one, other]))


def network_of(places):
    network = networkx.empty_graph(len(places))
    network.add_edges_from(pair for pair in combinations(range(len(places)), 2) if sees(*places[list(pair)]))
    return network
