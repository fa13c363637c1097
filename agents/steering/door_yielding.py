"""Decides when and how a robot leaves a door free for a person, or for a teammate that it does not hear.

A person who is held up stands still, and then no forecast shows where they want to go. So a robot that has seen a
person come to a door remembers that until the person is through, or has gone. A *bay* is a position at which the robot
waits out of the way. Until the person has passed:

===================================================  ===============================================================
a robot that                                         does this
===================================================  ===============================================================
is in the door, and can be out before the person     drives on to a bay on the person's side
is in the door, and faces the person                 backs out if it can, and then drives to a bay on the far side
is near the door                                     waits in a bay on its own side, and leaves room for backing out
is in the door, and stands                           is *cornered*, and has the leader ask the person to step back
===================================================  ===============================================================

A nimble robot (:func:`is_nimble`) gets no bay for a person, because its rollouts reach out of the door
(:func:`agents.steering.terms.in_doorway`). The *mouth* of a door is the disc around its middle within which a robot's
centre may block it.

Two robots that do not hear each other are *strangers*. Each sees the other as a passer-by, and they cannot agree on
which goes first. So the robot that heads roughly north-east leaves the door free as it would for a person. The other
robot does so only if that has not helped.

These rules are only preferences. The guard, which is the collision monitor, keeps the robot safe.

A Clearpath Jackal cannot back out far enough if it has stopped about 0.2 to 0.7 m beyond the middle of a door. So if
the person walks straight on, the Jackal follows through a narrow door only when they are about 4 m ahead.
"""

from __future__ import annotations

import cmath
import math
from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.scene.body import SteeredBody
from agents.steering.bays import Bays, choose_bay
from agents.steering.snapshot import PersonForecast, Snapshot, Yielding
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.guard.limits import BACKS_M, ON_TRACK_M, UNSEEN_M_S
from planning.guard.scene import NOWHERE
from planning.guard.stopping import STANDS_M_S
from planning.paths.polyline import distances
from protocol.messages import Point

NEAR_M: Final = 2.5
"""A robot considers the doors within this distance, and looks for bays within this distance of a door."""

APPROACH_SHARE = 0.5
"""A person comes to a door if they approach it at this share of their top speed or faster."""

COMES_M = 6.0
"""Greatest distance from a door at which a person counts as coming to it."""

AT_DOOR_M: Final = 2.2
"""A person within this distance of a door may be waiting to pass it. A cornered robot is free again once the person is
farther than this from the robot."""

HOLDS_S = 1.0
"""Time for which a robot still expects a person after they last approached the door."""

PATIENCE_S = 6.0
"""A robot keeps the door free this long for a person who waits there, or for a stranger that has not passed yet."""

STOPS_M: Final = 1.5
"""Approximate distance at which the guard stops a robot that faces a person."""

CORNERED_S = 0.8
"""A robot is cornered once it has stood in the door for this long, close to a person who waits."""

HELD_M = 0.5
"""Greatest gap between the discs of robot and person at which the robot can become cornered."""

TURNS_RAD_S = 0.5
"""A robot that turns faster than this does not count as standing in the door."""

YIELDING_DIRECTION: Final = cmath.rect(1.0, 1.0)
"""Of two strangers at a door, the robot that heads in this direction yields. The direction is a complex unit vector in
the map frame. Its angle is 1 rad, so that no usual door's axis is at right angles to it."""

FACES_M: Final = 0.5
"""Two strangers meet at a door if both are within this distance of its mouth."""

INSISTS_S: Final = 5.0
"""The stranger that has the right of way yields too, once it has stood at the door for this long."""

BAY_S = 1.0
"""Time after which a robot chooses its bay again."""

GRID_SPACING_M = 0.2
"""Spacing of the grid from which bays are chosen. It is also the extra clearance that a bay should have."""


@dataclass(slots=True)
class _Meeting:
    """A door that a person or a stranger wants to pass.

    Positions in the *door's frame* are complex numbers, in metres from the door's middle. The real axis points through
    the door, to the side of the person or the stranger.
    """

    who: str | None
    """The person; None for a passer-by that may be a teammate."""
    middle: complex
    axis: complex
    mouth_m: float
    """The robot blocks the door while its centre is within this distance of the middle."""
    came_s: float
    """When the person last approached the door."""
    moved_s: float
    """When the robot last moved, or did not block the door."""
    side: float = 0.0
    """The side on which the robot waits: 1 for the person's side, -1 for the far side, 0 before it has chosen."""
    bay: Point | None = None
    chosen_s: float = -math.inf
    is_cornered: bool = False
    was_cornered: bool = False
    is_leaving: bool = False
    """Whether a stranger has passed the door, and its last motion led away from the door. Both are needed, because a
    braking robot may seem to move back."""

    def locate(self, position: Point | Floats) -> complex:
        """A position of the map frame in the door's frame."""
        return (complex(position[0], position[1]) - self.middle) / self.axis


