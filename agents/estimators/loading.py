"""Finds the estimator that a mission names, checks it, and describes the site from which it is built."""

from __future__ import annotations

from typing import Any, Final

from agents.core.briefing import Briefing, Person
from agents.core.plug_ins import TRACK, EstimatorChoice, Socket
from agents.estimators.estimator import RangingSite
from planning.environment import Environment

SOCKET: Final = Socket(
    {"ellipsoid": "agents.estimators.ellipsoid:EllipsoidEstimator"},
    "docs/guides/compare.md says what an estimator does",
    (TRACK,),
)


def load_estimator(choice: EstimatorChoice) -> type[Any]:
    """The class of an estimator, whatever its options. Raises UnfitPlugIn if it cannot be loaded."""
    return SOCKET.load_method("estimator", choice.estimator, choice.folder, "update")


def check_estimator(choice: EstimatorChoice) -> type[Any]:
    """Return the class of an estimator if it can be built from a site and its options.

    Raises:
        UnfitPlugIn: the class cannot be loaded, or takes other arguments.
    """
    estimator = load_estimator(choice)
    SOCKET.check_options(estimator, choice.options)
    return estimator


def describe_site(briefing: Briefing, person: Person, floor: Environment) -> RangingSite:
    """Return the site for a person's estimator, from the team's briefing and floor plan."""
    return RangingSite(
        environment=floor,
        speed_m_s=person.speed_m_s,
        longer_m=briefing.ranging.longer_m,
        through_walls=briefing.ranging.through_walls,
        seed=briefing.seed,
    )
