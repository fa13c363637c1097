"""Any-angle A* in the coordination diagram of a team, on the grid of its limits.

From a grid point, any set of robots may advance to their next limits together, or a single robot may go back to its
previous limit. Moves of single robots suffice to reach every reachable point; joint moves save time. But the pieces of
the grid have different lengths, so robots that cross one piece at a time would wait for each other at every limit. The
search therefore uses Theta*. For every new point, it also tries the straight line from the last turning point, and
takes this line if it is free. On such a line, all robots have constant speeds.

The cost of a line is the time of the robot that needs longest. The heuristic is the greatest remaining time of any
robot, which never exceeds the true time. So a route that costs no more than the heuristic at the start is optimal.
Otherwise the result need not be the fastest, as Theta* considers only some of the lines between grid points. Like A*,
it is complete: if the search ends without a route, there is none on the grid.

Thesis §4.3.3, where cost and heuristic are Euclidean in the diagram; here they are times, because the last member
determines when a team arrives. Theta*: Daniel, Nash, Koenig and Felner, https://doi.org/10.1613/jair.2994.
"""

from __future__ import annotations

from dataclasses import dataclass
from heapq import heappop, heappush
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Ints
from planning.kernel import borrowing, callee, kernel
from planning.scheduling.coordination_diagram import CoordinationDiagram
from planning.scheduling.diagram_lines import admits, line_is_free, measure_left, span

_FOUND: Final = 0
_EXHAUSTED: Final = 1
_GAVE_UP: Final = 2

_SAME: Final = 1e-6
"""Costs that differ by less than this share of the least possible time count as equal; then the point nearer to the
goal comes first."""


@dataclass(frozen=True, slots=True, eq=False)
class Route:
    """The result of a search: a route of straight lines through the diagram.

    Attributes:
        turns: (n, k) int: the limit of each robot at each of n ≥ 1 turns, the first at the start.
        complete: whether the route leads to the goal. If not, it leads to the visited point with the least sum of
            remaining times.
        exhausted: whether the search visited all reachable points. If it then found no route, none exists.
    """

    turns: Ints
    complete: bool
    exhausted: bool


def search_diagram(diagram: CoordinationDiagram, speeds_m_s: ArrayLike, most_nodes: int, haste: float = 0.0) -> Route:
    """Find a route from the start to the end of all paths.

    Args:
        diagram: the diagram of k robots; the start must be allowed.
        speeds_m_s: (k,) float, above 0: the speed of each robot.
        most_nodes: the search gives up after this many successors, new or known.
        haste: share of the robots' average remaining time, without waiting, that is added to the heuristic. A value
            above 0 visits far fewer points if robots must wait, but the route may take longer.

    Complexity: O(2^k k²) for each visited grid point, of which there can be as many as the product of the numbers of
    limits. A line between turns costs up to O(k² n).
    """
    k = len(diagram)
    limits = np.concatenate(diagram.limits_m)
    firsts = np.cumsum([0, *map(len, diagram.limits_m)], dtype=np.int64)

    starts = np.zeros((k, k), dtype=np.int64)
    blocked = [np.zeros(0, dtype=np.bool_)]
    seen = [np.zeros(0, dtype=np.bool_)]
    total = 0
    for pair, table in diagram.blocked.items():
        starts[pair] = total
        total += table.size
        blocked.append(table.ravel())
        seen.append(diagram.seen[pair].ravel() if diagram.joined else blocked[0])

    joined = np.zeros(k, dtype=np.bool_)
    joined[list(diagram.joined)] = True
    status, turns = _search(
        limits,
        firsts,
        1.0 / np.array(speeds_m_s, dtype=np.float64),
        starts,
        np.concatenate(blocked),
        np.concatenate(seen),
        joined,
        most_nodes,
        haste / k,
    )
    return Route(turns, status == _FOUND, status == _EXHAUSTED)


@borrowing
@callee
def _find_slot(at: Ints, points: Ints, slots: Ints) -> int:
    """Slot of a grid point (k,) in a hash table of rows of ``points``, or the empty slot (−1) for it."""
    code = 1469598103934665603
    for i in range(at.shape[0]):
        code = (code ^ at[i]) * 1099511628211
    slot = (code ^ (code >> 29)) & (slots.shape[0] - 1)
    while slots[slot] >= 0:
        row = points[slots[slot]]
        same = True
        for i in range(at.shape[0]):
            same = same and row[i] == at[i]
        if same:
            break
        slot = (slot + 1) & (slots.shape[0] - 1)
    return int(slot)


@callee
def _double(
    points: Ints, costs: Floats, turned_at: Ints, done: Bools, known: int
) -> tuple[Ints, Floats, Ints, Bools, Ints]:
    """Double the capacity for points, and rebuild their hash table."""
    size = 2 * points.shape[0]
    k = points.shape[1]
    more_points = np.zeros((size, k), np.int64)
    more_costs = np.zeros(size)
    more_turned_at = np.zeros(size, np.int64)
    more_done = np.zeros(size, np.bool_)
    slots = np.empty(4 * size, np.int64)
    for slot in range(4 * size):
        slots[slot] = -1
    for point in range(known):
        for i in range(k):
            more_points[point, i] = points[point, i]
        more_costs[point], more_turned_at[point], more_done[point] = costs[point], turned_at[point], done[point]
        slots[_find_slot(more_points[point], more_points, slots)] = point
    return more_points, more_costs, more_turned_at, more_done, slots


