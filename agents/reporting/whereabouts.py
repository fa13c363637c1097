"""Describes where a person is: the disc that contains them, their possible rooms, and the words that all views use.

A :class:`PersonDisc` is guaranteed to contain the person. A :class:`LikelyDisc` comes from the track of a person *with
steps* (whose phone reports their steps). It contains the person about 95 times in 100.
"""

from __future__ import annotations

import math
from bisect import bisect_right
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Final

from agents.core.wording import LONGEST
from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.nearest_radio import describe_nearest
from planning.building import Building
from planning.plane import beside, step_m
from protocol.messages import EstimateReport, LikelyRoom, NearestRadio, Point

SAME_ROOM_M: Final = 1.0
"""If the person can have walked farther than this since the estimate, they may have left the estimate's rooms."""

MOST_NAMED: Final = 4
"""Greatest number of rooms, or of storeys, in a text. If there are more, the text names one fewer and counts the
rest."""

LEAST_NAMED_CHANCE: Final = 0.05
"""A room with a smaller chance than this is not named. The disc still covers it."""

LEAST_STATED_CHANCE: Final = 0.2
"""If no room has at least this chance, the text lists the rooms without a chance."""

OLD_S: Final = 2.0
"""From this age on, the text says how old the person's last steps are, or how old the estimate is."""

LOST: Final = "Track lost. Ask the person where they are, and tell the team with the order locate"
"""The sentences that replace the rooms when the track is lost."""

_NAME_LENGTHS: Final = (40, 20, 8)
"""The lengths to which names are cut, in characters. The first length with which the text fits is used."""

_ORDINALS: Final = ("first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth")
_ADJECTIVES: Final = frozenset({"ground", "upper", "lower", "middle", "top", *_ORDINALS})
"""The names of storeys that stand before the word "storey"."""


@dataclass(frozen=True, slots=True)
class PersonDisc:
    """A disc that contains the team's whole estimate of where the person is. Metres, map frame.

    In a building, the centre is given in the plane in which all storeys lie side by side. The disc contains the
    estimate as seen from above.
    """

    center: Point
    radius_m: float
    rooms: tuple[str, ...] = ()
    """The names of the rooms in which the person may be, as in the estimate."""
    walked_m: float = 0.0
    """The part of the radius that the person can have walked since the estimate."""
    storeys: tuple[str, ...] = ()
    """The names of the storeys on which the person may be, as in the estimate; empty on a single floor."""
    flight: str = ""
    """The name of the flight on which the whole estimate lies, if it does."""
    middle_x_m: float = 0.0
    """The x of the building's middle, in the building's frame. It is needed to find the storey or flight of the
    centre."""
    likely: tuple[LikelyRoom, ...] = ()
    """The likely rooms with their chances, as in the estimate."""
    age_s: float | None = None
    """Time since the last range or announcement; None: unknown."""
    is_announced: bool = False

    @property
    def in_frame(self) -> Point:
        """The centre in the building's frame."""
        return beside(self.center, (self.middle_x_m, 0.0)) if self.storeys else self.center


def reach_m(center: Point, outline: Sequence[Sequence[Point]], *, has_layers: bool = True) -> float:
    """The distance from a point to the farthest corner of a region, as seen from above; 0 without an outline.

    The storeys of a building lie side by side in the plane, and the offset between them is removed from each distance.
    ``has_layers`` is False for a single floor, which may be wider than that offset.
    """
    distance_m = step_m if has_layers else math.dist
    return max((distance_m(center, corner) for ring in outline for corner in ring), default=0.0)


def disc_around(
    estimate: EstimateReport, speed_m_s: float, later_s: float, building: Building | None = None
) -> PersonDisc | None:
    """The disc that contains the person some time after an estimate; None if the team has not found the person.

    Args:
        estimate: the team's report.
        speed_m_s: the person's greatest speed.
        later_s: time since the report; negative for a moment before it.
        building: needed for an estimate that names storeys. If None, no flight is named, and the building is assumed
            to lie within 500 m of the origin of its frame.
    """
    if (center := estimate.center) is None:
        return None

    # A region has already grown until the time of the report. An announced position has not, so its age counts too.
    walked_m = speed_m_s * abs(later_s + (0.0 if estimate.outline else estimate.age_s or 0.0))
    outline = estimate.outline
    storeys = estimate.storeys
    flight = ""
    if building is not None and building.flight_of(layer := building.layer_of(center)):
        flight = building.name_layer(layer) if all(building.layer_of(ring[0]) == layer for ring in outline) else ""

    bound_m = reach_m(center, outline, has_layers=bool(storeys)) if outline else estimate.within_m or 0.0
    return PersonDisc(
        center,
        bound_m + walked_m,
        estimate.rooms,
        walked_m,
        storeys,
        flight,
        0.0 if building is None else building.middle_x_m,
        estimate.likely,
        None if estimate.age_s is None else max(estimate.age_s + later_s, 0.0),
        not outline,
    )


