"""Cuts stairs and lifts into the maps of the storeys, and lays all layers side by side in the plane."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np
import shapely
from shapely.affinity import translate

from planning.building import OVERLAP_M, Building, Flight, Gate
from planning.environment.building_floor import BuildingFloor
from planning.environment.environment import Environment
from planning.environment.named_rooms import Room
from planning.environment.space_parts import NoSpace, find_part
from planning.map_files.storeys.building_doubts import is_settled
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnLift, DrawnStorey
from planning.map_files.storeys.joints import RAIL_M, SILL_M, draw_flight, number_building
from planning.map_files.wall_lines import close_gaps
from planning.plane import PITCH_M

LANDING_M: Final = 0.8
"""Depth of the floor that is needed in front of a flight."""

EYE_M: Final = 1.0
"""The gap between the two legs of a U-shaped flight is not floor if it is narrower than this."""

LOST_M2: Final = 1.0
"""If stairs cut off at least this area of floor, the loss is reported."""


def stack(drawn: DrawnBuilding) -> BuildingFloor:
    """The floor of a building. A flight is an obstacle on both its storeys, and each cabin is floor.

    Raises:
        BadBuilding: stairs end in a wall, a lift does not reach a floor, or as :func:`number_building`.
    """
    building = number_building(drawn)
    said = list(drawn.assumptions)
    first, *others = (storey.floor.assumptions for storey in drawn.storeys)
    common = [assumption for assumption in first if all(assumption in other for other in others)]
    said += common

    storeys = []
    for number, storey in enumerate(drawn.storeys):
        layer, lost_m2 = lay_storey(building, number, storey.floor)
        storeys.append(layer)
        said += [f"{storey.name}: {assumption}" for assumption in storey.floor.assumptions if assumption not in common]
        if lost_m2 >= LOST_M2:
            said.append(f"{storey.name}: left out: {lost_m2:,.0f} m² that the stairs cut off from the rest")

    flights = [_lay_flight(building, layer, storeys) for layer in range(len(storeys), building.layers)]
    floors = [
        storey.floor.with_doubts([doubt for doubt in storey.floor.doubts if not is_settled(doubt, building, number)])
        for number, storey in enumerate(drawn.storeys)
    ]
    return BuildingFloor([*storeys, *flights], building, drawn.name, drawn=floors, assumptions=said)


def unstack(floor: BuildingFloor) -> DrawnBuilding:
    """Return the building from which :func:`stack` has made a floor, except its assumptions."""
    building = floor.building
    names = [storey.name for storey in building.storeys]
    storeys = (
        DrawnStorey(one.name, one.elevation_m, own) for one, own in zip(building.storeys, floor.drawn, strict=True)
    )
    stairs = (draw_flight(one, names[one.foot], names[one.head]) for one in building.flights)
    lifts = (
        DrawnLift(outline=one.outline, storeys=tuple(names[stop] for stop in one.storeys), kind=one.kind)
        for one in building.lifts
    )
    return DrawnBuilding(floor.name, tuple(storeys), tuple(stairs), tuple(lifts))


def find_bounds(floor: BuildingFloor) -> list[float]:
    """The least x and y of all layers, and then the greatest; metres, building's frame."""
    shapes = [translate(layer.polygon, -floor.number_of(layer) * PITCH_M) for layer in floor.layers]
    return [round(float(value), 6) for value in shapely.total_bounds(shapes)]


