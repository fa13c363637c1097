"""Runs ``sightline plan``, and checks the tree that it answers."""

from __future__ import annotations

import json
from functools import cache
from typing import Any

import networkx as nx
import shapely
from typer.testing import CliRunner, Result

from launcher.cli import app
from planning.environment import Environment

CREW = """
map = "office"
base.position = [1.5, 11.0]
robots.count = 2
agents.anna = { start = [4.5, 10.5], behaviour = "script", goals = [[15.5, 18.5], [3.0, 11.0]] }
agents.ben = { start = [4.5, 11.5], stays_with = "anna" }
"""


ROOM3 = ["plan", "room3", "--base", "10,36", "--agent", "70,10"]
TWO = [*ROOM3, "--agent", "30,45"]


def sightline(*arguments: str) -> Result:
    return CliRunner().invoke(app, list(arguments))


@cache
def answer(*arguments: str) -> dict[str, Any]:
    result = sightline(*arguments, "--json")
    assert result.exit_code in (0, 2), (result.output, result.exception)
    facts: dict[str, Any] = json.loads(result.stdout)
    motion = facts.get("motion")
    assert result.exit_code == 2 * (motion is not None and not (motion["certified"] and motion["arrives"]))
    return facts


def check_tree(plan: dict[str, Any]) -> None:
    """The links join base, agents and relays without a cycle, and shapely sees none that leaves the free space."""
    links = nx.Graph([(tuple(here), tuple(there)) for here, there in plan["links"] if here != there])
    links.add_node(tuple(plan["base"]))
    assert nx.is_tree(links)
    assert set(links) == {tuple(place) for place in [plan["base"], *plan["agents"], *plan["relays"]]}
    floor = Environment.load(plan["map"]).polygon.buffer(1e-6)
    assert all(shapely.covers(floor, shapely.LineString(link)) for link in links.edges)
