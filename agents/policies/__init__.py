"""What does a policy get, and what does it return? A policy decides where each robot stands.

Start with :mod:`agents.policies.policy`. This package exports all names that you need to write a policy or a cost
term of your own. The default policy is in :mod:`agents.leader.foresight`.
"""

from agents.policies.abilities import Abilities
from agents.policies.learned.learned_policy import LearnedPolicy
from agents.policies.learned.observer import Observer
from agents.policies.policy import Policy
from agents.policies.site import Site
from agents.policies.situation import Posts, Situation
from agents.policies.term import Term
from planning.training.surroundings import Observations, split_observations

__all__ = [
    "Abilities",
    "LearnedPolicy",
    "Observations",
    "Observer",
    "Policy",
    "Posts",
    "Site",
    "Situation",
    "Term",
    "split_observations",
]
