"""Finds the policy that a mission names, and builds it."""

from __future__ import annotations

import difflib
import inspect
from typing import Final

from agents.mission import FORESIGHT, Mission, PolicyChoice
from agents.plug_ins import Socket, UnfitPlugIn
from agents.policies.policy import Policy
from agents.policies.site import Site

SOCKET: Final = Socket(
    {"convoy": "agents.policies.convoy:Convoy", "thesis": "agents.thesis.policy:ThesisPolicy"},
    "docs/policies.md says what a policy does",
    (FORESIGHT,),
)


OWN_POLICY: Final = "agents.policies.foresight.foresight:Foresight"
"""The class that the name ``foresight`` stands for."""

WHOLE_DEPLOYMENTS: Final = "agents.thesis.deployments.policy:WholeDeployments"
"""The reference policy for the thesis' cells, searches and auction."""


def policy_of(mission: Mission) -> PolicyChoice:
    """The policy that a mission names, or the reference policy if it asks for one of the thesis' methods."""
    if mission.policy is not None:
        return mission.policy
    asks_for_reference = (mission.placements, mission.search, mission.topology) != ("points", "chain", "optimum")
    return PolicyChoice(policy=WHOLE_DEPLOYMENTS if asks_for_reference else OWN_POLICY)


def check_policy(choice: PolicyChoice) -> type[Policy]:
    """Return the class of a policy if it can be built from a site.

    Raises:
        UnfitPlugIn: it cannot be loaded, or takes something else.
    """
    short = (*SOCKET.usual, *SOCKET.built_in)
    is_unknown = ":" not in choice.policy and choice.policy not in short
    if is_unknown and (near := difflib.get_close_matches(choice.policy, short, n=1)):
        raise UnfitPlugIn(f"is not a known policy; did you mean '{near[0]}'")
    found = SOCKET.load(choice.policy, choice.folder, ("plan",))
    try:
        inspect.signature(found).bind(None)
    except TypeError as problem:
        raise UnfitPlugIn(f"cannot be built from a site alone: {problem}; {SOCKET.page}") from problem
    return found


def build_policy(choice: PolicyChoice, site: Site) -> Policy:
    """Build a policy, which may raise anything."""
    return check_policy(choice)(site)
