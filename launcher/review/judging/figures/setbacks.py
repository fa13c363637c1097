"""Finds the setbacks of a mission, the worst first. The verdict begins with them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from typing import Final, Literal, TypeAlias, get_args

import msgspec

from agents.belief.locating.lying_detector import describe_lying
from agents.core.naming import Naming
from agents.core.records import Track
from agents.hardware.checked_scans import TOO_NARROW
from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.breaks.injected_faults import find_silencing, list_injected_faults
from launcher.review.judging.breaks.message_outages import MessageOutage, describe_outages
from launcher.review.judging.figures.holding import HoldingFigures, describe_stall
from launcher.review.judging.figures.report_crew import PersonFigures
from launcher.review.judging.figures.sending_back import describe_sent_back, find_sent_back
from launcher.review.judging.safety.bystander_contacts import BystanderContact
from launcher.review.trace.hold_ups import find_hold_ups
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.published_tracks import tracks_of
from launcher.review.trace.unrecorded_spans import is_recorded
from launcher.wording import counted, in_prose
from protocol.messages import TrackReport

GONE_S: Final = 3.0
"""A peer that has recorded nothing for this long before the mission's end counts as gone."""

BRIEF_S: Final = 1.0
"""A break that is shorter than this is not a setback, even if the mission ends during it."""

GIVEN_UP_S: Final = 10.0
"""A robot that is stuck, blocked or retreating for this long at the end has given up."""

STUCK_S: Final = 15.0
"""A person whom robots hold up for this long has already stepped aside and tried again, without success."""

UNRANGED_S: Final = 10.0
"""A person without a range for this long may be several rooms away."""

LOCATED_M: Final = 5.0
"""A track from steps with a smaller radius than this, about the size of a room, locates a person without any range."""

MISSED_S: Final = 1.0
"""Longest time for which a person may be outside the feasible set. One wrong range explains such a miss."""

FULL: Final = 0.9
"""A channel that is busy for this share of a second is full."""

FULL_SECONDS: Final = 3
"""Least number of seconds with a full channel that makes a setback. Fewer seconds are only a burst."""

_NEEDS_ROBOT: Final = "cannot locate them; that takes a robot nearby"


SetbackKind: TypeAlias = Literal[
    "contact_lost",
    "low_tag",
    "peer_lost",
    "messages_failed",
    "narrow_scanner",
    "stall",
    "sent_back",
    "person_stuck",
    "robot_gave_up",
    "no_range",
    "outside_set",
    "touch",
    "full_channel",
]
SETBACKS: Final[tuple[SetbackKind, ...]] = get_args(SetbackKind)
"""The kinds of setback, the worst first."""

NEEDING_ALL_PLANNERS: Final[tuple[SetbackKind, ...]] = ("contact_lost", "stall")
"""The kinds that are setbacks only while all planners are on. With a planner off, these kinds are results of the policy
under test."""


class Setback(msgspec.Struct, frozen=True, kw_only=True):
    """One event of a mission that a commander has to know."""

    kind: SetbackKind
    who: str = ""
    """The person or the peer concerned; empty if the setback concerns the team."""
    at_s: float | None = None
    """Mission time at which the setback began; None if it has no single time."""
    text: str
    is_injected: bool = False
    """Whether a peer was lost to an injected fault. The views then tell of that fault, and not of an incident."""


def find_setbacks(
    trace: MissionTrace,
    persons: dict[str, PersonFigures],
    breaks: dict[str, list[ChainBreak]],
    touches: Sequence[BystanderContact],
    outages: Sequence[MessageOutage],
    holding: dict[str, HoldingFigures],
) -> tuple[Setback, ...]:
    """Return all setbacks of a mission.

    Args:
        trace: the mission's trace.
        persons: the figures of each person.
        breaks: the breaks of each person's contact, by time.
        touches: the contacts of robots with bystanders.
        outages: the message outages of all persons.
        holding: the holding figures of each person who was given advice.
    """
    inside = {name: one for name, one in persons.items() if trace.persons[name].inside_s[0] < trace.duration_s}
    found = (
        *(lost for name, one in inside.items() for lost in _lost_contact(trace, name, one, breaks[name])),
        *_low_tags(trace),
        *_lost_peers(trace),
        *(failed for name in inside for failed in _failed_messages(name, outages)),
        *_narrow_scanners(trace),
        *_stalls(holding, trace.naming),
        *(sent for name in inside for sent in _sent_back(trace, name)),
        *(stuck for name in inside for stuck in _stuck(trace, name)),
        *_gave_up(trace),
        *(silence for name in inside for silence in _unranged(trace, name)),
        *(miss for name, one in inside.items() for miss in _missed(name, one, trace.naming)),
        *_touched(touches),
        *_full_channel(trace),
    )
    certain = (setback for setback in found if not _rests_on_missing_records(setback, trace))
    return tuple(one for one in certain if not (trace.without and one.kind in NEEDING_ALL_PLANNERS))


