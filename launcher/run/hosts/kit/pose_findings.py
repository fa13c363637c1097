"""Judges the pose driver of an agent that is a robot. The driver must give poses in the map's frame."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Final

from agents.hardware.checked_agent import START_M
from agents.hardware.own_layer import OwnLayer
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.devices import Device
from launcher.run.hosts.kit.starts import Starts
from launcher.run.hosts.kit.survey import DeviceSurvey
from launcher.wording import table_of, text_of
from protocol.messages import Point

WHAT: Final = "pose"

TRUSTED: Final = 0.9
"""Least share of the polls in which a driver has to give a usable pose."""

_REMEDY: Final = (
    "start the robot, localise it, and check its driver (docs/reference/drivers.md#your-robot-as-the-agent)"
)


def judge_pose(starts: Starts, device: Device, survey: DeviceSurvey) -> Iterator[Finding]:
    """The findings of one pose driver."""
    fault, _, remedy = survey.trouble.partition("; ")
    because = f", because {fault}" if fault else ""
    if (pose := survey.pose) is None:
        yield Finding(WHAT, f"{device} gives no pose{because}", remedy or _REMEDY)
        return
    if pose.trusted < TRUSTED:
        share = f"only {100.0 * pose.trusted:.0f} % of the time"
        yield Finding(WHAT, f"{device} gives a usable pose {share}{because}", remedy or _REMEDY)
    elif fault:
        yield Finding(WHAT, f"{device}: {survey.trouble}", careful=True)
    yield _judge_position(starts, device, pose.position)
    if pose.route_m:
        yield Finding(WHAT, f"{device} reports a planned path, of which {pose.route_m:.1f} m are left")
    else:
        yield Finding(WHAT, f"{device} reports no planned path now; the team does not need one")


def _judge_position(starts: Starts, device: Device, position: Point) -> Finding:
    mission = starts.mission
    name = device.peer
    layer = OwnLayer(starts.environment, mission.entry(name).start, climbs=True)
    start = layer.out_of_plane(mission.entry(name).start)
    here = (round(position[0], 2), round(position[1], 2))
    text = f"{device} gives the position {text_of(here)}"
    frame = "have it report poses in metres, in the map's frame"
    if layer.plan is not None and not layer.plan.contains([position])[0]:
        return Finding(WHAT, f"{text}, which is inside a wall or outside the map", frame)
    off_m = math.dist(position, start)
    if starts.is_there(name) and off_m > START_M + mission.person_traits[name].pose_error_m:
        remedy = f"if the robot stands at its start, {frame}; else drive it there, or change {table_of(name)}.start"
        return Finding(WHAT, f"{text}, which is {off_m:.1f} m from its start {text_of(start)}", remedy)
    return Finding(WHAT, f"{text}, {off_m:.1f} m from its start")
