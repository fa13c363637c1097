"""Adds a file's stairs and lifts to its storeys where they fit, and reports those that do not fit."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
import shapely

from planning.building_limits import MOST_FLIGHTS, MOST_STOREYS
from planning.map_files.storeys.drawn_building import (
    MOST_CABIN_CORNERS,
    DrawnLift,
)
from planning.map_files.storeys.joints import RAIL_M, SILL_M, draw_flight, number_building
from planning.map_files.storeys.shown_joints import Cabin, Fit, Stairway
from planning.map_files.storeys.site import Site
from planning.map_files.storeys.stacking import LANDING_M

_MOST_LISTED: Final = 4
"""Greatest number of stairs or lifts that one sentence names."""


class _Place(NamedTuple):
    what: str
    fault: str
    where: str


def add_joints(site: Site, stairways: Sequence[Stairway], cabins: Sequence[Cabin]) -> list[str]:
    """Add the flights, then the lifts, and then the stairs that only persons take. Return the assumptions about them.

    Wings (:mod:`planning.map_files.storeys.wings`) become storeys only after the flights between the main storeys have
    been added. The reason is that the landing of such a flight may join a wing to its main storey.
    """
    laid = _add_flights(site, stairways)
    failed = [it for it in stairways if not _is_laid(site, it)]
    site.open_wings([it.reach for it in failed] + [it.doorways for it in cabins])
    placed = [site.place_stairway(it) for it in failed]
    laid += _add_flights(site, [it for it, old in zip(placed, failed, strict=True) if it.levels != old.levels])

    lifts = [(cabin, _add_cabin(site, site.place_cabin(cabin))) for cabin in cabins]
    others = [
        (stairway, it.closed is not None and _add_closed(site, it.closed))
        for stairway, it in zip(failed, placed, strict=True)
        if not _is_laid(site, it) and not (it.closed and _is_closed_already(site, it.closed))
    ]
    site.close_wings()

    for stairway in (it for it in laid if it.doubt):
        site.doubt("entrance", stairway.shape, stairway.levels, stairway.doubt)
    said = [*filter(None, dict.fromkeys(guess for it in laid for guess in it.guesses))]
    if site.wings:
        said.append(f"parts of a level that have their own stairs or lift are storeys too: {', '.join(site.wings)}")
    return [*said, *_report_stairs(site, others), *_report_lifts(site, lifts)]


def _report_stairs(site: Site, stairways: Sequence[tuple[Stairway, bool]]) -> list[str]:
    """Raise doubts about the stairs that got no flight, and list them.

    Each stairway comes with a flag that says whether it was kept as a connection for persons.
    """
    left_out: list[_Place] = []
    closed: list[_Place] = []
    for shown, is_kept in stairways:
        stairway = site.place_stairway(shown)
        cabin = stairway.closed
        fault = _find_fault(site, stairway)
        if cabin is not None and cabin.kind != "closed stairs":
            if is_kept:  # no robot would take them, so nothing is in doubt
                continue
            fault = f"{'an escalator' if cabin.kind == 'escalator' else 'a spiral'} needs floor on both levels"
        shape = stairway.fits[0].flight.outline() if stairway.fits else stairway.shape
        site.doubt("flight", shape, stairway.levels, fault)
        place = _Place("ramp" if stairway.is_ramp else "stairs", fault, _name_place(stairway.shape, stairway.levels))
        (closed if is_kept else left_out).append(place)
    return [
        *_list_places("left out", left_out, "add [[stairs]] to a scenario"),
        *_list_places("for persons only", closed, "draw the stairs with `sightline new`"),
    ]


def _find_fault(site: Site, stairway: Stairway) -> str:
    if not stairway.fits:
        return stairway.fault
    if not all(site.storey(it).floor.polygon.dwithin(stairway.shape, LANDING_M) for it in stairway.levels):
        is_at_limit = len(site.numbers) == MOST_STOREYS
        limit = f", and a building has at most {MOST_STOREYS} storeys" if is_at_limit else ""
        return f"they lie apart from the part of the floor that is taken{limit}"
    is_full = len(site.drawn.stairs) == MOST_FLIGHTS
    return f"a building has at most {MOST_FLIGHTS} flights of stairs" if is_full else stairway.fault


def _add_flights(site: Site, stairways: Sequence[Stairway]) -> list[Stairway]:
    """Add the first flight that fits for each stairway, and return the stairways that have got a flight.

    A flight may block the next flight in the same stairwell. All flights of that stairwell are then laid again, from
    the top down.
    """
    laid: list[Stairway] = []
    well: list[Stairway] = []
    before = site.drawn
    for stairway in stairways:
        if not stairway.fits or len(site.drawn.stairs) == MOST_FLIGHTS or _is_laid(site, stairway):
            continue
        is_above = bool(well) and well[-1].levels[1] == stairway.levels[0]
        if not (is_above and shapely.intersects(well[-1].shape, stairway.shape)):
            well = []
            before = site.drawn
        if (fit := _add_flight(site, stairway)) is None:
            so_far = site.drawn
            site.drawn = before
            fit = _add_flight(site, stairway) if well else None
            if fit is None or not all(_add_flight(site, it) for it in well[::-1]):
                site.drawn = so_far
                continue
        well.append(stairway)
        laid.append(replace(stairway, guesses=(*stairway.guesses, fit.guess)))
    return laid


def _add_flight(site: Site, stairway: Stairway) -> Fit | None:
    foot, head = stairway.levels
    for fit in (it for it in stairway.fits if _stays_on_floor(site, it, stairway.levels)):
        stairs = draw_flight(fit.flight, site.storey(foot).name, site.storey(head).name)
        added = fit.added
        if site.take(replace(site.drawn, stairs=(*site.drawn.stairs, stairs)), {foot: added[0], head: added[1]}):
            return fit
    return None


def _is_laid(site: Site, stairway: Stairway) -> bool:
    """Return whether a flight already lies where some stairs are. Files may show stairs as both a way and a room."""
    names = [site.storey(it).name for it in stairway.levels]
    return any(
        shapely.LineString([it.ends[0][:2], *it.turns, it.ends[1][:2]])
        .buffer(0.5 * it.width_m - 0.1, cap_style="flat", join_style="mitre")
        .intersects(stairway.shape)
        for it in site.drawn.stairs
        if [end[2] for end in it.ends] == names
    )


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
    """Add stairs that only persons take, and return whether they fit. Space that nearby flights need is left out."""
    building = number_building(site.drawn)
    numbers = {site.numbers[level] for level in cabin.doorways}
    taken = [it.outline(2.0 * RAIL_M) for it in building.flights if numbers & {it.foot, it.head}]
    taken += [it.strip(0, -LANDING_M, 2.0 * RAIL_M, RAIL_M) for it in building.gates if it.storey in numbers]
    parts = shapely.get_parts(cabin.shape.difference(shapely.union_all(taken)))
    largest = max(parts, key=lambda it: it.area, default=shapely.Polygon())
    return bool(largest.area) and len(_add_cabin(site, replace(cabin, shape=largest))) > 1


def _add_cabin(site: Site, cabin: Cabin) -> list[str]:
    """Add a cabin that stops at the levels that its doorways reach. Return these levels; none if it does not fit."""
    stops = {}
    for level in (it for it in site.numbers if it in cabin.doorways):
        floor = site.storey(level).floor.polygon
        doorways = shapely.get_parts(cabin.doorways[level])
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


def _report_lifts(site: Site, lifts: Sequence[tuple[Cabin, Sequence[str]]]) -> list[str]:
    """Raise doubts about the lifts that miss a storey, and list them. Each lift comes with the keys of its stops."""
    places = []
    for cabin, stops in ((site.place_cabin(cabin), stops) for cabin, stops in lifts):
        shown = [key for key in site.numbers if key in cabin.doorways]
        if len(shown) < 2 <= len(cabin.doorways):  # the lift serves levels of the file that are not chosen
            continue
        if not stops:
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
    """Return one sentence for each reason, which lists the positions that it applies to."""
    lines = []
    for what, fault in dict.fromkeys((it.what, it.fault) for it in places):
        these = [it.where for it in places if (it.what, it.fault) == (what, fault)]
        more = f" and at {len(these) - _MOST_LISTED} more places" if len(these) > _MOST_LISTED else ""
        listed = ", ".join(these[:_MOST_LISTED])
        lines.append(f"{heading}: the {what} at {listed}{more}, as {fault}; correct the file, or {remedy}")
    return lines
