"""Rewords Sightline's sentences for a tracked agent that is a robot.

All sentences are written about a person. This module is their one translation, as a message catalogue is for another
language. It is applied where text leaves the program: by a peer's shell, the terminal, the report and the console.
A new sentence needs an entry here only if it says something that is untrue of a robot, such as that it has a phone.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Final, Protocol

from protocol.keys import AGENT

_OF_A_CREW: Final = {
    "persons": "agents",
    "Persons": "Agents",
    "each person": "each agent",
    "Each person": "Each agent",
    "into a person": "into an agent",
    "a person walked into": "an agent ran into",
    "persons walked": "agents moved",
    "distance walked": "distance of the agents",
}
"""For a crew that has a robot."""

_OF_ONE_ROBOT: Final = {
    "have {} walk more slowly": "have {} drive more slowly",
    "ask {} to wait, or to go": "have {} wait, or go",
    "ask {} to": "have {}",
    "reach {} by other means, ask for the position, and check that the ranging radio is on": (
        "check that {} is on and localised, and that its pose driver runs"
    ),
    "tell {} to follow": "have {} follow",
    "Ask {} where they are": "Find out where {} is",
    "range to {}": "pose of {}",
    "{} walks": "{} drives",
    "{} walked": "{} drove",
    "{} has not turned back, and their link": "{} has not turned back, and its link",
    "{} is a real person, who takes no goals; tell them": "{} is a real robot, which Sightline never drives; drive it",
}
"""Phrases that name the robot. They are reworded in any crew."""

_OF_ROBOTS: Final = {
    "person": "agent",
    "a person": "an agent",
    "A person": "An agent",
    "a walking person": "a robot that somebody else drives",
    "a real person, who takes no goals; tell them": "a real robot, which Sightline never drives; drive it",
    "announced their position": "reported its position",
    "person walked": "agent drove",
    "person\nwalked": "agent\ndrove",
    "persons walked": "agents drove",
    "everybody walks on": "all drive on",
    "distance walked": "distance driven by the agent",
    "; walks to": "; drives to",
    "the phone shows the mayday": "a mayday is open",
    # These are about people, whoever the agent is.
    "lying person": "lying person",
    "persons only": "persons only",
    "only persons": "only persons",
}
"""For a text in which every agent is a robot."""

_QUOTED: Final = r'“[^”]*”|: ".*"|<q>.*?</q>'
"""Matches what a user has written, such as the text of a mayday. It stays as it is."""


class _Agent(Protocol):
    @property
    def is_robot(self) -> bool: ...


@dataclass(frozen=True, slots=True)
class AgentWording:
    """How the texts of one mission speak of its agents. Without a robot among them, no text changes."""

    robots: tuple[str, ...] = ()
    """The agents that are robots. The one of a scenario's ``[agent]`` is called "the agent", and others by name."""
    has_persons: bool = True

    @classmethod
    def of(cls, agents: Mapping[str, _Agent]) -> AgentWording:
        """The wording for some agents, by their names."""
        robots = tuple(name for name, agent in agents.items() if agent.is_robot)
        return cls(robots, len(robots) < len(agents))

    def reword(self, text: str, about: str | None = None) -> str:
        """A text as it is to be shown. ``about`` names the peer that it is about, if that is known."""
        return _reword(self, text, about if about in self.robots else None) if self.robots else text

    def phrases(self, about: str | None = None) -> dict[str, str]:
        """Each phrase that is replaced in a text about one of the robots, or about anybody → its replacement."""
        found = dict(_OF_A_CREW) if self.robots else {}
        for robot in self.robots:
            found |= _name_in(_OF_ONE_ROBOT, robot, robot) if robot != AGENT else {}
        if about is not None or not self.has_persons:
            robot = about or (AGENT if self.robots[1:] else self.robots[0])
            called, capital = ("the agent", "The agent") if robot == AGENT else (robot, robot)
            found |= _OF_ROBOTS
            for old, new in ("the person", called), ("The person", capital):
                found |= {old: new} | _name_in(_OF_ONE_ROBOT, old, new)
        return found


PERSONS: Final = AgentWording()
"""For a mission whose agents are all persons."""


def _name_in(phrases: Mapping[str, str], old: str, new: str) -> dict[str, str]:
    return {phrase.format(old): replacement.format(new) for phrase, replacement in phrases.items()}


def pattern_of(phrases: Mapping[str, str]) -> str:
    """A regular expression, for Python and JavaScript, that finds the longest of some phrases, or a quotation.

    A word within a path, a key or an option is no phrase.
    """
    longest_first = sorted(phrases, key=len, reverse=True)
    found = (rf"(?<![\w/.=\"-]){phrase}" if phrase[0].isalnum() else phrase for phrase in longest_first)
    return rf"{_QUOTED}|(?:{'|'.join(found)})(?![\w/=-]|\.\w)"


@lru_cache(maxsize=16)
def _compile(wording: AgentWording, about: str | None) -> tuple[re.Pattern[str], dict[str, str]]:
    phrases = wording.phrases(about)
    return re.compile(pattern_of(phrases)), phrases


@lru_cache(maxsize=256)  # peers repeat their reasons many times a second
def _reword(wording: AgentWording, text: str, about: str | None) -> str:
    pattern, phrases = _compile(wording, about)
    return pattern.sub(lambda found: phrases.get(found[0], found[0]), text)
