"""Describes the state of the chain in words, for the operator."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Final

from agents.core.wording import LONGEST, PERSON, building_of, describe_position
from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.estimate_report import report_region
from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.whereabouts import describe_disc, describe_likely, disc_around
from planning.environment.named_rooms import Room
from protocol.messages import ChainLink, NamedEdge

RESERVED_CHARACTERS: Final = 120
"""Number of characters of a text that are reserved for the state of the chain, however long the names of rooms are."""


def describe_chain(
    holds: bool | None,
    since_s: float | None,
    links: Sequence[ChainLink],
    agent: str,
    last: AgentRegion | None,
    silent: str | None = None,
    dead: Collection[NamedEdge] = (),
    *,
    by_map: bool = False,
    called: str = PERSON,
    rooms: Sequence[Room] = (),
    lacks_probe: bool = False,
    is_only_ranged: bool = False,
    likely: LikelyDisc | None = None,
) -> str:
    """Whether the chain holds, where it is broken, since when, and where the person was last.

    Args:
        holds: whether the chain holds; None: that is unknown.
        since_s: for how long the chain has been in that state, seconds; None: the text does not say.
        links: the planned links.
        agent: name of the person.
        last: where the person was last; None: nothing is known.
        silent: name of the base station, if it is not heard.
        dead: the planned links whose ends see each other, and do not hear each other.
        by_map: whether a link that matters is not measured.
        called: what the text calls the person.
        rooms: the named rooms of the map.
        lacks_probe: whether the chain is broken only because no probe comes back.
        is_only_ranged: whether only ranges, and no messages, cross the last link.
        likely: where the person probably was when last heard, if their phone reports steps.
    """
    where = "" if holds else _describe_last(called, last, likely, rooms)
    since = "" if since_s is None else f" for {describe_time(since_s)}"
    if by_map and holds is not None and silent is None:
        since += ", by the map"

    if holds:
        return f"connected{since}; the last link is only ranged" if is_only_ranged else f"connected{since}"
    if holds is None:
        return f"uncertain{since}{where}"
    if silent is not None:
        return f"broken{since}, because {silent} is unreachable{where}"
    if lacks_probe:
        return f"broken{since}, because no probe comes back from {called}{where}"

    # Name the links that are broken, or else those that are in doubt.
    lacking = [link for link in links if not (link.sees or link.holds)]
    gaps = [
        " and ".join(called if end == agent else end for end in link.ends)
        + (" (no radio contact)" if link.ends in dead else "")
        for link in [link for link in lacking if link.holds is False] or lacking
    ]
    if not gaps and links and agent not in links[-1].ends:
        return f"broken beyond {links[-1].ends[-1]}{since}{where}"
    between = f"between {', '.join(gaps)}"[: LONGEST - len(f"broken {since}{where}")]
    return f"broken {between}{since}{where}" if gaps else f"broken{since}{where}"


def _describe_last(called: str, last: AgentRegion | None, likely: LikelyDisc | None, rooms: Sequence[Room]) -> str:
    """Clauses on where a person was last: the likely position, then the region. Cut to leave room for other text."""
    text = "" if likely is None else f"; {describe_time(likely.later_s)} ago, {called} was {describe_likely(likely)}"
    if last is not None:
        certainly = "certainly " if text else ""
        text += f"; {describe_time(last.age_s)} ago, {called} was {certainly}"
        text += describe_region(last, rooms)
    return text[: LONGEST - RESERVED_CHARACTERS]


def describe_region(region: AgentRegion, rooms: Sequence[Room]) -> str:
    """A person's region with its rooms and its bound, or the position that the person has announced."""
    if not region.outline:
        return describe_position(region.center, rooms)
    return describe_disc(disc_around(report_region(replace(region, age_s=0.0), rooms), 0.0, 0.0, building_of(rooms)))


def describe_time(time_s: float) -> str:
    """A duration, to a tenth of a second while it is short."""
    return f"{time_s:.1f} s" if time_s < 10.0 else f"{time_s:.0f} s"
