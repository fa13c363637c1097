"""The interface of a running behaviour, which supplies a simulated person's goals."""

from __future__ import annotations

from typing import Protocol

from protocol.messages import Point


class Routine(Protocol):
    """A running behaviour."""

    def choose(self, position: Point) -> Point | None:
        """Return the next goal of an idle person at this position; None if there is none for now."""

    def reconsider(self, position: Point) -> Point | None:  # noqa: ARG002 - most behaviours ignore the position
        """Return a new goal for a person who is walking; None if they keep their present goal."""
        return None

    def reached(self) -> None:
        """Note that the goal chosen last has been reached. Not called after an interrupted walk."""
        return
