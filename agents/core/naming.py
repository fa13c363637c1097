"""The words for a mission's tracked agents, who are persons or robots, in texts for users.

Code inserts these words when it builds a sentence. Nothing edits a finished sentence, so users' own text stays as it
is.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final, Protocol

from protocol.keys import AGENT

PERSON: Final = "the person"
"""The words for the peer ``agent`` if it is a person."""


class _Agent(Protocol):
    @property
    def is_robot(self) -> bool: ...


@dataclass(frozen=True, slots=True)
class Naming:
    """The words for the agents of one mission."""

    robots: tuple[str, ...] = ()
    """The names of the agents that are robots."""
    has_persons: bool = True

    @classmethod
    def of(cls, agents: Mapping[str, _Agent]) -> Naming:
        """Return the naming for these agents, which are given by name."""
        robots = tuple(name for name, agent in agents.items() if agent.is_robot)
        return cls(robots, len(robots) < len(agents))

    @property
    def noun(self) -> str:
        """The noun that is true of all agents: "person", or "agent" if any is a robot."""
        return "agent" if self.robots else "person"

    @property
    def a(self) -> str:
        """The noun with its indefinite article."""
        return "an agent" if self.robots else "a person"

    @property
    def the(self) -> str:
        """The words for an unspecified agent: "the person", "the agent", or the name of a single robot agent."""
        return self.call(AGENT if self.has_persons or self.robots[1:] else self.robots[0])

    @property
    def walked(self) -> str:
        """The verb that is true of all agents: "walked", "drove" or "moved"."""
        return "walked" if not self.robots else "moved" if self.has_persons else "drove"

    def call(self, peer: str, article: str = "the") -> str:
        """Return a peer's name. The agent of a scenario's ``[agent]`` has none, so it gets the article and the noun."""
        return f"{article} {self.noun}".lstrip() if peer == AGENT else peer

    def about(self, agent: str) -> str:
        """Return the words for an agent in a text about it, such as its advice: "the person", or the robot's name."""
        return self.call(agent) if agent in self.robots else PERSON


PERSONS: Final = Naming()
"""The naming for a mission whose agents are all persons."""
