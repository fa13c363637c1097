"""The axes of an evaluation besides maps: the person's behaviour, the size of the team, and the policy."""

from __future__ import annotations

import difflib
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final, Literal, cast, get_args

from agents.core.plug_ins import TRACK
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.evaluation.method_options import ALONE, split_options

Roaming = Literal["tour", "wander", "evade"]

AS_STATED: Final = "scenario"
"""The word that selects the scenario's own behaviour or team."""

SHORTEST_S: Final = 10
LONGEST_S: Final = 3600
"""Range of ``--duration``. A scenario may state any other duration."""

STILL: Final = "still"
"""The built-in policy whose robots stand still."""

World = Literal["whole", "fast"]

WORLDS: Final[Mapping[World, str]] = {"whole": "the whole simulation", "fast": "the fast world"}
"""The name of each world in sentences."""

ADVICE: Final = {False: "advice ignored", True: "advice followed"}
"""The words for missions in which nobody follows advice, and for the others."""

_WALK = rf"(?:{AS_STATED}|(tour|wander|evade)(\+announces|\+hidden)?)(?:@([0-9]*\.?[0-9]+))?"


@dataclass(frozen=True)
class Walk:
    """The behaviour of the person."""

    text: str
    """The behaviour as written on the command line."""
    behaviour: Roaming | None
    """The kind of walk. If this is None, the scenario states how each person walks, and whether they announce a
    route."""
    announces: bool
    ratio: float | None
    """The person's speed divided by that of the robots. With None, the scenario's speed applies."""
    hidden: bool = False
    """Whether the person starts far away and out of sight."""

    def __str__(self) -> str:
        pace = "" if self.ratio is None else f", at {self.ratio:g} times the robots' speed"
        if self.behaviour is None:
            return f"walks as the scenario states{pace}"
        words = {"tour": "visits far rooms", "wander": "explores", "evade": "hides from the team"}[self.behaviour]
        words = f"starts out of sight, {words}" if self.hidden else words
        return f"{words}, {'announces the route' if self.announces else 'announces no route'}{pace}"


def read_walk(text: str) -> Walk:
    """Read a behaviour, such as ``tour+announces@1.5``.

    The text begins with ``scenario``, ``tour``, ``wander`` or ``evade``. The last three may be followed by
    ``+announces`` or ``+hidden``. A ratio of speeds such as ``@1.5`` may come last.

    Raises:
        ScenarioFault: the text has none of these forms.
    """
    found = re.fullmatch(_WALK, text)
    if found is None or not 0.1 <= float(found[3] or 1.0) <= 10.0:
        if (meant := _respell(text)) != text and re.fullmatch(_WALK, meant):
            raise ScenarioFault(f"--behaviours '{text}' is unknown; did you mean '{meant}'")
        raise ScenarioFault(
            f"--behaviours '{text}' is unknown; write tour, wander or evade, then +announces for an announced route "
            f"or +hidden for a start out of sight, or write {AS_STATED}; add @1.5 for 1.5 times the robots' speed "
            "(0.1 to 10)"
        )
    ratio = float(found[3]) if found[3] else None
    return Walk(text, cast(Roaming | None, found[1]), found[2] == "+announces", ratio, found[2] == "+hidden")


def _respell(text: str) -> str:
    """Return the text of a behaviour, with each misspelt word replaced by a similar known word."""
    known = (*get_args(Roaming), AS_STATED, "announces", "hidden")
    return re.sub(r"[a-z]+", lambda word: (difflib.get_close_matches(word[0], known) or [word[0]])[0], text.lower())


@dataclass(frozen=True)
class TeamSize:
    """The number of robots, absolute or relative to what a map needs."""

    text: str
    """The size as written on the command line."""
    more: int
    """The number of robots. If the text has a k, this number is added to the multiple of k."""
    chains: int = 1
    """The factor by which k is multiplied, if the text has a k. k is the length of the longest chain that the map can
    need."""

    @property
    def is_stated(self) -> bool:
        """Whether this is the scenario's own team, with its starts and faults. Only the scenario knows its size."""
        return self.text == AS_STATED

    def robots(self, needed: int, name: str) -> int:
        """Return the number of robots on the map ``name``, whose k is ``needed``.

        Raises:
            ScenarioFault: the team would have no robot, or too many.
        """
        count = self.more + (self.chains * needed if "k" in self.text else 0)
        if not 1 <= count <= MOST_ROBOTS:
            raise ScenarioFault(
                f"--robots '{self.text}' makes {count} robots on {name}, where k is {needed}; choose a size that makes "
                f"1 to {MOST_ROBOTS}"
            )
        return count


def read_size(text: str) -> TeamSize:
    """Read a number, ``scenario``, or ``k``, ``k-1``, ``2k+1``, where k robots form the map's longest chain.

    Raises:
        ScenarioFault: the text has none of these forms, or the team is too large.
    """
    if text == AS_STATED:
        return TeamSize(text, 0)
    found = re.fullmatch(r"([1-9])?k([+-][0-9]{1,2})?|([0-9]{1,2})", text)
    if found is None or (found[3] and not 1 <= int(found[3]) <= MOST_ROBOTS):
        raise ScenarioFault(
            f"--robots '{text}' is not a team size; write a number from 1 to {MOST_ROBOTS}, or k, k+1, k-1 and so on, "
            f"where k is the number of robots in the longest chain that the map needs, or write {AS_STATED}"
        )
    return TeamSize(text, int(found[2] or found[3] or 0), int(found[1] or 1))


def read_policy(text: str) -> tuple[str, bool]:
    """Return a policy's name without ``+alone`` and options, and whether the policy steers alone.

    The policy ``still`` always steers alone.

    Raises:
        ScenarioFault: the name has another suffix, or an option is incomplete.
    """
    name, plus, suffix = split_options(text)[0].partition("+")
    if plus + suffix not in ("", ALONE):
        raise ScenarioFault(f"--policies '{text}' has an unknown suffix; write {name}{ALONE} to let it steer alone")
    return name, bool(plus) or name == STILL


def option_of(label: str) -> str:
    """Return a policy's label without the single planners that its scenario switches off."""
    return label.partition(" without ")[0]


def name_method(policy: str, estimator: str) -> str:
    """Return the name of a method, which consists of its policy and its estimator.

    The built-in estimator is not named.
    """
    return policy if estimator == TRACK else f"{policy} with {estimator}"
