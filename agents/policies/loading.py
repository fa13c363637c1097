"""Finds the policy that a mission names, and checks it."""

from __future__ import annotations

from typing import Any, Final

from agents.core.briefing import PlanningChoices
from agents.core.plug_ins import FORESIGHT, PolicyChoice, Socket, UnfitPlugIn
from agents.policies.abilities import Abilities

SOCKET: Final = Socket(
    {
        FORESIGHT: "agents.leader.foresight.foresight:Foresight",
        "convoy": "agents.policies.convoy:Convoy",
        "thesis": "agents.thesis.policy:ThesisPolicy",
        "still": "agents.policies.still:Still",
    },
    "docs/guides/compare.md says what a policy does",
)
"""Loads policies: the built-in ones by their short names, and others as ``module:Class``."""

TERM_SOCKET: Final = Socket({}, "docs/guides/compare.md says what a term does")
"""Loads the cost terms that a user adds to the default policy."""

WHOLE_DEPLOYMENTS: Final = "agents.thesis.deployments.policy:WholeDeployments"
"""The reference policy for the thesis' cells, searches and auction."""


def policy_of(planning: PlanningChoices) -> PolicyChoice:
    """The policy that a mission names.

    If the mission names no policy but sets a method of the thesis, the result is the reference policy. If it does
    neither, the result is the default policy.
    """
    if planning.policy is not None:
        return planning.policy
    asks_for_reference = (planning.placements, planning.search, planning.topology) != ("points", "chain", "optimum")
    return PolicyChoice(policy=WHOLE_DEPLOYMENTS if asks_for_reference else FORESIGHT)


def is_default(planning: PlanningChoices) -> bool:
    """Whether a mission plans with the default policy, with or without weights and terms."""
    return policy_of(planning).policy == FORESIGHT


def abilities_of(planning: PlanningChoices) -> Abilities:
    """The abilities of the mission's policy.

    Returns the defaults if the policy cannot be loaded. That error is reported later, when the policy is built.
    """
    try:
        return stated_abilities(check_policy(policy_of(planning)))
    except UnfitPlugIn:
        return Abilities()


def stated_abilities(policy: type[Any]) -> Abilities:
    """The class attribute ``abilities`` of a policy, or the defaults."""
    stated = getattr(policy, "abilities", None)
    return stated if isinstance(stated, Abilities) else Abilities()


def load_policy(choice: PolicyChoice) -> type[Any]:
    """The class of a policy, whatever its options. Raises UnfitPlugIn if it cannot be loaded."""
    return SOCKET.load_method("policy", choice.policy, choice.folder, "plan")


def check_policy(choice: PolicyChoice) -> type[Any]:
    """Return the class of a policy if it can be built from a site and its options.

    Raises:
        UnfitPlugIn: the class or an added term cannot be loaded, or a constructor needs other arguments.
    """
    policy = load_policy(choice)
    SOCKET.check_options(policy, choice.options)
    for named in choice.terms:
        load_term(named, choice.folder)
    return policy


def load_term(named: str, folder: str) -> type[Any]:
    """The class of the cost term ``module:Class``. ``folder`` is searched after the Python path.

    Raises:
        UnfitPlugIn: the class cannot be loaded, or cannot be built from a site. The text is about the default policy.
    """
    try:
        term = TERM_SOCKET.load_method("term", named, folder, "cost")
        TERM_SOCKET.check_options(term, {})
    except UnfitPlugIn as problem:
        raise UnfitPlugIn(f"has the term '{named}', which {problem}") from problem
    return term
