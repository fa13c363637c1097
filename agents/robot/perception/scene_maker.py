"""Makes one robot's *scene*, the input of its guard, in each control period: from its pose, map, sensors and orders."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Final, NamedTuple

from agents.robot.perception.body import SteeredBody
from agents.robot.perception.hazards import HazardFinder
from agents.robot.perception.passers_by import Mover
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.vanished_walkers import VanishedWalkers
from agents.robot.perception.vicinity import Vicinity
from planning.arrays import Floats
from planning.building import Gate
from planning.building_limits import CLIMB_M_S
from planning.guard.scene import FlightEntry, Scene
from planning.segments import NO_CAPSULES
from planning.unfolding import Unfolding

GATE_M: Final = 6.0
"""A robot takes stairs into account within this distance. Neither its planned motions nor its braking paths reach
farther."""


class MindedPerson(NamedTuple):
    """One person whom a robot keeps clear of."""

    hazards: HazardFinder
    is_near: Callable[[float], bool] = lambda _: True
    """Says whether the person may be in the building at a time."""


class Surroundings(NamedTuple):
    """A scene, with further findings that only the pilot (the local planner) needs."""

    scene: Scene
    things: Floats = NO_CAPSULES
    """(t, 5): discs around the scan points that are neither on the map nor on a known or moving body."""
    passers_by: tuple[Mover, ...] = ()
    barred: Mapping[Gate, str] = {}
    """Each gate (the entrance of a flight) that the robot must not pass → the person who may be on the first steps."""


class SceneMaker:
    """Adds a robot's surroundings to its scenes.

    Args:
        scans: has the robot's last scan.
        vanished: remembers the walkers who have gone behind corners.
        persons: the persons to keep clear of, by name.
        climb_m_s: the robot's speed on stairs; None if it cannot climb. The map of such a robot has a wall in front of
            the stairs, and the robot takes ramps at the default climbing speed.
    """

    def __init__(
        self, scans: ScanView, vanished: VanishedWalkers, persons: Mapping[str, MindedPerson], climb_m_s: float | None
    ) -> None:
        self._scans = scans
        self._vanished = vanished
        self._persons = persons
        self._climb_m_s = climb_m_s

    def surround(self, bare: Scene, body: SteeredBody, near: Vicinity, now_s: float) -> Surroundings:
        """Complete the scene ``bare``, which has only the body, its motion, its lease and its reserved area."""
        scans = self._scans
        present = {name: one.hazards for name, one in self._persons.items() if one.is_near(now_s)}
        scans.follow_into(near.position)
        found = [finder.find(near, body, now_s, None if scans.is_narrow else scans) for finder in present.values()]
        reading = scans.read(near.floor.walls, body)
        persons = [one.body for one in found if one.body is not None]
        for mover in scans.movers:  # a mover that the scan misses keeps its last name
            is_missed = scans.latest is not None and mover.seen_s < scans.latest.time_s
            mover.is_person = mover in persons or (mover.is_person and is_missed)

        scene = replace(
            bare,
            walls=reading.walls,
            door_slack_m=reading.door_slack_m,
            scan=self._vanished.add_to(scans.scene(reading, persons, now_s), body, now_s),
            persons=[each for one in found for each in one.hazards],
        )
        around = Surroundings(scene, reading.things, tuple(scans.passers_by(persons, now_s)))
        if near.unfolding is None:
            return around
        return _with_stairs(around, near.unfolding, present, self._climb_m_s, now_s)


def _with_stairs(
    around: Surroundings,
    unfolding: Unfolding,
    persons: Mapping[str, HazardFinder],
    climb_m_s: float | None,
    now_s: float,
) -> Surroundings:
    """Add the flights that a robot can enter from its storey, or over a short landing from the flight that it is on."""
    building = unfolding.building
    position = unfolding.position
    layer = unfolding.layer
    is_climbing = building.flight_of(layer) is not None
    body = around.scene.body
    reach_m = body.stopping_m(body.top_m_s) + body.wall_m if is_climbing else GATE_M

    entries = []
    barred = dict[Gate, str]()
    pace_m_s = climb_m_s or CLIMB_M_S
    for gate in unfolding.gates_within(reach_m):
        is_taken = climb_m_s is not None or not building.has_steps[gate.flight]
        is_entry = gate.storey == layer or (is_climbing and gate.flight != layer)
        if is_taken and is_entry:
            who = next((name for name, one in persons.items() if one.may_be_on(building, gate, position, now_s)), None)
            entries.append(FlightEntry(gate.at(layer), gate.inward, gate.width_m, pace_m_s, who))
            barred |= {} if who is None else {gate: who}

    scene = replace(around.scene, flights=entries, pace_m_s=pace_m_s if is_climbing else math.inf)
    return around._replace(scene=scene, barred=barred)
