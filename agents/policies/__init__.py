"""By which rule does a leader decide who stands where?

Start with :mod:`agents.policies.policy`. What a policy of somebody else's needs can be imported from here.
"""

from agents.policies.policy import Abilities, Policy, Posts, Situation
from agents.policies.site import Site

__all__ = ["Abilities", "Policy", "Posts", "Site", "Situation"]
