"""Shortens the team's texts to one line of the terminal. The console shows the long forms. It does no I/O."""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Final

from msgspec import structs

from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.whereabouts import (
    LEAST_STATED_CHANCE,
    OLD_S,
    SAME_ROOM_M,
    PersonDisc,
    describe_disc,
    describe_likely,
    tell_where,
)
from protocol.messages import LikelyRoom, NearestRadio

NAME_LENGTHS: Final = (math.inf, 20, 12)
"""Lengths to which names are cut. They are tried in this order, until a text fits."""

KEPT_END: Final = 4
"""A cut name keeps this many of its last characters, because names often differ only at the end."""


@dataclass(frozen=True, slots=True)
class ShortLines:
    """Formats facts so that they fit a width."""

    width: int
    """Greatest number of characters of a text."""
    names: Collection[str] = ()
    """The names of peers, rooms and storeys. They are cut if a text does not fit otherwise."""

    def fit(self, *texts: str) -> str:
        """Return the first text that fits, with cut names if necessary. If none fits, return the last text uncut."""
        for length in NAME_LENGTHS:
            for text in texts:
                if len(short := self._cut_names(text, length)) <= self.width:
                    return short
        return texts[-1]

    def fit_clauses(self, text: str) -> str:
        """Return as many of a text's clauses as fit. Semicolons separate the clauses.

        If even the first clause is too long, it is cut at its colon.
        """
        clauses = text.split("; ")
        beginnings = ("; ".join(clauses[:count]) for count in range(len(clauses), 0, -1))
        return self.fit(*beginnings, clauses[0].partition(": ")[0])

    def describe_route(self, stops: Sequence[str], ending: str = "") -> str:
        """Join a route's stops, and add an ending. If the text is too long, a count replaces the first relays."""
        routes = [stops, *([stops[0], f"{count} relays", *stops[1 + count :]] for count in range(2, len(stops) - 1))]
        return self.fit(*(" → ".join(route) + ending for route in routes))

    def describe_mark(self, mark: PersonDisc | LikelyDisc) -> str:
        """The likeliest room with its chance, and one radius.

        For example: "Lab (80 %). Within 3.2 m of (10.0, 9.0)." The radius of a track is no guarantee, so the text then
        says "Probably within". If no room stands out, the text lists the rooms. A list that is too long is left out.
        """
        is_track = isinstance(mark, LikelyDisc)
        circle = _circle_of(mark)
        prefix = "probably " if is_track else ""
        bound = _sentence(prefix + describe_disc(circle))

        if likeliest_room(mark) is not None:
            # Without a chance the other rooms are not named, but they still show that the map has named rooms.
            others = (structs.replace(room, chance=0.0) for room in mark.likely[1:])
            whole = tell_where(PersonDisc(circle.center, circle.radius_m, likely=(mark.likely[0], *others)))
            room = whole.rpartition("Within ")[0]
            texts = [room + bound, room.rstrip()]
        else:
            texts = [_sentence(describe_likely(mark) if isinstance(mark, LikelyDisc) else describe_disc(mark))]

        return next((text for text in map(self.fit, texts) if 0 < len(text) <= self.width), bound)

    def describe_lost_track(self, disc: PersonDisc | None) -> str:
        """The words for a lost track. They include the disc in which the person must be, if that disc is known."""
        if disc is None:
            return "Track lost. Ask the person where they are, and give the order locate."
        return self.fit(*(f"Track lost. {_sentence(describe_disc(one))}" for one in (disc, _circle_of(disc))))

    def describe_nearest(self, nearest: NearestRadio | None) -> str:
        """Name the radio that hears a person best. A team without ranges and steps knows nothing more."""
        if nearest is None:
            return "Position unknown."

        how = "Heard by" if nearest.signal_dbm is None else "Heard best by"
        room = f" in {nearest.room}" if nearest.room else ""
        age = f", {nearest.age_s:.0f} s ago" if nearest.age_s >= OLD_S else ""
        return self.fit(*(f"Position unknown. {how} {nearest.name}{place}{age}." for place in (room, "")))

    def _cut_names(self, text: str, length: float) -> str:
        for name in sorted((name for name in self.names if len(name) > length), key=lambda name: (-len(name), name)):
            text = text.replace(name, f"{name[: int(length) - KEPT_END - 1]}…{name[-KEPT_END:]}")
        return text


def likeliest_room(mark: PersonDisc | LikelyDisc) -> LikelyRoom | None:
    """The room with the greatest chance; None if that chance is too small to state, or the estimate is too old."""
    if mark.likely and mark.likely[0].chance >= LEAST_STATED_CHANCE and mark.walked_m <= SAME_ROOM_M:
        return mark.likely[0]
    return None


def _circle_of(mark: PersonDisc | LikelyDisc) -> PersonDisc:
    """A mark without rooms and storeys, with its centre in the building's frame."""
    if isinstance(mark, LikelyDisc):
        storeys = tuple(filter(None, (mark.storey, *(room.storey for room in mark.likely))))
        mark = PersonDisc(mark.center, mark.radius_m, storeys=storeys, middle_x_m=mark.middle_x_m)
    return PersonDisc(mark.in_frame, mark.radius_m)


def _sentence(words: str) -> str:
    return f"{words[:1].upper()}{words[1:]}."