def lay_storey(building: Building, number: int, drawn: Environment) -> tuple[Environment, float]:
    """The layer of a storey, and the area that it has lost behind its stairs, m².

    Raises:
        BadBuilding: its stairs or its lifts do not fit its floor.
    """
    gates = building.gates_of[number]
    shift_m = number * PITCH_M
    name = building.storeys[number].name
    heights_m = [storey.elevation_m for storey in building.storeys]
    own = [
        one
        for one in building.flights
        if number in (one.foot, one.head) or heights_m[one.foot] < heights_m[number] < heights_m[one.head]
    ]
    wells = translate(shapely.union_all([_find_well(flight) for flight in own]), shift_m)
    floor = shapely.difference(translate(drawn.polygon, shift_m), wells)
    for gate in gates:
        if not shapely.covers(floor, gate.strip(number, -LANDING_M, -SILL_M, -0.4 * gate.width_m)):
            raise BadBuilding(
                f"{_name_end(building, gate)} in a wall or off the map; put that end on the middle of its step, with "
                f"{LANDING_M:g} m of floor in front of it"
            )

    cabins = []
    for index, lift in enumerate(building.lifts):
        if number in lift.storeys:
            cabins.append(building.cabins(lift)[lift.storeys.index(number)])
            if not shapely.area(shapely.intersection(cabins[-1], floor)) or shapely.intersects(cabins[-1], wells):
                raise BadBuilding(
                    f"lifts[{index}] does not reach the floor of '{name}', or lies on stairs; let its outline include "
                    "its doorway, or leave that storey out of its storeys"
                )

    added = [*cabins, *(gate.strip(number, -SILL_M - RAIL_M, OVERLAP_M) for gate in gates)]
    inside = gates[0].at(number, -SILL_M) if gates else None

    def cut(space: Environment, unwalled: Environment | None) -> tuple[Environment, Sequence[shapely.Polygon]]:
        try:
            part = find_part(shapely.union_all([translate(space.polygon, shift_m).difference(wells), *added]), inside)
        except NoSpace:
            raise BadBuilding(f"the stairs leave no floor on '{name}'; check their ends and their width_m") from None
        return Environment(part.outer, part.holes, name, source=drawn.source, unwalled=unwalled), part.rest

    layer, rest = cut(drawn, drawn.unwalled and cut(drawn.unwalled, None)[0])
    for gate in gates:
        if not shapely.contains_xy(layer.polygon, *gate.at(number, -SILL_M)):
            raise BadBuilding(
                f"{_name_end(building, gate)} where the other stairs of that storey cannot be reached; move the "
                "stairs that bar the way, or make their width_m smaller"
            )
    if not all(shapely.area(shapely.intersection(cabin, layer.polygon)) for cabin in cabins):
        raise BadBuilding(
            f"stairs bar the way to a lift on '{name}'; move them, or leave that storey out of the lift's storeys"
        )

    covered = shapely.union_all([shapely.buffer(shape, RAIL_M, join_style="mitre") for shape in (wells, *added)])
    open_areas = shapely.get_parts([translate(area, shift_m).difference(covered) for area in drawn.see_through])
    rooms = [Room(room.name, room.outline + np.array([shift_m, 0.0])) for room in drawn.rooms]
    layer = layer.with_rooms(rooms).with_see_through([area for area in open_areas if area.area > 0.0])
    return layer, sum(part.area for part in rest)


def _find_well(flight: Flight) -> shapely.Geometry:
    """Return the area that a flight takes from its storeys; building's frame."""
    outline = flight.outline(RAIL_M)
    return close_gaps(outline, 0.5 * EYE_M) if len(flight.path) > 3 else outline


def _name_end(building: Building, gate: Gate) -> str:
    place = f"[{gate.middle[0]:.10g}, {gate.middle[1]:.10g}] on '{building.storeys[gate.storey].name}'"
    return f"stairs[{gate.flight - len(building.storeys)}] end at {place}"


def _lay_flight(building: Building, layer: int, storeys: Sequence[Environment]) -> Environment:
    """The layer of a flight, with the floor in front of both its ends."""
    pieces = [building.steps_of(layer)]
    for gate in building.gates_of[layer]:
        landing = shapely.intersection(gate.strip(gate.storey, -OVERLAP_M, RAIL_M), storeys[gate.storey].polygon)
        pieces.append(translate(landing, (layer - gate.storey) * PITCH_M))
    # Translation has rounded the corners. Snap the pieces, or steps of less than a nanometre would remain between them.
    joined = shapely.simplify(shapely.union_all(pieces, grid_size=1e-6), 1e-5)
    part = find_part(joined, building.gates_of[layer][0].at(layer, SILL_M))
    return Environment(part.outer, part.holes, building.name_layer(layer))
