"""The seam to a policy: it is told how a team stands, and answers where each robot should be.

Sightline does the rest. It makes a plan of the answer, and the robots drive there on ground that each holds alone
(:mod:`agents.steering`), or in certified stages. So no policy can make robots collide.
"""

from __future__ import annotations

from typing import Protocol

from agents.plug_ins import PolicyChoice
from agents.policies.loading import check_policy
from agents.policies.site import Site
from agents.policies.situation import Posts, Situation


class Policy(Protocol):
    """Decides where everybody should be. It is built once for a map, and asked twice a second, also for other missions.

    So it keeps nothing but what follows from its site; the rest belongs in :attr:`Situation.notes`.
    """

    def __init__(self, site: Site) -> None: ...

    def plan(self, situation: Situation) -> Posts:
        """Where the robots should be. What it raises is shown as a failed plan, and the last one stands."""


def build_policy(choice: PolicyChoice, site: Site) -> Policy:
    """Build a policy, which may raise anything."""
    made: type[Policy] = check_policy(choice)
    return made(site)
