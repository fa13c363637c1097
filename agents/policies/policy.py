"""The interface of a policy: it receives the state of the team, and returns a goal for each robot.

Sightline does the rest. It turns the goals into a plan. Each robot drives to its goal within an area that is reserved
for it (:mod:`agents.robot.steering`). Alternatively, the team drives in stages that are certified to be free of
collisions. So no policy can make robots collide.
"""

from __future__ import annotations

from typing import Protocol

from agents.core.plug_ins import PolicyChoice, is_users
from agents.policies.checked_policy import CheckedPolicy
from agents.policies.loading import check_policy
from agents.policies.site import Site
from agents.policies.situation import Posts, Situation


class Policy(Protocol):
    """Decides where the robots should go. It is called about twice a second.

    It is built as ``YourClass(site, **options)``, with the options of the scenario or the command line.

    Keep state only in :attr:`Situation.notes`, because Sightline may replace the instance, and all simulated peers
    share one.
    """

    def __init__(self, site: Site) -> None: ...

    def plan(self, situation: Situation) -> Posts:
        """Return the robots' goals. An exception is reported as a failed plan, and the last plan stays in force."""


def build_policy(choice: PolicyChoice, site: Site) -> Policy:
    """The chosen policy for a site. Raises UnfitPlugIn if it cannot be loaded."""
    made: type[Policy] = check_policy(choice)
    return CheckedPolicy(made, site, choice.options) if is_users(choice.policy) else made(site, **choice.options)
