"""The state machine of a partition: it serves, searches, mends, returns, or has no base station.

Every transition is in :func:`next_state`, which reads only the truth values of :class:`Facts`. The state then selects
the planner (:func:`select_planner`). :mod:`agents.leader.planner.who_plans` finds the facts for each plan.

A partition that hears the base station does its *duty*: it mends, searches or serves. A partition that is cut off goes
through the *rungs* of the ladder (:mod:`agents.leader.planner.ladder`), each until that rung has failed::

    MENDING_FIRST   → RETURNING_SECOND ┐
                                       ├→ GOING_HOME → WITHOUT_BASE
    RETURNING_FIRST → MENDING_SECOND   ┘
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto
from typing import Final, NamedTuple

from protocol.messages import Point


class TeamState(Enum):
    """What a partition of the team is doing."""

    SERVING = auto()
    """The robots keep the chains to the persons."""
    SEARCHING = auto()
    """The robots search for the only person."""
    MENDING = auto()
    """The robots close a gap to teammates that are not heard."""
    MENDING_FIRST = auto()
    """The robots close the gap to the base station, and have not tried to return."""
    RETURNING_SECOND = auto()
    """Mending has failed. The robot nearest to the base station returns to where it last had a good route."""
    RETURNING_FIRST = auto()
    """That robot returns before the robots have tried to mend."""
    MENDING_SECOND = auto()
    """Returning has failed. A relay may have died, so the robots close the gap."""
    GOING_HOME = auto()
    """Both have failed. One robot drives to the base station, and the others close up."""
    WITHOUT_BASE = auto()
    """The robots take the base station for failed."""


DUTIES: Final = (TeamState.SERVING, TeamState.SEARCHING, TeamState.MENDING)
RUNGS: Final = tuple(state for state in TeamState if state not in DUTIES)
MENDING_RUNGS: Final = (TeamState.MENDING_FIRST, TeamState.MENDING_SECOND)
RETURNING_RUNGS: Final = (TeamState.RETURNING_FIRST, TeamState.RETURNING_SECOND)


class Planner(Enum):
    """Who gives the goals of a plan."""

    LADDER = auto()
    MENDER = auto()
    SEARCH = auto()
    POSTS = auto()
    POLICY = auto()


class Facts(NamedTuple):
    """All that the transitions and the choice of the planner depend on."""

    can_mend: bool = False
    """A gap is open, and the mender has goals for it."""
    is_person_lost: bool = False
    """The only person needs a search."""
    takes_posts: bool = False
    """The team serves from posts, and knows where its persons are."""
    is_cut_off: bool = False
    """The base station is unheard, and the ladder has robots to lead back."""
    is_route_weak: bool = False
    """The base station is heard, but the robots of the rung have no steady route yet, and the rung has time left."""
    is_base_silent: bool = False
    """A robot has stood beside the base station, and has not heard it."""
    has_driven_out: bool = False
    """Driving explains the break, and links are by radio or the robots are too slow to follow the person."""
    is_mending_hopeless: bool = False
    """Mending is a longer drive than going home, or the base station has been unheard for too long."""
    is_robot_gone: bool = False
    """The robot that drives back has left this partition."""
    has_rung_failed: bool = False
    """Mending has stalled, or the robot that drives back is late, or has listened at its goal in vain."""
    can_go_home: bool = False
    """No robot has reached the base station yet, and a robot that has not been late has a path to it."""
    is_stranded: bool = False
    """The partition is a minority of the team, and has no person on its side."""


@dataclass(frozen=True)
class Progress:
    """The state of a partition, with the deadline and the robot of a rung."""

    state: TeamState = TeamState.SERVING
    robot: str = ""
    """The robot that drives back towards the base station."""
    goal: Point | None = None
    """The goal of that robot; metres, map frame."""
    until_s: float = 0.0
    """The mission time at which the rung fails."""
    left_m: float = 0.0
    """For robots that close a gap: the distance that remained to drive when they last made progress."""
    late: tuple[str, ...] = ()
    """The robots that have not reached the base station in time."""


def next_state(state: TeamState, facts: Facts) -> TeamState:
    """The state that follows ``state``."""
    if not facts.is_cut_off:
        # One packet does not end the ladder. A restart would send back a robot that has nearly closed the gap.
        return state if state in RUNGS and facts.is_route_weak else _find_duty(facts)

    if state is TeamState.WITHOUT_BASE or facts.is_base_silent:
        return TeamState.WITHOUT_BASE
    if state in DUTIES and facts.has_driven_out:
        return TeamState.RETURNING_FIRST
    if state in DUTIES:
        return TeamState.RETURNING_SECOND if facts.is_mending_hopeless else TeamState.MENDING_FIRST
    if facts.is_robot_gone:
        return TeamState.MENDING_FIRST
    if not facts.has_rung_failed:
        return state

    if state is TeamState.MENDING_FIRST:
        return TeamState.RETURNING_SECOND
    if state is TeamState.RETURNING_FIRST:
        return TeamState.MENDING_SECOND
    return TeamState.GOING_HOME if facts.can_go_home else TeamState.WITHOUT_BASE


def select_planner(state: TeamState, facts: Facts) -> Planner:
    """The planner of a partition in a state. A rung that has no goals for the robots leaves them to their duty."""
    if facts.is_cut_off and state in (*RETURNING_RUNGS, TeamState.GOING_HOME):
        return Planner.LADDER
    if state is TeamState.WITHOUT_BASE and facts.is_stranded:
        return Planner.LADDER

    if facts.can_mend and state is not TeamState.WITHOUT_BASE:
        return Planner.MENDER
    if facts.is_person_lost:
        return Planner.SEARCH
    return Planner.POSTS if facts.takes_posts else Planner.POLICY


def _find_duty(facts: Facts) -> TeamState:
    """What a partition does if it hears the base station."""
    if facts.can_mend:
        return TeamState.MENDING
    return TeamState.SEARCHING if facts.is_person_lost else TeamState.SERVING
