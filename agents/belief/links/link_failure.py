"""The single record of where a person's link has failed.

The record is needed because a person who is sent back from that place still wants to go there.

Positions are metres in the map frame, and times are mission time. A link by sight has a margin of inf or -inf.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB, LinkFailure
from planning.arrays import Floats
from planning.space import Space
from protocol.messages import Point

WEAK_DB: Final = 7.0
"""Margin below which a record begins."""

GAINED_DB: Final = 3.0
"""Least gain of margin that counts. A smaller gain may be due to fading."""

BREAK_S = 1.25
"""A link that is still failing this long after its record began counts as broken."""

RESTS_S = 4.0
"""A person is assumed to have stopped within this time after a break."""

KEPT_S = 60.0
"""A record is forgotten when the link has been ample for this time, because the building may have changed."""

AT_LOSS_M: Final = 0.7
"""A person within this distance of the position at which they were lost counts as being there."""

SAME_M: Final = 4.0
"""Two breaks within this distance of each other are at the same place."""

LEFT_M: Final = 6.0
"""A person who is farther than this from the place of a failure has left that place. If the margin has not improved,
the distance is doubled, because tracks jump."""

NEARER_M: Final = 2.0
"""Earlier breaks no longer count when a radio has come nearer to their place, either by this distance or by two fifths
of its earlier distance."""


def locate_particles(places: Floats, space: Space) -> tuple[Point, float]:
    """The median of a track's particles (n, 2), and the horizontal radius around it that holds 90 % of them."""
    x, y = space.median(places).tolist()
    return (x, y), float(np.quantile(np.hypot(*space.offsets((x, y), places).T), 0.9))


def follow_failure(
    last: LinkFailure | None,
    margin_db: float,
    person: Point | None,
    radios: tuple[Point, ...],
    space: Space,
    now_s: float,
    *,
    is_seen: bool = False,
    error_m: float = 0.0,
) -> LinkFailure | None:
    """Return the record, updated with the present margin of a person's link; None if there is nothing to remember.

    Args:
        last: the record so far.
        margin_db: the link's present margin.
        person: the person's likeliest position; None if it is unknown.
        radios: the positions of the base station and the robots.
        space: measures distances.
        now_s: the present time.
        is_seen: whether a member ranges the person. If so, a break lies elsewhere in the chain.
        error_m: the error of ``person``. A move of the estimate by less than this does not show that the person left.
    """

    def apart_m(one: Point | None, other: Point | None) -> float:
        return 0.0 if one is None or other is None else space.distance_m(one, other)

    state = "holds" if last is None else last.state
    away_m = 0.0 if last is None else apart_m(person, last.place) - error_m - last.error_m
    if (state == "holds" and margin_db < WEAK_DB) or (state == "weak" and margin_db < FAILING_DB):
        new = LinkFailure(place=person, radios=radios, began_s=now_s, weak_s=now_s, error_m=error_m)
        state = "weak"
        if last is not None and away_m <= SAME_M:
            new = new._replace(breaks_s=last.breaks_s, lost_at=last.lost_at, had_broken=last.had_broken)
            if now_s < last.failed_s + RESTS_S:  # the link flickers while the person goes back
                new = new._replace(failed_s=last.failed_s)
            elif last.has_broken:
                new = new._replace(had_broken=True)
        last = new
    if last is None:
        return None

    last = last._replace(place=last.place or person, weak_s=now_s if margin_db < AMPLE_DB else last.weak_s)
    then_m, now_m = (min((apart_m(at, last.place) for at in one), default=0.0) for one in (last.radios, radios))
    if margin_db < (0.5 * (FAILING_DB + GOOD_DB) if state == "failing" else FAILING_DB):
        if now_s >= last.began_s + BREAK_S and last.began_s not in last.breaks_s:
            last = last._replace(breaks_s=(*last.breaks_s[-1:], last.began_s), lost_at=None if is_seen else person)
        return last._replace(state="failing", failed_s=now_s)

    left_m = LEFT_M if margin_db >= last.rested_db + GAINED_DB else 2.0 * LEFT_M
    if margin_db >= GOOD_DB and (away_m > left_m or now_s > last.weak_s + KEPT_S):
        return None
    return last._replace(
        state="holds" if margin_db >= GOOD_DB or state == "holds" else "weak",
        rested_db=max(last.rested_db, margin_db) if now_s < last.stopped_s + RESTS_S else last.rested_db,
        breaks_s=() if now_m < max(then_m - NEARER_M, 0.6 * then_m) else last.breaks_s,
        lost_at=last.lost_at if apart_m(person, last.lost_at) > AT_LOSS_M else None,
    )