class DoorYielding:
    """Remembers which door one robot leaves free, and for whom."""

    def __init__(self) -> None:
        self._meeting: _Meeting | None = None
        self._stranger: _Meeting | None = None

    @property
    def shared(self) -> Floats | None:
        """The disc (1, 5) around the door at which the robot takes turns with a stranger; None if there is none."""
        if (meeting := self._stranger) is None:
            return None
        return np.array([(*(meeting.middle.real, meeting.middle.imag) * 2, meeting.mouth_m + FACES_M)])

    def update(self, snapshot: Snapshot, body: SteeredBody) -> Yielding | None:
        """How the robot leaves a door free in this control period; None if it does not."""
        if self._meeting is None or not _goes_on(self._meeting, snapshot):
            self._meeting = _find_meeting(snapshot, body)
        if self._stranger is None or not _is_awaited(self._stranger, snapshot):
            self._stranger = _find_stranger(snapshot, body)
        if (meeting := self._meeting or self._stranger) is None or snapshot.clearing is not None:
            return None

        if meeting.who is None:
            if not _gives_way(meeting, snapshot):
                return None
            side = -1.0
        else:
            forecast = snapshot.forecasts[meeting.who]
            _note_cornered(meeting, forecast, snapshot, body)
            if is_nimble(body) or _is_bound_elsewhere(meeting, snapshot):
                return Yielding(meeting.who, is_cornered=meeting.is_cornered)
            side = _choose_side(meeting, forecast, snapshot, body)

        if side != meeting.side or snapshot.time_s >= meeting.chosen_s + BAY_S:
            meeting.side = side
            meeting.chosen_s = snapshot.time_s
            meeting.bay = _choose_bay(meeting, snapshot, body)
        return Yielding(meeting.who, meeting.bay, _find_way_back(meeting, snapshot, body), meeting.is_cornered)


def is_nimble(body: SteeredBody) -> bool:
    """Whether a robot can turn anywhere, and can drive away from a person at once."""
    if body.takes != "velocities":
        return True
    return body.outline is None and body.dynamics.reverse_m_s >= UNSEEN_M_S


def _nears(forecast: PersonForecast, middle: complex) -> float:
    """How fast a person approaches the position ``middle``, as a share of their top speed; negative if they leave."""
    x, y, u, v = forecast.likely[0, :4].tolist()
    return (complex(u, v) * cmath.rect(1.0, -cmath.phase(middle - complex(x, y)))).real / forecast.likely.item(0, 6)


def _find_meeting(snapshot: Snapshot, body: SteeredBody) -> _Meeting | None:
    """The meeting with a person who comes to the nearest door; None if nobody comes, or the robot is behind them."""
    doors = snapshot.floor.doors
    now_s = snapshot.time_s
    if not snapshot.forecasts or not len(doors.middles):
        return None

    row = int(np.hypot(*(doors.middles - snapshot.position).T).argmin())
    middle = complex(*doors.middles[row])
    axis = 1.0j * complex(*doors.across[row])
    here = complex(*snapshot.position) - middle

    for who, forecast in snapshot.forecasts.items() if abs(here) < NEAR_M else ():
        person = complex(*forecast.likely[0, :2]) - middle
        if forecast.is_lost or abs(person) > COMES_M or _nears(forecast, middle) < APPROACH_SHARE:
            continue
        axis *= math.copysign(1.0, (person / axis).real)
        mouth_m = doors.mouths(body.radius_m).item(row, 4)
        if (here / axis).real < 0.0 or abs(here) < min(mouth_m, abs(person)):
            return _Meeting(who, middle, axis, mouth_m, now_s, now_s)
    return None


def _goes_on(meeting: _Meeting, snapshot: Snapshot) -> bool:
    """Whether the person still wants to pass the door. Also updates ``meeting.came_s``."""
    if (forecast := snapshot.forecasts.get(meeting.who or "")) is None:
        return False

    here = meeting.locate(snapshot.position)
    person = meeting.locate(forecast.likely[0])
    nears = _nears(forecast, meeting.middle)
    if nears >= APPROACH_SHARE or meeting.is_cornered:
        meeting.came_s = snapshot.time_s

    stays_at_door = abs(person) < AT_DOOR_M and nears > -APPROACH_SHARE
    waits = meeting.was_cornered or stays_at_door
    is_expected = snapshot.time_s < meeting.came_s + (PATIENCE_S if waits else HOLDS_S)
    return is_expected and person.real > -meeting.mouth_m and abs(here) < NEAR_M + BACKS_M


