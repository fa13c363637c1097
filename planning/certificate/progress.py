"""Checks collisions and connection of a schedule in stages, for all places that the members' progress allows.

Part of the certificate; independent of all planners. The rule of progress (nobody begins stage n + 2 before all have
finished stage n) keeps all members within two successive stages, a *window*. In each window every member has a piece of
its path, and may be anywhere on it, independent of the others. So in each window

- every point of one member's piece must keep its distance from every point of another's, if both have bodies;
- links that hold for all places on both pieces must join the network.

On request, members may begin too near to each other and move apart. Within a window, they may not come nearer than they
were at the window's start. At the end of the schedule they must be apart. So they keep the distance that they have
gained, even if a member is late.

An unscheduled member may be anywhere on its whole path in every window. Two unscheduled members are not checked against
each other, as no schedule can keep them apart. The nominal times must keep the rule of progress too, so that the motion
on the nominal clock is covered by these checks.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.certificate.violation import Violation, name_lack, name_parts
from planning.certificate.window import bound_pieces, find_distances, find_link, find_networks, time_stages
from planning.motion_plan import Schedule

_SOONER: Final = 1e-9
"""Tolerance for rounding by which a stage may begin too early, as a share of the schedule's duration."""


@dataclass(frozen=True, slots=True, eq=False)
class _Windows:
    """The pieces of all members in every window, as rows of one list of points (see `planning.certificate.window`)."""

    points: Floats
    first: Ints
    last: Ints
    bounds: Floats
    barriers: Floats
    """(stages,) float, seconds: when all have finished each stage, on the nominal clock."""
    start_s: float

    def place(self, first: int, last: int) -> tuple[float, float, str]:
        """Start and end of a run of windows on the nominal clock, and the name of its first window in words."""
        begins = self.start_s if first == 0 else float(self.barriers[first - 1])
        ends = float(self.barriers[last + 1]) if last + 2 < len(self.barriers) else np.inf
        return begins, ends, f"stages {first} and {first + 1}" if len(self.barriers) > 1 else "stage 0"


def check_progress(
    schedule: Schedule,
    walls: Floats,
    depth: float,
    required: Sequence[tuple[int, int]] | None,
    ends: Sequence[int] | None,
    *,
    touching: bool = False,
    reach: float = np.inf,
) -> Iterator[Violation]:
    """Find violations between members in any two successive stages, and in the nominal times.

    The arguments are those of `planning.certificate.clock.check_clock`; the schedule has stages.
    """
    assert schedule.stages is not None
    points = np.concatenate([path.waypoints for path in schedule.paths])
    times = np.concatenate([path.times_s for path in schedule.paths])
    lengths = np.array([len(path.waypoints) for path in schedule.paths])
    starts = np.cumsum(lengths) - lengths
    stages = schedule.stages + starts[:, None]
    waits = np.array([name not in schedule.unscheduled for name in schedule.members])
    begun, finished, barriers = time_stages(times, points, stages[waits], schedule.start_s)
    yield from _check_times(schedule, np.flatnonzero(waits), begun, finished, barriers)

    first, last = (stages[:, :-2], stages[:, 2:]) if schedule.stage_count > 1 else (stages[:, :1], stages[:, 1:])
    first = np.where(waits[:, None], first, starts[:, None])
    last = np.where(waits[:, None], last, (starts + lengths)[:, None] - 1)
    bounds = bound_pieces(points, first, last)
    windows = _Windows(points, first, last, bounds, barriers, schedule.start_s)

    yield from _check_collisions(schedule, windows, depth, touching=touching)
    yield from _check_links(schedule, windows, walls, reach, required or ())
    if required is None or ends is not None:
        yield from _check_network(schedule, windows, walls, reach, ends)


def _check_times(
    schedule: Schedule, rows: Ints, begun: Floats, finished: Floats, barriers: Floats
) -> Iterator[Violation]:
    """Members that begin a stage too early on the nominal clock, from the times (n, stages) of ``rows`` (n,)."""
    span = schedule.end_s - schedule.start_s
    slack = _SOONER * span + 4.0 * np.spacing(max(abs(schedule.start_s), abs(schedule.end_s)))
    for row, stage in np.argwhere(begun[:, 2:] < barriers[:-2] - slack):
        late = int(np.argmax(finished[:, stage]))
        one, other = schedule.members[rows[row]], schedule.members[rows[late]]
        begins = float(begun[row, stage + 2])
        ends = float(barriers[stage])
        text = (
            f"{one} would begin stage {stage + 2} at {begins:.6g} s, before {other} has finished stage {stage} "
            f"at {ends:.6g} s"
        )
        yield Violation(begins, ends, "progress", (one, other), text, int(stage))


