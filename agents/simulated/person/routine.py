"""What a running behaviour is: a source of goals."""

from __future__ import annotations

from typing import Protocol

from protocol.messages import Point


class Routine(Protocol):
    """A running behaviour."""

    def choose(self, position: Point) -> Point | None:
        """Next goal of an idle person who stands here; None: no goal for now."""

    def reconsider(self, position: Point) -> Point | None:  # noqa: ARG002 - most go on wherever the person is
        """Another goal for a person who is walking to the one chosen last; None: they walk on."""
        return None

    def reached(self) -> None:
        """Note that the goal chosen last has been reached. Not called after an interrupted walk."""
        return
