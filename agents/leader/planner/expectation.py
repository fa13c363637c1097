"""Describes the target of a plan request as :class:`~agents.policies.whereabouts.Whereabouts`, which policies read."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import numpy as np

from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.whereabouts import Whereabouts, announce
from planning.environment.certain_sight import pulled_inside
from planning.paths.polyline import tail


def expect_whereabouts(roadmap: Roadmap, request: PlanRequest) -> Whereabouts:
    """Where the person may be when the new plan begins, and where they may go from there."""
    target = request.target
    team = roadmap.team

    if target.is_meeting_place:  # no link to the person can be promised
        found = replace(announce(target.announced_path), announced=False)
    elif target.announced_path:
        found = announce(tail(target.announced_path, request.lead_s * team.person_speed_m_s))
    else:
        region = target.region
        positions = request.onset.places
        search_map = request.memory.search_map
        if region is not None and search_map is None:
            ranging, silent = (
                np.reshape([position for name, position in positions.items() if name in names], (-1, 2))
                for names in (target.ranged_by, positions.keys() - target.ranged_by - target.without_radio)
            )
            region = roadmap.reachable_ways.likely(region, ranging, silent)
        ways = roadmap.reachable_ways
        found = ways.whereabouts(region, target.drift_m_s, request.lead_s, search_map, request.time_s)

    return found.moved(partial(pulled_inside, roadmap.links.sight)) if team.envelope.margin_m else found