def _rests_on_missing_records(setback: Setback, trace: MissionTrace) -> bool:
    """Whether a setback says how the mission ended, although the records of that end are missing."""
    if is_recorded(trace.unrecorded, trace.duration_s):
        return False
    if setback.kind in ("peer_lost", "robot_gave_up"):
        return setback.who in trace.unrecorded[-1].peers
    return setback.kind == "contact_lost"


def _lost_contact(
    trace: MissionTrace, name: str, figures: PersonFigures, breaks: list[ChainBreak]
) -> Iterator[Setback]:
    """Yield a setback if contact never began or never came back.

    The true links decide if they are known, and otherwise the team's reports.
    """
    person = trace.naming.call(name)
    until_s = min(trace.persons[name].inside_s[1], trace.duration_s)
    is_made = figures.chain_made_s is not None
    lost_s = None
    why = ""
    if not trace.are_links_known:
        said = [(at_s, chain.for_person(name).holds) for at_s, chain in trace.chains if at_s <= until_s]
        held_s = max((at_s for at_s, holds in said if holds), default=None)
        is_made = held_s is not None
        why = ", by the team's reports"
        lost_s = held_s if held_s is not None and held_s < until_s - GONE_S else None
    elif breaks and breaks[-1].at_s + breaks[-1].lasted_s >= until_s - 1.0 / trace.control_hz:
        lost_s = breaks[-1].at_s if breaks[-1].lasted_s >= BRIEF_S else None

    if lost_s is not None and figures.measured and figures.measured.breaks:
        last = figures.measured.breaks[-1]
        if last.at_s + last.lasted_s > lost_s:
            lost_s = last.at_s  # agrees with the list of breaks

    if not is_made:
        yield Setback(kind="contact_lost", who=name, text=f"{person} was never in contact{why}")
    elif lost_s is not None:
        broke = f"contact with {person} broke at {lost_s:.1f} s"
        text = f"{broke}, and did not come back in the last {until_s - lost_s:.1f} s{why}"
        yield Setback(kind="contact_lost", who=name, at_s=lost_s, text=text)


def _low_tags(trace: MissionTrace) -> Iterator[Setback]:
    for name in trace.persons:
        said = describe_lying(name, "low_tag")
        if (at_s := next((at_s for at_s, _, line in trace.logs if line.text == said), None)) is not None:
            text = f"{in_prose(name)} may have fallen at {at_s:.1f} s: the tag was low"
            yield Setback(kind="low_tag", who=name, at_s=at_s, text=text)


def _lost_peers(trace: MissionTrace) -> Iterator[Setback]:
    """Yield a setback for each base station, robot or router that is out of service at the end.

    Such a peer is down, or has a dead radio or battery.
    """
    faults = trace.leader_terms.mishaps
    injected = list_injected_faults(trace)
    for trail in (one for one in (*trace.trails, *trace.routers) if one.is_peer and one.role != "tracked_agent"):
        name = trail.peer
        last_s = float(trail.times_s[-1]) if len(trail.times_s) else None
        radio = [(at_s, one.over) for at_s, one in faults if one.kind == "radio" and one.who[0] == name]
        charges = [(at_s, one.charge) for at_s, peer, one in trace.charges if peer == name]
        is_injected = find_silencing(injected, name, trace.duration_s) is not None
        if last_s is None:
            yield Setback(kind="peer_lost", who=name, text=f"{name} has recorded nothing", is_injected=is_injected)
            continue
        if last_s < trace.duration_s - GONE_S:
            # A process that is killed loses its last records.
            kills_s = (at_s for at_s, one in faults if one.kind == "kill" and name in one.who and not one.over)
            at_s = next((at_s for at_s in kills_s if at_s >= last_s), last_s)
            what = f"{name} went down"
        elif radio and not radio[-1][1]:
            at_s = radio[-1][0]
            what = f"the radio of {name} died"
        elif charges and charges[-1][1] <= 0.0:
            at_s = next(at_s for at_s, charge in charges if charge <= 0.0)
            what = f"{name} ran empty"
        else:
            continue

        text = f"{what} at {at_s:.1f} s, and did not come back"
        yield Setback(kind="peer_lost", who=name, at_s=at_s, text=text, is_injected=is_injected)


