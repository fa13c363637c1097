"""The interface between the server and what it shows: a running team, a simulation, or a recording."""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol, TypeAlias

from launcher.watch.console.frames import AnswerFrame, Ask, ConsoleFrame, Play

Reply: TypeAlias = Callable[[AnswerFrame], None]
"""Sends an answer to the page that has made a request."""


class Source(Protocol):
    """A source of frames for pages. The server calls one method at a time, from any thread."""

    def greeting(self) -> list[ConsoleFrame]:
        """Return the frames that a new page needs first."""

    def look(self) -> list[ConsoleFrame]:
        """Return the frames that are new since the last call. The server calls this ten times a second."""

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Send a page's request to the team. A later call of :meth:`look` calls ``reply`` once."""

    def play(self, wish: Play) -> None:
        """Change the playback of a simulation or a recording. A running team ignores this."""

    def close(self) -> None:
        """Release the source's connections and threads."""
