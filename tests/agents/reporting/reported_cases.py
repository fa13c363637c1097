"""A corridor with turns, and gaps in the chain with their expected texts."""

from __future__ import annotations

from planning.environment import Environment
from protocol.messages import Gap, SilentRobot

SILENT = (SilentRobot(robot="robot2", position=(1.0, 1.0)),)
WORDS = [
    (Gap(position=(0.0, 0.0), **fields), words)
    for fields, words in (
        ({}, ""),
        ({"closes_in_s": 0.0, "agents": ("agent",)}, ""),
        ({"silent": SILENT, "agents": ("agent",)}, "robot2 is silent; the robots seem too few to close the gap"),
        ({"closers": ("robot3",), "closes_in_s": 0.2}, "robot3 closes the gap in about 1 s"),
        ({"closers": tuple("abcde"), "closes_in_s": 6.5}, "a, b, c and 2 more close the gap in about 7 s"),
        (
            {"silent": SILENT, "closers": ("robot3", "robot4"), "closes_in_s": 4.0, "is_assumed": True},
            "robot2 is silent; robot3 and robot4 should be closing the gap from the other side, in about 4 s",
        ),
        (
            {"closers": ("robot3",), "closes_in_s": 0.0, "is_assumed": True},
            "robot3 should be closing the gap from the other side",
        ),
    )
]


TURNS = Environment([(0, 0), (12, 0), (12, 12), (9, 12), (9, 3), (3, 3), (3, 12), (0, 12)], name="turns")
"""Three corridors in a U: from one end to the other takes two relays."""

BASE = (1.5, 11.0)
AROUND = (10.5, 10.0)
"""Where the agent goes: out of sight of all that one robot can do."""
