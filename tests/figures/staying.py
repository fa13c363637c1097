"""The control of a tour in a building: robots that never move."""

from __future__ import annotations

import numpy as np

from launcher.review.judging.true_links import TrueLinks
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment


def keep_staying(trace: MissionTrace, floor: Environment) -> float:
    """The share of contact that the team would have had where it started, all within reach of the base station."""
    links = TrueLinks(trace, floor)
    (person,) = (one for one in trace.trails if one.role == "tracked_agent")
    starts = (np.tile(one.positions[0], (len(person.positions), 1)) for one in trace.trails if one is not person)
    return float(np.any([links.direct(start, person.positions) for start in starts], axis=0).mean())
