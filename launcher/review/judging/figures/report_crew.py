"""Measures the figures of each person, and puts them into words."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import fmean

import msgspec

from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.breaks.connection import ContactSeries, Shares
from launcher.review.judging.breaks.measured_breaks import find_measured_breaks
from launcher.review.judging.breaks.measured_contact import (
    MeasuredContact,
    ReportedContact,
    as_reported,
    describe_contact,
    measure_contact,
    name_truth,
    rests_on_reports,
)
from launcher.review.judging.figures.report_person import WaitingFigures, describe_waiting, measure_waiting
from launcher.review.judging.locating.report_estimate import EstimateFigures, describe_storeys, measure_estimates
from launcher.review.judging.locating.report_track import TrackFigures, describe_tracks
from launcher.review.judging.safety.contacts import AgentContacts, Overlap
from launcher.review.trace.hold_ups import find_hold_ups
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import counted
from planning.environment import Environment


class PersonFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The figures of one person, over the time in which that person was inside.

    A field without a description means the same as in :class:`~launcher.review.judging.report.Metrics`.
    """

    entered_s: float | None
    """Mission time at which the person came in; None: never."""
    left_s: float | None
    """Mission time at which the person left; None if they did not leave."""
    whole_run: Shares
    since_first_deployment: Shares | None
    found_s: float | None
    since_found: Shares | None
    chain_made_s: float | None
    chain_breaks: tuple[ChainBreak, ...] | None
    two_ways: float | None
    agent_distance_m: float | None
    robot_drove: tuple[Overlap, ...] | None
    agent_walked: tuple[Overlap, ...] | None
    hold_ups: int | None
    """How often robots kept the person from walking on. This and ``longest_hold_up_s`` are None for a real person."""
    longest_hold_up_s: float | None
    reported: ReportedContact | None
    waiting: WaitingFigures | None
    estimate: EstimateFigures | None
    track: TrackFigures | None = None
    measured: MeasuredContact | None = None

    @property
    def counted(self) -> Shares:
        """The shares of time by which the person's contact is judged. They exclude the search for the person."""
        return self.since_found or self.since_first_deployment or self.whole_run


def measure_person(
    trace: MissionTrace,
    connection: ContactSeries,
    breaks: Sequence[ChainBreak],
    touches: AgentContacts,
    walked_m: float,
    environment: Environment,
) -> PersonFigures:
    """Return the figures of a trace's person (:meth:`MissionTrace.for_person`). ``touches`` may cover all persons."""
    name = trace.first_person
    known = trace.are_persons_known
    deployed_s = trace.decisions[0][0] if trace.decisions else None
    entered_s, left_s = (time_s if time_s < trace.duration_s else None for time_s in trace.persons[name].inside_s)
    held_s = [hold_up.lasted_s for hold_up in find_hold_ups(trace)]

    measured_breaks = find_measured_breaks(trace, environment.rooms) if rests_on_reports(trace) else ()
    measured = measure_contact(trace, measured_breaks)

    return PersonFigures(
        entered_s=entered_s,
        left_s=left_s,
        whole_run=connection.shares(),
        since_first_deployment=None if deployed_s is None else connection.shares(deployed_s),
        found_s=connection.found_s,
        since_found=connection.since_found(deployed_s),
        chain_made_s=connection.chain_made_s,
        chain_breaks=tuple(breaks) if known else None,
        two_ways=connection.two_ways_share,
        agent_distance_m=walked_m if known else None,
        robot_drove=tuple(touch for touch in touches.robot_drove if name in touch.peers) if known else None,
        agent_walked=tuple(touch for touch in touches.agent_walked if name in touch.peers) if known else None,
        hold_ups=len(held_s) if known else None,
        longest_hold_up_s=max(held_s, default=0.0) if known else None,
        measured=measured,
        reported=as_reported(trace, measured),
        waiting=measure_waiting(trace),
        estimate=measure_estimates(trace, building=environment.building),
    )


def describe_person(missions: Sequence[PersonFigures]) -> str:
    """Return in words one person's mean contact over some missions, their breaks, and what the advice cost them."""
    missions = [one for one in missions if one.entered_s is not None]
    if not missions:
        return "never came in"

    parts = []
    if measured := [one.measured for one in missions if one.measured is not None]:
        breaks = count_breaks([each.lasted_s for one in measured for each in one.breaks])
        is_made = any(one.began_s is not None for one in measured)
        suffix = f", {breaks}" if is_made else ""
        parts.append(f"in contact {describe_contact(measured)}{suffix}")
    if held := [one.counted.chain_connected for one in missions if one.counted.chain_connected is not None]:
        breaks = count_breaks([each.lasted_s for one in missions for each in one.chain_breaks or ()])
        never = all(one.chain_made_s is None for one in missions)
        basis = f"{name_truth(missions[0].reported)} " if measured else ""
        parts.append(basis + ("never in contact" if never else f"in contact {100.0 * fmean(held):.1f} %, {breaks}"))
    if waiting := [one.waiting for one in missions if one.waiting is not None]:
        parts.append(describe_waiting(waiting).removeprefix("the person "))
    return "; ".join(parts)


def count_breaks(breaks_s: Sequence[float]) -> str:
    """Return in words the number of breaks and the longest duration, given the durations of all."""
    return f"{counted(len(breaks_s), 'break')} of up to {max(breaks_s):.1f} s" if breaks_s else "no break"


def tell_person(name: str, one: PersonFigures, *, is_robot: bool = False) -> list[tuple[str, str]]:
    """Return rows of title and text with the figures of one person."""
    rows = [(name, describe_person([one]))]
    if one.entered_s is None:
        return rows

    stay = f"inside from {one.entered_s:.1f} s to {'the end' if one.left_s is None else f'{one.left_s:.1f} s'}"
    if one.since_found is not None:
        stay += f"; found at {one.found_s:.1f} s"
    if one.agent_distance_m is not None:
        stay += f"; {'drove' if is_robot else 'walked'} {one.agent_distance_m:.1f} m"
    if one.hold_ups:
        stay += f"; held up by robots {counted(one.hold_ups, 'time')}, for up to {one.longest_hold_up_s:.1f} s"
    rows.append(("", stay))

    if (estimate := one.estimate) is not None:
        text = f"estimate: median area {estimate.area_median_m2:.1f} m²"
        if estimate.contained is not None:
            text += (
                f", median error {estimate.error_median_m:.2f} m; inside {100.0 * estimate.contained:.1f} % of "
                f"{estimate.records} estimates"
            )
        rows.append(("", text))
        if storeys := describe_storeys([estimate]):
            rows.append(("", f"storey: {storeys}"))
    if one.track is not None:
        rows.append(("", f"track: {describe_tracks([one.track])}"))
    return rows
