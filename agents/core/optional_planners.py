"""The names of the leader's planners and passes that a scenario can switch off, with ``without`` in ``[planning]``.

:mod:`agents.leader.planner.team_planner` runs them. This module has only the names, so that reading a scenario
imports no planner.
"""

from __future__ import annotations

from typing import Final

OPTIONAL_PLANNERS: Final = ("ladder", "mender", "search", "posts", "swap", "escort", "door", "return", "leash")
"""The names, in the order in which the planners run. Each name except ``swap`` is also a ``source`` of tasks."""

ALL: Final = "all"
"""The word that stands for all of these names in a scenario."""
