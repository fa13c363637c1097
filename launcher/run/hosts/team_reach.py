"""Finds the relays through which the base station reaches each peer of a team on several hosts."""

from __future__ import annotations

from collections.abc import Collection

from agents.mission import Mission


def relays_to(mission: Mission, unheard: Collection[tuple[str, str]]) -> dict[str, tuple[str, ...]]:
    """Peer → the relays on a shortest path to it from the base station. Peers without a path are left out.

    A link counts if each end hears the other. A person's peer relays nothing. O(n²) for n peers.

    Args:
        mission: the roster.
        unheard: pairs of peers of which the first gets no answer from the second. All other pairs hear each other.
    """
    base = mission.base_station.name
    persons = mission.person_traits.keys()
    broken = {frozenset(pair) for pair in unheard}
    relays: dict[str, tuple[str, ...]] = {base: ()}
    waiting = [base]
    for peer in waiting:  # breadth first: the list grows meanwhile
        for other in (entry.name for entry in mission.processes):
            if other not in relays and peer not in persons and frozenset((peer, other)) not in broken:
                relays[other] = () if peer == base else (*relays[peer], peer)
                waiting.append(other)
    return relays


def cut_off(mission: Mission, unheard: Collection[tuple[str, str]]) -> list[str]:
    """The peers that no path joins to the base station. The arguments are those of :func:`relays_to`."""
    reached = relays_to(mission, unheard)
    return [entry.name for entry in mission.processes if entry.name not in reached]
