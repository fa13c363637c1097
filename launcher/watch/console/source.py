"""The seam between the server and what it shows: a running team, a simulation, or a recording."""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol, TypeAlias

from launcher.watch.console.frames import AnswerFrame, Ask, ConsoleFrame, Play

Reply: TypeAlias = Callable[[AnswerFrame], None]
"""Tells the page that has asked."""


class Source(Protocol):
    """What pages are shown. The server calls one method at a time, from any thread."""

    def greeting(self) -> list[ConsoleFrame]:
        """What a page must know to begin with."""

    def look(self) -> list[ConsoleFrame]:
        """What is new since the last look. The server looks ten times a second."""

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Ask something of the team. A later look calls ``reply`` once."""

    def play(self, wish: Play) -> None:
        """Play a simulation or a recording otherwise. A running team does not care."""

    def close(self) -> None:
        """Leave."""
