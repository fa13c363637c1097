"""Makes a building of the levels of one file, with those of its stairs and lifts that fit, and names the others."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building import Flight
from planning.building_limits import MOST_FLIGHTS, WIDEST_M
from planning.environment.building_floor import BuildingFloor
from planning.environment.environment import Environment
from planning.environment.named_rooms import plain_name
from planning.environment.plan_doubts import DoubtKind, PlanDoubt
from planning.map_files.choices import LEAST_SHARE, Choices
from planning.map_files.space_parts import find_part
from planning.map_files.storeys.building_doubts import doubt_at, doubt_storey, with_parts_in_doubt
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnLift, DrawnStairs, DrawnStorey
from planning.map_files.storeys.joints import LONGEST_NAME, number_building
from planning.map_files.storeys.level_choice import is_all
from planning.map_files.storeys.stacking import LANDING_M, lay_storey, stack
from planning.map_files.text_file import UnreadableMap
from planning.plane import PITCH_M

_MOST_LOST: Final = 0.25
"""Stairs that would cut off a greater share of a storey are not as they were derived."""

_ROOMY_M2: Final = 20.0
"""A part of a level to which stairs lead is more than a shut stairwell if it is so large."""

_BESIDE_M: Final = 1.5
"""What is left out is a doubt of a storey if it lies so near to its floor."""

_MOST_LISTED: Final = 4
"""Stairs or lifts that one sentence names."""


@dataclass(frozen=True)
class Level:
    """One level of a file, in the frame that all its levels share."""

    name: str
    elevation_m: float
    read: Callable[[Floats | None], Environment]
    """Gives the part of its floor that holds a point (2,), or else the largest, however small that is."""

    @cached_property
    def largest(self) -> Environment:
        """The largest part of its floor."""
        return self.read(None)

    @cached_property
    def parts(self) -> list[shapely.Polygon]:
        """All parts of its floor, the largest first."""
        return [self.largest.polygon, *sorted(self.largest.cut_off, key=lambda part: -part.area)]


class Fit(NamedTuple):
    """One way to lay a flight."""

    flight: Flight
    """Its ``foot`` and ``head`` do not count."""
    added: tuple[Sequence[shapely.Geometry], Sequence[shapely.Geometry]] = ((), ())
    """Landings and doorways that become floor with it, on the lower and on the upper level."""


@dataclass(frozen=True)
class Stairway:
    """Stairs as a file shows them. Metres, building's frame."""

    shape: shapely.Geometry
    levels: tuple[str, ...]
    """The lower and the upper level. Without any fit, there may be fewer."""
    fits: Sequence[Fit] = ()
    """The likeliest first."""
    fault: str = f"there are not {LANDING_M:g} m of connected floor in front of both ends, or the flight is too tight"
    """Why they are left out if none fits."""
    guesses: tuple[str, ...] = ()
    """What is taken for granted if one does."""
    is_open_by_guess: bool = False
    """Whether the file shows walls and no door where one enters them."""


@dataclass(frozen=True)
class Cabin:
    """A lift as a file shows it. Metres, building's frame."""

    shape: shapely.Polygon
    doorways: Mapping[str, shapely.Geometry] = field(default_factory=dict)
    """By level: what leads from the floor into the cabin."""
    fault: str = "no door joins the cabin to the floor of two storeys"
    """Why it is left out if it does not fit."""


def join_levels(
    choices: Choices,
    name: str,
    levels: Sequence[Level],
    stairways: Sequence[Stairway],
    cabins: Sequence[Cabin],
    said: Sequence[str],
    containing: Floats | None,
) -> BuildingFloor:
    """The building of some levels.

    Args:
        choices: what stands behind the name of the file.
        name: of the building.
        levels: in the order of the storeys.
        stairways: those that lead to other levels of the file are passed over.
        cabins: of the lifts.
        said: what the reader has assumed about the whole building.
        containing: (2,) metres, in the plane: its storey is the part that holds it, and the others follow the stairs.

    Raises:
        UnreadableMap: the levels are no building, or little of the first one is connected.
    """
    if is_all(choices) and (far := _find_far_levels(levels, stairways, cabins)):
        levels = [level for level in levels if level.name not in far]
        said = [*said, f"left out: the levels of other buildings, {', '.join(far)}; name them behind # to read them"]
    names = [level.name for level in levels]
    stairways = [it for it in stairways if set(it.levels) <= set(names)]
    floors = _choose_parts(levels, stairways, cabins, containing)
    if (width_m := _measure_width([floor.polygon for floor in floors])) > WIDEST_M:
        raise UnreadableMap(
            f"{choices.path}: its levels {', '.join(names)} reach over {width_m:,.0f} m along x, and a building "
            f"has at most {WIDEST_M:g} m: name the levels of one building, or cut it out of the file"
        )
    drawn_m2 = sum(part.area for part in levels[0].parts)
    choices.question_part(floors[0].area, drawn_m2, containing, f"add the doors that level {names[0]} lacks")
    storeys = (
        DrawnStorey(plain_name(level.name)[:LONGEST_NAME], float(level.elevation_m), floor)
        for level, floor in zip(levels, floors, strict=True)
    )
    try:
        site = _Site(DrawnBuilding(name, tuple(storeys)), names)
        said = [*said, *_add_stairs(site, stairways), *_add_lifts(site, cabins)]
        return stack(replace(site.with_doubts(), assumptions=tuple(said)))
    except BadBuilding as error:
        raise UnreadableMap(f"{choices.path}: {error}") from None


