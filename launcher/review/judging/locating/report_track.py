"""Compares the published track of each person who has steps with that person's true position."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from statistics import fmean
from typing import Final, NamedTuple

import msgspec
import numpy as np

from launcher.review.judging.locating.right_room import measure_right_room, true_positions
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import printable
from planning.environment import Environment
from planning.environment.named_rooms import room_at
from protocol.messages import LikelyRoom, Point, TrackReport

RIVALS_S: Final = 1.0
"""Tracks that two peers publish within this time count as simultaneous. The track with the higher epoch counts."""


class LastTrack(msgspec.Struct, frozen=True, kw_only=True):
    """The last track that the team has published of a person."""

    at_s: float
    room: LikelyRoom | None
    """The likeliest room; None if the track names no room."""
    radius_m: float
    is_lost: bool
    true_room: str | None
    """The name of the room or the stairs where the person truly was; empty outside the named rooms. This, ``is_right``
    and ``error_m`` are None for a real person."""
    is_right: bool | None
    """Whether ``room`` has the name ``true_room``, and is on the person's storey."""
    error_m: float | None


class TrackFigures(msgspec.Struct, frozen=True, kw_only=True):
    """Figures over all published tracks, two per second and person. Lost tracks count too. Shares are from 0 to 1."""

    records: int
    radius_median_m: float
    lost: float
    """Share of tracks that were marked as lost."""
    right_room: float | None
    """Share of the time in the right room (:mod:`launcher.review.judging.locating.right_room`); None on a floor of one
    room. All fields from this one to ``right_storey`` are None for a real person, whose true position is unknown."""
    error_median_m: float | None
    """Median distance in space from the track's position to the person."""
    error_p95_m: float | None
    within_radius: float | None
    """Share of tracks whose radius contained the person, as seen from above."""
    right_storey: float | None
    """Share of tracks that named the person's storey, while the person was not on stairs. None on a single floor."""
    last: LastTrack | None
    """The last published track; None if the figures cover several persons."""


class _PublishedTrack(NamedTuple):
    time_s: float
    epoch: int
    person: str
    track: TrackReport
    truth: Point | None


def measure_tracks(trace: MissionTrace, floor: Environment) -> TrackFigures | None:
    """Compute the figures; None if the team has published no track while a person was present.

    ``floor`` is the team's map, which has the names of the rooms.
    """
    if not (told := [*_list_tracks(trace)]):
        return None

    space = trace.space
    judged = [(one.track, one.truth) for one in told if one.truth is not None]
    pairs = [(track.position, truth) for track, truth in judged]
    errors_m = [space.distance_m(*pair) for pair in pairs]
    median_m, p95_m = np.percentile(errors_m, (50, 95)).tolist() if errors_m else (None, None)
    off_stairs = [(track, truth) for track, truth in judged if space.building and not space.is_on_stairs(truth)]

    latest = (one for one in reversed(told) if one.time_s > told[-1].time_s - RIVALS_S)
    is_one_person = len({one.person for one in told}) == 1

    return TrackFigures(
        records=len(told),
        radius_median_m=float(np.median([one.track.radius_m for one in told])),
        lost=fmean(one.track.is_lost for one in told),
        right_room=measure_right_room(trace, floor),
        error_median_m=median_m,
        error_p95_m=p95_m,
        within_radius=_mean(space.from_above_m(track.position, truth) <= track.radius_m for track, truth in judged),
        right_storey=_mean(track.storey == space.name_storey(truth) for track, truth in off_stairs),
        last=_judge_last(max(latest, key=lambda one: one.epoch), floor) if is_one_person else None,
    )


def _list_tracks(trace: MissionTrace) -> Iterable[_PublishedTrack]:
    trails = {trail.peer: trail for trail in trace.trails}
    for time_s, estimate in trace.told_estimates:
        if estimate.track and (person := trace.persons.get(estimate.agent)) is not None:
            truths = true_positions(trails[estimate.agent], time_s, trace.control_hz) if person.is_known else ()
            if (truths or not person.is_known) and person.inside_s[0] <= time_s < person.inside_s[1]:
                track = msgspec.structs.replace(estimate.track, path=())  # paths take much memory
                yield _PublishedTrack(time_s, estimate.epoch, estimate.agent, track, truths[0] if truths else None)


def _judge_last(told: _PublishedTrack, floor: Environment) -> LastTrack:
    space = floor.space
    track = told.track
    truth = told.truth
    room = track.likely[0] if track.likely and track.likely[0].name else None

    true_room = is_right = None
    if truth is not None:
        if space.is_on_stairs(truth):
            true_room = space.name_level(truth)
            storey = ""
        else:
            true_room = found.name if (found := room_at(floor.rooms, truth)) else ""
            storey = space.name_storey(truth)
        is_right = room is not None and (room.name, room.storey) == (true_room, storey)

    return LastTrack(
        at_s=told.time_s,
        room=room,
        radius_m=track.radius_m,
        is_lost=track.is_lost,
        true_room=true_room,
        is_right=is_right,
        error_m=None if truth is None else space.distance_m(track.position, truth),
    )


def _mean(values: Iterable[float | None]) -> float | None:
    known = [value for value in values if value is not None]
    return fmean(known) if known else None


def describe_tracks(missions: Sequence[TrackFigures], *, is_brief: bool = False) -> str:
    """Return in words how well the track followed the person, on average. For one mission, add the last room."""

    def percent(shares: Iterable[float | None], words: str) -> list[str]:
        return [] if (share := _mean(shares)) is None else [words.format(f"{100.0 * share:.0f} %")]

    def metres(lengths_m: Iterable[float | None], words: str) -> list[str]:
        return [] if (length_m := _mean(lengths_m)) is None else [words.format(f"{length_m:.1f} m")]

    parts = percent((one.right_room for one in missions), "right room {} of the time")
    parts += percent((one.right_storey for one in missions), "right storey {}")
    parts += metres((one.error_median_m for one in missions), "median error {}")
    if is_brief and not parts:
        parts += metres((one.radius_median_m for one in missions), "by steps, to within {} in the median")
    elif not is_brief:
        parts += metres((one.error_p95_m for one in missions), "95 % within {}")
        parts += metres((one.radius_median_m for one in missions), "median radius {}")
        parts += percent((one.within_radius for one in missions), "which held the person {} of the time")
    if any(one.lost for one in missions):
        parts += percent((one.lost for one in missions), "track lost {} of the time")
    last = missions[0].last if len(missions) == 1 else None
    return ", ".join(parts) + ("" if last is None else f"; {_describe_last(last)}")


def _describe_last(last: LastTrack) -> str:
    if last.is_lost:
        return "at the end the track was lost"
    if last.room is None:
        off = "" if last.error_m is None else f", and the error {last.error_m:.1f} m"
        return f"at the end the radius was {last.radius_m:.1f} m{off}"
    named = ", ".join(filter(None, (last.room.storey, last.room.name)))
    said = printable(named) + f" ({100.0 * last.room.chance:.0f} %)"
    if last.is_right is None:
        return f"last named {said}"
    if last.is_right:
        return f"last named {said}, rightly"
    where = f"in {printable(last.true_room)}" if last.true_room else "in no named room"
    return f"last named {said}, wrongly: the person was {where}, {last.error_m:.1f} m away"
