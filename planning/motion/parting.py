"""Finds breaks in a team's connection: which members part, where, for how long, and whether this is unavoidable.

A break is provably unavoidable if the team is not connected at its start or at its goals. Any other break only means
that no better motion was found.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np

from planning.arrays import Floats
from planning.certificate import Certificate, certify
from planning.environment.connectivity import component_labels
from planning.motion.team_task import TeamTask
from planning.motion_plan import Schedule


@dataclass(frozen=True, slots=True, eq=False)
class Parting:
    """The break in the required connection when a schedule is executed at full speed.

    Attributes:
        since_s: the start of the break, seconds; inf if there is no break.
        break_s: its duration, seconds; inf if it lasts to the end.
        between: the two members that part first; None if there is no break.
        text: one sentence on which members part, where and when.
    """

    since_s: float
    break_s: float
    between: tuple[str, str] | None
    text: str


def find_parting(task: TeamTask, schedule: Schedule) -> Parting:
    """Find where a schedule breaks the required connection. This costs as much as certifying it without stages."""
    judged = _certify_connection(task, schedule)
    breaks = [
        (violation.time_s, violation.until_s) for violation in judged.violations if violation.kind == "connection"
    ]
    if not breaks:
        return Parting(
            np.inf, 0.0, None, "the team stays connected at full speed, but may disconnect if a member is late"
        )

    first = next(violation for violation in judged.violations if violation.kind == "connection")
    one, other = first.members
    row = max((schedule.members.index(name) for name in (one, other)), key=lambda i: schedule.paths[i].length_m)
    x, y = schedule.paths[row].positions([first.time_s])[0]
    lasts = sum(until - since for since, until in breaks)
    how_long = f"for {lasts:.3g} s" if np.isfinite(lasts) else "permanently"
    return Parting(
        first.time_s,
        lasts,
        (one, other),
        f"{one} and {other} disconnect at ({x:.1f}, {y:.1f}) after {first.time_s:.3g} s, {how_long}",
    )


def _certify_connection(task: TeamTask, schedule: Schedule) -> Certificate:
    by_clock = Schedule(schedule.members, schedule.paths, 0.0, np.inf, None, schedule.unscheduled)
    return certify(by_clock, task.environment, ends=task.level.rows, max_link_m=task.links.max_length_m)


def prove_parting(task: TeamTask) -> tuple[str, tuple[str, str] | None]:
    """Return why no motion can keep the required connection, and which two members part; no text without a proof.

    Tries each corner of each unscheduled member's path, with the other unscheduled members at their first positions.
    """
    ways = list(task.unscheduled.values())
    firsts = [way[0] for way in ways]
    spots = [firsts, *([*firsts[:i], place, *firsts[i + 1 :]] for i, way in enumerate(ways) for place in way[1:])]
    ends = (task.starts, "are not connected at the start"), (task.goals, "will not be connected at the goals")
    for places, when in ends:
        for others in spots:
            everybody = np.array([*places, *others])
            labels = component_labels(task.links.matrix(everybody))
            rows = task.level.rows
            stray = [(i, j) for i in rows for j in rows if i < j and labels[i] != labels[j]]
            if stray:
                i, j = min(stray, key=lambda pair: float(np.hypot(*(everybody[pair[0]] - everybody[pair[1]]))))
                one, other = task.names[i], task.names[j]
                text = f"{one} at {_name(everybody[i])} and {other} at {_name(everybody[j])} {when}"
                return text, (one, other)
    return "", None


def _name(place: Floats) -> str:
    return f"({place[0]:.1f}, {place[1]:.1f})"
