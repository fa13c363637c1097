"""The calls for help of a mission: who called, when and where, and what became of each call."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Final

import msgspec

from agents.core.wording import space_of
from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.person_place import PersonPlace, place_at
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import in_prose
from planning.building import Building
from planning.environment.named_rooms import Room, room_at
from planning.space import Space
from protocol.carrying.channels import MAYDAY
from protocol.carrying.mayday_answers import acknowledgement_of, ending_of, is_answer
from protocol.messages import LikelyRoom, Point

LATER_S: Final = 15.0
"""Time after a call that is enough for the robots to get near the caller."""

SAME_S: Final = 1e-3
"""Tolerance for comparing times. A recording keeps times with a finer resolution than this."""


class CallerTrack(msgspec.Struct, frozen=True, kw_only=True):
    """Where a caller with steps probably was at the time of the call."""

    position: Point
    """The caller's likeliest position; metres, map frame."""
    radius_m: float
    """Radius around ``position`` that contains the caller with a probability of about 95 %."""
    storey: str
    """In a building, the name of the storey of ``position``."""
    likely: tuple[LikelyRoom, ...]
    """The likely rooms, the likeliest first."""
    is_lost: bool


class MaydayCall(msgspec.Struct, frozen=True, kw_only=True):
    """One call for help. Times are mission time."""

    caller: str
    """The person's peer, or else the program that has sent the call."""
    at_s: float
    text: str
    center: Point | None
    """The centre of the team's estimate of the caller: metres, map frame. None: the team had no region."""
    within_m: float | None
    """Greatest possible distance of the caller from ``center`` at the time of the call."""
    room: str | None
    """The named room that contains ``center``. The caller may have been in another room."""
    storey: str = ""
    """In a building, the name of the storey or the flight that contains ``center``. The caller may have been on
    another."""
    track: CallerTrack | None = None
    """The caller's track; None for a caller without steps."""
    where: str = ""
    """What the team believed of the caller's position, in sentences: the likely rooms, the bound, and its age."""
    later_s: float | None = None
    where_later: str = ""
    """The team's belief :data:`LATER_S` after the call arrived, or at the end. Empty if the likeliest room stayed the
    same."""
    arrived_s: float | None
    """Time at which the call reached the base station. This, ``acknowledged_s`` and ``ended_s`` are None for what never
    happened."""
    acknowledged_s: float | None
    ended_s: float | None


def list_maydays(trace: MissionTrace, rooms: Sequence[Room]) -> tuple[MaydayCall, ...]:
    """Return all calls by time, including those that never reached the base station."""
    base = next(trail.peer for trail in trace.trails if trail.role == "base_station")
    unarrived = [(at_s, peer, one) for at_s, peer, one in trace.maydays if peer != base]
    calls: list[tuple[float, str, str, float | None]] = []
    for arrived_s, peer, carried in trace.carried:
        if peer == base and carried.channel == MAYDAY:
            alike = (one for one in unarrived if (one[2].sender, one[2].text) == (carried.sender, carried.text))
            sent = min(alike, key=lambda one: abs(arrived_s - carried.took_s - one[0]), default=None)
            if sent is None:  # the caller's recording is missing
                calls.append((arrived_s - carried.took_s, carried.sender, carried.text, arrived_s))
            else:
                unarrived.remove(sent)
                calls.append(
                    (sent[0], sent[1] if sent[1] in trace.persons else carried.sender, carried.text, arrived_s)
                )
    calls += [(at_s, peer if peer in trace.persons else one.sender, one.text, None) for at_s, peer, one in unarrived]

    def answered_s(answer: Callable[[float], str], caller: str, at_s: float) -> float | None:
        texts = {answer(at_s - SAME_S), answer(at_s + SAME_S)}
        answers = ((time_s, one) for time_s, peer, one in trace.maydays if peer == base and one.text in texts)
        return next((time_s for time_s, one in answers if one.agent in ("", caller)), None)

    found = []
    space = space_of(rooms)
    for at_s, caller, text, reached_s in sorted(calls, key=lambda call: call[0]):
        if not is_answer(text):
            place = _locate(trace, caller, at_s, space.building)
            disc = place.disc
            likely = place.likely
            room = disc and room_at(rooms, disc.center)
            later_s = min((reached_s or at_s) + LATER_S, trace.duration_s)
            later = _locate(trace, caller, later_s, space.building)
            is_news = _first_place(later) not in (None, _first_place(place))
            found.append(
                MaydayCall(
                    caller=caller,
                    at_s=at_s,
                    text=text,
                    center=space.in_frame(disc.center) if disc else None,
                    storey=space.name_level(disc.center) if disc else "",
                    within_m=disc.radius_m if disc else None,
                    room=room.name if room else None,
                    track=_as_track(likely, space) if likely else None,
                    where=place.text,
                    arrived_s=reached_s,
                    later_s=later_s if is_news else None,
                    where_later=later.text if is_news else "",
                    acknowledged_s=answered_s(acknowledgement_of, caller, at_s),
                    ended_s=answered_s(ending_of, caller, at_s),
                )
            )
    return tuple(found)


def _as_track(likely: LikelyDisc, space: Space) -> CallerTrack:
    return CallerTrack(
        position=space.in_frame(likely.center),
        radius_m=likely.radius_m,
        storey=likely.storey,
        likely=likely.likely,
        is_lost=likely.is_lost,
    )


def _first_place(place: PersonPlace) -> tuple[str, ...] | None:
    """Return the likeliest storey and room, as far as they have names; None if nothing is known."""
    if (likely := place.likely) is not None and not likely.is_lost:
        return tuple(filter(None, (likely.storey, *(one.name for one in likely.likely[:1]))))
    return None if place.disc is None else (*place.disc.storeys[:1], *place.disc.rooms[:1])


def _locate(trace: MissionTrace, person: str, at_s: float, building: Building | None) -> PersonPlace:
    """Return where the team believed a person to be at a mission time."""
    told = [(time_s, one) for time_s, one in trace.told_estimates if one.agent == person]
    speed_m_s = next((trail.speed_m_s for trail in trace.trails if trail.peer == person), 0.0)
    return place_at(told, at_s, speed_m_s, building)


def describe_mayday(call: MaydayCall) -> str:
    """Return sentences on who called, when and where, and what became of the call."""
    parts = [f"{in_prose(call.caller)} called at {call.at_s:.1f} s"]
    where = call.where + (f" At {call.later_s:.1f} s: {call.where_later}" if call.where_later else "")
    if call.arrived_s is None:
        return f"{parts[0]}; the call never reached the base station. {where}"
    if call.arrived_s >= call.at_s + 1.0:
        parts.append(f"arrived at {call.arrived_s:.1f} s")
    if call.acknowledged_s is not None:
        parts.append(f"acknowledged at {call.acknowledged_s:.1f} s")
    elif call.ended_s is None:
        parts.append("not acknowledged")
    if call.ended_s is not None:
        parts.append(f"ended at {call.ended_s:.1f} s")
    return f"{'; '.join(parts)}. {where}"
