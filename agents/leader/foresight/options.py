"""Lists the weights that the default policy takes as options, and checks the options that a user gives."""

from __future__ import annotations

import difflib
import inspect
from collections.abc import Iterator, Mapping
from typing import Final

from agents.core.plug_ins import UnfitPlugIn, list_terms
from agents.leader.covering.costs import POST_TERMS
from agents.leader.covering.when_due import explain_posts
from agents.leader.foresight.cost_terms import COST_TERMS
from agents.leader.foresight.driving_terms import TakenGoal
from agents.policies.loading import policy_of
from agents.policies.roadmap import Roadmap

MOVE_TERMS: Final = {
    term.name: (inspect.getdoc(term) or "").partition("\n")[0] for term in COST_TERMS if term is not TakenGoal
}
"""Name of each term of short moves that has a weight → a sentence on what the term counts."""

WEIGHT_NAMES: Final = tuple(MOVE_TERMS | POST_TERMS)
"""The names of all built-in terms that have a weight."""

MOST_WEIGHT: Final = 1e6
"""Greatest weight. With a greater weight, the other terms would vanish in the rounding of a sum."""


def is_weight_name(name: str) -> bool:
    """Whether the name of an option is that of a built-in term with a weight, or has the form of a user's term."""
    return name in (*WEIGHT_NAMES, *list_terms([name]))


def refuse_name(name: str) -> str:
    """The end of a sentence about the default policy, which says that a name is no weight, and lists the weights."""
    if name == TakenGoal.name:
        return f"has no weight for {name}, because that term only forbids goals; remove the option"

    near = difflib.get_close_matches(name.lower(), WEIGHT_NAMES, n=1)
    guess = f" (did you mean '{near[0]}'?)" if near else ""
    return (
        f"has no term '{name}'{guess}; name a term of your own as module:Class, or choose among "
        f"{', '.join(sorted(WEIGHT_NAMES))}"
    )


def check_weights(options: Mapping[str, object]) -> None:
    """Raise UnfitPlugIn unless each option names a term, and gives it a weight."""
    for name, weight in options.items():
        if not is_weight_name(name):
            raise UnfitPlugIn(refuse_name(name))
        if isinstance(weight, bool) or not isinstance(weight, int | float) or not 0 <= weight <= MOST_WEIGHT:
            raise UnfitPlugIn(
                f"has the weight {weight!r} for {name}; give a number from 0, which switches the term off, to "
                f"{MOST_WEIGHT:,.0f}"
            )


def describe_unused(roadmap: Roadmap) -> Iterator[str]:
    """Yield a sentence if the mission has weights that belong only to the planner that its team does not use."""
    names = policy_of(roadmap.briefing.planning).options
    if not (names and roadmap.has_default_policy):
        return

    reason = explain_posts(roadmap, roadmap.team.robots)
    used = POST_TERMS if reason else MOVE_TERMS
    if unused := [name for name in names if name in WEIGHT_NAMES and name not in used]:
        subject = f"The weight of {' and '.join(unused)} has no effect"
        if reason:
            yield f"{subject} on posts, which these robots take because {reason}."
        else:
            yield f"{subject} on short moves, which these robots make in place of taking posts."