def _failed_messages(name: str, outages: Sequence[MessageOutage]) -> Iterator[Setback]:
    if own := [one for one in outages if one.agent == name]:
        yield Setback(kind="messages_failed", who=name, at_s=own[0].at_s, text=describe_outages(own))


def _narrow_scanners(trace: MissionTrace) -> Iterator[Setback]:
    """Yield a setback for each robot that stood still because its scanner's field of view was too narrow.

    This applies only if the team relies on that scanner.
    """
    firsts: dict[str, Setback] = {}
    for at_s, one in trace.leader_terms.mishaps:
        if one.kind == "driver" and not one.over and one.text.endswith(TOO_NARROW):
            firsts.setdefault(one.who[0], Setback(kind="narrow_scanner", who=one.who[0], at_s=at_s, text=one.text))
    yield from firsts.values()


def _stalls(holding: dict[str, HoldingFigures], naming: Naming) -> Iterator[Setback]:
    for name, figures in holding.items():
        for stall in figures.stalls:
            yield Setback(kind="stall", who=name, at_s=stall.at_s, text=describe_stall(name, stall, naming))


def _sent_back(trace: MissionTrace, name: str) -> Iterator[Setback]:
    if (sent := find_sent_back(trace, name)) is not None:
        yield Setback(kind="sent_back", who=name, at_s=sent.at_s, text=describe_sent_back(trace, name, sent))


def _stuck(trace: MissionTrace, name: str) -> Iterator[Setback]:
    """Yield the longest hold-up if it is long.

    Contact with a person who cannot walk on says little about the team's performance.
    """
    longest = max(find_hold_ups(trace.for_person(name)), key=lambda one: one.lasted_s, default=None)
    if longest is not None and longest.lasted_s >= STUCK_S:
        who = trace.naming.call(name)
        text = f"{who} was stuck behind a robot for {longest.lasted_s:.0f} s, from {longest.at_s:.1f} s on"
        yield Setback(kind="person_stuck", who=name, at_s=longest.at_s, text=text)


def _gave_up(trace: MissionTrace) -> Iterator[Setback]:
    for name, tracks in trace.steered.items():
        if not tracks or tracks[-1][0] < trace.duration_s - GONE_S or not (what := _trouble_of(tracks[-1][1])):
            continue
        _, last = next(groupby(reversed(tracks), key=lambda one: bool(_trouble_of(one[1]))))
        if (at_s := min(time_s for time_s, _ in last)) <= trace.duration_s - GIVEN_UP_S:
            text = f"{name} was {what} from {at_s:.1f} s until the end"
            yield Setback(kind="robot_gave_up", who=name, at_s=at_s, text=text)


def _trouble_of(track: Track) -> str:
    if track.mode == "retreating":
        return "retreating for lack of a leader"
    activity = "" if track.driving is None else track.driving.activity
    return activity if activity in ("stuck", "blocked") else ""


