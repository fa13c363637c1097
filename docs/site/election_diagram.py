"""Draws the election's table of transitions with Graphviz. `make docs` runs it."""

from __future__ import annotations

import textwrap
from pathlib import Path

import pygraphviz

from protocol.election.election_states import TRANSITIONS, Standing

PICTURE = Path(__file__).resolve().parent.parent / "pictures" / "election.svg"

INITIAL = (Standing.RESTING, Standing.OBSERVING)

LABEL_WIDTH = 18
"""Characters in a line."""


def draw() -> None:
    """Write the picture. Initial states have a double border."""
    graph = pygraphviz.AGraph(name="election", directed=True, strict=False, nodesep=0.3)
    graph.node_attr.update(shape="box", style="rounded", fontname="sans-serif", fontsize=13)
    graph.edge_attr.update(fontname="sans-serif", fontsize=11, color="grey40")

    for state in INITIAL:
        graph.add_node(state.value, peripheries=2)
    for before, row in TRANSITIONS.items():
        for occurrence, after in row.items():
            graph.add_edge(before.value, after.value, label=textwrap.fill(occurrence.value, LABEL_WIDTH))

    graph.draw(PICTURE, prog="dot")


if __name__ == "__main__":
    draw()
