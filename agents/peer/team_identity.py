"""As whom somebody takes part in a mission whose team has keys."""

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
        name: whose keys to use.
        clock: seconds since 1970.

    Raises:
        KeyFault: they are missing, damaged or void.
    """
    if not mission.keys:
        return None
    from protocol.credentials.identity import (
        Identity,  # the library takes a while to load, and only these teams need it
    )

    return Identity(Path(mission.keys), name, mission.voters, clock)
