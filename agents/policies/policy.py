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
    """Decides where the robots should go. It is built as ``YourClass(site)``, and called about twice a second.

    Keep state only in :attr:`Situation.notes`, because Sightline may reuse or replace the instance.
    """

    def __init__(self, site: Site) -> None: ...

    def plan(self, situation: Situation) -> Posts:
        """Return the robots' goals. An exception is reported as a failed plan, and the last plan stays in force."""


def build_policy(choice: PolicyChoice, site: Site) -> Policy:
    """Build a policy, which may raise anything."""
    made: type[Policy] = check_policy(choice)
    return made(site)
