"""Lays a scenario's ``[[zones]]`` on its map: a room, a box, an outline or a mask becomes polygons."""

from __future__ import annotations

import difflib
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

import shapely
from shapely.geometry.base import BaseGeometry

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.shape_keys import list_corners
from launcher.describe.scenario_file.zone_tables import ZoneTable
from launcher.wording import text_of_bounds
from planning.environment.named_rooms import Room, plain_name
from planning.world.start_floor import has_plan
from planning.world.zone import Ring, Zone

if TYPE_CHECKING:
    from planning.environment import Environment

MOST_CORNERS: Final = 4000
"""Greatest number of corners of all zones together. Paths bend at them, as at the corners of walls."""

BESIDE_FLOOR_M: Final = 2.0
"""A zone has to come this near to the floor. It may lie behind a door that the map shows shut."""

LISTED_ROOMS: Final = 8


def lay_zones(file: Path, tables: Sequence[ZoneTable], floor: Environment) -> tuple[Zone, ...]:
    """The polygons of checked tables; metres, map frame. ``file`` is the scenario.

    Raises:
        ScenarioFault: a table names a room or a storey that the map lacks, or is far from the floor.
        ValueError: a mask cannot be read.
    """
    zones = []
    for index, table in enumerate(tables):
        key = f"{file}: zones[{index}]"
        _check_storey(key, table, floor)
        if table.room:
            shape = _unite_rooms(key, table, floor)
            usual_name = find_rooms(floor, table.room, table.storey)[0].name
        elif table.mask:
            shape = _read_mask(key, file.parent / table.mask, table, floor)
            usual_name = Path(table.mask).stem
        else:
            shape = _draw_polygon(key, table, floor)
            usual_name = f"zone {index + 1}"

        name = plain_name(table.name) or plain_name(usual_name)
        for polygon in shapely.get_parts(shape):
            if polygon.area > 0.0:
                outline, *holes = map(_list_ring, shapely.get_rings(polygon))
                zones.append(Zone(name=name, outline=outline, holes=tuple(holes), speed_m_s=table.speed_m_s))

    corners = sum(len(ring) for zone in zones for ring in (zone.outline, *zone.holes))
    if corners > MOST_CORNERS:
        raise ScenarioFault(
            f"{file}: zones have {corners:,} corners, and missions are planned with at most {MOST_CORNERS:,}; "
            "give fewer or plainer shapes, and remove specks from masks"
        )
    return tuple(zones)


def find_rooms(floor: Environment, name: str, storey: str) -> list[Room]:
    """The rooms that a zone's keys ``room`` and ``storey`` mean. The name may be in any letter case."""
    wanted = plain_name(name).casefold()
    return [room for room in _list_rooms(floor, storey) if room.name.casefold() == wanted]


def _list_rooms(floor: Environment, storey: str) -> list[Room]:
    return [room for room in floor.rooms if storey in ("", floor.space.name_storey(room.outline[0]))]


def _check_storey(key: str, table: ZoneTable, floor: Environment) -> None:
    names = _name_storeys(floor)
    if table.storey and table.storey not in names:
        remedy = f"choose one of {', '.join(names)}" if names else "the map is one floor, so remove it"
        raise ScenarioFault(f"{key}.storey is '{table.storey}'; {remedy}")


def _unite_rooms(key: str, table: ZoneTable, floor: Environment) -> BaseGeometry:
    if shapes := [room.polygon for room in find_rooms(floor, table.room, table.storey)]:
        return shapely.union_all(shapes)

    names = list(dict.fromkeys(room.name for room in _list_rooms(floor, table.storey)))
    if near := difflib.get_close_matches(table.room, names, n=1):
        remedy = f"did you mean '{near[0]}'"
    elif names:
        remedy = f"its rooms are {', '.join(names[:LISTED_ROOMS])}{', ...' if len(names) > LISTED_ROOMS else ''}"
    elif not has_plan(floor):
        remedy = "a team without a map knows no rooms, so give box = [x0, y0, x1, y1]"
    else:
        remedy = "name its rooms in the editor of `sightline new`, or give box = [x0, y0, x1, y1]"
    where = f"the storey '{table.storey}'" if table.storey else "the map"
    raise ScenarioFault(f"{key}.room is '{table.room}', and {where} has no such room; {remedy}")


def _read_mask(key: str, path: Path, table: ZoneTable, floor: Environment) -> BaseGeometry:
    from planning.map_files.keep_out_mask import read_keep_out_mask  # loads the library for images

    if path.suffix.lower() not in (".yaml", ".yml") or not path.is_file():
        raise ScenarioFault(f"{key}.mask: there is no .yaml file {path}; name the one that Nav2's mask server loads")

    drawn = _drawn_storey(table.storey, floor)
    shape = read_keep_out_mask(path, drawn.unwalled or drawn)
    if not shape.dwithin((drawn.unwalled or drawn).polygon, BESIDE_FLOOR_M):
        raise ScenarioFault(
            f"{key}.mask has no occupied cell on the floor; paint the zone black, and check 'origin', 'resolution' "
            f"and 'negate' in {path.name}"
        )
    return _move_onto(table.storey, shape, floor)


def _draw_polygon(key: str, table: ZoneTable, floor: Environment) -> BaseGeometry:
    corners = list_corners(table.outline, table.box)
    storey, *others = {floor.space.name_storey(corner) for corner in corners}
    is_moved = table.storey not in ("", storey)
    if others or (is_moved and floor.space.in_frame(corners[0]) != corners[0]):
        raise ScenarioFault(f'{key} lies on several storeys; write its corners as [x, y], and add storey = "NAME"')

    shape = _move_onto(table.storey if is_moved else "", shapely.Polygon(corners), floor)
    if not shape.dwithin((floor.unwalled or floor).polygon, BESIDE_FLOOR_M):
        bounds = text_of_bounds(*_drawn_storey(table.storey or storey, floor).bounds)
        raise ScenarioFault(f"{key} lies off the map ({bounds}); give metres in the frame of the map")
    return shape


def _drawn_storey(storey: str, floor: Environment) -> Environment:
    """The map of a storey as its file has it. Without a name, this is the first storey, or the single floor."""
    return floor if floor.building is None else floor.drawn[_name_storeys(floor).index(storey) if storey else 0]


def _move_onto(storey: str, shape: BaseGeometry, floor: Environment) -> BaseGeometry:
    """Move a shape from the building's frame onto a storey. Without a name, the shape stays."""
    if floor.building is None or not storey:
        return shape
    origin = floor.building.place((0.0, 0.0), _name_storeys(floor).index(storey))
    return shapely.transform(shape, lambda corners: corners + origin)


def _name_storeys(floor: Environment) -> list[str]:
    return [] if floor.building is None else [storey.name for storey in floor.building.storeys]


def _list_ring(ring: BaseGeometry) -> Ring:
    return tuple((x, y) for x, y in shapely.get_coordinates(ring)[:-1].tolist())
