"""The causes that a break of contact can be given, and the few words that name each in a table or a picture."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, Literal, TypeAlias

Cause: TypeAlias = Literal[
    "router_silent",
    "robot_silent",
    "device_silent",
    "base_silent",
    "pose_missing",
    "robot_stuck",
    "robot_called_away",
    "obstacle",
    "advice_ignored",
    "robots_behind",
    "out_of_reach",
    "unknown",
]

CAUSE_LABELS: Final[Mapping[Cause, str]] = {
    "router_silent": "silent router",
    "robot_silent": "silent robot",
    "device_silent": "silent device",
    "base_silent": "silent base station",
    "pose_missing": "missing pose",
    "robot_stuck": "stuck robot",
    "robot_called_away": "robot called away",
    "obstacle": "obstacle that the plan lacks",
    "advice_ignored": "advice not followed",
    "robots_behind": "robots too slow",
    "out_of_reach": "out of reach",
    "unknown": "the records do not tell",
}
