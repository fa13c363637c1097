"""Trees as values: checks that a tree joins its members, and compares the links of two trees."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import TypeAlias

from protocol.messages import MemberTree, NamedEdge

Links: TypeAlias = frozenset[frozenset[str]]
"""Edges without regard to the order of their ends."""


def links_of(edges: Iterable[NamedEdge]) -> Links:
    """Return the edges as a set, without regard to the order of their ends."""
    return frozenset(frozenset(edge) for edge in edges)


def find_fault(tree: MemberTree) -> str:
    """Return why this is not a tree that joins exactly its members; empty if it is one. O(n²)."""
    for member, count in Counter(tree.members).items():
        if count > 1:
            return f"{member} is listed {count} times as a member"
    for one, other in tree.edges:
        if one == other:
            return f"{one} is linked with itself"
        for end in (one, other):
            if end not in tree.members:
                return f"{end} has a link, but is not a member"

    reached = [tree.members[0]]
    for member in reached:
        for edge in tree.edges:
            if member in edge:
                other = edge[0] if edge[1] == member else edge[1]
                if other not in reached:
                    reached.append(other)

    if missing := [member for member in tree.members if member not in reached]:
        return f"{missing[0]} is not connected to {tree.members[0]}"
    if len(tree.edges) >= len(tree.members):
        return f"{len(tree.edges)} links between {len(tree.members)} members contain a cycle"
    return ""


def without(edges: Iterable[NamedEdge], others: Iterable[NamedEdge]) -> tuple[NamedEdge, ...]:
    """The edges that are not among ``others``."""
    known = links_of(others)
    return tuple(edge for edge in edges if frozenset(edge) not in known)


def in_words(edges: Iterable[NamedEdge]) -> str:
    """Return the links as a readable list."""
    return ", ".join(f"{one}\N{EN DASH}{other}" for one, other in edges) or "none"
