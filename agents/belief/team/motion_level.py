"""The level of a motion, which says which lines of sight it is certified to keep."""

from __future__ import annotations

from protocol.messages import OrderedMotion

NOTHING, CHAIN, TEAM, AGENT = range(4)
"""The levels. ``NOTHING`` keeps no link. ``CHAIN`` connects the base station and the last relays. ``TEAM`` connects all
scheduled members. ``AGENT`` connects the team, and also the person for the next moments."""


def joined_members(motion: OrderedMotion) -> frozenset[str]:
    """The members that are certified to stay in one network."""
    if motion.connection == "team":
        return frozenset(way.member for way in motion.ways)
    return frozenset(motion.joined if motion.connection == "joined" else ())


def certified_level(motion: OrderedMotion, agent: str) -> int:
    """Return the highest level that a motion is certified to keep."""
    joined = joined_members(motion)
    if len(joined) < 2:
        return NOTHING
    if not joined.issuperset(way.member for way in motion.ways if way.scheduled):
        return CHAIN
    return AGENT if agent in joined else TEAM
