"""Judges the revisions of the team's map by the truth: how soon things are in it, and which ghosts stay."""

from __future__ import annotations

import math
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

import numpy as np
import shapely

from agents.belief.map_areas import STOPS_WHEELS, shape_of, shapes_of
from protocol.messages import MapArea, MapCorrections
from tests.figures.true_views import STEP_S, TrueThing, TrueViews, Truth

Revisions = Sequence[tuple[float, MapCorrections]]

SAME_WALL_M = 0.15
"""What is no farther from a wall of the plan is taken for that wall."""

SEEN_BY_RAYS = 5
MAPPED_WITHIN_M = 0.1

TIME_LEFT_S = 5.0
"""A thing that is first seen less than this before it goes, or before the mission ends, does not count."""

GHOST_KINDS = ("obstacle", "thin")
CAUSE_WITHIN_M = 0.25
GHOST_AFTER_S = 10.0


class Sighting(NamedTuple):
    thing: TrueThing
    seen_s: float
    delay_s: float
    """Until it was in the map; infinite if it never was."""


class Ghost(NamedTuple):
    at_s: float
    """When it had been in view for `GHOST_AFTER_S`."""
    shape: shapely.Geometry


def unplanned_things(plan: shapely.Polygon, floor: shapely.Polygon) -> list[TrueThing]:
    """What the true floor has and the plan lacks."""
    parts = shapely.get_parts(plan.buffer(-SAME_WALL_M) - floor)
    return [TrueThing(part) for part in parts if not part.is_empty]


def find_sightings(views: TrueViews, things: Sequence[TrueThing], revisions: Revisions) -> list[Sighting]:
    """When each thing that was seen in time was first seen, and how much later it was in the map."""
    times_s = views.truth.times_s
    found = []
    for thing in things:
        seen_s = times_s[(views.rays_on(thing.shape) >= SEEN_BY_RAYS) & thing.is_there(times_s)]
        if len(seen_s) and seen_s[0] + TIME_LEFT_S <= min(thing.until_s, times_s[-1]):
            first_s = float(seen_s[0])
            found.append(Sighting(thing, first_s, max(_mapped_s(thing, first_s, revisions) - first_s, 0.0)))
    return found


def nine_in_ten_s(delays_s: Sequence[float]) -> float:
    """The shortest time that nine in ten of some delays do not exceed."""
    return sorted(delays_s)[math.ceil(0.9 * len(delays_s)) - 1]


def find_ghosts(views: TrueViews, revisions: Revisions) -> list[Ghost]:
    """The areas that have been in view without a cause for `GHOST_AFTER_S` in all, each once.

    An area inherits the time of those that it overlaps, because a revision may draw it anew.
    """
    truth = views.truth
    found = []
    causeless = cache(lambda area, there: list(_causeless(area, there, truth)))
    watched: list[tuple[shapely.Geometry, int]] = []
    limit = round(GHOST_AFTER_S / STEP_S)
    for step, time_s in enumerate(truth.times_s.tolist()):
        begun = bisect_right(revisions, time_s, key=lambda revision: revision[0])
        areas = [area for area in revisions[begun - 1][1].areas if area.kind in GHOST_KINDS] if begun else []
        there = tuple(thing.is_there(time_s) for thing in truth.things)
        standing = truth.standing_bystanders(step)
        before = watched
        watched = []
        for shape in (shape for area in areas for shape in causeless(area, there)):
            if np.any(shapely.distance(shape, shapely.points(standing[:, :2])) <= standing[:, 2] + CAUSE_WITHIN_M):
                continue
            steps = max((steps for other, steps in before if other.intersects(shape)), default=0)
            if views.is_in_view(step, shape.representative_point()):
                steps += 1
                if steps == limit:
                    found.append(Ghost(time_s, shape))
            watched.append((shape, steps))
    return found


def _mapped_s(thing: TrueThing, seen_s: float, revisions: Revisions) -> float:
    """The time of the first revision that has the thing, from the one on that held when it was seen."""
    first = max(bisect_right(revisions, seen_s, key=lambda revision: revision[0]) - 1, 0)
    for time_s, revision in revisions[first:]:
        shapes = shapes_of(revision.areas, STOPS_WHEELS)
        if time_s < thing.until_s and shapely.dwithin(thing.shape, shapes, MAPPED_WITHIN_M).any():
            return time_s
    return math.inf


def _causeless(area: MapArea, there: tuple[bool, ...], truth: Truth) -> Iterator[shapely.Geometry]:
    """The area, if no wall or thing is near it. Else its parts that are near only to a thing that is absent.

    The second case finds a door that has opened and is still in the map, although its area touches the walls.
    """
    shape = shape_of(area)
    if shape.is_empty:
        return
    present = [thing.shape for thing, is_there in zip(truth.things, there, strict=True) if is_there]
    absent = [thing.shape for thing, is_there in zip(truth.things, there, strict=True) if not is_there]
    around = shape.buffer(CAUSE_WITHIN_M)
    if truth.floor.contains(around) and not shapely.intersects(around, present).any():
        yield shape
    elif shapely.intersects(around, absent).any():
        clear = (truth.floor - shapely.union_all(present)).buffer(-CAUSE_WITHIN_M)
        left = shape & clear & shapely.union_all(absent).buffer(CAUSE_WITHIN_M)
        yield from (part for part in shapely.get_parts(left) if part.area > 0.0)
