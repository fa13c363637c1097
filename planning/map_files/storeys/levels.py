"""Makes a building from the levels of one file. Stairs and lifts are added if they fit, and reported if not."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building_limits import WIDEST_M
from planning.environment.building_floor import BuildingFloor
from planning.environment.environment import Environment
from planning.environment.named_rooms import plain_name
from planning.map_files.choices import LEAST_SHARE, Choices
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnStorey
from planning.map_files.storeys.fitting import add_joints
from planning.map_files.storeys.joints import LONGEST_NAME
from planning.map_files.storeys.level_choice import is_all
from planning.map_files.storeys.shown_joints import Cabin, Stairway
from planning.map_files.storeys.site import Site, point_in
from planning.map_files.storeys.stacking import stack
from planning.map_files.storeys.wings import ROOMY_M2, measure_width
from planning.map_files.text_file import UnreadableMap
from planning.plane import PITCH_M


@dataclass(frozen=True)
class Level:
    """One level of a file, in the frame that all its levels share."""

    name: str
    elevation_m: float
    read: Callable[[Floats | None], Environment]
    """Reads the part of the level's floor that holds a point (2,), or else the largest part. A small part is not
    refused."""

    @cached_property
    def largest(self) -> Environment:
        """The largest part of the level's floor."""
        return self.read(None)

    @cached_property
    def parts(self) -> list[shapely.Polygon]:
        """All parts of the level's floor, the largest first."""
        return [self.largest.polygon, *sorted(self.largest.cut_off, key=lambda part: -part.area)]


def join_levels(
    choices: Choices,
    name: str,
    levels: Sequence[Level],
    stairways: Sequence[Stairway],
    cabins: Sequence[Cabin],
    said: Sequence[str],
    containing: Floats | None,
) -> BuildingFloor:
    """Join some levels into a building.

    Args:
        choices: the user's choices after the name of the file.
        name: the name of the building.
        levels: the levels in the order of the storeys. Their wings (:mod:`planning.map_files.storeys.wings`) become
            further storeys after them.
        stairways: the stairs and ramps. Those that lead to other levels of the file are ignored.
        cabins: the cabins of the lifts.
        said: the reader's assumptions about the whole building.
        containing: (2,) metres, in the plane. On the level of this point, the part that holds the point becomes the
            storey. On the other levels, the parts that the stairs lead to are taken.

    Raises:
        UnreadableMap: the levels do not form a building, or little of the first level is connected.
    """
    if is_all(choices) and (far := _find_far_levels(levels, stairways, cabins)):
        levels = [level for level in levels if level.name not in far]
        said = [*said, f"left out: the levels of other buildings, {', '.join(far)}; name them behind # to read them"]
    names = [level.name for level in levels]
    stairways = [it for it in stairways if set(it.levels) <= set(names)]

    floors = _choose_parts(levels, stairways, cabins, containing)
    if (width_m := measure_width([floor.polygon for floor in floors])) > WIDEST_M:
        raise UnreadableMap(
            f"{choices.path}: its levels {', '.join(names)} reach over {width_m:,.0f} m along x, and a building "
            f"has at most {WIDEST_M:g} m: name the levels of one building, or cut it out of the file"
        )

    storeys = (
        DrawnStorey(plain_name(level.name)[:LONGEST_NAME], float(level.elevation_m), floor)
        for level, floor in zip(levels, floors, strict=True)
    )
    try:
        site = Site(DrawnBuilding(name, tuple(storeys)), {level.name: level.read for level in levels})
        said = [*said, *add_joints(site, stairways, cabins)]
        taken_m2 = sum(site.storey(key).floor.area for key in site.keys_of(names[0]))
        drawn_m2 = sum(part.area for part in levels[0].parts)
        choices.question_part(taken_m2, drawn_m2, containing, f"add the doors that level {names[0]} lacks")
        return stack(replace(site.with_doubts(), assumptions=tuple(said)))
    except BadBuilding as error:
        raise UnreadableMap(f"{choices.path}: {error}") from None


def _find_far_levels(levels: Sequence[Level], stairways: Sequence[Stairway], cabins: Sequence[Cabin]) -> list[str]:
    """The names of the levels that lie too far from the first one to be in one building with it."""
    if measure_width([part for level in levels for part in level.parts]) <= WIDEST_M:
        return []
    first, *others = (floor.polygon for floor in _choose_parts(levels, stairways, cabins, None))
    kept = [first]
    far = []
    for level, part in zip(levels[1:], others, strict=True):
        if shapely.intersects(kept, part).any() or measure_width([*kept, part]) <= WIDEST_M:
            kept.append(part)
        else:
            far.append(level.name)
    return far if measure_width(kept) <= WIDEST_M else []


def _choose_parts(
    levels: Sequence[Level], stairways: Sequence[Stairway], cabins: Sequence[Cabin], containing: Floats | None
) -> list[Environment]:
    """Choose one connected part of each level.

    A part is preferred if stairs or lifts lead to it from the parts chosen so far. A small part counts only if other
    stairs go on from it. If no part is reached, the largest part is taken.
    """
    joints = [it.doorways for it in cabins] + [it.reach for it in stairways]
    chosen: dict[str, shapely.Polygon] = {}
    for number, level in enumerate(levels if containing is not None else ()):
        point = shapely.Point(np.subtract(np.asarray(containing), (number * PITCH_M, 0.0)))
        if holding := [part for part in level.parts if part.covers(point)]:
            chosen[level.name] = holding[0]

    while waiting := [level for level in levels if level.name not in chosen]:
        open_joints = [it for it in joints if any(chosen[name].intersects(it[name]) for name in chosen.keys() & it)]
        reached = [
            (level, part)
            for level in waiting
            for part in level.parts
            if any(level.name in it and part.intersects(it[level.name]) for it in open_joints)
        ]

        onward = [it for it in joints if it.keys().isdisjoint(chosen)]
        roomy = (it for it in reached if it[1].area >= min(LEAST_SHARE * it[0].parts[0].area, ROOMY_M2))
        passed = (
            (level, part)
            for level, part in reached
            if any(level.name in it and part.intersects(it[level.name]) for it in onward)
        )
        level, part = next(chain(roomy, passed), None) or (
            waiting[0],
            _choose_unreached(waiting[0], [*chosen.values()]),
        )
        chosen[level.name] = part

    return [
        level.largest if chosen[level.name] is level.parts[0] else level.read(point_in(chosen[level.name]))
        for level in levels
    ]


def _choose_unreached(level: Level, chosen: Sequence[shapely.Polygon]) -> shapely.Polygon:
    """Return a level's largest part.

    If that part is in another building, return the largest part that lies above or below the chosen parts.
    """
    if measure_width([*chosen, level.parts[0]]) <= WIDEST_M:
        return level.parts[0]
    return next((part for part in level.parts if shapely.intersects(chosen, part).any()), level.parts[0])
