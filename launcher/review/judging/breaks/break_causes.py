"""The possible causes of a break of contact, and a short clause for each."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, Literal, TypeAlias

Cause: TypeAlias = Literal[
    "router_silent",
    "robot_silent",
    "device_silent",
    "base_silent",
    "host_slow",
    "pose_missing",
    "robot_stuck",
    "robot_called_away",
    "obstacle",
    "advice_ignored",
    "robots_behind",
    "out_of_reach",
    "unknown",
]

CAUSE_CLAUSES: Final[Mapping[Cause, str]] = {
    "router_silent": "{who} fell silent",
    "robot_silent": "{who} fell silent",
    "device_silent": "the device of {who} fell silent",
    "base_silent": "the base station fell silent",
    "host_slow": "the host of {who} was too slow",
    "pose_missing": "{agent} reported no pose",
    "robot_stuck": "{who} was stuck",
    "robot_called_away": "{who} was called away",
    "obstacle": "something seems to have blocked the link",
    "advice_ignored": "{agent} ignored the advice to stop",
    "robots_behind": "{who} came too late",
    "out_of_reach": "{agent} went beyond the team's reach",
}
"""Each known cause as a clause. In a clause, ``who`` stands for the peer that the diagnosis names, and ``agent`` for
the agent that has lost contact."""
