"""The rule that asks a person to put a router down. The advice of the other rules stays in force.

A router will have the same link as the person has at that spot. So the person is asked while their link is still good.
The map shows where the link will end, and which of the spots before that point covers most of the person's likely
paths. The measured margin decides if the person's position is in doubt, and whenever the map has been wrong.

The *gain* of a router at a spot s is the expected number of sampled positions that it adds to the team's reach::

    gain(s) = Σ chance(path) · cover(s, x)

The sum is taken over the likely paths, and over the positions x on each path at the distances ``GAIN_DISTANCES_M``. A
position counts only if the team's best margin there is below ``GOOD_DB``. ``cover`` is the probability that the router
reaches a person at x.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from agents.leader.advice.breaks_ahead import AdviceRequest
from agents.leader.advice.rule_names import RuleName
from agents.leader.advice.snapshot import AdviceSnapshot
from planning.arrays import Bools, Floats
from planning.environment.certain_sight import pulled_inside
from planning.paths.polyline import walk
from planning.world.router_spots import choose_spots

ASKING_MARGIN_DB: Final = 10.0
"""The person is asked for a router when the margin of their link falls below this value. The link is then still good
after the two steps that they need to stop."""

AHEAD_M: Final = np.arange(0.0, 8.1, 1.0)
"""Distances of the spots that are compared, measured from where the person can stop."""

SPOT_WITHIN_M: Final = 3.0
"""The person is asked when a good spot is within this distance. They still find the spot if their position is a little
off."""

LEAST_SPEED_M_S: Final = 0.5
"""If the track includes the person's steps, a spot is chosen from the map only while the track is at least this fast. A
slower track does not show where the person is going, and its forecast leads into every room around."""

BREAK_CHANCE: Final = 0.6
"""A router is asked for if walking on would break the link with at least this probability."""

MOST_PATHS: Final = 8
"""Greatest number of likely paths whose spots are compared."""

GAIN_DISTANCES_M: Final = np.arange(1.0, 25.1, 2.0)
"""Distances along the likely paths at which the gain of a router is sampled."""

ENOUGH_GAIN_SHARE: Final = 0.9
"""The first spot is good enough if it has this share of the gain of every other spot within ``LATER_M``."""

TWO_STEPS_M: Final = 1.5
"""The length of two steps. The person walks this far before a postponed request can stop them."""

LATER_M: Final = SPOT_WITHIN_M + TWO_STEPS_M
"""If a better spot lies beyond this distance, the request can wait until the person has taken two more steps."""

ROBOTS_HELP_S: Final = 4.0
"""No router is asked for if the robots will improve the link within this time."""

LEAST_SHOWN_S: Final = 3.0
"""A request is shown for at least this time."""

JOINS_S: Final = 4.0
"""Time after which the links of a new router have been measured. Until then, no further router is asked for."""


def ask_for_router(now: AdviceSnapshot) -> str:
    """Why the person should put a router down now, in words for the operator; empty if they should not."""
    margin_db = math.inf if now.margin_db is None else now.margin_db
    request = now.request
    if now.router is None or now.now_s < now.put_down_s + JOINS_S or now.is_cut_off:
        return ""
    if not now.in_contact or margin_db < FAILING_DB:  # the router would be cut off too
        return ""
    if request and request.links.sight.space.is_on_stairs(request.position):
        return ""

    is_placed = request is not None and request.is_placed
    has_failed = now.before is not None and (now.before.source == RuleName.FAILED_LINK or now.before.is_at_limit)
    # A following robot's path ends at the person, so the prediction misses that it will also round the next corner.
    robots_follow = now.is_followed and now.spares > 0
    is_weak = margin_db < ASKING_MARGIN_DB and not robots_follow
    is_at_end = is_weak or has_failed
    if is_at_end and not (request and is_placed and _will_robots_help(request)):
        return "the person's link reaches no farther"

    # Nor does it know the next post of a spare that is driving close by.
    has_spare = robots_follow or (now.spares > 0 and request is not None and _is_robot_coming(request))
    if request and (is_placed or request.is_stepped) and not has_spare and _is_best_spot(now, request):
        return "the person's link will end ahead"

    is_new = now.now_s < now.unasked_s + LEAST_SHOWN_S
    return "the person has just been asked" if now.before and now.before.put_down and is_new else ""


def _best_db(request: AdviceRequest, positions: Floats, after_s: float) -> Floats:
    """The best reliable margin (n,) at each position (n, 2), after the robots have driven on for ``after_s``."""
    members = [walk(np.array(one.path), np.array([one.speed_m_s * after_s]))[0] for one in request.members]
    radios = pulled_inside(request.links.sight, np.array([*members, *request.links.working_routers.values()]))
    return np.asarray(request.belief.between(radios, positions).sure_db.max(axis=0))


def _is_robot_coming(request: AdviceRequest) -> bool:
    """Whether a moving robot can reach the person within :data:`ROBOTS_HELP_S`."""
    apart_m = request.links.sight.space.distance_m
    reach_m = ROBOTS_HELP_S * request.robot_speed_m_s
    return any(member.speed_m_s and apart_m(member.path[0], request.position) < reach_m for member in request.members)


def _will_robots_help(request: AdviceRequest) -> bool:
    """Whether a moving robot is near the person, or the robots will soon raise the margin where the person is."""
    if _is_robot_coming(request):
        return True
    here = np.array([request.position])
    return bool(_best_db(request, here, ROBOTS_HELP_S)[0] >= _best_db(request, here, 0.0)[0] + AMPLE_DB - GOOD_DB)


def _is_best_spot(now: AdviceSnapshot, request: AdviceRequest) -> bool:
    """Whether the link will probably end ahead, and the first spot for a router is as good as any later spot."""
    speed_m_s = math.hypot(*now.velocity)
    track = request.person.track
    if track is not None and track.is_stepped and math.hypot(*track.velocities.mean(axis=0)) < LEAST_SPEED_M_S:
        return False

    paths, chances = now.breaks.forecast_paths(
        request.person, request.walked_m + speed_m_s * request.reacts_s + AHEAD_M
    )
    ahead_db = _best_db(request, paths.reshape(-1, 2), ROBOTS_HELP_S).reshape(paths.shape[:2])
    here_db = _best_db(request, np.array([request.position]), 0.0)[0]
    if now.margin_db is not None and here_db < AMPLE_DB <= now.margin_db:  # the model is wrong here
        return False

    ends = ahead_db[:, -1] < GOOD_DB
    if not _is_break_likely(paths, chances, ends, ahead_db):
        return False

    # Compare several paths: even the likeliest has a small chance, and may enter a room before the critical corner.
    rows = np.argsort(-chances * ends, kind="stable")[: min(MOST_PATHS, np.count_nonzero(ends))]
    spots_by_path = [_list_linked_spots(request, one) for one in paths[rows]]
    if not len(spots_by_path[0]):
        return False

    spots = np.concatenate(spots_by_path)
    gains = _measure_gains(now, request, spots)
    is_near = np.hypot(*(spots - request.position).T) <= LATER_M
    return bool(gains[0] > 0.0 and gains[0] >= (gains * np.where(is_near, ENOUGH_GAIN_SHARE, 1.0)).max())


def _is_break_likely(paths: Floats, chances: Floats, ends: Bools, ahead_db: Floats) -> bool:
    """Whether the link probably ends if the person walks on.

    A person who rests on the way needs the router only afterwards. So if they probably rest, the request waits until
    they have set off again, unless their link would end within the first two steps.

    Args:
        paths: (p, m, 2), the person's likely positions at the distances :data:`AHEAD_M`.
        chances: (p,), the chance of each path.
        ends: (p,), whether the link has ended at a path's last position.
        ahead_db: (p, m), the link's margin at each position.
    """
    goes_on = (paths[:, -1] != paths[:, -2]).any(axis=1)
    ends_at_once = ends & (ahead_db[:, AHEAD_M <= TWO_STEPS_M] < GOOD_DB).any(axis=1)

    walks_on = chances @ (goes_on | ends)
    if chances @ ends_at_once > BREAK_CHANCE * walks_on:
        return True
    return bool(chances @ ends >= BREAK_CHANCE * max(walks_on, BREAK_CHANCE))


def _list_linked_spots(request: AdviceRequest, path: Floats) -> Floats:
    """The spots (n, 2) for a router along a path (m, 2), up to the first spot at which its link would not be good."""
    spots = choose_spots(request.links.sight, path, request.person.trail, path, SPOT_WITHIN_M).positions
    return np.asarray(spots[np.logical_and.accumulate(_best_db(request, spots, 0.0) >= GOOD_DB)])


def _measure_gains(now: AdviceSnapshot, request: AdviceRequest, spots: Floats) -> Floats:
    """The gain (n,) of a router at each spot (n, 2). Rooms that the person has passed do not count."""
    paths, chances = now.breaks.forecast_paths(request.person, GAIN_DISTANCES_M)
    ahead = paths.reshape(-1, 2)
    weights = np.repeat(chances, len(GAIN_DISTANCES_M)) * (_best_db(request, ahead, ROBOTS_HELP_S) < GOOD_DB)
    return np.asarray(request.belief.cover(spots, ahead) @ weights)
