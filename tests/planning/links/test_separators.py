"""The nodes that separate two others, held against networkx."""

from __future__ import annotations

import networkx as nx
import pytest

from planning.links.separators import separating_nodes


@pytest.mark.parametrize(("nodes", "degree"), [(2, 0.5), (6, 2.0), (12, 2.5), (70, 2.5)])
def test_they_are_the_cut_vertices_on_the_shortest_path_that_part_its_ends(nodes: int, degree: float) -> None:
    for seed in range(60):
        graph = nx.gnp_random_graph(nodes, degree / (nodes - 1), seed=seed)
        target = nodes - 1
        expected = None
        if nx.has_path(graph, 0, target):
            cuts = set(nx.articulation_points(graph))
            inner = (node for node in nx.shortest_path(graph, 0, target)[1:-1] if node in cuts)
            expected = [node for node in inner if not nx.has_path(nx.restricted_view(graph, [node], []), 0, target)]
        assert separating_nodes(nx.to_numpy_array(graph, dtype=bool), 0, target) == expected
