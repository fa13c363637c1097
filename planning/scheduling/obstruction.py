"""Explains why members cannot reach the ends of their paths: names two of them, and the place."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from planning.arrays import Ints
from planning.scheduling.order_search import FoundOrder
from planning.scheduling.pair_prospects import OPEN, find_isolation, find_seen, mark_prospects
from planning.scheduling.pair_tables import APART, SEES, PairTables
from planning.scheduling.path_elements import PathElements
from planning.scheduling.step_rules import Demand


@dataclass(frozen=True, slots=True, eq=False)
class Obstruction:
    """The rows of the two members to blame, or None, and one sentence that describes the obstruction."""

    between: tuple[int, int] | None
    text: str


@dataclass(frozen=True, slots=True, eq=False)
class _Scene:
    names: Sequence[str]
    elements: Sequence[PathElements]
    tables: PairTables
    demand: Demand
    last: Ints

    def place(self, i: int, element: int) -> str:
        """A place on an element, in words."""
        nodes = self.elements[i].nodes
        x, y = 0.5 * (nodes[element // 2] + nodes[(element + 1) // 2])
        return f"({x:.1f}, {y:.1f})"

    def gap(self, i: int, j: int, element: int) -> float:
        """Approximate distance between the path of member j and an element of member i."""
        return float(np.hypot(*(self.elements[j].nodes - self.elements[i].nodes[element // 2]).T).min())

    def lacks(self, i: int, j: int, element: int, other: int, bit: int) -> bool:
        return not int(self.tables.table(i, j)[element, other]) & bit


def find_obstruction(
    order: FoundOrder,
    names: Sequence[str],
    elements: Sequence[PathElements],
    tables: PairTables,
    demand: Demand,
    last: Ints,
) -> Obstruction:
    """Explain why an order is incomplete.

    Args:
        order: the best order found.
        names: the names of the k members.
        elements: the elements of their paths.
        tables: the tables of all pairs.
        demand: the required connection.
        last: (k,) int: each member's last node.
    """
    scene = _Scene(names, elements, tables, demand, last)
    return (
        _find_at_start(scene)
        or _find_in_the_way(scene)
        or _find_isolated(scene)
        or _find_closed(scene, order.closed)
        or _find_at_end(scene, order.states[-1])
    )


def _find_at_start(scene: _Scene) -> Obstruction | None:
    k = len(scene.names)
    for i in range(k):
        for j in range(i):
            one, other = scene.names[j], scene.names[i]
            if scene.lacks(i, j, 0, 0, APART):
                text = f"{one} at {scene.place(j, 0)} and {other} at {scene.place(i, 0)} overlap at the start"
                return Obstruction((j, i), text)
            if scene.demand.links[i] >> j & 1 and scene.lacks(i, j, 0, 0, SEES):
                text = f"{one} at {scene.place(j, 0)} does not see {other} at {scene.place(i, 0)} at the start"
                return Obstruction((j, i), text)

    joined = [i for i in range(k) if scene.demand.joined >> i & 1]
    part = set(joined[:1])
    while True:
        near = {j for i in part for j in range(k) if j not in part and not scene.lacks(i, j, 0, 0, SEES)}
        if not near:
            break
        part |= near
    outside = [i for i in joined if i not in part]
    if not outside:
        return None

    j, i = min(((j, i) for i in outside for j in part), key=lambda pair: scene.gap(pair[0], pair[1], 0))
    text = (
        f"{scene.names[j]} at {scene.place(j, 0)} and {scene.names[i]} at {scene.place(i, 0)} are not connected "
        "at the start"
    )
    return Obstruction((j, i), text)


def _find_in_the_way(scene: _Scene) -> Obstruction | None:
    """Two members that block each other, or that must see each other and cannot, whichever goes first."""
    links = np.zeros_like(scene.demand.links)
    for required, bit, why in (
        (links, APART, "block each other, whichever goes first"),
        (scene.demand.links, SEES, "would have to disconnect, whichever goes first"),
    ):
        bits = scene.tables.bits & np.uint8(APART | SEES)
        closed = mark_prospects(bits, scene.tables.starts, scene.tables.sizes, scene.last, 0, required)
        for i, j in closed.tolist():
            table = scene.tables.table(j, i)
            element = int(np.argmax((table & bit == 0).any(axis=1)))
            return Obstruction((j, i), f"{scene.names[j]} near {scene.place(j, element)} and {scene.names[i]} {why}")
    return None


def _find_isolated(scene: _Scene) -> Obstruction | None:
    """Find a member that loses all links wherever the others are, and the last member that could see it."""
    seen = find_seen(scene.tables.bits, scene.tables.starts, scene.tables.sizes)
    i, element = find_isolation(seen, scene.tables.sizes, scene.demand.joined)
    if i < 0:
        return None
    witnesses = [
        [j for j in range(len(scene.names)) if seen[i, e] >> j & 1] for e in range(max(element - 1, 0), -1, -1)
    ]
    saw = next((members for members in witnesses if members), [j for j in range(len(scene.names)) if j != i])
    j = min(saw, key=lambda j: scene.gap(i, j, element))
    text = (
        f"{scene.names[i]} and {scene.names[j]} would have to disconnect where {scene.names[i]} comes to "
        f"{scene.place(i, element)}: no position on the others' paths has a connection to it"
    )
    return Obstruction((i, j), text)


def _find_closed(scene: _Scene, closed: Ints) -> Obstruction | None:
    """Find two members that cannot stay connected, wherever the other members are."""
    for i, j in closed.tolist():
        seen = scene.tables.table(j, i) & SEES != 0
        element = int(np.argmin(seen.any(axis=1)))
        text = (
            f"{scene.names[j]} and {scene.names[i]} would have to disconnect on their paths, about where "
            f"{scene.names[j]} is at {scene.place(j, element)}, whichever goes first and wherever the others are"
        )
        return Obstruction((j, i), text)
    return None


def _find_at_end(scene: _Scene, state: Ints) -> Obstruction:
    """Find what stops a member at the end of an order: another member in its way, or a link that it would lose."""
    k = len(scene.names)
    waiting = [i for i in range(k) if state[i] < scene.last[i]]
    at = 2 * state

    for bit, why in (
        (APART, "block each other"),
        (OPEN, "would block each other"),
        (SEES, "would have to disconnect"),
    ):
        for i in waiting:
            ahead = int(at[i]) + (2 if bit == OPEN else 1)
            found = [j for j in range(k) if j != i and scene.lacks(i, j, ahead, int(at[j]), bit)]
            if bit == SEES:
                found = [j for j in found if not scene.lacks(i, j, int(at[i]), int(at[j]), SEES)]
            if found:
                j = min(found, key=lambda j: scene.gap(i, j, int(at[i])))
                return Obstruction(
                    (i, j),
                    f"{scene.names[i]} on its path from {scene.place(i, int(at[i]))} and {scene.names[j]} at "
                    f"{scene.place(j, int(at[j]))} {why} in every order that was tried",
                )

    return Obstruction(None, "the members do not get to the ends of their paths in any order that was tried")
