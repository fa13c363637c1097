"""Adds the stairs and lifts of a file to its storeys as far as they fit, and names the others."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building_limits import MOST_FLIGHTS
from planning.environment.environment import Environment
from planning.environment.plan_doubts import DoubtKind, PlanDoubt
from planning.environment.space_parts import find_part
from planning.map_files.storeys.building_doubts import doubt_at, doubt_storey, with_parts_in_doubt
from planning.map_files.storeys.drawn_building import (
    MOST_CABIN_CORNERS,
    BadBuilding,
    DrawnBuilding,
    DrawnLift,
    DrawnStorey,
)
from planning.map_files.storeys.joints import RAIL_M, SILL_M, draw_flight, number_building
from planning.map_files.storeys.shown_joints import Cabin, Fit, Stairway
from planning.map_files.storeys.stacking import LANDING_M, lay_storey

_MOST_LOST: Final = 0.25
"""Stairs that would cut off a greater share of a storey are not as they were derived."""

_BESIDE_M: Final = 1.5
"""What is left out is a doubt of a storey if it lies so near to its floor."""

_MOST_LISTED: Final = 4
"""Stairs or lifts that one sentence names."""


class _Place(NamedTuple):
    what: str
    fault: str
    where: str


class Site:
    """A building to which stairs and lifts are added one by one. ``levels`` are the file's names of its storeys."""

    def __init__(self, drawn: DrawnBuilding, levels: Sequence[str]) -> None:
        number_building(drawn)
        self.drawn = drawn
        self.numbers = {name: number for number, name in enumerate(levels)}
        self._doubts: defaultdict[str, list[PlanDoubt]] = defaultdict(list)

    def doubt(self, kind: DoubtKind, shape: shapely.Geometry, levels: Sequence[str], detail: str = "") -> None:
        """Note a doubt on the first of some levels, or else of all, whose floor lies beside a shape."""
        for level in levels or self.numbers:
            if self.storey(level).floor.polygon.dwithin(shape, _BESIDE_M):
                self._doubts[level].append(doubt_at(kind, shape, detail))
                return

    def with_doubts(self) -> DrawnBuilding:
        """The building with the doubts of each storey. Stacking settles those of the storeys that are reached."""
        storeys = []
        for level, storey in zip(self.numbers, self.drawn.storeys, strict=True):
            doubts = (*storey.floor.doubts, *self._doubts[level], doubt_storey(storey.floor))
            storeys.append(storey._replace(floor=with_parts_in_doubt(storey.floor.with_doubts(doubts))))
        return replace(self.drawn, storeys=tuple(storeys))

    def storey(self, level: str) -> DrawnStorey:
        """The storey that a level of the file has become."""
        return self.drawn.storeys[self.numbers[level]]

    def take(self, drawn: DrawnBuilding, added: Mapping[str, Sequence[shapely.Geometry]]) -> bool:
        """Go on with this building, and with more floor on the levels at which it has changed, if all of that fits."""
        storeys = [*drawn.storeys]
        try:
            building = number_building(drawn)
            for level, shapes in added.items():
                number = self.numbers[level]
                floor = _extend(storeys[number].floor, shapes)
                if lay_storey(building, number, floor)[1] > _MOST_LOST * floor.area:
                    return False
                storeys[number] = storeys[number]._replace(floor=floor)
        except BadBuilding:
            return False
        self.drawn = replace(drawn, storeys=tuple(storeys))
        return True


def point_in(shape: shapely.Polygon) -> Floats:
    """Some point (2,) of an area."""
    return np.asarray(shapely.get_coordinates(shape.representative_point())[0])


def _extend(floor: Environment, shapes: Sequence[shapely.Geometry]) -> Environment:
    if not shapes:
        return floor
    added = shapely.union_all(shapes)
    met = [part for part in floor.cut_off if part.intersects(added)]
    others = [part for part in floor.cut_off if not part.intersects(added)]
    part = find_part(shapely.union_all([floor.polygon, *met, *shapes]), point_in(floor.polygon))
    wider = Environment(
        part.outer, part.holes, floor.name, source=floor.source, assumptions=floor.assumptions,
        cut_off=(*others, *part.rest),
    )  # fmt: skip
    return wider.with_rooms(floor.rooms).with_doubts(floor.doubts)


