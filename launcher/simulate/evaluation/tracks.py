"""The true tracks of a mission, which an evaluation keeps if the user asks for them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import msgspec
import numpy as np

from launcher.review.judging.report import sample

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.arrays import Floats
    from planning.space import Space

PERIOD_S: Final = 0.5
"""Time between two positions of a track in the whole simulation. In the fast world, a track has a position for each
step."""


class KeptTrack(msgspec.Struct, frozen=True):
    """The true positions of a robot, a person or the base station over time."""

    peer: str
    role: str
    rows: tuple[tuple[float, float, float, str | None], ...]
    """The mission time, x and y in metres in the map frame, and the storey in a building."""


def keep_track(peer: str, role: str, times_s: Floats, positions: Floats, space: Space) -> KeptTrack:
    """Make a track from positions (t, 2) in ``space`` and their times (t,). Positions are rounded to the millimetre."""
    located = (space.locate((x, y)) for x, y in positions.tolist())
    rows = tuple(
        (round(time_s, 3), round(one.x_m, 3), round(one.y_m, 3), one.storey)
        for time_s, one in zip(times_s.tolist(), located, strict=True)
    )
    return KeptTrack(peer, role, rows)


def keep_tracks(trace: MissionTrace, space: Space) -> tuple[KeptTrack, ...]:
    """The tracks of a mission in the whole simulation, without the times at which a peer was down."""
    times_s = np.arange(0.0, trace.duration_s + 1e-9, PERIOD_S)
    is_there, places = sample(trace, times_s)
    return tuple(
        keep_track(trail.peer, trail.role, times_s[is_there[:, column]], places[is_there[:, column], column], space)
        for column, trail in enumerate(trace.trails)
    )
