"""What sentences call the tracked agents of a mission, who are persons or robots.

A sentence takes these words where it is made. Nothing edits a finished sentence, so users' text stays as it is.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final, Protocol

from protocol.keys import AGENT

PERSON: Final = "the person"
"""What sentences call the peer ``agent`` if it is a person."""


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
        """The words for some agents, given by their names."""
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
        """The agent, for a sentence that does not know which: "the person", "the agent", or the only robot's name."""
        return self.call(AGENT if self.has_persons or self.robots[1:] else self.robots[0])

    @property
    def walked(self) -> str:
        """The verb that is true of all agents: "walked", "drove" or "moved"."""
        return "walked" if not self.robots else "moved" if self.has_persons else "drove"

    def call(self, peer: str, article: str = "the") -> str:
        """A peer's name, or the noun after the article for the agent of a scenario's ``[agent]``, which has none."""
        return f"{article} {self.noun}".lstrip() if peer == AGENT else peer

    def about(self, agent: str) -> str:
        """An agent in a text that is known to be about it, such as its advice: "the person", or the robot."""
        return self.call(agent) if agent in self.robots else PERSON


PERSONS: Final = Naming()
"""For a mission whose agents are all persons."""
