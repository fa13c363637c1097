"""Lets robots drive towards their posts only as far as the team stays joined, and the persons covered.

A link is expected to be as it is measured now, changed by what the model says of the next metres (after M. A. Hsieh
et al., "Maintaining network connectivity and performance in robot teams").
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final

import numpy as np

from agents.policies.covering.tables import CoverTables
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.team.link_margins import GOOD_DB
from planning.arrays import Floats
from planning.links.radio_links import NOTHING_DB
from planning.paths.polyline import walk
from protocol.messages import Point

AHEAD_S, AHEAD_M, STEPS = 2.0, 0.6, 10
"""A robot's path is judged for this time plus this distance, in so many steps."""

SHADOW_M: Final = 6.0
"""What a measurement adds to the model falls to 1/e over this distance, as shadowing does. A lack stays."""

WALL_DB, DOUBT = 4.0, 0.3
"""A link that is to lose more will pass another wall, so a good measurement says nothing of it. Each loss ahead may be
greater by this share."""

SLACK_DB: Final = 1.0
"""A route that is weak already may get so much weaker."""

BAD_M: Final = 1.0
"""A robot comes no nearer than this to a place at which it has broken a link."""

LOST_COVER: Final = 0.25
"""A step may lower the chance that the person is covered by so much."""


def hold_on_leash(
    roadmap: Roadmap, tables: CoverTables, request: PlanRequest, posts: Mapping[str, Point], *persons: Floats
) -> dict[str, Point]:
    """The goal of each robot: its post, or where it has to wait. Each of ``persons`` has guesses (g, 2)."""
    names, goals = [roadmap.team.base, *posts], dict(posts)
    here = np.array([*(request.onset.places[name] for name in names), *request.links.working_routers.values()])
    margins_db = tables.margins_db(here, here)
    surprises_db = np.zeros_like(margins_db)
    for row, name in enumerate(names):
        for other, measured_db in request.margins.of(name).items():
            if other in names:
                expected_db = margins_db[row, column := names.index(other)]
                known_db = max(expected_db, GOOD_DB + SLACK_DB) if measured_db == math.inf else measured_db
                surprises_db[row, column] = max(known_db, NOTHING_DB) - expected_db
    margins_db += surprises_db
    weakest_db, covers = _weakest_db(margins_db, len(names)), [tables.cover(here, one) for one in persons]
    least_db = min(GOOD_DB, weakest_db - SLACK_DB)
    for row, name in enumerate(posts, 1):
        ahead, along_m = _look_ahead(roadmap, name, here[row], posts[name])
        expected_db = tables.margins_db(ahead, here)
        lost_db = np.maximum(expected_db[0] - expected_db, 0.0)
        credit_db = np.maximum(surprises_db[row], 0.0) * (lost_db <= WALL_DB) * np.exp(-along_m / SHADOW_M)[:, None]
        ahead_db = expected_db - DOUBT * lost_db + np.minimum(surprises_db[row], 0.0) + credit_db
        bad_m = np.hypot(*(ahead - request.margins.bad_places.get(name, (math.inf, math.inf))).T)
        is_barred = bad_m < min(BAD_M, bad_m[0])
        for person, cover in zip(persons, covers, strict=True):
            kept = np.maximum(np.delete(cover, row, axis=0).max(axis=0), tables.cover(ahead, person)).mean(axis=1)
            is_barred |= kept < cover.max(axis=0).mean() - LOST_COVER
        trial_db = margins_db.copy()
        for step in range(1, len(ahead)):
            trial_db[row] = trial_db[:, row] = ahead_db[step]
            if is_barred[step] or _weakest_db(trial_db, len(names)) < least_db:
                goals[name] = _find_wait(roadmap, name, ahead[:step])
                break
            # The robots that follow must not count on a link that this one is about to give up.
            if _weakest_db(worse_db := np.minimum(margins_db, trial_db), len(names)) >= least_db:
                margins_db = worse_db
    return goals


def _look_ahead(roadmap: Roadmap, robot: str, start: Floats, post: Point) -> tuple[Floats, Floats]:
    """The steps (n, 2) of a path that are judged, and the metres (n,) to them. A door is judged whole."""
    kind = roadmap.fleet[robot]
    paths, along_m = kind.graph.geodesics, np.arange(4 * STEPS) * (AHEAD_M + AHEAD_S * kind.speed_m_s) / STEPS
    ahead = walk(paths.path(paths.nearest(start), paths.nearest(post)), along_m)
    count = STEPS + 1 + int(roadmap.mouths.contain(ahead[STEPS:]).argmin())
    return ahead[:count], along_m[:count]


def _find_wait(roadmap: Roadmap, robot: str, permitted: Floats) -> Point:
    """The last of the permitted steps (n, 2) of a robot's path that bars no door, or else the nearest way out."""
    x, y = permitted[np.flatnonzero(~roadmap.mouths.contain(permitted)).max(initial=0)].tolist()
    return roadmap.park(robot, (x, y))


def _weakest_db(margins_db: Floats, members: int) -> float:
    """The least margin on the best routes from member 0 to the first so many, given those (n, n) of all links."""
    routes_db = np.append(math.inf, margins_db[0, 1:])
    for _ in range(len(margins_db) - 2):
        routes_db = np.maximum(routes_db, np.minimum(routes_db[:, None], margins_db).max(axis=0))
    return float(routes_db[:members].min())