def disc_at(
    told: Sequence[tuple[float, EstimateReport]], at_s: float, speed_m_s: float, building: Building | None = None
) -> PersonDisc | None:
    """The disc that contains the person at ``at_s``.

    The last estimate before that time and the first estimate after it each give a disc. The smaller disc is returned.

    ``told`` has the estimates of one person by mission time. The other arguments are those of :func:`disc_around`.
    """
    after = bisect_right(told, at_s, key=lambda entry: entry[0])
    nearest = [told[row] for row in (after - 1, after) if 0 <= row < len(told)]
    discs = [disc_around(one, speed_m_s, at_s - time_s, building) for time_s, one in nearest]
    best = min(filter(None, discs), key=lambda disc: disc.radius_m, default=None)
    # The age comes from the earlier estimate, because the later one may rest on a range after ``at_s``.
    return best and replace(best, age_s=discs[0].age_s if after and discs[0] else None)


def tell_where(disc: PersonDisc | None, nearest: NearestRadio | None = None, likely: LikelyDisc | None = None) -> str:
    """Where a person is, in at most :data:`~agents.core.wording.LONGEST` characters.

    For example: "Second storey, Laboratory (80 %), or Library. Within 3.2 m of (10.0, 9.0). Last range 2 s ago."
    With steps: "Laboratory (90 %). Within 2.1 m of (10.0, 9.0), 95 times in 100. Guaranteed: in Laboratory or Library,
    within 7.4 m of (8.2, 9.0). Last range 5 s ago."

    Args:
        disc: where the person must be.
        nearest: the radio that hears the person best. It is named if there is no such disc.
        likely: where a person with steps probably is.
    """
    if disc is None:
        parts = ["Position unknown"] if likely is None else [*_tell_track(likely), "Nothing is guaranteed"]
        parts += _tell_nearest(nearest) if nearest else ()
    elif likely is None:
        places = _tell_likely(disc.likely, disc.storeys) if _has_chances(disc) else _capital(_list_places(disc))
        parts = [places, _capital(_describe_bound(disc)), _tell_age(disc)]
    else:
        parts = [*_tell_track(likely), f"Guaranteed: {describe_disc(disc)}", _tell_age(disc)]

    names = [*(_names_in(likely.likely) if likely else ()), *([nearest.room] if nearest else ())]
    names += (*disc.rooms, *disc.storeys, disc.flight) if disc else ()
    return _fit(f"{'. '.join(filter(None, parts))}.", names, LONGEST)


def describe_disc(disc: PersonDisc | None) -> str:
    """A disc as a part of a sentence: "on storey first, in Office 3 or Lab, within 1.3 m of (12.1, 4.0)"."""
    if disc is None:
        return "at an unknown position"
    return ", ".join(filter(None, (_list_places(disc), _describe_bound(disc))))


