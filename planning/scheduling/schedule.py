"""Schedules k members on given paths, so that waiting keeps them apart and the team connected.

Paths are cut into elements (`planning.scheduling.path_elements`). Tables tell for every pair of elements whether robots
there are apart, and whether they see each other throughout (`planning.scheduling.pair_tables`). A search finds the
order in which members advance (`planning.scheduling.order_search`). This order becomes stages that run in parallel as
far as possible (`planning.scheduling.staging`). Pieces are long at first, and halved if no schedule is found or members
must wait.

Thesis §4.3.2–4.3.5. Beyond the thesis: connection by any links, stages instead of a clock, and a search that handles
eight robots and more.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Final, Literal

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats, Ints
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.motion_plan import InvalidSchedule, Schedule
from planning.scheduling.no_schedule import NoSchedule
from planning.scheduling.obstruction import find_obstruction
from planning.scheduling.order_search import FoundOrder, order_in_time, search_order
from planning.scheduling.pair_tables import PairTables, make_tables
from planning.scheduling.path_elements import PathElements, cut_path
from planning.scheduling.schedule_request import Member, ScheduleRequest, read_request
from planning.scheduling.staging import choose_cuts, time_stages

LONGEST_PIECE_M: Final = 1.0
"""Initial length of a path's pieces, metres."""

HALVINGS: Final = 2
"""Greatest number of halvings of the pieces."""

MOST_STATES: Final = 20_000
"""Greatest number of states of the search for each length of pieces."""

TOUCHING_M: Final = 1e-9
"""Overlap up to which robots count as touching when no map is given. With a map, the map's tolerance is used."""

WAITING: Final = 1.02
"""A schedule counts as good if it takes at most this many times as long as the slowest member alone; no further search
tries to shorten it."""

FEWEST_STAGES: Final = 3
"""Least number of stages of a schedule in which some member has to wait. Members may be in two successive stages at
once, so a schedule of two stages makes nobody wait."""


def schedule(
    paths: Sequence[ArrayLike],
    radius_m: ArrayLike,
    env: Environment | LinkModel | None = None,
    links: Sequence[tuple[Member, Member]] | None = None,
    *,
    joined: Collection[Member] | None = None,
    members: Sequence[str] | None = None,
    speed_m_s: ArrayLike = 1.0,
    unscheduled: Collection[Member] = (),
    search: Literal["order", "grid"] = "order",
    lag_s: float = 0.0,
) -> Schedule:
    """Find a schedule in which nobody collides and the team stays connected, even if members are late.

    Members only move forward along their paths. The paths must keep clear of walls, which is not checked.

    Args:
        paths: k arrays (m, 2) float, metres, map frame; a single point for a member that stands.
        radius_m: the radii of the discs, one or (k,). A member of radius 0 blocks nobody.
        env: the map as drawn, through which members see each other, or a link model. The routers of a model count only
            if they are members. None: sight does not matter.
        links: pairs of members, by name or row, that must see each other throughout; an empty list requires no
            connection. If a map is given, and both this and ``joined`` are None, the whole team must be one network, by
            any links.
        joined: members that must be in one network throughout, through any others.
        members: k distinct names; "0", "1", … by default.
        speed_m_s: the greatest speeds, one or (k,), positive and finite.
        unscheduled: members that move along their paths freely: they may be anywhere on them at any time.
        search: "order" or "grid". "grid" is the thesis' A* on a grid of the path positions at which collisions begin
            and end. It is complete on this grid, and suits few robots.
        lag_s: the extra time that each synchronised step of the motion takes, because robots turn and accelerate
            slowly. A greater lag gives a schedule with fewer stages. With "order" only.

    Returns:
        A schedule in stages that starts at 0 s. Each member drives as early as the stages allow. With "grid", the
        schedule has fixed times instead of stages.

    Raises:
        InvalidSchedule: an argument is invalid.
        NoSchedule: no schedule was found. The error names two members to blame and holds the best attempt. It is
            ``proven`` if no schedule exists on the shortest pieces that are tried.

    Complexity: O(k² n²) for n pieces per path in the usual cases: either members can advance together, or a proof shows
    that no schedule exists. In other cases a search with bounded effort follows.
    """
    request = read_request(paths, radius_m, env, links, joined, members, speed_m_s, unscheduled)
    if search == "grid":
        from planning.scheduling.grid_schedule import grid_schedule

        if request.env is not None and request.env.is_limited:
            raise InvalidSchedule("the search 'grid' knows links by sight alone: use 'order', or give the map")
        return grid_schedule(
            request.paths,
            request.radii_m,
            None if request.env is None else request.env.sight,
            request.links,
            joined=request.joined,
            members=request.members,
            speed_m_s=request.speeds_m_s,
            unscheduled=request.anywhere,
        )
    if search != "order":
        raise ValueError(f"there is no search {search!r}: use 'order' or 'grid'")

    driving = [i for i in range(len(request.members)) if i not in request.anywhere]
    alone = max((_measure(request.paths[i]) / float(request.speeds_m_s[i]) for i in driving), default=0.0)
    best: tuple[float, Schedule] | None = None
    for halvings in range(HALVINGS + 1):
        attempt = _attempt(request, halvings)
        for found in attempt.schedules():
            ends = max((float(found.paths[i].times_s[-1]) for i in driving), default=0.0) + lag_s * found.stage_count
            if ends <= WAITING * alone + lag_s * min(found.stage_count, FEWEST_STAGES):
                return found
            if best is None or ends < best[0]:
                best = ends, found
    if best is None:
        raise attempt.refuse()
    return best[1]


