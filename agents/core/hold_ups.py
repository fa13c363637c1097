"""The words for each cause that can hold up a robot. Logs, reports and the console's page take them from here.

The words are kept apart from the rules (:mod:`planning.guard.limits`), so that a review of a mission need not import
the guard.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Final, NamedTuple

from agents.core.naming import PERSONS, Naming


class HoldUp(NamedTuple):
    """The words after "waits" or "slows down"."""

    one: str
    """The words in a sentence about one robot. They are used if no person or teammate is named as the cause."""
    many: str = ""
    """The words in the totals of a whole mission; empty: the same as ``one``."""
    after_name: str = ""
    """The words after the name of the person or teammate that the robot waits for."""
    has_place: bool = True
    """Whether the sentence also names the door or the room."""
    joined_by: str = "for"
    """The preposition between the verb and the words."""
    makes_rest: bool = False
    """Whether the cause takes a robot's goal away. Only such a cause counts as holding up a resting robot."""


@cache
def name_hold_ups(naming: Naming) -> Mapping[str, HoldUp]:
    """Return cause → its words, with the agents named as ``naming`` says."""
    return {
        # One entry for each limit of the guard, by the name of the limit's function.
        "lease": HoldUp("a leader", has_place=False, makes_rest=True),
        "operator": HoldUp("a task", has_place=False, makes_rest=True),
        "odometry": HoldUp("its odometry to show its motion", "odometry", has_place=False),
        "walls": HoldUp("room beside a wall", "room beside walls"),
        "scan": HoldUp("an obstacle or a silent scanner", "obstacles or silent scanners", joined_by="because of"),
        "unseen": HoldUp("a late or partly blind scanner", "late or partly blind scanners", joined_by="because of"),
        "backing": HoldUp("a way to back out", "ways to back out"),
        "person": HoldUp(naming.the, naming.a),
        "stairs": HoldUp(
            f"{naming.the} on the stairs", "stairs", after_name=" on the stairs", has_place=False, makes_rest=True
        ),
        "keep_out": HoldUp("a keep-out zone", "keep-out zones", joined_by="because of"),
        "speed_zone": HoldUp("a speed zone", "speed zones", joined_by="because of"),
        "ground": HoldUp("the leader's grant", "the leader's grants"),
        # The other causes that agents.core.wording.restraint_of tells apart.
        "teammate": HoldUp("a teammate", "teammates"),
        "passer_by": HoldUp("a passer-by", "passers-by"),
        "choice": HoldUp("a link or for room", "links or room"),
        "stuck": HoldUp("stuck wheels"),
    }


HOLD_UPS: Final = name_hold_ups(PERSONS)
