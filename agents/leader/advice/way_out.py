"""Two reliefs that keep the advice from stopping a person on their way out of the building.

This relief overrules the rules of advice (:mod:`agents.leader.advice.rules`). The *way out* is the shortest path to
where the person came in. Getting out matters more than contact.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

import numpy as np

from agents.core import advice_text as words
from agents.core.advice_text import make_advice
from agents.core.naming import PERSON
from agents.leader.advice.breaks_ahead import AdviceRequest
from agents.leader.advice.rule_names import RuleName
from agents.leader.advice.snapshot import AdviceSnapshot
from planning.paths.polyline import length, walk
from protocol.messages import Advice, Point

HELD_S: Final = 15.0
"""A person who has been stopped on the way out for this long may walk on. Until then, robots may still come."""

AHEAD_S: Final = 1.0
"""The person's velocity is extrapolated for this time to see where they are heading."""

AHEAD_M: Final = 1.0
"""An announced walking path is followed for this distance to see where the person is heading."""

TURNED_M: Final = 3.0
"""A person has left the way out if its length has grown by more than this distance plus the error of their position."""


def leaving(now: AdviceSnapshot, found: Sequence[Advice]) -> Iterator[Advice]:
    """A person who has said that they are leaving never waits or goes back. They slow down if that keeps contact."""
    if not now.is_leaving:
        return

    reason = f"{now.called} is leaving"
    way = now.breaks.way_out(now.request.position) if now.request else ()
    if now.is_cut_off or not now.in_contact:
        yield make_advice("go", reason, words.LEAVE_ALONE, way=way)
    elif any(one.what != "go" and one.source not in (RuleName.CREW, RuleName.FAILED_LINK) for one in found):
        yield make_advice("slow", reason, words.LEAVE_SLOWLY, way=way)
    else:
        yield make_advice("go", reason, words.LEAVE, way=way)


def way_out(now: AdviceSnapshot, found: Sequence[Advice]) -> Iterator[Advice]:
    """A person who is stopped for a long time on the way out may walk slowly through the break.

    The person need not have said that they are leaving.

    This relief lasts until the break lies behind the person, or they walk farther into the building. The advice carries
    the shortest way out that the person has had meanwhile.
    """
    if (request := now.request) is None or (before := now.before) is None or now.called != PERSON:
        return

    if before.source == RuleName.WAY_OUT:
        way = now.breaks.way_out(request.position)
        guess = request.person.best_guess
        grown_m = _length_m(way) - _length_m(before.way)
        has_turned = now.in_contact and guess is not None and grown_m > TURNED_M + guess[1]
        if has_turned or (now.failure is None and all(one.what == "go" for one in found)):
            return
        way = way if now.in_contact and grown_m < 0.0 else before.way
    elif now.now_s >= now.freed_s + HELD_S and any(one.text in words.OPEN_ENDED for one in found):
        way = now.breaks.way_out(request.position)
        if _length_m(now.breaks.way_out(_find_barred(now, request))) >= _length_m(way):
            return
    else:
        return

    yield make_advice("slow", "the team cannot cover the way out", words.LEAVE_SLOWLY, way=way)


def _find_barred(now: AdviceSnapshot, request: AdviceRequest) -> Point:
    """The position that the person is told not to reach: where their link broke, or otherwise just ahead of them."""
    if now.failure is not None and now.failure.has_broken and now.failure.place is not None:
        return now.failure.place
    if (track := request.person.track) is None:
        x, y = walk(np.array(request.person.announced_path), np.array([AHEAD_M]))[0].tolist()
    else:
        x, y = (request.position + AHEAD_S * track.velocities.mean(axis=0)).tolist()
    return x, y


def _length_m(way: Sequence[Point]) -> float:
    return length(np.array(way))
