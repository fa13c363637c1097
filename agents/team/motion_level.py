"""Which lines of sight a motion is certified to keep."""

from __future__ import annotations

from protocol.messages import OrderedMotion

NOTHING, CHAIN, TEAM, AGENT = range(4)
"""Levels. Nothing; the chain: base station and last relays; the team: all scheduled members; the team and the person
for the next moments."""


def joined_members(motion: OrderedMotion) -> frozenset[str]:
    """The members that are certified to stay in one network."""
    if motion.connection == "team":
        return frozenset(way.member for way in motion.ways)
    return frozenset(motion.joined if motion.connection == "joined" else ())


def certified_level(motion: OrderedMotion, agent: str) -> int:
    """The level of a motion."""
    joined = joined_members(motion)
    if len(joined) < 2:
        return NOTHING
    if not joined.issuperset(way.member for way in motion.ways if way.scheduled):
        return CHAIN
    return AGENT if agent in joined else TEAM