def _measure(path: Floats) -> float:
    return float(np.hypot(*np.diff(path, axis=0).T).sum())


@dataclass(frozen=True, slots=True, eq=False)
class _Attempt:
    """The result of a request with pieces of one length."""

    request: ScheduleRequest
    elements: list[PathElements]
    tables: PairTables
    last: Ints
    durations: Floats
    order: FoundOrder

    def schedules(self) -> Iterator[Schedule]:
        """Yield up to two schedules that bring every member to its goal.

        Finding the second schedule usually takes more time than that schedule saves.
        """
        if self.order.complete:
            yield self.execute(self.order.states)
            states = order_in_time(self.tables, self.request.demand, self.durations, self.last)
            if np.array_equal(states[-1], self.last):
                yield self.execute(states)

    def execute(self, states: Ints) -> Schedule:
        """Turn an order into a schedule in stages."""
        request = self.request
        cuts = np.zeros(2, dtype=np.int64)
        if len(states) > 1:
            cuts = choose_cuts(states, self.tables, request.demand)
        paths, stages = time_stages(states[cuts], self.elements, request.speeds_m_s, request.anywhere)
        anywhere = [request.members[i] for i in request.anywhere]
        return Schedule(request.members, paths, request.radii_m, request.speeds_m_s, stages, anywhere)

    def refuse(self) -> NoSchedule:
        """The error for an incomplete order."""
        names = self.request.members
        blamed = find_obstruction(self.order, names, self.elements, self.tables, self.request.demand, self.last)
        between = None if blamed.between is None else (names[blamed.between[0]], names[blamed.between[1]])
        return NoSchedule(blamed.text, self.execute(self.order.states), between, proven=self.order.proven)


def _attempt(request: ScheduleRequest, halvings: int) -> _Attempt:
    demand = request.demand
    elements = [cut_path(path, LONGEST_PIECE_M, halvings) for path in request.paths]
    separations = request.radii_m[:, None] + request.radii_m
    separations[np.minimum(request.radii_m[:, None], request.radii_m) == 0.0] = 0.0
    seen_through = request.env if demand.joined or demand.links.any() else None
    tolerance_m = TOUCHING_M if request.env is None else request.env.sight.tolerance_m
    tables = make_tables(elements, separations, request.anywhere, seen_through, tolerance_m)

    last = np.array([path.pieces for path in elements], dtype=np.int64)
    last[request.anywhere] = 0
    durations = np.zeros((len(elements), max(1, int(last.max()))))
    for i in np.flatnonzero(last):
        durations[i, : last[i]] = np.hypot(*np.diff(elements[i].nodes, axis=0).T) / request.speeds_m_s[i]
    order = search_order(tables, demand, durations, last, MOST_STATES)
    return _Attempt(request, elements, tables, last, durations, order)
