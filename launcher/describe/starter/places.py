"""Chooses where base station and person start on a floor, and judges the positions that a user chooses.

The base station stands where the view is longest. That is usually at an end of the main corridor or hall, like an
entrance. An evaluation wants the hardest case instead: the most remote position, from which the paths to all other
positions are longest. In both cases the position has room for the team. It is also clear of doors and stairs, if the
floor allows that. Positions are in metres, in the map frame.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import islice
from typing import TYPE_CHECKING, Final, NamedTuple

import numpy as np
import shapely

from launcher.describe.scenario_file.person_tables import PERSON_RADIUS_M
from launcher.describe.scenario_file.starts import places_around
from launcher.describe.starter.in_the_way import are_in_the_way, describe_obstruction
from launcher.describe.starter.storey_ways import storey_around
from launcher.wording import counted
from planning.arrays import Floats
from planning.environment.inflation import NothingLeft
from planning.environment.narrow_doors import find_reach
from planning.environment.visible_region import visible_region
from planning.placements.compiled_map import CompiledMap
from planning.world.world import World
from protocol.messages import Point

if TYPE_CHECKING:
    from launcher.describe.starter.kinds import OfferedKind
    from planning.environment import Environment

ROOMY_RADIUS_M: Final = 4.0
"""A remote position is preferred if it sees :data:`ROOM_M2` of floor within this distance, as in a lobby."""

ROOM_M2: Final = 16.0
"""Least area of floor in sight that makes a position roomy."""

START_DISTANCE_M: Final = 3.0
"""The person's preferred distance from the base station at the start. It is greater if the robots' starts cover this
distance."""

APART_M: Final = 0.5
"""Least gap between the person's body and the circle that a robot keeps clear."""

OPEN_SHARE: Final = 0.5
"""A start is rejected if the robots at their starts cut the person off from more than this share of the floor."""

MOST_TRIED: Final = 40
"""Number of the best-ranked positions that are tried for the base station. After them, as many positions from all over
the floor are tried."""

SAMPLES: Final = 1000
"""Approximate number of evenly spread points that represent the floor when views are compared."""

_STEP_M: Final = 0.25
"""The spacing of the positions that are tried for the person."""


class NoRoom(ValueError):
    """A team does not fit on a floor. The text is one sentence with a remedy, and names no file."""


class StartPlaces(NamedTuple):
    """The positions at which a mission begins."""

    base: Point
    start: Point
    """The person's start."""


def choose_places(
    floor: Environment,
    clear_radius_m: float,
    count: int,
    base: Point | None = None,
    *,
    remote: bool = False,
    near: Point | None = None,
) -> StartPlaces:
    """Choose the positions of the base station and the person.

    The robots have room around the base station. The person is in sight of the base station, and ahead of the robots.

    The positions also suit any smaller team.

    Args:
        floor: the map as drawn. In a building, the team sets out on one storey.
        clear_radius_m: a robot's radius and margin.
        count: the number of robots.
        base: the position of the base station, if the user has chosen it.
        remote: whether the base station takes the most remote position instead of the longest view.
        near: in a building, a position on the storey that the base station is to stand on.

    Raises:
        NoRoom: no such positions were found.
    """
    whole = floor
    floor = storey_around(floor, base or near)
    try:
        compiled = CompiledMap(
            floor, radius_m=clear_radius_m, containing=base or _find_main_part(floor, clear_radius_m)
        )
        free = compiled.free
    except NothingLeft as problem:
        raise NoRoom(_describe_lack(floor, clear_radius_m, count, base)) from problem

    def find_room(positions: Iterable[Point]) -> StartPlaces | None:
        for position in positions:
            robots = places_around(floor, free, position, clear_radius_m, count)[:count]
            if len(robots) == count and (start := _choose_start(floor, free, position, robots, clear_radius_m)):
                return StartPlaces(position, start)
        return None

    if base is not None:
        places = find_room([base])
    else:
        ranked = _remote_first(compiled) if remote else _far_sighted(compiled)
        places = find_room(_shortlist(floor, ranked, remote=remote))
        if places is not None and describe_obstruction(whole, places.base):
            places = find_room(_shortlist(floor, ranked[~are_in_the_way(whole, ranked)], remote=remote)) or places
    if places is None:
        raise NoRoom(_describe_lack(floor, clear_radius_m, count, base))
    return places


def _find_main_part(floor: Environment, radius_m: float) -> Point | None:
    """Return a point in the part of the robots' free space that has the longest outline; None if they fit nowhere.

    If doors are too narrow for the robots, the part with the longest outline is the corridor. The part with the largest
    area may be a single room.
    """
    parts = shapely.get_parts(floor.polygon.buffer(-1.01 * radius_m))  # inflation takes up to 0.5 % more
    main = max(parts, key=shapely.length, default=shapely.Polygon())
    inside = main.point_on_surface()
    return None if inside.is_empty else (inside.x, inside.y)


def _far_sighted(compiled: CompiledMap) -> Floats:
    """Positions (n, 2) for the base station, best first: by the sum of the distances to all floor in sight."""
    free = compiled.free
    x0, y0, x1, y1 = free.bounds
    # The second bound keeps the grid small around a thin floor that runs diagonally.
    step_m = np.sqrt(max(free.area, (x1 - x0) * (y1 - y0) / 100.0) / SAMPLES)
    grid = np.meshgrid(np.arange(x0 + step_m / 2, x1, step_m), np.arange(y0 + step_m / 2, y1, step_m))
    points = np.vstack([free.polygon.point_on_surface().coords, np.stack(grid, axis=-1).reshape(-1, 2)]).round(2)
    points = points[free.contains(points)]
    view_m = (compiled.environment.visibility_matrix(points) * np.linalg.norm(points[:, None] - points, axis=2)).sum(1)
    return np.asarray(points[np.argsort(-view_m, kind="stable")])