def _measure_width(shapes: Sequence[shapely.Geometry]) -> float:
    west, _, east, _ = shapely.total_bounds(shapes).tolist()
    return float(east - west)


def _find_far_levels(levels: Sequence[Level], stairways: Sequence[Stairway], cabins: Sequence[Cabin]) -> list[str]:
    """The names of the levels that lie too far from the first one to be in one building with it."""
    if _measure_width([part for level in levels for part in level.parts]) <= WIDEST_M:
        return []
    first, *others = (floor.polygon for floor in _choose_parts(levels, stairways, cabins, None))
    kept, far = [first], []
    for level, part in zip(levels[1:], others, strict=True):
        if shapely.intersects(kept, part).any() or _measure_width([*kept, part]) <= WIDEST_M:
            kept.append(part)
        else:
            far.append(level.name)
    return far if _measure_width(kept) <= WIDEST_M else []


def _choose_parts(
    levels: Sequence[Level], stairways: Sequence[Stairway], cabins: Sequence[Cabin], containing: Floats | None
) -> list[Environment]:
    """Of each level a roomy part to which stairs or lifts lead from the parts chosen so far, or else the largest."""
    joints: list[Mapping[str, shapely.Geometry]] = [cabin.doorways for cabin in cabins]
    for stairway in stairways:
        for flight, added in stairway.fits[:1]:
            ends = (shapely.Point(end).buffer(LANDING_M / 2) for end in (flight.path[0], flight.path[-1]))
            reach = (shapely.union_all([end, *more]) for end, more in zip(ends, added, strict=True))
            joints.append(dict(zip(stairway.levels, reach, strict=True)))
    chosen: dict[str, shapely.Polygon] = {}
    for number, level in enumerate(levels if containing is not None else ()):
        point = shapely.Point(np.subtract(np.asarray(containing), (number * PITCH_M, 0.0)))
        if holding := [part for part in level.parts if part.covers(point)]:
            chosen[level.name] = holding[0]
    while waiting := [level for level in levels if level.name not in chosen]:
        open_joints = [it for it in joints if any(chosen[name].intersects(it[name]) for name in chosen.keys() & it)]
        reached = (
            (level.name, part)
            for level in waiting
            for part in level.parts
            if part.area >= min(LEAST_SHARE * level.parts[0].area, _ROOMY_M2)
            and any(level.name in it and part.intersects(it[level.name]) for it in open_joints)
        )
        name, part = next(reached, None) or (waiting[0].name, _choose_unreached(waiting[0], [*chosen.values()]))
        chosen[name] = part
    return [
        level.largest if chosen[level.name] is level.parts[0] else level.read(_inside(chosen[level.name]))
        for level in levels
    ]


def _choose_unreached(level: Level, chosen: Sequence[shapely.Polygon]) -> shapely.Polygon:
    """The largest part of a level. If that is in another building, the largest above or below some chosen parts."""
    if _measure_width([*chosen, level.parts[0]]) <= WIDEST_M:
        return level.parts[0]
    return next((part for part in level.parts if shapely.intersects(chosen, part).any()), level.parts[0])


def _inside(shape: shapely.Polygon) -> Floats:
    return np.asarray(shapely.get_coordinates(shape.representative_point())[0])


class _Site:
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


