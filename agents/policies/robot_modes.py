"""The modes of a robot as its leader sees them, with the labels and the timers of their transitions.

A row gives the mode that follows from a condition, and the ``source`` and ``reason`` that the robot's task then has.
The planners and passes of :mod:`agents.leader.planner.team_planner` test the conditions. The state of a whole partition
is in :mod:`agents.policies.team_state`.

A team that cannot spare an escort takes posts that cover the floor. In this module, a route is one of radio links.
"""

from __future__ import annotations

from enum import Enum
from typing import Any, Final, NamedTuple, Self

from agents.belief.tracking.constants import SEARCH

LISTENS_S: Final = 2.0
"""Time for which a robot that has driven back listens for the base station."""

STALLED_S: Final = 5.0
"""Robots give up closing a gap when none of them has come nearer to its goal for this time."""

STALLED_BY_SIGHT_S: Final = 15.0
"""Replaces ``STALLED_S`` for a large team whose links need a line of sight. In such a team, a robot may have fallen
silent while it was still driving, so it is worth waiting longer."""

OUTAGE_S: Final = 60.0
"""If the base station has failed, robots wait for this time before they go home. This applies only to a minority of the
team that has no person with it. The wait is needed because a short outage looks like such a failure if peers do not
forward messages."""

FINISHES_S: Final = 30.0
"""Longest time for which a robot that closes a gap drives on after its route has failed."""

RETURNS_S: Final = 4.0
"""When a route fails, its robots have this time to drive back. The time for a short drive is added."""

AWAITS_PERSON_S: Final = 30.0
"""Time for which the robots of a failed route wait for a person whose device tells them to go back."""

HELD_S: Final = 3.0
"""A team cannot spare an escort if the leash has held its escort far from the person for this time."""

HELD_WITH_SPARE_S: Final = 12.0
"""Time for which the leash may hold the escort far from the person while a spare is on its way."""

STAYS_S: Final = 10.0
"""Robots stay at posts for this time after the need for posts has ended. Otherwise two planners would alternate."""

STAYS_BY_SIGHT_S: Final = 2.0
"""Replaces ``STAYS_S`` if links need a line of sight. This time is short, because the person is lost at the next corner
unless an escort follows soon."""

DOOR_WAITS_S: Final = 20.0
"""Time before a shut door is checked. Each check doubles this time, so a door that stays shut causes few drives."""

SPARED_S: Final = 10.0
"""A robot checks a door only while the other robots suffice for the chain. They must suffice for every position that
the person can reach within this time."""

LOOKS_S: Final = 3.0
"""Time for which a robot looks at a shut door. It takes eight scans to clear an obstacle from the map."""

CHECKS_S: Final = 60.0
"""A robot gives up a check after this time. The robot sets out only if the drive takes at most half of this time."""


class Mode(Enum):
    """What a robot is doing for the team."""

    SENT = "sent"
    CHARGING = "going to charge"
    WITHOUT_BASE = "without a base station"
    SEEKING_BASE = "seeking the base station"
    CLOSING_UP = "closing up"
    CLOSING_GAP = "closing a gap"
    STANDING_BY = "standing by"
    RETURNING = "returning"
    HELD = "held"
    CHECKING_DOOR = "checking a door"
    ESCORTING = "escorting"
    SEARCHING = "searching"
    AT_POST = "at a post"
    DEPLOYED = "deployed"


class Row(NamedTuple):
    """One row of the table of transitions."""

    mode: Mode
    """The mode that the robot enters."""
    source: str
    """The task's ``source``: the name of the planner that has given the task."""
    reason: str
    """The beginning of the task's ``reason``; empty if the plan supplies the whole text."""
    condition: str
    """When the transition is taken, in words for the log."""


class Transition(Enum):
    """Why a robot is in its mode."""

    row: Row

    # fmt: off
    ORDERED = Row(Mode.SENT, "operator", "was sent", "an operator has sent the robot somewhere")
    BATTERY_OVERDUE = Row(Mode.CHARGING, "battery", "goes to charge at once", "the robot can wait for no relief")
    BASE_FAILED = Row(Mode.WITHOUT_BASE, "ladder", "takes the base station for failed",
        f"the base station is silent even from beside it, and no agent is near; it goes home after {OUTAGE_S:g} s")
    RETURN_FAILED = Row(Mode.SEEKING_BASE, "ladder", "seeks the base station",
        f"neither closing the gap, nor returning and listening for {LISTENS_S:g} s, has brought the base station back")
    MENDING_STALLED = Row(Mode.RETURNING, "return", "goes back for", "the robot has driven out of the base station's "
        f"reach, or closing the gap has stalled for {STALLED_S:g} s ({STALLED_BY_SIGHT_S:g} s by sight)")
    GAP_UNFINISHED = Row(Mode.CLOSING_GAP, "mender", "closes the gap",
        f"the robot has been closing a gap and is heard again, but its route is still weak; for up to {FINISHES_S:g} s")
    ROUTE_FAILED = Row(Mode.RETURNING, "return", "goes back for", "driving has broken a route of the robot; for "
        f"{RETURNS_S:g} s and a short drive, or for an agent's route up to {AWAITS_PERSON_S:g} s")
    LINK_AT_RISK = Row(Mode.HELD, "leash", "keeps", "the next metres would cut off a teammate, an agent or the robot, "
        "or take the robot away from an agent who has no other measured route")
    BATTERY_LOW = Row(Mode.CHARGING, "battery", "has to charge", "the robot's battery is low")
    DOOR_SHUT = Row(Mode.CHECKING_DOOR, "door", "checks a shut door", f"a door that has been shut for {DOOR_WAITS_S:g} "
        f"s (doubled by each check) would shorten a chain or a way, and the team can spare the robot for {SPARED_S:g} "
        f"s; until it has looked for {LOOKS_S:g} s, and for up to {CHECKS_S:g} s")
    PERSON_NEAR = Row(Mode.ESCORTING, "escort", "follows", "an agent needs an escort, and the robot is near")
    TEAMMATE_RETURNS = Row(Mode.CLOSING_UP, "ladder", "closes up", "a teammate returns, or seeks the base station")
    GAP_OPEN = Row(Mode.CLOSING_GAP, "mender", "closes the gap", "a gap has opened, and the robot is needed in it")
    GAP_LEFT = Row(Mode.STANDING_BY, "mender", "leaves the gap to others", "a gap has opened, and others close it")
    PERSON_LOST = Row(Mode.SEARCHING, "search", "", f"the agent is not found yet, or lost for {SEARCH.pursued_s:g} s")
    ESCORT_HELD = Row(Mode.AT_POST, "posts", "", f"the escort has been held far from the agent for {HELD_S:g} s "
        f"({HELD_WITH_SPARE_S:g} s while a spare is on its way)")
    NO_SPARE_ESCORT = Row(Mode.AT_POST, "posts", "", "the robots are too few or too slow to spare an escort")
    POSTS_KEPT = Row(Mode.AT_POST, "posts", "", f"posts were needed within the last {STAYS_S:g} s "
        f"({STAYS_BY_SIGHT_S:g} s by sight), or a robot has fallen silent since, or the leader is new")
    POLICY_PLANS = Row(Mode.DEPLOYED, "policy", "", "no earlier planner has goals, so the policy gives the goal")
    # fmt: on

    def __new__(cls, *row: Any) -> Self:
        """Give each member its row, and a number as its value."""
        member = object.__new__(cls)
        member._value_, member.row = len(cls.__members__) + 1, Row(*row)
        return member