def _find_stranger(snapshot: Snapshot, body: SteeredBody) -> _Meeting | None:
    """The meeting at the robot's door, if a passer-by that may be a teammate comes to the other side."""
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
        other = (complex(*passer_by.likely[0, :2]) - middle) / axis
        side = math.copysign(1.0, (other - here).real)
        is_opposite = max(side * here.real, -side * other.real) < body.radius_m
        leaves = side * (complex(*passer_by.likely[0, 2:4]) / axis).real > STANDS_M_S
        if is_opposite and not leaves and max(abs(here), abs(other)) < mouth_m + FACES_M:
            return _Meeting(None, middle, side * axis, mouth_m, now_s, now_s)
    return None


def _is_awaited(meeting: _Meeting, snapshot: Snapshot) -> bool:
    """Whether a stranger has yet to pass the door.

    Also records the stranger's direction of motion in ``meeting``, because the robot cannot see the door from most
    bays.
    """
    within_m = meeting.mouth_m + FACES_M
    at_door = [one for one in snapshot.passers_by if abs(meeting.locate(one.likely[0])) < within_m]
    if not meeting.side:  # this robot goes first
        return bool(at_door) and abs(meeting.locate(snapshot.position)) < within_m

    for passer_by in at_door:
        if nears := _nears(passer_by, meeting.middle):
            meeting.came_s = snapshot.time_s
            meeting.is_leaving = nears < 0.0 and meeting.locate(passer_by.likely[0]).real < 0.0
    return snapshot.time_s < meeting.came_s + (HOLDS_S if meeting.is_leaving and not at_door else PATIENCE_S)


def _gives_way(meeting: _Meeting, snapshot: Snapshot) -> bool:
    """Whether this robot has to leave the door to the stranger. Also updates the times in ``meeting``."""
    if abs(snapshot.state.speed_m_s) > STANDS_M_S:
        meeting.moved_s = snapshot.time_s
    if not meeting.side:
        meeting.came_s = snapshot.time_s
    return (
        bool(meeting.side)
        or (meeting.axis / YIELDING_DIRECTION).real > 0.0
        or snapshot.time_s > meeting.moved_s + INSISTS_S
    )


def _note_cornered(meeting: _Meeting, forecast: PersonForecast, snapshot: Snapshot, body: SteeredBody) -> None:
    """Update whether the robot is cornered.

    A robot stays cornered until it is out of the door, or until the person has passed or has stepped back.
    """
    state = snapshot.state
    here = meeting.locate(snapshot.position)
    person = meeting.locate(forecast.likely[0])

    within_m = AT_DOOR_M if meeting.is_cornered else body.radius_m + forecast.radius_m + HELD_M
    bars = abs(here) < meeting.mouth_m and person.real > here.real and abs(person - here) < within_m
    if not bars or abs(state.speed_m_s) > STANDS_M_S or abs(state.turning_rad_s) > TURNS_RAD_S:
        meeting.moved_s = snapshot.time_s

    waits = math.hypot(*forecast.likely[0, 2:4]) < APPROACH_SHARE * forecast.likely.item(0, 6)
    is_deadlocked = waits and snapshot.time_s >= meeting.moved_s + CORNERED_S
    meeting.is_cornered = bars and (meeting.is_cornered or is_deadlocked)

    # A person who steps back for a teammate in the door will return, too.
    mates = (meeting.locate(one.intention[0]) for one in snapshot.teammates)
    is_held_up = waits and any(abs(one) < meeting.mouth_m and abs(person - one) < within_m for one in mates)
    meeting.was_cornered |= meeting.is_cornered or is_held_up


def _is_bound_elsewhere(meeting: _Meeting, snapshot: Snapshot) -> bool:
    """Whether a robot is out of the door, and its goal is on the same side and well away from the door."""
    here = meeting.locate(snapshot.position)
    goal = meeting.locate(snapshot.task.goal)
    is_clear = abs(here) > meeting.mouth_m and abs(goal) > meeting.mouth_m + BACKS_M
    return is_clear and not snapshot.task.escorts and here.real * goal.real > 0.0


