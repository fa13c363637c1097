"""Loads the identity with which a peer or an operator takes part in a mission whose team has keys."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from agents.mission import Mission

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity


def identity_of(mission: Mission, name: str, clock: Callable[[], float]) -> Identity | None:
    """The identity of a peer or an operator; None if the team has no keys.

    Args:
        mission: the mission.
        name: the peer or operator whose keys are used.
        clock: returns the seconds since 1970.

    Raises:
        KeyFault: the keys are missing, damaged or void.
    """
    if not mission.keys:
        return None

    # Imported late, because the library takes a while to load, and only teams with keys need it.
    from protocol.credentials.identity import Identity

    return Identity(Path(mission.keys), name, mission.voters, clock)
