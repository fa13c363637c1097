"""The names of the rules of advice (:mod:`agents.leader.advice.rules`)."""

from __future__ import annotations

from enum import StrEnum


class RuleName(StrEnum):
    """The rule that has decided on an advice.

    Messages and records carry the ``value`` in their field ``source``, as a plain string. A member is equal to its
    value, so that field can be compared with a member. This also works if another program has sent a name that is
    unknown here.
    """

    # The leader's rules. The strictest one wins.
    DOOR = "door"
    GAP = "gap"
    CREW = "crew"
    FAILED_LINK = "failed_link"
    STAIRS = "stairs"
    CONTACT = "contact"
    MARGIN = "margin"
    FORECAST = "forecast"
    STEADINESS = "steadiness"

    # The reliefs, which overrule those rules so that the person may walk on.
    LEAVING = "leaving"
    WAY_OUT = "way_out"
    HEADWAY = "headway"

    # The person's device, which advises by itself when the leader's advice does not arrive or does not apply.
    DEVICE = "device"
