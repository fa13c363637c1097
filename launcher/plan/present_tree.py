"""The team's present tree. Options name its nodes ``base``, ``agent``, and by the numbers of the robots.

The base station is node 0, then come the agents, then the robots.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from typing import TypeAlias

from launcher.describe.scenario_file.scenario import ScenarioFault

TreeEdges: TypeAlias = tuple[tuple[int, int], ...]


def read_links(texts: Sequence[str], agents: int, robots: int, idle: bool) -> TreeEdges:
    """Read the tree that all options ``--link A-B`` together describe.

    Args:
        texts: the values of the options.
        agents: the number of agents.
        robots: the number of robots.
        idle: whether robots may be missing in the tree.

    Raises:
        ScenarioFault: a name is unknown, or the links do not form a tree.
    """
    names = {name: node for node, name in enumerate(name_nodes(agents, robots))}
    part = list(range(len(names)))  # for each node, the least node in its component
    links = []
    for text in texts:
        first, _, second = (word.strip() for word in text.partition("-"))
        for name in (first, second):
            if name not in names:
                raise ScenarioFault(f"--link: '{text}' is not a link; write A-B with two of {', '.join(names)}")
        u, v = names[first], names[second]
        if part[u] == part[v]:
            raise ScenarioFault(f"--link {text} joins what is joined already, and a tree has no cycles; leave it out")
        joined, gone = sorted((part[u], part[v]))
        part = [joined if number == gone else number for number in part]
        links.append((u, v))

    linked = {node for link in links for node in link}
    for name, node in names.items():
        if part[node] != 0 and (node <= agents or not idle or node in linked):
            raise ScenarioFault(f"no --link joins {name} to the base station; give the whole present tree")
    return tuple(links)


def read_pair(text: str, agents: int, robots: int) -> tuple[int, int]:
    """Read the two nodes of ``--diagram A-B``.

    Raises:
        ScenarioFault: a name is unknown, or both are the same.
    """
    names = name_nodes(agents, robots)
    first, _, second = (word.strip() for word in text.partition("-"))
    if first not in names or second not in names or first == second:
        raise ScenarioFault(f"--diagram: '{text}' is not a pair; write A-B with two of {', '.join(names)}")
    return names.index(first), names.index(second)


def line_up(agents: int, robots: int) -> TreeEdges:
    """The tree that is assumed if none is given.

    The tree is a line from the base station over the robots, in their order, to the first agent. Further agents are
    linked to the last robot.
    """
    line = [0, *range(1 + agents, 1 + agents + robots), 1]
    return (*pairwise(line), *((line[-2], agent) for agent in range(2, 1 + agents)))


def name_links(links: TreeEdges, agents: int, robots: int) -> list[str]:
    """Name each link ``A-B``."""
    names = name_nodes(agents, robots)
    return [f"{names[u]}-{names[v]}" for u, v in links]


def name_nodes(agents: int, robots: int) -> list[str]:
    """Names of all nodes: ``base``, ``agent`` or ``agent1`` and so on, and the numbers of robots."""
    of_agents = ["agent"] if agents == 1 else [f"agent{number}" for number in range(1, agents + 1)]
    return ["base", *of_agents, *(str(number) for number in range(1, robots + 1))]
