"""What the rule for the person reads of a floor."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

from planning.environment import Environment
from planning.paths.corner_paths import list_corners


def floor_of(environment: Environment) -> Any:
    """Stands in for a :class:`agents.robot.steering.snapshot.SteeredFloor`."""
    return SimpleNamespace(possible=environment, corners=list_corners(environment))
