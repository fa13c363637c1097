"""By which rule does a leader decide where each robot stands?

That rule is the *policy*. Start with :mod:`agents.policies.policy`. This package exports all names that you need to
write a policy of your own.
"""

from agents.policies.abilities import Abilities
from agents.policies.policy import Policy
from agents.policies.site import Site
from agents.policies.situation import Posts, Situation

__all__ = ["Abilities", "Policy", "Posts", "Site", "Situation"]