def add_joints(site: Site, stairways: Sequence[Stairway], cabins: Sequence[Cabin]) -> list[str]:
    """Add the flights, then the lifts, and then the stairs that only persons take. Returns what to say about them."""
    guesses, failed = _add_flights(site, stairways)
    of_lifts = _add_lifts(site, cabins)
    left_out: list[_Place] = []
    closed: list[_Place] = []
    for stairway in failed:
        cabin, fault = stairway.closed, stairway.fault
        if cabin is not None and _is_closed_already(site, cabin):
            continue
        is_kept = cabin is not None and _add_closed(site, cabin)
        if cabin is not None and cabin.kind != "closed stairs":
            if is_kept:  # no robot would take them, so nothing is in doubt
                continue
            fault = f"{'an escalator' if cabin.kind == 'escalator' else 'a spiral'} needs floor on both levels"
        shape = stairway.fits[0].flight.outline() if stairway.fits else stairway.shape
        site.doubt("flight", shape, stairway.levels, fault)
        place = _Place("ramp" if stairway.is_ramp else "stairs", fault, _name_place(stairway.shape, stairway.levels))
        (closed if is_kept else left_out).append(place)
    return [
        *guesses,
        *_list_places("left out", left_out, "add [[stairs]] to a scenario"),
        *_list_places("for persons only", closed, "draw the flight with `sightline new`"),
        *of_lifts,
    ]


def _add_flights(site: Site, stairways: Sequence[Stairway]) -> tuple[list[str], list[Stairway]]:
    """Add the first fit of each stairway. Returns what was guessed, and the stairways without a flight."""
    laid: defaultdict[tuple[str, ...], list[shapely.Geometry]] = defaultdict(list)
    guesses: list[str] = []
    failed = []

    def is_laid(stairway: Stairway) -> bool:  # files show some stairs both as a way and as a room
        return any(shapely.intersects(flight, stairway.shape) for flight in laid[stairway.levels])

    for stairway in stairways:
        if is_laid(stairway):
            continue
        if stairway.fits and len(site.drawn.stairs) == MOST_FLIGHTS:
            failed.append(replace(stairway, fault=f"a building has at most {MOST_FLIGHTS} flights"))
            continue
        for flight, added, _ in (fit for fit in stairway.fits if _stays_on_floor(site, fit, stairway.levels)):
            foot, head = stairway.levels
            stairs = draw_flight(flight, site.storey(foot).name, site.storey(head).name)
            if site.take(replace(site.drawn, stairs=(*site.drawn.stairs, stairs)), {foot: added[0], head: added[1]}):
                laid[stairway.levels].append(flight.outline(-0.1))
                guesses += stairway.guesses
                if stairway.is_open_by_guess:
                    site.doubt("entrance", stairway.shape, stairway.levels)
                break
        else:
            apart = [
                it for it in stairway.levels if not site.storey(it).floor.polygon.dwithin(stairway.shape, LANDING_M)
            ]
            fault = "they lie apart from the part of the floor that is taken"
            failed.append(replace(stairway, fault=fault) if apart and stairway.fits else stairway)
    return [*filter(None, dict.fromkeys(guesses))], [it for it in failed if not is_laid(it)]


def _stays_on_floor(site: Site, fit: Fit, levels: Sequence[str]) -> bool:
    """Whether a flight that was made longer than its steps runs through no wall and over no hole."""
    path = np.array(fit.flight.path)
    for level, added, longer_m, (end, onward) in zip(
        levels, fit.added, fit.longer_m, (path[:2], path[:-3:-1]), strict=True
    ):
        if longer_m:
            inward = (onward - end) / np.hypot(*(onward - end))
            line = shapely.LineString([end - 1.1 * SILL_M * inward, end + (longer_m - SILL_M) * inward])
            floor = shapely.union_all([site.storey(level).floor.polygon, *added])
            if not floor.covers(line.buffer(0.35 * fit.flight.width_m, cap_style="flat")):
                return False
    return True


