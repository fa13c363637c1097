"""By which rule does a leader decide who stands where?

Start with :mod:`agents.policies.policy`. What a policy of somebody else's needs can be imported from here.
"""

from agents.policies.abilities import Abilities
from agents.policies.policy import Policy
from agents.policies.site import Site
from agents.policies.situation import Posts, Situation

__all__ = ["Abilities", "Policy", "Posts", "Site", "Situation"]