def _runs(broken: Bools) -> Iterator[tuple[int, int]]:
    """First and last index of each run of true values (n,)."""
    edges = np.flatnonzero(np.diff(np.concatenate([[False], broken, [False]])))
    for first, after in edges.reshape(-1, 2):
        yield int(first), int(after) - 1


def _limits(windows: _Windows, i: int, j: int, separation: float, depth: float) -> Floats:
    """Least distances that two members must keep in each window if they may begin too near: (w,), metres."""
    points = windows.points
    first = windows.first
    last = windows.last
    begin = np.hypot(*(points[first[i]] - points[first[j]]).T)
    end = float(np.hypot(*(points[last[i, -1]] - points[last[j, -1]])))
    limits: Floats = np.minimum(begin if end >= separation - depth else np.inf, separation) - depth
    return limits


def _check_collisions(schedule: Schedule, windows: _Windows, depth: float, *, touching: bool) -> Iterator[Violation]:
    found = find_distances(windows.points, windows.first, windows.last, windows.bounds, schedule.radii_m)
    separations = schedule.radii_m[:, None] + schedule.radii_m
    near = found[..., 0] < separations[:, :, None] - depth
    free = np.array([name in schedule.unscheduled for name in schedule.members])
    near[np.ix_(free, free)] = False
    if not near.any():
        return

    roams = free & np.array([len(np.unique(path.waypoints, axis=0)) > 1 for path in schedule.paths])
    for i, j in np.argwhere(near[..., 0]) if touching else ():
        if not roams[i] and not roams[j]:
            near[i, j] = found[i, j, :, 0] < _limits(windows, i, j, separations[i, j], depth)

    for i, j in np.argwhere(near.any(axis=2)):
        one, other = schedule.members[i], schedule.members[j]
        for window, until in _runs(near[i, j]):
            begins, ends, where = windows.place(window, until)
            _, x, y = found[i, j, window]
            distance = f"closer than {separations[i, j]:g} m to each other"
            text = f"in {where} {one} and {other} can come {distance}, at ({x:.6g}, {y:.6g})"
            yield Violation(begins, ends, "collision", (one, other), text, window)


def _check_links(
    schedule: Schedule, windows: _Windows, walls: Floats, reach: float, required: Sequence[tuple[int, int]]
) -> Iterator[Violation]:
    names = schedule.members
    for i, j in required:
        held = find_link(windows.points, windows.first, windows.last, i, j, walls, reach)
        for window, until in _runs(~held):
            begins, finishes, where = windows.place(window, until)
            text = f"in {where} {names[i]} and {names[j]} {name_lack(reach)} from everywhere on their paths"
            yield Violation(begins, finishes, "connection", (names[i], names[j]), text, window)


def _check_network(
    schedule: Schedule, windows: _Windows, walls: Floats, reach: float, ends: Sequence[int] | None
) -> Iterator[Violation]:
    names = schedule.members
    asked = np.array(range(len(schedule)) if ends is None else ends)
    pairs = _order_pairs(windows.bounds)
    labels, links = find_networks(windows.points, windows.first, windows.last, pairs, asked, walls, reach)
    broken = np.any(labels[:, asked] != labels[:, asked[:1]], axis=1)
    for window, until in _runs(broken):
        begins, finishes, where = windows.place(window, until)
        label = np.unique(labels[window], return_inverse=True)[1]
        before = links[window - 1] if window > 0 else links[:0, 0]
        lost = [(int(i), int(j)) for i, j in before if i >= 0 and label[i] != label[j]]
        clause, parts = name_parts(names, label.tolist(), lost)
        why = f", as {clause} can lose sight of each other," if lost else ""
        apart = (int(asked[0]), int(asked[np.argmax(label[asked] != label[asked[0]])]))
        i, j = lost[0] if lost and ends is None else apart
        text = f"in {where}{why} the team can be disconnected: {parts}"
        yield Violation(begins, finishes, "connection", (names[i], names[j]), text, window)


def _order_pairs(bounds: Floats) -> Ints:
    """All pairs of members in each window, (w, n, 2), nearest pieces first."""
    pairs = np.column_stack(np.triu_indices(len(bounds), 1))
    middles = bounds[..., ::2] + bounds[..., 1::2]
    spans = np.linalg.norm(middles[pairs[:, 0]] - middles[pairs[:, 1]], axis=-1)
    return pairs[np.argsort(spans, axis=0).T]
