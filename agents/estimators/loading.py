"""Finds the estimator that a mission names, checks it, and gathers what it is built from."""

from __future__ import annotations

import difflib
import inspect
from typing import Any, Final

from agents.briefing import Person, Ranging
from agents.estimators.estimator import RangingSite
from agents.plug_ins import TRACK, EstimatorChoice, Socket, UnfitPlugIn
from planning.environment import Environment

SOCKET: Final = Socket(
    {"ellipsoid": "agents.estimators.ellipsoid:EllipsoidEstimator"},
    "docs/guides/compare.md says what an estimator does",
    (TRACK,),
)


def check_estimator(choice: EstimatorChoice) -> type[Any]:
    """Return the class of an estimator if it can be built from a site.

    Raises:
        UnfitPlugIn: it cannot be loaded, or takes something else.
    """
    short = (*SOCKET.usual, *SOCKET.built_in)
    is_unknown = ":" not in choice.estimator and choice.estimator not in short
    if is_unknown and (near := difflib.get_close_matches(choice.estimator, short, n=1)):
        raise UnfitPlugIn(f"is not a known estimator; did you mean '{near[0]}'")

    found = SOCKET.load(choice.estimator, choice.folder, ("update",))
    try:
        inspect.signature(found).bind(None)
    except TypeError as problem:
        raise UnfitPlugIn(f"cannot be built from a site alone: {problem}; {SOCKET.page}") from problem
    return found


def describe_site(ranging: Ranging, person: Person, floor: Environment) -> RangingSite:
    """What the estimator of a person is told, given the team's radios and floor plan."""
    return RangingSite(
        environment=floor, speed_m_s=person.speed_m_s, longer_m=ranging.longer_m, through_walls=ranging.through_walls
    )
