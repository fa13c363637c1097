"""The texts that operators read about batteries: the forecast, the lines of the log, a refusal, and the alarms."""

from __future__ import annotations

from collections.abc import Sequence

from agents.core.naming import PERSONS, Naming
from agents.core.wording import describe_position
from agents.reporting.alarms import Concern
from agents.reporting.situation_text import describe_time
from planning.environment.named_rooms import Room
from protocol.messages import Point, RobotDuty


def describe_outlook(outlook: str, lasts_s: float | None) -> str:
    """A sentence on how long the batteries can keep up the chain, from the fields of a ``relief`` message."""
    if lasts_s is not None:
        return f"the batteries can hold the present relay positions for about {describe_time(round(lasts_s))}"
    if outlook == "for_good":
        return "the robots charge fast enough to hold the present relay positions for good"
    return "it is unknown how long the batteries last: give robots.battery_s and robots.charge_s"


def describe_duty(one: RobotDuty) -> str:
    """A line of the log about a robot's new duty."""
    does = {
        "being_relieved": "waits for its relief",
        "going_home": "drives home to charge",
        "charging": "has come home to charge",
        "empty": "has run empty",
    }.get(one.duty, "is back in use")
    return f"{one.robot} {does} ({one.charge:.0%} charge)".replace("%", " %")


def describe_refusal(one: RobotDuty) -> str:
    """Why the team refuses to send a robot somewhere whose charge suffices at most for the drive home."""
    if one.duty == "empty":
        return f"the battery of {one.robot} is empty: send another robot"
    return f"{one.robot} has only {100.0 * one.charge:.0f} % charge, and has to charge first: send another robot"


def no_relief(robot: str, leaves_in_s: float, naming: Naming = PERSONS) -> Concern:
    """The alarm for a relay that has to leave its position to charge, although no robot has taken over."""
    when = f"in about {describe_time(round(leaves_in_s))}" if leaves_in_s >= 1.0 else "now"
    text = f"{robot} has to leave its relay position {when} to charge, and no robot has taken over"
    return Concern(
        "no_relief", text, f"ask {naming.the} to come back towards the base station, or add a robot", robot, 0.0
    )


def held_low(robot: str) -> Concern:
    """The alarm for a robot that has to charge, but is held by an operator's order."""
    text = f"{robot} has to drive home to charge, but an operator's order keeps it where it is"
    return Concern("battery_low", text, "order it to go on, or fetch it later", robot, 0.0)


def order_suspended(robot: str) -> Concern:
    """The alarm for a robot that an operator has sent somewhere, and that has to charge instead."""
    text = f"{robot} has to charge, and returns to the position to which it was sent only when its battery is full"
    return Concern("battery_low", text, "order it to go on, and send another robot there", robot, 0.0)


def not_charging(robot: str, position: Point, rooms: Sequence[Room] = ()) -> Concern:
    """The alarm for a robot that stands at its charging position, but whose charge does not rise."""
    text = f"{robot} waits {describe_position(position, rooms)}, but does not charge"
    return Concern("battery_low", text, "connect it to its charger, or change its battery", robot, 0.0)


def empty(robot: str, position: Point, rooms: Sequence[Room] = ()) -> Concern:
    """The alarm for a robot whose battery is empty."""
    text = f"the battery of {robot} is empty {describe_position(position, rooms)}"
    return Concern("battery_empty", text, "fetch it, or change its battery; the others continue without it", robot, 0.0)
