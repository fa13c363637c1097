"""Makes a recorded track walkable: without outliers and jitter, and clear of walls.

A track is (n, 4) float: t [s], x, y [m] in the map frame, and the line of the file that the position is from.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap

STRAY_M: Final = 0.01
"""Thinning drops a position if the thinned track is within this distance of it at the same time."""

MOST_SKIPPED: Final = 256
"""Greatest number of successive positions that thinning drops."""

JITTER_M: Final = 0.5
"""Greatest distance by which smoothing moves a position."""

WINDOWS_S: Final = (0.1, 0.2, 0.3, 0.5, 0.7, 1.0)
"""The time windows over which a track may be smoothed. A longer window would hide how fast the person walks."""

SPRINT_M_S: Final = 12.0
"""The speed of a sprint. No person is faster."""

_CLEAR_M: Final = 1e-3


class Blocked(ValueError):
    """A track leads through a wall. ``place`` is the row (4,) at which the track leaves free space."""

    def __init__(self, place: Floats) -> None:
        super().__init__()
        self.place = place


def speeds(track: Floats) -> Floats:
    """The speed between each two successive positions of a track: (n - 1,) float, m/s."""
    return np.asarray(np.hypot(*np.diff(track[:, 1:3], axis=0).T) / np.diff(track[:, 0]))


def without_spikes(track: Floats) -> Floats:
    """Drop each single position to which the track jumps, and from which it jumps back, faster than anybody runs."""
    steps_m = np.hypot(*np.diff(track[:, 1:3], axis=0).T)
    jumps = (speeds(track) > SPRINT_M_S) & (steps_m > JITTER_M)
    past_m = np.hypot(*(track[2:, 1:3] - track[:-2, 1:3]).T)
    is_spike = jumps[:-1] & jumps[1:] & (past_m < steps_m[1:] / 2)
    return np.delete(track, 1 + np.flatnonzero(is_spike), axis=0)


def smoothed(track: Floats, speed_m_s: float) -> tuple[Floats, float]:
    """Return the smoothed track, and the window that was used, in seconds.

    The shortest window is used that keeps the track's speed within ``speed_m_s``. If no window does, the longest
    allowed window is used. The returned window is 0 if the track is unchanged. Both ends of the track stay where they
    are.
    """
    best = track
    used_s = 0.0
    interval_s = float(np.median(np.diff(track[:, 0])))
    for window_s in WINDOWS_S:
        if speeds(best).max() <= speed_m_s:
            break
        if window_s > interval_s:
            smooth = _averaged(_averaged(track, window_s), window_s)
            if np.hypot(*(smooth - track)[:, 1:3].T).max() <= JITTER_M:
                best = smooth
                used_s = window_s
    return best, used_s


def _averaged(track: Floats, window_s: float) -> Floats:
    """Average the position over a window around each time. The integral is exact, so the times may be uneven."""
    # The track is mirrored through each end, so that the mean at an end is that end.
    own = track[:, :3] - track[0, :3]
    times, *axes = np.concatenate([-own[:0:-1], own, 2 * own[-1] - own[-2::-1]]).T
    ends = np.clip(own[:, :1] + [-window_s / 2, window_s / 2], times[0], times[-1])
    before = np.searchsorted(times, ends, side="right") - 1
    result = track.copy()
    for column, values in enumerate(axes, start=1):
        integral = np.concatenate([[0.0], np.cumsum(np.diff(times) * (values[1:] + values[:-1]) / 2)])
        at_ends = integral[before] + (ends - times[before]) * (values[before] + np.interp(ends, times, values)) / 2
        result[:, column] = track[0, column] + np.diff(at_ends)[:, 0] / np.diff(ends)[:, 0]
    return result


def thinned(track: Floats) -> Floats:
    """Drop the positions that lie on a straight walk at constant speed. Takes O(n × the longest such walk)."""
    kept = [0]
    begin = 0
    for end in range(2, len(track)):
        between = track[begin + 1 : end]
        share = (between[:, 0] - track[begin, 0]) / (track[end, 0] - track[begin, 0])
        even = track[begin, 1:3] + share[:, None] * (track[end, 1:3] - track[begin, 1:3])
        if end - begin > MOST_SKIPPED or np.hypot(*(between[:, 1:3] - even).T).max() > STRAY_M:
            begin = end - 1
            kept.append(begin)
    return np.asarray(track[[*kept, len(track) - 1]])


def clear_of_walls(track: Floats, free: Environment, reach_m: float) -> tuple[Floats, float]:
    """Move a track into free space. Return the new track, which may be faster, and how far it was moved, in metres.

    Args:
        track: a track that begins in free space.
        free: the space in which the person's centre can be.
        reach_m: how far the track may be moved.

    Raises:
        Blocked: the track would have to be moved farther.
    """
    if np.all(free.line_of_sight(track[:-1, 1:3], track[1:, 1:3])):
        return track, 0.0

    moved = track.copy()
    outside = ~free.contains(track[:, 1:3])
    nearest = shapely.shortest_line(free.polygon.buffer(-_CLEAR_M), shapely.points(track[outside, 1:3]))
    moved[outside, 1:3] = shapely.get_coordinates(nearest)[::2]

    paths = GeodesicMap(free)
    pieces = [moved[:1]]
    farthest_m = 0.0
    for row, (before, after) in enumerate(pairwise(moved)):
        is_straight = free.line_of_sight(before[1:3], after[1:3])
        path = np.array([before[1:3], after[1:3]]) if is_straight else paths.path(before[1:3], after[1:3])
        off_m = shapely.hausdorff_distance(shapely.LineString(path), shapely.LineString(track[row : row + 2, 1:3]))
        if off_m > reach_m:
            raise Blocked(_last_free(before, track[row + 1], free))
        farthest_m = max(farthest_m, float(off_m))
        walked_m = np.cumsum(np.hypot(*np.diff(path, axis=0).T))
        share = np.ones(1) if is_straight else walked_m / walked_m[-1]
        pieces.append(
            np.column_stack([before[0] + share * (after[0] - before[0]), path[1:], np.full(len(share), after[3])])
        )

    cleared = np.concatenate(pieces)
    return cleared[np.diff(cleared[:, 0], prepend=-np.inf) > 0.0], farthest_m


def _last_free(before: Floats, after: Floats, free: Environment) -> Floats:
    """Return the row (4,) at which a segment first leaves free space. Its line number is that of ``after``."""
    near = 0.0
    far = 1.0
    for _ in range(20):
        middle = 0.5 * (near + far)
        if free.line_of_sight(before[1:3], (before + middle * (after - before))[1:3]):
            near = middle
        else:
            far = middle
    return np.append((before + near * (after - before))[:3], after[3])


def within_speed(track: Floats, speed_m_s: float) -> Floats:
    """Delay each position of a track just enough that the speed stays within ``speed_m_s``."""
    least_s = np.concatenate([[0.0], np.cumsum(np.hypot(*np.diff(track[:, 1:3], axis=0).T))]) / speed_m_s
    return np.column_stack([least_s + np.maximum.accumulate(track[:, 0] - least_s), track[:, 1:]])