def _remote_first(compiled: CompiledMap) -> Floats:
    """Positions (n, 2) for the base station, most remote first: by the mean length of the paths to all others."""
    graph = compiled.point_placements()
    return np.asarray(graph.positions[np.argsort(-graph.distances.mean(axis=1), kind="stable")].round(3))


def _shortlist(floor: Environment, ranked: Floats, *, remote: bool) -> Iterator[Point]:
    """Yield the best of the ranked positions (n, 2), then others from all over the floor.

    If ``remote`` is set, only roomy positions count among the best.
    """
    positions = [(x, y) for x, y in ranked.tolist()]
    yield from islice((one for one in positions if not remote or _is_roomy(floor, one)), MOST_TRIED)
    yield from positions[:: len(positions) // MOST_TRIED + 1]


def _is_roomy(floor: Environment, position: Point) -> bool:
    around = shapely.intersection(visible_region(floor, position), shapely.Point(position).buffer(ROOMY_RADIUS_M))
    return bool(shapely.area(around) >= ROOM_M2)


def _choose_start(floor: Environment, free: Environment, base: Point, robots: Floats, radius_m: float) -> Point | None:
    """Choose a start in sight of the base station. The person can leave it without passing the ``robots`` (n, 2)."""
    reach_m = START_DISTANCE_M + float(np.linalg.norm(robots - base, axis=1).max())
    steps = np.arange(-np.ceil(reach_m / _STEP_M), np.ceil(reach_m / _STEP_M) + 1) * _STEP_M
    starts = (np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2) + base).round(2)
    starts = starts[free.contains(starts)]
    starts = starts[floor.line_of_sight(base, starts)]
    taken = shapely.MultiPoint([base, *robots]).buffer(radius_m + PERSON_RADIUS_M + APART_M)
    ahead = max(shapely.get_parts(free.polygon.difference(taken)), key=shapely.area, default=shapely.Polygon())
    starts = starts[shapely.contains_xy(ahead, *starts.T)]
    if not len(starts) or ahead.area < OPEN_SHARE * free.polygon.difference(taken).area:
        return None
    # A person who keeps away from the walls is seen by most of the robots.
    off_wall_m = np.minimum(shapely.distance(free.polygon.boundary, shapely.points(starts)), 1.0)
    x, y = starts[np.argmin(np.abs(np.linalg.norm(starts - base, axis=1) - START_DISTANCE_M) - off_wall_m)].tolist()
    return x, y


def _describe_lack(floor: Environment, radius_m: float, count: int, base: Point | None) -> str:
    team = f"{counted(count, 'robot')} and the tracked agent"
    if base is not None:
        return f"there is no room for {team} in sight of the base station; move it into a larger room"
    x0, y0, x1, y1 = floor.bounds
    fewer = "fewer or " if count > 1 else ""
    return (
        f"the floor of {x1 - x0:.3g} m by {y1 - y0:.3g} m has no room for {team}, where a robot needs a width of "
        f"{2.0 * radius_m:.2f} m; check the map's scale, or take {fewer}smaller robots"
    )


def judge_base(floor: Environment, base: Point, kind: OfferedKind, count: int) -> str:
    """Say in a sentence why the base station cannot stand at a position with this team; empty if it can."""
    if fault := _judge_clearance(floor, base, kind.margin_m, "The base station"):
        return fault
    try:
        free = CompiledMap(floor, radius_m=kind.clear_radius_m, containing=base).free
    except NothingLeft:
        return "These robots fit nowhere in sight of the base station. Move it into a larger room."
    fit = len(places_around(floor, free, base, kind.clear_radius_m, count))
    if fit < count:
        return f"Only {fit} of the {count} robots fit around the base station. Move it into a larger room."
    return ""


def judge_start(floor: Environment, start: Point) -> str:
    """Say in a sentence why the person cannot start at a position; empty if they can."""
    return _judge_clearance(floor, start, PERSON_RADIUS_M, "The person")


def _judge_clearance(floor: Environment, position: Point, least_m: float, who: str) -> str:
    if not floor.contains([position])[0]:
        return f"{who} is in a wall or outside the floor."
    # 5 mm are added, because the scenario rounds to millimetres, and inflated corners are a little wider than arcs.
    if shapely.distance(floor.polygon.boundary, shapely.Point(position)) < least_m + 0.005:
        return f"{who} has to be more than {least_m:.2f} m from the walls."
    return ""


def describe_doors(floor: Environment, base: Point, kind: OfferedKind) -> str:
    """Say how much of the floor lies behind doors that are too narrow for a kind of robot; empty if none does.

    Raises:
        NothingLeft: :func:`judge_base` refuses this position.
    """
    lanes = World(floor, base).lanes(kind.door_radii, kind.clear_radius_m)
    free = CompiledMap(floor, radius_m=kind.clear_radius_m, containing=base, lanes=lanes).free
    share, doors = find_reach(floor, free, kind.clear_radius_m, PERSON_RADIUS_M)
    if not doors:
        return ""
    reach = f"These robots reach {int(100.0 * share)} % of the floor."
    if kind.door_width_m < min(doors[0].width_m, 2.0 * kind.clear_radius_m):
        return f"{reach} The largest part of the rest is too narrow for their whole margin."
    return (
        f"{reach} They need doors wider than "
        f"{kind.door_width_m:.2f} m, and the door to the largest part of the rest has {doors[0].width_m:.2f} m."
    )
