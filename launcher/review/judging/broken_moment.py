"""Looks up the positions and links of all members at the moment at which a chain broke."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import msgspec
import numpy as np

from launcher.review.judging.report import add_routers, sample
from launcher.review.judging.true_links import TrueLinks
from protocol.keys import AGENT
from protocol.messages import Point

if TYPE_CHECKING:
    from launcher.review.judging.breaks.believed_path import BelievedPath
    from launcher.review.judging.breaks.measured_breaks import MeasuredBreak
    from launcher.review.judging.breaks.measured_links import MeasuredLinks
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.arrays import Floats
    from planning.environment import Environment

SHOWN_S: Final = 6.0
"""Time before and after the moment for which the person's path is kept."""


class BrokenMoment(msgspec.Struct, frozen=True, kw_only=True):
    """The positions and links of all members when the chain broke."""

    at_s: float
    places: dict[str, Point]
    """Position of each peer and router, by name."""
    way: tuple[Point, ...]
    """The path of the person in the seconds before and after."""
    gone: tuple[str, ...] = ()
    """The members that were no longer present. ``places`` has their last recorded positions."""
    links: tuple[tuple[str, str], ...] | None = None
    """The pairs that were linked. If this is None, all pairs with a line of sight on the map count as linked."""
    persons: tuple[str, ...] = (AGENT,)
    """The names of the persons; first the person whose chain broke."""


def moment_at(trace: MissionTrace, at_s: float, environment: Environment, person: str = "") -> BrokenMoment:
    """Return the true positions (to a centimetre) and the links of the control period that began at ``at_s``.

    Members that had not yet come, and persons who had left, are omitted. ``environment`` is the team's map. ``person``
    names the person whose chain broke. The links of the other persons are omitted, because persons do not relay.
    """
    person = person if person in trace.persons else trace.first_person
    others = [name for name in trace.persons if name != person]

    now_s = at_s + 0.5 / trace.control_hz  # the middle of the period, at which links are judged too
    times_s = np.arange(max(0.0, at_s - SHOWN_S), min(trace.duration_s, at_s + SHOWN_S), 0.5)
    there, places = sample(trace, np.array([now_s, *times_s]))
    moment_s = np.array([now_s])
    members = (*trace.trails, *trace.routers)
    standing, everywhere = add_routers(trace, there[:1], places[:1], moment_s)

    known: dict[str, Point] = {}
    gone = []
    for trail, present, place in zip(members, standing[0], everywhere[0], strict=True):
        before = int(np.searchsorted(trail.times_s, now_s, side="right"))
        if present:
            known[trail.peer] = rounded(place)
        elif before and (trail.peer not in others or trace.persons[trail.peer].is_inside(np.array([now_s]))[0]):
            known[trail.peer] = rounded(trail.positions[before - 1])
            gone.append(trail.peer)

    column = [trail.peer for trail in trace.trails].index(person)
    way = places[1:, column][there[1:, column]]

    names = [trail.peer for trail in members]
    linked = TrueLinks(trace, environment).over_time(everywhere, standing, moment_s)[0]
    pairs = ((names[one], names[other]) for one, other in np.argwhere(np.triu(linked, 1)).tolist())
    links = tuple(pair for pair in pairs if not set(pair) & set(others))
    return BrokenMoment(
        at_s=at_s, places=known, way=tuple(map(rounded, way)), gone=tuple(gone), links=links, persons=(person, *others)
    )


def measured_moment(
    trace: MissionTrace, one: MeasuredBreak, links: MeasuredLinks, path: BelievedPath | None
) -> BrokenMoment:
    """Return the moment as the team knew it: the links that delivered, and the person's believed path, if any."""
    places = {
        trail.peer: rounded(np.array(trail.position_at(one.at_s)))
        for trail in (*trace.trails, *trace.routers)
        if trail.role != "tracked_agent" and (trail.times_s <= one.at_s).any()
    }

    way: tuple[Point, ...] = ()
    if path is not None and (position := path.position_at(one.at_s)) is not None:
        places[one.agent] = position
        way = tuple(map(rounded, path.positions[_walked_around(path, one.at_s)]))

    row = int(np.searchsorted(links.times_s, one.at_s, side="right")) - 1
    pairs = tuple(
        link.ends for link in links.links if link.deliveries[row] > 0.0 and {*link.ends} != {*(one.link or ())}
    )

    moment_s = np.array([one.at_s])
    present, _ = add_routers(trace, *sample(trace, moment_s), moment_s)
    members = zip((*trace.trails, *trace.routers), present[0], strict=True)
    down = [trail.peer for trail, is_up in members if not is_up and trail.role != "tracked_agent"]
    gone = tuple(dict.fromkeys((*one.gone, *down)))
    return BrokenMoment(at_s=one.at_s, places=places, way=way, gone=gone, links=pairs, persons=(one.agent,))


def _walked_around(path: BelievedPath, at_s: float) -> slice:
    """Return the rows of a path around a moment.

    In each direction, they end at the nearest gap or after :data:`SHOWN_S`.
    """
    first, row, after = np.searchsorted(path.times_s, (at_s - SHOWN_S, at_s, at_s + SHOWN_S), side="right")
    starts = np.flatnonzero(~path.is_walked) + 1
    return slice(max([first, *starts[starts < row]]), min([after, *starts[starts >= row]]))


def rounded(place: Floats) -> Point:
    """Return a position rounded to a centimetre."""
    return round(float(place[0]), 2), round(float(place[1]), 2)