def _choose_side(meeting: _Meeting, forecast: PersonForecast, snapshot: Snapshot, body: SteeredBody) -> float:
    """The side of the door on which the robot should wait, as :attr:`_Meeting.side`.

    A robot in the door drives on to the person's side if it has the time for that, or if it cannot back out.
    """
    state = snapshot.state
    here = meeting.locate(snapshot.position)
    person = meeting.locate(forecast.likely[0])
    has_turned_aside = here.real > 0.0 and abs(here.imag) > 0.5 * meeting.mouth_m
    if abs(here) > meeting.mouth_m or has_turned_aside:
        return math.copysign(1.0, here.real)

    # The robot is in the door. Find its heading, and where it would stop, in the door's frame.
    ahead = cmath.rect(1.0, state.heading_rad) / meeting.axis
    stops = here + ahead * state.speed_m_s * abs(state.speed_m_s) / (2.0 * body.dynamics.brake_m_s2)
    if ahead.real < 0.0:  # the robot faces away from the person
        return -1.0
    if body.backs_m_s and stops.real > BACKS_M - 0.8 * meeting.mouth_m:  # it is too far in to back out blindly
        return 1.0
    if body.outline is not None and not len(_list_behind(meeting, snapshot, body)):  # it cannot turn in the door
        return 1.0 if stops.real > -body.wall_m else -1.0

    needs_s = (meeting.mouth_m - here.real) / max(state.speed_m_s, min(body.top_m_s, UNSEEN_M_S))
    return 1.0 if needs_s * forecast.likely.item(0, 6) < abs(person - here) - STOPS_M else -1.0


def _choose_bay(meeting: _Meeting, snapshot: Snapshot, body: SteeredBody) -> Point | None:
    """The best bay on the side of the door that the robot has chosen; None if that side has no room."""
    routes = snapshot.floor.routes
    steps_m = np.arange(-NEAR_M, NEAR_M, GRID_SPACING_M)
    grid = meeting.middle + meeting.axis * (steps_m[steps_m * meeting.side > 0.0, None] + 1.0j * steps_m).ravel()
    places = np.column_stack([grid.real, grid.imag])
    places = np.vstack([snapshot.position, places[routes.environment.contains(places)]])
    places = pulled_inside(routes.environment, places)
    local = (places @ (1.0, 1.0j) - meeting.middle) / meeting.axis
    if not (is_on_side := local.real * meeting.side > 0.0).any():
        return None

    # Find how much room each position lacks: to the door's mouth, or to the stranger's likely path.
    lacks_m = np.maximum(meeting.mouth_m + GRID_SPACING_M - np.abs(local), 0.0)
    if meeting.who is None:
        # A stranger needs more room than a person. It is probably cut off, and on its way to the base station.
        door = routes.nearest((meeting.middle.real, meeting.middle.imag))
        base = routes.nearest(snapshot.base)
        home = routes.path(door, base if routes.joins(door, base) else door)
        lacks_m = np.maximum(meeting.mouth_m + GRID_SPACING_M + FACES_M - distances(home, places), 0.0)

    # Leave room for a teammate in the door to back out.
    for mate in snapshot.teammates if meeting.side < 0.0 else ():
        if abs(meeting.locate(mate.intention[0])) < min(abs(local[0]), meeting.mouth_m):
            lacks_m += np.maximum(body.ground_m + mate.ground_m + GRID_SPACING_M - np.abs(local + meeting.mouth_m), 0.0)

    bays = Bays(places[is_on_side], lacks_m[is_on_side])
    start = snapshot.position
    if abs(local[0]) < meeting.mouth_m and meeting.side > 0.0:  # the robot has no time to turn round
        ahead = complex(*start) + cmath.rect(GRID_SPACING_M, snapshot.state.heading_rad)
        start = ahead.real, ahead.imag
    return choose_bay(routes, bays, start, body.ground_m, snapshot.teammates)


def _find_way_back(meeting: _Meeting, snapshot: Snapshot, body: SteeredBody) -> Floats | None:
    """The path (m, 2) on which the robot backs out of the door; None if it need not or cannot back out."""
    faces = (cmath.rect(1.0, snapshot.state.heading_rad) / meeting.axis).real > 0.0
    if meeting.side > 0.0 or abs(meeting.locate(snapshot.position)) > meeting.mouth_m or not faces:
        return None
    points = _list_behind(meeting, snapshot, body)
    return np.vstack([snapshot.state[:2], points]) if len(points) else None


def _list_behind(meeting: _Meeting, snapshot: Snapshot, body: SteeredBody) -> Floats:
    """The points (n, 2) along which a robot can back out.

    A robot whose scanner does not look behind takes the path on which it came. Other robots take the door's axis.
    """
    state = snapshot.state
    here = meeting.locate(snapshot.position)
    ahead = cmath.rect(1.0, state.heading_rad)

    if body.backs_m_s:
        track = snapshot.scene.fresh_track
        points = np.vstack([track, track[-1:] - ON_TRACK_M * np.array([ahead.real, ahead.imag])])
    elif body.outline is not None and body.most_reverse_m_s:
        axis = meeting.middle + meeting.axis * np.arange(
            here.real - GRID_SPACING_M, here.real - BACKS_M, -GRID_SPACING_M
        )
        points = np.column_stack([axis.real, axis.imag])
    else:
        return NOWHERE

    return np.asarray(points[(points - state[:2]) @ (ahead.real, ahead.imag) < -0.5 * ON_TRACK_M])