@borrowing
@callee
def _move(move: int, at: Ints, last: Ints, following: Ints, elements: Ints) -> bool:
    """Write the result of a move from ``at`` (k,), and the elements on the way; return whether the move exists.

    Let m robots be short of their last limits. A move below 2^m is a bit mask of those among them that advance. Each
    higher move stands for a single robot that goes back.
    """
    going = 0
    for i in range(at.shape[0]):
        following[i], elements[i] = at[i], 2 * at[i]
        if at[i] < last[i]:
            if (move >> going) & 1:
                following[i], elements[i] = at[i] + 1, 2 * at[i] + 1
            going += 1
    if move < 1 << going:
        return True
    back = move - (1 << going)
    for i in range(at.shape[0]):
        following[i], elements[i] = at[i], 2 * at[i]
    following[back], elements[back] = at[back] - 1, 2 * at[back] - 1
    return bool(at[back] > 0)


@kernel
def _search(
    limits: Floats,
    firsts: Ints,
    pace: Floats,
    starts: Ints,
    blocked: Bools,
    seen: Bools,
    joined: Bools,
    most: int,
    haste: float,
) -> tuple[int, Ints]:
    """The kernel of `search_diagram`. Returns its outcome, and the turns (n, k).

    Args:
        limits: (l,) limits of all robots, one after the other, metres.
        firsts: (k + 1,) start of each robot's limits.
        pace: (k,) seconds per metre.
        starts: (k, k), for i < j, start of a pair's table in ``blocked`` and ``seen`` (t,).
        blocked: see `CoordinationDiagram`.
        seen: empty if no network is required.
        joined: (k,) robots that must be in one network.
        most: greatest number of successors.
        haste: share of the robots' remaining time that is added to the heuristic.
    """
    k = pace.shape[0]
    last = firsts[1:] - firsts[:-1] - 1
    sizes = 2 * last + 1
    following = np.empty(k, np.int64)
    elements = np.empty(k, np.int64)
    on_line = np.empty(k, np.int64)
    part = np.empty(k, np.int64)

    points = np.zeros((256, k), np.int64)
    costs = np.zeros(256)
    turned_at = np.zeros(256, np.int64)
    done = np.zeros(256, np.bool_)
    slots = np.full(1024, -1)
    slots[_find_slot(points[0], points, slots)] = 0
    known = 1
    successors = 0

    unit = _SAME * span(points[0], last, limits, firsts, pace) + 1e-300
    nearest = 0
    least_left = measure_left(points[0], limits, firsts, pace)
    waiting = [(0, least_left, 0)]
    status = _EXHAUSTED

    while len(waiting) > 0:
        _, left, point = heappop(waiting)
        if done[point]:
            continue
        done[point] = True
        if left < least_left:
            nearest = point
            least_left = left

        going = 0
        for i in range(k):
            going += 1 if points[point, i] < last[i] else 0
        if going == 0:
            nearest = point
            status = _FOUND
            break
        if successors > most:
            break

        for move in range(1, (1 << going) + k):
            successors += 1
            if successors > most:
                break
            if not _move(move, points[point], last, following, elements):
                continue
            slot = _find_slot(following, points, slots)
            target = slots[slot]
            if target >= 0 and done[target]:
                continue
            if not admits(elements, sizes, starts, blocked, seen, joined, part):
                continue

            if target < 0:
                if known == len(points):
                    points, costs, turned_at, done, slots = _double(points, costs, turned_at, done, known)
                    slot = _find_slot(following, points, slots)
                target = known
                known += 1
                slots[slot] = target
                for i in range(k):
                    points[target, i] = following[i]
                costs[target] = np.inf

            # Theta*: take the straight line from the last turn if it is free, else turn here.
            turn = turned_at[point]
            cost = costs[turn] + span(points[turn], following, limits, firsts, pace)
            if cost < costs[target] and not line_is_free(
                points[turn], following, limits, firsts, sizes, starts, blocked, seen, joined, on_line, part
            ):
                turn = point
                cost = costs[point] + span(points[point], following, limits, firsts, pace)
            if cost < costs[target]:
                costs[target] = cost
                turned_at[target] = turn
                left = measure_left(following, limits, firsts, pace)
                expected = cost + span(following, last, limits, firsts, pace) + haste * left
                heappush(waiting, (int(expected / unit), left, target))
    if status != _FOUND and successors > most:
        status = _GAVE_UP

    # Trace the turns back from the point that is nearest to the goal.
    turns = 1
    point = nearest
    while point != 0:
        turns += 1
        point = turned_at[point]
    route = np.zeros((turns, k), np.int64)
    point = nearest
    for turn in range(turns - 1, 0, -1):
        for i in range(k):
            route[turn, i] = points[point, i]
        point = turned_at[point]
    return status, route