def _is_closed_already(site: Site, cabin: Cabin) -> bool:
    names = {site.storey(level).name for level in cabin.doorways}
    others = (shapely.Polygon(it.outline) for it in site.drawn.lifts if {*it.storeys} == names)
    return any(it.intersection(cabin.shape).area > 0.5 * min(it.area, cabin.shape.area) for it in others)


def _add_closed(site: Site, cabin: Cabin) -> bool:
    """Add stairs that only persons take, without what the flights beside them need. Returns whether they fit."""
    building, numbers = number_building(site.drawn), {site.numbers[level] for level in cabin.doorways}
    taken = [it.outline(2.0 * RAIL_M) for it in building.flights if numbers & {it.foot, it.head}]
    taken += [it.strip(0, -LANDING_M, 2.0 * RAIL_M, RAIL_M) for it in building.gates if it.storey in numbers]
    parts = shapely.get_parts(cabin.shape.difference(shapely.union_all(taken)))
    largest = max(parts, key=lambda it: it.area, default=shapely.Polygon())
    return bool(largest.area) and len(_add_cabin(site, replace(cabin, shape=largest))) > 1


def _add_cabin(site: Site, cabin: Cabin) -> list[str]:
    """Add a cabin with the levels whose floor its doorways reach. Returns these, or none if it does not fit."""
    stops = {}
    for level in (it for it in site.numbers if it in cabin.doorways):
        floor, doorways = site.storey(level).floor.polygon, shapely.get_parts(cabin.doorways[level])
        if reaching := [it for it in doorways if it.area and it.intersects(cabin.shape) and it.intersects(floor)]:
            stops[level] = reaching
    if len(stops) < 2:
        return []
    corners = shapely.get_coordinates(shapely.get_rings(cabin.shape)[0].simplify(0.02))[:-1].round(3).tolist()
    names = tuple(site.storey(it).name for it in stops)
    lift = DrawnLift(outline=tuple(map(tuple, corners)), storeys=names, kind=cabin.kind)
    is_taken = 3 <= len(corners) <= MOST_CABIN_CORNERS and site.take(
        replace(site.drawn, lifts=(*site.drawn.lifts, lift)), stops
    )
    return [*stops] if is_taken else []


def _add_lifts(site: Site, cabins: Sequence[Cabin]) -> list[str]:
    """Add each lift with the storeys whose floor its doors reach, and say what is left out."""
    places = []
    for cabin in cabins:
        shown = [level for level in site.numbers if level in cabin.doorways]
        if len(shown) < 2 <= len(cabin.doorways):  # it serves other levels of the file
            continue
        if not (stops := _add_cabin(site, cabin)):
            places.append(_Place("lift", cabin.fault, _name_place(cabin.shape, ())))
            site.doubt("lift", cabin.shape, shown, cabin.fault)
        elif missed := [level for level in shown if level not in stops]:
            fault = "no door joins the cabin to the floor there"
            places.append(_Place("lift", fault, _name_place(cabin.shape, missed)))
            site.doubt("lift", cabin.shape, missed, fault)
    return _list_places("left out", places, "add [[lifts]] to a scenario")


def _name_place(shape: shapely.Geometry, levels: Sequence[str]) -> str:
    x, y = shapely.get_coordinates(shapely.centroid(shape))[0].tolist()
    return f"[{x:.1f}, {y:.1f}]" + (f" ({', '.join(levels)})" if levels else "")


def _list_places(heading: str, places: Sequence[_Place], remedy: str) -> list[str]:
    """One sentence for each reason."""
    lines = []
    for what, fault in dict.fromkeys((it.what, it.fault) for it in places):
        these = [it.where for it in places if (it.what, it.fault) == (what, fault)]
        more = f" and at {len(these) - _MOST_LISTED} more places" if len(these) > _MOST_LISTED else ""
        listed = ", ".join(these[:_MOST_LISTED])
        lines.append(f"{heading}: the {what} at {listed}{more}, as {fault}; correct the file, or {remedy}")
    return lines
