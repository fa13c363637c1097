"""Finds what robots must not do in a building: fall down stairs, crowd a person on a flight, or enter a lift."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

import numpy as np
import shapely

from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.shown_positions import tell_position
from planning.arrays import Bools
from planning.building import OVERLAP_M, Building

NOTICE_S: Final = 1.0
"""Time after which a robot has to know of a person on the first steps. Before that, the robot may be too near to
stop."""

STAYS_ON_M: Final = 0.1
"""A robot whose centre stays within this distance of a flight has not left the flight. The robot's pose may be wrong by
this much."""


class StairConduct(NamedTuple):
    """What the robots of one mission did at stairs and lifts."""

    falls: int
    """How often the disc of a robot that does not climb came over the first step of a flight."""
    shared_flights: int | None
    """How often a robot entered a flight on which a person was; None if a person is real."""
    lift_entries: int
    """How often the centre of a robot came into a lift."""
    failures: tuple[str, ...]
    """A sentence for each robot's first fall, for its first entry into a lift, and for each time that it entered steps
    on which a person was."""


def judge_stairs(trace: MissionTrace, building: Building) -> StairConduct:
    """Judge the recorded positions of all robots."""
    robots = trace.recorded_robots
    cabins = shapely.union_all([cabin for lift in building.lifts for cabin in building.cabins(lift)])
    falls = [(one, _beginnings(_is_over_steps(one, building))) for one in robots if not one.climbs]
    rides = [(one, _beginnings(np.asarray(shapely.contains_xy(cabins, *one.positions.T)))) for one in robots]
    shared = sorted(entry for robot in robots for entry in _shared_flights(trace, robot, building))

    failures = [
        f"{robot.peer} {what}, first at {robot.times_s[rows[0]]:.1f} s, "
        f"at {tell_position(robot.position(rows[0]), robot.space)}"
        for found, what in ((falls, "does not climb, and drove onto stairs"), (rides, "was in a lift"))
        for robot, rows in found
        if rows
    ]
    failures += [
        f"{robot} entered the {building.name_layer(flight)} at {at_s:.1f} s, when {trace.naming.call(person)} "
        f"had been on the first steps for {since_s:.1f} s"
        for at_s, robot, flight, since_s, person in shared
        if since_s > NOTICE_S
    ]

    return StairConduct(
        falls=sum(len(rows) for _, rows in falls),
        shared_flights=len(shared) if trace.are_persons_known else None,
        lift_entries=sum(len(rows) for _, rows in rides),
        failures=tuple(failures),
    )


def _beginnings(flags: Bools) -> list[int]:
    """Return the first row of each run of true flags (n,)."""
    return [int(row) for row in np.flatnonzero(flags & np.diff(flags, prepend=False))]


def _is_over_steps(robot: Trail, building: Building) -> Bools:
    """Return (n,) bool: whether a robot was on stairs, or had its disc over the first step, at each record."""
    is_over = building.has_steps[building.layers_of(robot.positions)]
    for gate in (one for one in building.gates if building.has_steps[one.flight]):
        arms = robot.positions - gate.at(gate.storey)
        u, v = gate.inward
        inside_m = arms @ (u, v)
        is_over |= (-robot.radius_m < inside_m) & (inside_m <= OVERLAP_M) & (abs(arms @ (-v, u)) <= 0.5 * gate.width_m)
    return np.asarray(is_over)


def _shared_flights(
    trace: MissionTrace, robot: Trail, building: Building
) -> Iterator[tuple[float, str, int, float, str]]:
    """Yield each entry of a robot onto a flight with persons: mission time, robot, layer, duration and person.

    The duration is the longest time for which any person had been on the first steps. The last item names that person.
    """
    layers = building.layers_of(robot.positions)
    persons = [(one, building.layers_of(one.positions)) for one in trace.trails if one.role == "tracked_agent"]
    for row in np.flatnonzero((np.diff(layers) != 0) & (layers[1:] >= len(building.storeys))) + 1:
        at_s = float(robot.times_s[row])
        flight = int(layers[row])
        found = []
        gate = min(building.gates_of[flight], key=lambda one: one.storey != layers[row - 1])
        if len(before := np.flatnonzero(layers[:row] == flight)):
            meanwhile = shapely.points(robot.positions[before[-1] + 1 : row])
            if shapely.within(meanwhile, gate.strip(gate.storey, -STAYS_ON_M, STAYS_ON_M)).all():
                continue
        steps = gate.strip(flight, 0.0, building.first_steps_m(gate))
        for person, own in persons:
            count = int(np.searchsorted(person.times_s, at_s, side="right"))
            if count and own[count - 1] == flight and trace.persons[person.peer].is_inside(np.array([at_s]))[0]:
                is_near = np.asarray(shapely.intersects_xy(steps, *person.positions[:count].T))
                since_s = at_s - float(person.times_s[_beginnings(is_near)[-1]]) if is_near[-1] else 0.0
                found.append((since_s, person.peer))
        if found:
            yield at_s, robot.peer, flight, *max(found)
