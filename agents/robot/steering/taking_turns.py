"""Lets two robots that do not hear each other take turns at a door.

Such robots are *strangers*. Each sees the other as a passer-by, and they cannot agree on which goes first. So the robot
that heads roughly north-east leaves the door free: it backs out if it has to, and waits in a bay
(:mod:`agents.robot.steering.bays`). The other robot does so only if that has not helped.

The mouth of a door is taken as the disc around its middle within which a robot's centre may block it. These rules are
only preferences. The guard keeps the robot safe.
"""

from __future__ import annotations

import cmath
import math
from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.backing_out import list_behind
from agents.robot.steering.bays import Bays, choose_bay, list_places
from agents.robot.steering.meetings import HOLDS_S, PATIENCE_S
from agents.robot.steering.snapshot import PersonForecast, Snapshot, Yielding
from planning.arrays import Floats
from planning.guard.stopping import STANDS_M_S
from planning.paths.polyline import distances
from protocol.messages import Point

NEAR_M: Final = 2.5
"""A robot looks for bays within this distance of the door."""

YIELDING_DIRECTION: Final = cmath.rect(1.0, 1.0)
"""Of two strangers at a door, the robot that heads in this direction yields. The direction is a complex unit vector in
the map frame. Its angle is 1 rad, so that no usual door's axis is at right angles to it."""

FACES_M: Final = 0.5
"""Two strangers meet at a door if both are within this distance of its mouth."""

INSISTS_S: Final = 5.0
"""The stranger that has the right of way yields too, once it has stood at the door for this long."""

BAY_S: Final = 1.0
"""Time after which a robot chooses its bay again."""

SPARE_M: Final = 0.2
"""The extra clearance that a bay should have."""


@dataclass(slots=True)
class _Turn:
    """A door that a stranger wants to pass.

    Positions in the *door's frame* are complex numbers, in metres from the door's middle. The real axis points through
    the door, to the side of the stranger.
    """

    middle: complex
    axis: complex
    mouth_m: float
    """The robot blocks the door while its centre is within this distance of the middle."""
    came_s: float
    """When the stranger last moved at the door."""
    moved_s: float
    """When the robot last moved."""
    yields: bool = False
    bay: Point | None = None
    chosen_s: float = -math.inf
    is_leaving: bool = False
    """Whether the stranger has passed the door, and its last motion led away from the door. Both are needed, because a
    braking robot may seem to move back."""

    def locate(self, position: Point | Floats) -> complex:
        """A position of the map frame in the door's frame."""
        return (complex(position[0], position[1]) - self.middle) / self.axis


class TakingTurns:
    """Remembers the door at which one robot takes turns with a stranger."""

    def __init__(self) -> None:
        self._turn: _Turn | None = None

    @property
    def shared(self) -> Floats | None:
        """The disc (1, 5) around the door at which the robot takes turns with a stranger; None if there is none."""
        if (turn := self._turn) is None:
            return None
        return np.array([(*(turn.middle.real, turn.middle.imag) * 2, turn.mouth_m + FACES_M)])

    def update(self, snapshot: Snapshot, body: SteeredBody) -> Yielding | None:
        """How the robot leaves a door to a stranger in this control period; None if it does not."""
        if self._turn is None or not _is_awaited(self._turn, snapshot):
            self._turn = _find_stranger(snapshot, body)
        if (turn := self._turn) is None or not _gives_way(turn, snapshot):
            return None

        turn.yields = True
        if snapshot.time_s >= turn.chosen_s + BAY_S:
            turn.chosen_s = snapshot.time_s
            turn.bay = _choose_bay(turn, snapshot, body)
        return Yielding(None, turn.bay, _find_way_back(turn, snapshot, body))


def _measure_approach_m_s(forecast: PersonForecast, middle: complex) -> float:
    """How fast a passer-by approaches the position ``middle``; negative if they leave."""
    x, y, u, v = forecast.likely[0, :4].tolist()
    return (complex(u, v) * cmath.rect(1.0, -cmath.phase(middle - complex(x, y)))).real