def describe_likely(likely: LikelyDisc) -> str:
    """A likely disc as a part of a sentence: "probably on storey first, in Lab, within 2.1 m of (12.1, 4.0)"."""
    return _fit(f"probably {describe_disc(_without_chances(likely))}", _names_in(likely.likely), LONGEST // 3)


def _tell_track(likely: LikelyDisc) -> list[str]:
    """The sentences on where a person with steps probably is. Some may be empty."""
    listed = _without_chances(likely)
    places = _tell_likely(likely.likely) if _has_chances(likely) else _capital(_list_places(listed))
    parts = [LOST if likely.is_lost else places, f"{_capital(_describe_bound(listed))}, 95 times in 100"]
    if likely.age_s >= OLD_S:
        parts.append(f"Steps unknown for {likely.age_s + max(likely.later_s, 0.0):.0f} s")
    if likely.later_s >= OLD_S:
        parts.append(f"Last estimate {likely.later_s:.0f} s ago")
    return parts


def _tell_nearest(nearest: NearestRadio) -> list[str]:
    how = "Heard by" if nearest.signal_dbm is None else "Nearest by signal:"
    last_heard = f"Last heard {nearest.age_s:.0f} s ago" if nearest.age_s >= 1.0 else ""
    return [f"{how} {describe_nearest(nearest)}", last_heard]


def _tell_age(disc: PersonDisc) -> str:
    if disc.age_s is None:
        return ""
    age = f"{disc.age_s:.1f}" if disc.age_s < 0.95 else f"{disc.age_s:.0f}"
    return f"Last {'heard' if disc.is_announced else 'range'} {age} s ago"


def _has_chances(disc: PersonDisc | LikelyDisc) -> bool:
    return bool(disc.likely) and disc.likely[0].chance >= LEAST_STATED_CHANCE and disc.walked_m <= SAME_ROOM_M


def _worth_naming(likely: Sequence[LikelyRoom]) -> list[LikelyRoom]:
    return [*likely[:1], *(one for one in likely[1:] if one.chance >= LEAST_NAMED_CHANCE)]


def _names_in(likely: Sequence[LikelyRoom]) -> list[str]:
    return [name for one in likely for name in (one.name, one.storey)]


def _fit(text: str, names: Iterable[str], most: int) -> str:
    """The text cut to ``most`` characters. Long names are cut first, so that the figures after them stay."""
    longest_first = sorted(set(names), key=lambda name: (-len(name), name))
    fitted = text
    for length in _NAME_LENGTHS:
        if len(fitted) <= most:
            break
        fitted = text
        for name in (name for name in longest_first if len(name) > length):
            fitted = fitted.replace(name, f"{name[: length - 1]}…")
    return fitted[:most]


def _tell_likely(likely: Sequence[LikelyRoom], storeys: Sequence[str] = ()) -> str:
    """The likely rooms in words. The chance of the first is rounded down to 5 %, and left out if it is certain."""
    first, *others = _worth_naming(likely)
    has_names = any(one.name and not one.is_flight for one in likely)
    nameless = "an unnamed area" if has_names else ""

    def name(one: LikelyRoom) -> str:
        return f"the {one.name}" if one.is_flight else one.name or nameless

    text = ", ".join(filter(None, (_name_storey(first.storey), first.name or name(first))))
    text = text if text == first.name and not first.is_flight else _capital(text)  # a room keeps its spelling
    text += f" ({max(5 * math.floor(20.0 * first.chance), 1)} %)" if first.chance < 1.0 else ""
    for room in others:
        storey = _name_storey(room.storey, "the ") if room.storey != first.storey else ""
        text += f", or {' on '.join(filter(None, (name(room), storey)))}"

    unnamed = [storey for storey in storeys if not any(_is_on(one, storey) for one in (first, *others))]
    if unnamed:
        text += f". Perhaps on {_either([_name_storey(storey, 'the ') for storey in unnamed], 'storeys')}"
    return text


def _is_on(place: LikelyRoom, storey: str) -> bool:
    """Whether a room is on a storey. A flight is on both storeys that its name contains."""
    if place.is_flight:
        return f"from {storey} to " in place.name or place.name.endswith(f" to {storey}")
    return place.storey == storey


def _capital(text: str) -> str:
    return text[:1].upper() + text[1:]


def _name_storey(name: str, article: str = "") -> str:
    return f"{article}{name.lower()} storey" if name.lower() in _ADJECTIVES else name and f"storey {name}"


def _without_chances(disc: LikelyDisc) -> PersonDisc:
    """A likely disc as a :class:`PersonDisc`, so that the same functions can list its rooms.

    The result is no guarantee, and must not leave this module.
    """
    places = _worth_naming(disc.likely)
    rooms = tuple(dict.fromkeys(f"the {one.name}" if one.is_flight else one.name for one in places))
    storeys = tuple(dict.fromkeys(filter(None, (disc.storey, *(one.storey for one in places)))))
    flight = places[0].name if len(places) == 1 and places[0].is_flight else ""
    rooms = rooms if any(rooms) and not flight else ()
    return PersonDisc(disc.center, disc.radius_m, rooms, disc.walked_m, storeys, flight, disc.middle_x_m)


def _list_places(disc: PersonDisc) -> str:
    """All storeys and rooms that the region touches, in words."""
    is_old = disc.walked_m > SAME_ROOM_M
    parts = []
    if disc.storeys:
        layer = f"the {disc.flight}" if disc.flight else f"storey {_either(disc.storeys, 'storeys')}"
        parts.append(f"{'last on' if is_old else 'on'} {layer}")
    if disc.rooms:
        rooms = _either([name or "an unnamed area" for name in disc.rooms], "rooms")
        parts.append(f"{'in or near' if is_old else 'in'} {rooms}")
    return ", ".join(parts)


def _describe_bound(disc: PersonDisc) -> str:
    """The disc's radius and centre in words. The radius is rounded up, and includes the rounding of the centre."""
    center = disc.in_frame
    x, y = (round(value, 1) + 0.0 for value in center)
    bound_m = max(math.ceil(10.0 * (disc.radius_m + math.dist(center, (x, y))) - 1e-9), 1) / 10.0
    return f"within {bound_m:.1f} m of ({x:.1f}, {y:.1f})"


def _either(names: Sequence[str], plural: str) -> str:
    """The names joined as "A, B or C". If there are too many, the last ones are only counted."""
    if len(names) > MOST_NAMED:
        names = [*names[: MOST_NAMED - 1], f"{len(names) - MOST_NAMED + 1} other {plural}"]
    return " or ".join(filter(None, (", ".join(names[:-1]), names[-1])))
