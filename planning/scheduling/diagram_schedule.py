"""Turns a route through a coordination diagram into a schedule, or explains why there is none.

Some refusals need no search of the whole diagram. If two robots alone cannot get from start to end in their own
diagram, no team that includes them can. So the diagrams of all pairs are searched completely first, and places that a
pair cannot reach are excluded from all further search.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from typing import Final

import numpy as np
from scipy import ndimage

from planning.arrays import Floats, Ints
from planning.motion_plan import Schedule, TimedPath
from planning.scheduling.coordination_diagram import CoordinationDiagram, Pair, measure_path
from planning.scheduling.diagram_search import Route, search_diagram
from planning.scheduling.no_schedule import NoSchedule

_TRY: Final = 20
"""Divisor of the search effort when the end is known to be unreachable, and only the best attempt is sought."""

_HASTE: Final = 1.0
"""The ``haste`` of the second search, which runs after the search for the earliest end has given up."""

_WRONG: Final = {
    "collision": "block each other",
    "link": "would have to disconnect",
    "network": "would be disconnected",
}


@dataclass(frozen=True, slots=True, eq=False)
class DiagramTeam:
    """The k robots of a diagram.

    Attributes:
        members: k names.
        radii_m: (k,) float.
        speeds_m_s: (k,) float, positive and finite.
        anywhere: rows of robots that may be anywhere on their paths: the unscheduled members of the schedule.
    """

    members: Sequence[str]
    radii_m: Floats
    speeds_m_s: Floats
    anywhere: Collection[int] = ()


def schedule_in(diagram: CoordinationDiagram, team: DiagramTeam, most_nodes: int) -> Schedule:
    """Return the schedule of a route through a diagram. It follows a clock from 0 s on; robots may drive backwards.

    Args:
        diagram: the diagram of k robots.
        team: the same k robots.
        most_nodes: limit of each search, see `planning.scheduling.diagram_search.search_diagram`.

    Raises:
        NoSchedule: there is none on the grid of the diagram (``proven``), or the search gave up.
    """
    start = np.zeros(len(diagram), dtype=np.int64)
    if (wrong := _find_trouble(diagram, team, start)) is not None:
        text, between = wrong
        raise NoSchedule(f"no schedule starts where {text}", _execute(diagram, team, start[None]), between, proven=True)

    reachable, parted = _trim(diagram)
    if (known := _refuse_at_once(diagram, team, parted)) is not None:
        text, between = known
        route = search_diagram(reachable, team.speeds_m_s, most_nodes // _TRY, _HASTE)
        raise NoSchedule(text, _execute(diagram, team, route.turns), between, proven=True)

    for haste in (0.0, _HASTE):
        route = search_diagram(reachable, team.speeds_m_s, most_nodes, haste)
        if route.complete or route.exhausted:
            break

    found = _execute(diagram, team, route.turns)
    if route.complete:
        return found
    text, blamed = _blame(diagram, team, route)
    raise NoSchedule(text, found, blamed, proven=route.exhausted)


def _refuse_at_once(
    diagram: CoordinationDiagram, team: DiagramTeam, parted: Pair | None
) -> tuple[str, tuple[str, str]] | None:
    """The reason why no search can reach the end, and the two robots to blame; None if no reason is known."""
    goal = np.array([2 * len(limits) - 2 for limits in diagram.limits_m], dtype=np.int64)
    if (wrong := _find_trouble(diagram, team, goal)) is not None:
        return f"no schedule ends where {wrong[0]}", wrong[1]
    if parted is None:
        return None
    one, other = (team.members[robot] for robot in parted)
    text = f"{one} and {other} alone cannot both get to the ends of their paths on the grid of {_size(diagram)}"
    return text, (one, other)


def _find_trouble(
    diagram: CoordinationDiagram, team: DiagramTeam, elements: Ints
) -> tuple[str, tuple[str, str]] | None:
    """Why a combination of elements (k,) is forbidden, in words, and the two robots to blame."""
    trouble = diagram.find_trouble(elements)
    if trouble is None:
        return None
    i, j = trouble.between
    text = f"{_name_robot(diagram, team, i, elements)} and {_name_robot(diagram, team, j, elements)} "
    return text + _WRONG[trouble.kind], (team.members[i], team.members[j])


def _name_robot(diagram: CoordinationDiagram, team: DiagramTeam, robot: int, elements: Ints) -> str:
    if robot in team.anywhere:
        return f"{team.members[robot]} somewhere on its path"
    limits = diagram.limits_m[robot]
    x, y = diagram.places(robot, limits[[elements[robot] // 2]])[0]
    return f"{team.members[robot]} {'at' if elements[robot] % 2 == 0 else 'leaving'} ({x:.1f}, {y:.1f})"


def _trim(diagram: CoordinationDiagram) -> tuple[CoordinationDiagram, Pair | None]:
    """The diagram without places that some pair cannot reach; and a pair that cannot reach its end."""
    blocked = {}
    parted = None
    for pair, table in diagram.blocked.items():
        parts, _ = ndimage.label(~table)
        blocked[pair] = parts != parts[0, 0]
        if blocked[pair][-1, -1] and parted is None:
            parted = pair
    return replace(diagram, collides=blocked, links=frozenset()), parted


def _size(diagram: CoordinationDiagram) -> str:
    return " × ".join(str(len(limits)) for limits in diagram.limits_m) + " limits"


def _blame(diagram: CoordinationDiagram, team: DiagramTeam, route: Route) -> tuple[str, tuple[str, str] | None]:
    """The reason why a search failed, and the two robots that are to blame at the point that it reached."""
    if route.exhausted:
        text = f"no schedule exists on the grid of {_size(diagram)}"
    else:
        text = f"the search on the grid of {_size(diagram)} was abandoned"
    at = 2 * route.turns[-1]
    for robot, limits in enumerate(diagram.limits_m):
        if at[robot] < 2 * len(limits) - 2:
            moved = at.copy()
            moved[robot] += 1
            wrong = _find_trouble(diagram, team, moved)
            if wrong is not None:
                return f"{text}: as far as it got, {wrong[0]}", wrong[1]
    return text, None


def _execute(diagram: CoordinationDiagram, team: DiagramTeam, turns: Ints) -> Schedule:
    """Drive all robots at constant speeds from turn to turn (n, k). The robot that needs longest sets the time."""
    covered = np.stack([limits[turn] for limits, turn in zip(diagram.limits_m, turns.T, strict=True)], axis=1)
    spans = np.abs(np.diff(covered, axis=0)) / team.speeds_m_s
    times = np.append(0.0, np.cumsum(spans.max(axis=1)))
    paths = []
    for robot, path in enumerate(diagram.paths):
        if robot in team.anywhere:
            metres = measure_path(path)
            paths.append(_drive(diagram, robot, metres / team.speeds_m_s[robot], metres))
        else:
            paths.append(_drive(diagram, robot, times, covered[:, robot]))
    unscheduled = [team.members[robot] for robot in team.anywhere]
    return Schedule(team.members, paths, team.radii_m, team.speeds_m_s, unscheduled=unscheduled)


def _drive(diagram: CoordinationDiagram, robot: int, times: Floats, covered: Floats) -> TimedPath:
    """Drive at constant speed from each of ``covered`` (n,), metres of path, to the next, through all bends."""
    bends = measure_path(diagram.paths[robot])
    all_times = [times[:1]]
    all_covered = [covered[:1]]
    for start, end, from_m, to_m in zip(times, times[1:], covered, covered[1:], strict=False):
        passed = bends[(bends > min(from_m, to_m)) & (bends < max(from_m, to_m))]
        passed = np.append(passed if to_m > from_m else passed[::-1], to_m)
        share = (passed - from_m) / (to_m - from_m) if to_m != from_m else np.ones(1)
        all_times.append(start + share * (end - start))
        all_covered.append(passed)

    at = np.concatenate(all_times)
    metres = np.concatenate(all_covered)
    # Drop bends that rounding puts at the same instant. Also drop instants within a stop, or after the last motion.
    kept = np.append(True, np.diff(at) > 0.0)
    at = at[kept]
    metres = metres[kept]
    still = np.append(np.diff(metres) == 0.0, True)
    stays = still & np.append(True, still[:-1])
    stays[0] = False
    return TimedPath(diagram.places(robot, metres[~stays]), at[~stays])