def _unranged(trace: MissionTrace, name: str) -> Iterator[Setback]:
    """Yield a setback if the base station never had a range to the person, or had no range for a long time.

    The time after the last range counts too. A time in which the person's steps located them does not count.
    """
    base = next(trail.peer for trail in trace.trails if trail.role == "base_station")
    ranged_s = sorted({at_s - one.age_s for at_s, peer, one in trace.estimates if (peer, one.agent) == (base, name)})
    person = trace.persons[name]
    until_s = min(person.inside_s[1], trace.duration_s)
    tracks = tracks_of(trace, name)
    lacked = f"{'pose of' if person.is_robot else 'range to'} {trace.naming.call(name)}"

    def is_unlocated(from_s: float, to_s: float) -> bool:
        if any(from_s < span.until_s and span.from_s < to_s for span in trace.unrecorded):
            return False
        return to_s - from_s >= UNRANGED_S and _count_unlocated_s(tracks, from_s, to_s) >= UNRANGED_S

    if not ranged_s and person.is_ranged and is_unlocated(person.inside_s[0], until_s):
        yield Setback(kind="no_range", who=name, text=f"the base station never knew a {lacked}")

    gaps = [(to_s - at_s, at_s) for at_s, to_s in pairwise([*ranged_s, until_s]) if is_unlocated(at_s, to_s)]
    if gaps:
        lasted_s, at_s = max(gaps)
        text = f"the base station knew no {lacked} for {lasted_s:.0f} s, from {at_s:.1f} s on"
        if router := _find_serving_router(trace, name, at_s, at_s + lasted_s):
            text += f": their link was to {router}, which {'measures none' if tracks else _NEEDS_ROBOT}"
        if tracks:
            unlocated_s = _count_unlocated_s(tracks, at_s, at_s + lasted_s)
            text += f", and for {unlocated_s:.0f} s of these, their steps did not locate them within {LOCATED_M:g} m"
        yield Setback(kind="no_range", who=name, at_s=at_s, text=text)


def _count_unlocated_s(tracks: Sequence[tuple[float, TrackReport]], from_s: float, until_s: float) -> float:
    """For how much of an interval of mission time the team had no track of a small radius.

    A published track stands until the next one, and for ``GONE_S`` at most.
    """
    unlocated_s = until_s - from_s
    next_times_s = [at_s for at_s, _ in tracks[1:]]
    for (at_s, track), next_s in zip(tracks, [*next_times_s, until_s], strict=False):
        if track.radius_m < LOCATED_M and not track.is_lost:
            unlocated_s -= max(min(next_s, at_s + GONE_S, until_s) - max(at_s, from_s), 0.0)
    return unlocated_s


def _find_serving_router(trace: MissionTrace, name: str, from_s: float, until_s: float) -> str:
    """Return the router that was the last hop to a person in most reports of an interval; empty if none was."""
    routes = [chain.for_person(name).route for at_s, chain in trace.chains if from_s <= at_s <= until_s]
    last_hops = [route[-2] for route in routes if len(route) > 1]
    return next((one.peer for one in trace.routers if 2 * last_hops.count(one.peer) > len(routes)), "")


def _missed(name: str, figures: PersonFigures, naming: Naming) -> Iterator[Setback]:
    estimate = figures.estimate
    if estimate is not None and estimate.contained is not None and (estimate.longest_miss_s or 0.0) > MISSED_S:
        share = f"{100.0 * (1.0 - estimate.contained):.1f} % of the time"
        text = f"{naming.call(name)} was outside the estimate {share}, once for {estimate.longest_miss_s:.1f} s"
        yield Setback(kind="outside_set", who=name, text=text)


def _touched(touches: Sequence[BystanderContact]) -> Iterator[Setback]:
    if touches:
        first = touches[0]
        driving = sum(one.robot_drove for one in touches)
        text = f"robots and bystanders touched {counted(len(touches), 'time')}, first at {first.at_s:.1f} s; "
        text += f"{counted(driving, 'time')} the robot drove towards them" if driving else "no robot drove towards them"
        yield Setback(kind="touch", who=first.robot, at_s=first.at_s, text=text)


def _full_channel(trace: MissionTrace) -> Iterator[Setback]:
    full = sorted({int(at_s) for at_s, use in trace.channel_uses if use.is_full or (use.airtime_s or 0.0) >= FULL})
    if len(full) >= FULL_SECONDS:
        text = f"messages queued for {len(full)} s, first at {full[0]} s: the radio's channel was full"
        if any(use.is_full for _, use in trace.channel_uses):
            text += ", or a host too slow"
        yield Setback(kind="full_channel", at_s=float(full[0]), text=text)
