"""The links within a team, by the latest reported positions."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from functools import lru_cache
from itertools import combinations

import numpy as np

from agents.core.records import Connectivity
from planning.arrays import Bools
from planning.environment.connectivity import algebraic_connectivity, component_labels
from planning.links.link_model import LinkModel
from protocol.messages import Point


def judge_network(
    links: LinkModel,
    base: str,
    agent: str,
    places: Mapping[str, Point],
    edges: Sequence[tuple[str, str]],
    complete: bool,
    routers: Mapping[str, Point],
) -> Connectivity:
    """Judge the links between the members that are heard. A member that is not heard is connected to nobody.

    Args:
        links: the link model.
        base: name of the base station. It must be in ``places``.
        agent: name of the person. It may be missing from ``places``.
        places: member → position, metres, map frame.
        edges: links of the deployment.
        complete: whether every member has a position.
        routers: relays that are not members. A router that is not connected to the base station does not count.

    Complexity: O(n² w + n³) for n members and routers, and w walls.
    """
    places = {**places, **routers}
    seen = links.matrix(list(places.values()))
    return describe_network(seen, base, agent, places, edges, complete, routers)


def describe_network(
    seen: Bools,
    base: str,
    agent: str,
    places: Mapping[str, Point],
    edges: Sequence[tuple[str, str]],
    complete: bool,
    routers: Collection[str],
) -> Connectivity:
    """Like :func:`judge_network`, but with given links: ``seen`` is (n, n) bool. ``places`` includes the routers."""
    if routers:
        label = component_labels(seen)
        useful = [name not in routers or label[row] == label[[*places].index(base)] for row, name in enumerate(places)]
        places = {name: place for (name, place), counts in zip(places.items(), useful, strict=True) if counts}
        seen = seen[np.ix_(useful, useful)]

    names = list(places)
    points = list(places.values())
    rows = seen.tolist()
    component, lambda2 = _join(tuple(map(tuple, rows)))

    here = names.index(base)
    there = names.index(agent) if agent in places else None
    return Connectivity(
        links=tuple((points[i], points[j]) for i, j in combinations(range(len(points)), 2) if rows[i][j]),
        agent_visible=there is not None
        and any(sees for name, sees in zip(names, rows[there], strict=True) if name != agent and name not in routers),
        chain_connected=bool(there is not None and component[here] == component[there]),
        team_connected=complete and max(component) == 0,
        lambda2=lambda2 if complete else 0.0,
        tree_links=tuple((places[a], places[b]) for a, b in edges if a in places and b in places),
    )


@lru_cache(maxsize=64)
def _join(visible: tuple[tuple[bool, ...], ...]) -> tuple[tuple[int, ...], float]:
    """The components and λ₂ of a visibility graph. The result is cached, because the same graphs recur."""
    return tuple(component_labels(visible).tolist()), algebraic_connectivity(visible)
