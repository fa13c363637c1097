"""Lets a user's policy stand where a built-in policy would."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from agents.policies.checked_instance import CheckedInstance
from agents.policies.site import Site
from agents.policies.situation import Posts, Situation


class CheckedPolicy(CheckedInstance):
    """A user's policy of the class ``kind``, which is built from a site and the options."""

    def __init__(self, kind: type[Any], site: Site, options: Mapping[str, object]) -> None:
        super().__init__("policy", kind, site, options)

    def plan(self, situation: Situation) -> Posts:
        """As :meth:`agents.policies.policy.Policy.plan`. Raises as :meth:`call`."""
        posts: Posts = self.call("plan", situation)
        return posts
