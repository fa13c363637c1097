"""What the chain did for the person: the cost of advice, and the messages that arrived."""

from __future__ import annotations

from collections import defaultdict
from statistics import fmean
from typing import Final

import msgspec
import numpy as np

from agents.core.advice_text import PACES
from agents.core.naming import PERSONS, Naming
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.wording import counted

WALKS_M_S: Final = 0.05
"""A person who is slower than this counts as standing."""


class WaitingFigures(msgspec.Struct, frozen=True, kw_only=True):
    """What following the advice cost a simulated person. Only the time in which the person had a goal counts."""

    waits: int
    """How often the person stopped."""
    waited_s: float
    slowed_s: float
    went_back_s: float
    """Time for which the person followed the advice to go back, even where they could go back no farther."""
    lost_s: float
    """The person's delay, compared with a walk without advice. Time spent walking back counts twice."""
    pace: float
    """The person's rate of progress, as a share of their walking speed."""


class ArrivedMessage(msgspec.Struct, frozen=True, kw_only=True):
    """A user's message that came over the chain. Voice is not listed."""

    at_s: float
    sender: str
    to: str
    channel: str
    length_bytes: int
    text: str
    """Empty unless the channel is of the kind ``text``."""
    links: int
    took_s: float


def measure_waiting(trace: MissionTrace) -> WaitingFigures | None:
    """Return what the advice cost; None unless a simulated person follows advice. The times of a crew are added up."""
    persons = {name: person for name, person in trace.persons.items() if person.heeded}
    if not persons:
        return None

    seconds: dict[str | None, float] = defaultdict(float)
    trails = {trail.peer: trail for trail in trace.trails}
    retraced_s = 0.0
    for name, person in persons.items():
        ends_s = [*(time_s for time_s, _ in person.heeded[1:]), min(person.inside_s[1], trace.duration_s)]
        for (from_s, heeded), until_s in zip(person.heeded, ends_s, strict=True):
            seconds[heeded.what] += max(until_s - from_s, 0.0)
            retraced_s += _walked_s(trails[name], from_s, until_s) if heeded.what == "back" else 0.0

    walking_s = sum(seconds[what] for what in PACES)
    lost_s = sum((1.0 - pace) * seconds[what] for what, pace in PACES.items()) + retraced_s
    return WaitingFigures(
        waits=sum(heeded.what == "wait" for person in persons.values() for _, heeded in person.heeded),
        waited_s=seconds["wait"],
        slowed_s=seconds["slow"],
        went_back_s=seconds["back"],
        lost_s=lost_s,
        pace=max(1.0 - lost_s / walking_s, 0.0) if walking_s else 1.0,
    )


def _walked_s(trail: Trail, from_s: float, until_s: float) -> float:
    """Return the time for which a person walked between two mission times."""
    rows = (from_s <= trail.times_s) & (trail.times_s <= until_s)
    if rows.sum() < 2:
        return 0.0
    steps_s = np.diff(trail.times_s[rows])
    return float(steps_s[trail.space.step_lengths_m(trail.positions[rows]) > WALKS_M_S * steps_s].sum())


def list_messages(trace: MissionTrace) -> tuple[ArrivedMessage, ...]:
    """Return the messages in the order in which they arrived."""
    return tuple(
        ArrivedMessage(at_s=time_s, to=peer, **msgspec.structs.asdict(carried))
        for time_s, peer, carried in trace.carried
    )


def describe_waiting(missions: list[WaitingFigures], naming: Naming = PERSONS) -> str:
    """Return in words what the advice cost in some missions, on average."""
    waits = fmean(one.waits for one in missions)
    lost_s = fmean(one.lost_s for one in missions)
    stops = counted(missions[0].waits, "time") if len(missions) == 1 else f"{waits:.1f} times a mission"
    pace = fmean(one.pace for one in missions)
    if (back_s := fmean(one.went_back_s for one in missions)) >= 0.05:
        stops += f", and was sent back for {back_s:.1f} s"
    return f"{naming.the} waited {stops}; advice cost {lost_s:.1f} s, and left {100.0 * pace:.0f} % of the pace"


def describe_messages(messages: list[ArrivedMessage]) -> str:
    """Return in words how many messages arrived, and how long the slowest took."""
    slowest = max(messages, key=lambda one: one.took_s)
    which = "it" if len(messages) == 1 else "the slowest"
    return f"{len(messages)} arrived; {which} took {slowest.took_s:.2f} s over {counted(slowest.links, 'link')}"