def _extend(floor: Environment, shapes: Sequence[shapely.Geometry]) -> Environment:
    if not shapes:
        return floor
    added = shapely.union_all(shapes)
    met = [part for part in floor.cut_off if part.intersects(added)]
    others = [part for part in floor.cut_off if not part.intersects(added)]
    part = find_part(shapely.union_all([floor.polygon, *met, *shapes]), _inside(floor.polygon))
    wider = Environment(
        part.outer, part.holes, floor.name, source=floor.source, assumptions=floor.assumptions,
        cut_off=(*others, *part.rest),
    )  # fmt: skip
    return wider.with_rooms(floor.rooms).with_doubts(floor.doubts)


def _add_stairs(site: _Site, stairways: Sequence[Stairway]) -> list[str]:
    """Add the first fit of each stairway, and say what was guessed and what is left out."""
    laid: defaultdict[tuple[str, ...], list[shapely.Geometry]] = defaultdict(list)
    guesses: list[str] = []
    failed = []

    def is_laid(stairway: Stairway) -> bool:  # files show some stairs both as a way and as a room
        return any(shapely.intersects(flight, stairway.shape) for flight in laid[stairway.levels])

    for stairway in stairways:
        if is_laid(stairway):
            continue
        if len(site.drawn.stairs) == MOST_FLIGHTS:
            failed.append(replace(stairway, fault=f"a building has at most {MOST_FLIGHTS} flights"))
            continue
        for flight, added in stairway.fits:
            (foot, head), (first, *turns, last) = stairway.levels, flight.path
            ends = (*first, site.storey(foot).name), (*last, site.storey(head).name)
            stairs = DrawnStairs(ends=ends, turns=tuple(turns), width_m=flight.width_m)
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
    failed = [it for it in failed if not is_laid(it)]
    for stairway in failed:
        shape = stairway.fits[0].flight.outline() if stairway.fits else stairway.shape
        site.doubt("flight", shape, stairway.levels, stairway.fault)
    places = [(it.fault, _name_place(it.shape, it.levels)) for it in failed]
    return [*filter(None, dict.fromkeys(guesses)), *_list_left_out("stairs", "[[stairs]]", places)]


def _add_lifts(site: _Site, cabins: Sequence[Cabin]) -> list[str]:
    """Add each lift with the storeys whose floor its doors reach, and say what is left out."""
    places = []
    for cabin in cabins:
        shown = [level for level in site.numbers if level in cabin.doorways]
        if len(shown) < 2 <= len(cabin.doorways):  # it serves other levels of the file
            continue
        doorways = {
            level: [it for it in shapely.get_parts(cabin.doorways[level]) if it.intersects(cabin.shape)]
            for level in shown
        }
        stops = {
            level: reaching
            for level, shapes in doorways.items()
            if (reaching := [it for it in shapes if it.intersects(site.storey(level).floor.polygon)])
        }
        outline = shapely.get_coordinates(cabin.shape.exterior.simplify(0.02))[:-1].round(3).tolist()
        lift = DrawnLift(outline=tuple(map(tuple, outline)), storeys=tuple(site.storey(it).name for it in stops))
        if len(stops) < 2 or not site.take(replace(site.drawn, lifts=(*site.drawn.lifts, lift)), stops):
            places.append((cabin.fault, _name_place(cabin.shape, ())))
            site.doubt("lift", cabin.shape, shown, cabin.fault)
        elif missed := [level for level in shown if level not in stops]:
            fault = "no door joins the cabin to the floor there"
            places.append((fault, _name_place(cabin.shape, missed)))
            site.doubt("lift", cabin.shape, missed, fault)
    return _list_left_out("lift", "[[lifts]]", places)


def _name_place(shape: shapely.Geometry, levels: Sequence[str]) -> str:
    x, y = shapely.get_coordinates(shapely.centroid(shape))[0].tolist()
    return f"[{x:.1f}, {y:.1f}]" + (f" ({', '.join(levels)})" if levels else "")


def _list_left_out(what: str, table: str, places: Sequence[tuple[str, str]]) -> list[str]:
    """One sentence for each reason among pairs of a reason and a place."""
    lines = []
    for fault in dict.fromkeys(fault for fault, _ in places):
        these = [place for reason, place in places if reason == fault]
        more = f" and at {len(these) - _MOST_LISTED} more places" if len(these) > _MOST_LISTED else ""
        lines.append(
            f"left out: the {what} at {', '.join(these[:_MOST_LISTED])}{more}, as {fault}; correct the file, or add "
            f"{table} to a scenario"
        )
    return lines
