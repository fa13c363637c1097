"""Reads the key ``footprint`` of a table of robots, derives ``radius_m`` from it, and checks both by the profile."""

from __future__ import annotations

import math
import re
from typing import Any, Final

import msgspec

from agents.hardware.profiles import RobotProfile
from planning.footprint import Footprint, enclosing_radius_m

LEAST_M: Final = 0.01
"""Least distance of an outline from the turning centre."""

MOST_M: Final = 5.0
"""Greatest distance of a corner from the turning centre. A larger outline is probably not in metres."""

MOST_CORNERS: Final = 1000
"""Greatest number of corners. The time to check an outline can grow with the square of this number."""

ROUNDING_M: Final = 0.002
"""A stated size may be this much below the profile's, because makers round their figures."""

_CORNER: Final = re.compile(r"\[([^\[\]]*)\]")

_EXAMPLE: Final = "[[0.3, 0.2], [-0.3, 0.2], [-0.3, -0.2], [0.3, -0.2]]"


class BadFootprint(ValueError):
    """A footprint is not a valid outline of a robot. The text names the key and a remedy."""


def with_footprint(table: Any, name: str) -> Any:
    """Return a parsed table with its footprint as corners. ``radius_m`` defaults to the radius around the corners.

    Raises:
        BadFootprint: the footprint is not a simple polygon around the origin, or reaches beyond ``radius_m``.
    """
    if not isinstance(table, dict) or "footprint" not in table:
        return table
    corners = _read_corners(table["footprint"], f"{name}.footprint")
    if not corners:
        return table | {"footprint": ()}
    radius_m = enclosing_radius_m(corners)
    stated_m = table.get("radius_m")
    if isinstance(stated_m, int | float) and 0.0 < stated_m < radius_m:
        raise BadFootprint(
            f"{name}.radius_m is {stated_m:g}, and the footprint reaches {radius_m:g} m; remove radius_m"
        )
    return {"radius_m": radius_m} | table | {"footprint": corners}


def find_size_fault(table: str, footprint: Footprint, radius_m: float, profile: RobotProfile) -> str:
    """Say that a table's footprint, or else its disc, does not cover the robot of its profile; empty if it does.

    For a robot with legs, the size at rest is enough.
    """
    outline = profile.standing_footprint or profile.footprint
    least_radius_m = enclosing_radius_m(outline) if outline else profile.radius_m
    remedy = "so the robot could touch walls and people; remove that key, or describe a smaller robot without a profile"

    if not footprint:
        if radius_m >= least_radius_m - ROUNDING_M:
            return ""
        return f"{table}.radius_m is {radius_m:g}, and a {profile.model} sweeps {least_radius_m:g} m, {remedy}"

    if footprint == profile.footprint:
        return ""
    import shapely  # imported late, so that commands that only print do not load it

    body = shapely.Polygon(outline) if outline else shapely.Point(0.0, 0.0).buffer(least_radius_m)
    if shapely.Polygon(footprint).covers(body.buffer(-ROUNDING_M)):
        return ""
    back_m, right_m, front_m, left_m = body.bounds
    size = f"{front_m - back_m:.3f} m long and {left_m - right_m:.3f} m wide"
    return f"{table}.footprint does not cover a {profile.model}, which is {size}, {remedy}"


def _read_corners(given: object, key: str) -> Footprint:
    try:
        corners: Footprint = msgspec.convert(_parse(given) if isinstance(given, str) else given, Footprint)
    except (ValueError, msgspec.ValidationError) as problem:
        raise BadFootprint(f"{key} is not a list of corners; write it like {_EXAMPLE}") from problem
    if not corners:
        return ()
    if len(corners) > MOST_CORNERS:
        raise BadFootprint(f"{key} has {len(corners):,} corners, and at most {MOST_CORNERS:,} are read; simplify it")
    if len(set(corners)) < 3:
        raise BadFootprint(f"{key} has fewer than three corners; write it like {_EXAMPLE}")
    if not all(math.hypot(*corner) <= MOST_M for corner in corners):
        raise BadFootprint(f"{key} has a corner that is not within {MOST_M:g} m; give the corners in metres")
    import shapely  # imported late, so that commands that only print do not load it

    if not (outline := shapely.Polygon(corners)).is_valid:
        raise BadFootprint(f"{key} crosses itself; list the corners in their order around the robot")
    if not outline.contains(shapely.Point(0.0, 0.0).buffer(LEAST_M)):
        raise BadFootprint(f"{key} does not surround [0, 0]; measure the corners from the robot's turning centre")
    return tuple(dict.fromkeys(corners))


def _parse(text: str) -> list[list[float]]:
    """Parse a footprint string as Nav2 does: any run of commas and blanks separates two numbers.

    Raises:
        ValueError: the text is neither blank nor one list of lists of numbers.
    """
    text = text.replace(",", " ").strip() or "[]"
    if (text[0], text[-1]) != ("[", "]") or _CORNER.sub("", text[1:-1]).strip():
        raise ValueError("no list of lists")
    return [[float(number) for number in corner.split()] for corner in _CORNER.findall(text[1:-1])]
