"""Finds the policy that a mission names, and checks it."""

from __future__ import annotations

from typing import Any, Final

from agents.core.briefing import PlanningChoices
from agents.core.plug_ins import FORESIGHT, PolicyChoice, Socket, UnfitPlugIn
from agents.policies.abilities import Abilities

SOCKET: Final = Socket(
    {
        "convoy": "agents.policies.convoy:Convoy",
        "thesis": "agents.thesis.policy:ThesisPolicy",
        "still": "agents.policies.still:Still",
    },
    "docs/guides/compare.md says what a policy does",
    (FORESIGHT,),
)
"""Loads policies: the built-in ones by their short names, and others as ``module:Class``."""


DEFAULT: Final = "agents.leader.foresight.foresight:Foresight"
"""The class that the name ``foresight`` stands for."""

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
    return PolicyChoice(policy=WHOLE_DEPLOYMENTS if asks_for_reference else DEFAULT)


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
        UnfitPlugIn: the class cannot be loaded, or its constructor needs other arguments.
    """
    policy = load_policy(choice)
    SOCKET.check_options(policy, choice.options)
    return policy
