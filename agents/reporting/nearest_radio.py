"""Finds the fixed radio that hears a person best. Without ranging radios, nothing more is known of their position.

Walls and the person's body weaken a signal more than a few metres of distance do. So no distance is derived from the
signal strength.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Final

from msgspec import structs

from planning.environment.named_rooms import Room, room_at
from protocol.messages import EstimateReport, MeasuredLink, NearestRadio, Point

STRONGER_DB: Final = 3.0
"""Another radio takes over only if its signal is stronger by this amount, so that fading does not make two radios
alternate."""


def choose_nearest(
    links: Mapping[str, MeasuredLink], places: Mapping[str, Point], rooms: Sequence[Room], before: NearestRadio | None
) -> NearestRadio | None:
    """The radio with the strongest signal, or else with the best delivery; None if no radio hears the person.

    Args:
        links: fixed radio → what it measures of its link to the person.
        places: the positions of those radios, as far as they are known; metres, map frame.
        rooms: the named rooms of the map.
        before: the last choice.
    """

    def strength(name: str) -> tuple[float, float, bool]:
        link = links[name]
        is_kept = before is not None and name == before.name
        return (link.signal_dbm or -math.inf) + STRONGER_DB * is_kept, link.delivery, is_kept

    name = max((name for name, link in links.items() if link.delivery), key=strength, default=None)
    if name is None:
        return None
    room = room_at(rooms, places[name]) if name in places else None
    return NearestRadio(
        name=name, signal_dbm=links[name].signal_dbm, position=places.get(name), room=room.name if room else ""
    )


def nearest_at(told: Sequence[tuple[float, EstimateReport]], at_s: float) -> NearestRadio | None:
    """The nearest radio as it was known at a mission time, given the estimates of one person by mission time."""
    for time_s, estimate in reversed(told):
        if time_s <= at_s and (nearest := estimate.nearest):
            return structs.replace(nearest, age_s=nearest.age_s + at_s - time_s)
    return None


def describe_nearest(nearest: NearestRadio) -> str:
    """The radio within a sentence: "hall (-61 dBm), which stands in Lobby"."""
    signal = "no signal strength" if nearest.signal_dbm is None else f"{nearest.signal_dbm:.0f} dBm"
    return f"{nearest.name} ({signal}){nearest.room and f', which stands in {nearest.room}'}"
