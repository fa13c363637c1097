"""Builds a robot's ``state`` message from what the robot has done in one control period."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from agents.robot.perception.vicinity import Vicinity
from agents.robot.steering.activity import ActivityWatch
from agents.robot.steering.commander import Command
from agents.robot.steering.pilot import Manoeuvre
from agents.robot.steering.snapshot import Teammate
from planning.arrays import Floats
from planning.guard.scene import Hazard
from planning.world.doorways import is_in_door
from protocol.messages import DrivingReport, Mode, Point, RobotTask, State

MOST_WAYPOINTS: Final = 40
"""Greatest number of points of the path in a ``state`` message."""


def report_driving(
    command: Command,
    manoeuvre: Manoeuvre,
    watch: ActivityWatch,
    near: Vicinity,
    task: RobotTask | None,
    teammates: Sequence[Teammate],
    holder: str | None,
    *,
    obeys: bool,
) -> State:
    """The ``state`` message of a robot at ``near.position``.

    The robot asks the leader to reserve a path. ``holder`` is the teammate whose reserved area is nearest to that path.
    ``obeys`` says whether the task is still in force.
    """
    activity = watch.activity
    position = near.position

    # Find what holds the robot up, and whom it waits for.
    limit = command.limit
    cause = command.because_of
    waits_for = holder if limit == "ground" else None
    if cause is not None:
        waits_for = cause.who if isinstance(cause, Hazard) else cause.barred_by
    if not limit and manoeuvre.waits_for is not None:
        limit = "stairs"
        waits_for = manoeuvre.waits_for

    mode: Mode
    if activity == "driving":
        mode = "moving"
    elif activity == "resting":
        mode = "arrived"
    else:
        mode = "yielding"
    path = () if manoeuvre.path is None or mode == "arrived" else _points(manoeuvre.path[1:MOST_WAYPOINTS])
    mates = (_points(one.intention[:1])[0] for one in teammates if one.name == waits_for)
    is_held_up = bool(limit) or mode == "yielding"

    return State(
        position=position,
        velocity=command.drive.velocity,
        mode="holding" if limit in ("lease", "operator") else mode,
        target=None if manoeuvre.path is None else _points(manoeuvre.path[-1:])[0],
        path=(position, *path) if path else (),
        driving=DrivingReport(
            activity=activity,
            limit=limit,
            waits_for=waits_for,
            passer_by=command.yields_to_passer_by,
            in_door=is_held_up and any(is_in_door(near.floor.possible, place) for place in (position, *mates)),
            escorts=None if task is None else task.escorts,
            intention=() if manoeuvre.intention is None else _points(manoeuvre.intention),
            clears=manoeuvre.clears,
            stalled=watch.is_stalled,
            cornered_by=manoeuvre.cornered_by,
            source=task.source if task and obeys else "",
            reason=task.reason if task and obeys else "",
        ),
    )


def _points(positions: Floats) -> tuple[Point, ...]:
    return tuple([(round(100.0 * x) / 100.0, round(100.0 * y) / 100.0) for x, y in positions.tolist()])