def _find_stranger(snapshot: Snapshot, body: SteeredBody) -> _Turn | None:
    """The turn at the robot's door, if a passer-by that may be a teammate comes to the other side."""
    doors = snapshot.floor.doors
    now_s = snapshot.time_s
    if not (snapshot.is_wary and snapshot.passers_by and len(doors.middles)):
        return None

    row = int(np.hypot(*(doors.middles - snapshot.position).T).argmin())
    middle = complex(*doors.middles[row])
    axis = 1.0j * complex(*doors.across[row])
    here = (complex(*snapshot.position) - middle) / axis
    mouth_m = doors.mouths(body.radius_m).item(row, 4)

    for passer_by in snapshot.passers_by:
        other = (complex(*passer_by.position) - middle) / axis
        side = math.copysign(1.0, (other - here).real)
        is_opposite = max(side * here.real, -side * other.real) < body.radius_m
        leaves = side * (complex(*passer_by.likely[0, 2:4]) / axis).real > STANDS_M_S
        if is_opposite and not leaves and max(abs(here), abs(other)) < mouth_m + FACES_M:
            return _Turn(middle, side * axis, mouth_m, now_s, now_s)
    return None


def _is_awaited(turn: _Turn, snapshot: Snapshot) -> bool:
    """Whether a stranger has yet to pass the door.

    Also records the stranger's direction of motion in ``turn``, because the robot cannot see the door from most bays.
    """
    within_m = turn.mouth_m + FACES_M
    at_door = [one for one in snapshot.passers_by if abs(turn.locate(one.position)) < within_m]
    if not turn.yields:  # this robot goes first
        return bool(at_door) and abs(turn.locate(snapshot.position)) < within_m

    for passer_by in at_door:
        if approach_m_s := _measure_approach_m_s(passer_by, turn.middle):
            turn.came_s = snapshot.time_s
            turn.is_leaving = approach_m_s < 0.0 and turn.locate(passer_by.position).real < 0.0
    return snapshot.time_s < turn.came_s + (HOLDS_S if turn.is_leaving and not at_door else PATIENCE_S)


def _gives_way(turn: _Turn, snapshot: Snapshot) -> bool:
    """Whether this robot has to leave the door to the stranger. Also updates the times in ``turn``."""
    if abs(snapshot.state.speed_m_s) > STANDS_M_S:
        turn.moved_s = snapshot.time_s
    if not turn.yields:
        turn.came_s = snapshot.time_s
    return turn.yields or (turn.axis / YIELDING_DIRECTION).real > 0.0 or snapshot.time_s > turn.moved_s + INSISTS_S


def _choose_bay(turn: _Turn, snapshot: Snapshot, body: SteeredBody) -> Point | None:
    """The best bay on the robot's side of the door; None if that side has no room."""
    routes = snapshot.floor.routes
    door = routes.nearest((turn.middle.real, turn.middle.imag))
    places = np.vstack([routes.nearest(snapshot.position), list_places(routes, door, NEAR_M)])
    local = (places @ (1.0, 1.0j) - turn.middle) / turn.axis
    if not (is_on_side := local.real < 0.0).any():
        return None

    # A stranger needs more room than a person. It is probably cut off, and on its way to the base station.
    base = routes.nearest(snapshot.base)
    home = routes.path(door, base if routes.joins(door, base) else door)
    lacks_m = np.maximum(turn.mouth_m + SPARE_M + FACES_M - distances(home, places), 0.0)

    # Leave room for a teammate in the door to back out.
    for mate in snapshot.teammates:
        if abs(turn.locate(mate.intention[0])) < min(abs(local[0]), turn.mouth_m):
            lacks_m += np.maximum(body.ground_m + mate.ground_m + SPARE_M - np.abs(local + turn.mouth_m), 0.0)

    bays = Bays(places[is_on_side], lacks_m[is_on_side])
    return choose_bay(routes, bays, snapshot.position, body.ground_m, snapshot.teammates)


def _find_way_back(turn: _Turn, snapshot: Snapshot, body: SteeredBody) -> Floats | None:
    """The path (m, 2) on which the robot backs out of the door; None if it need not or cannot back out."""
    faces = (cmath.rect(1.0, snapshot.state.heading_rad) / turn.axis).real > 0.0
    if abs(turn.locate(snapshot.position)) > turn.mouth_m or not faces:
        return None
    points = list_behind(snapshot, body)
    return np.vstack([snapshot.state[:2], points]) if len(points) else None
