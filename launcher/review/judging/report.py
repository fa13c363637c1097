"""The figures of a mission: shares of time, counts and distances, as the team measured them and in truth.

Simulations and runs are measured alike, from a :class:`~launcher.review.trace.mission_trace.MissionTrace`.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import chain, pairwise
from typing import Final

import msgspec
import numpy as np
from msgspec import structs

from agents.belief.team.motion_level import AGENT, CHAIN, TEAM, certified_level
from agents.belief.team.self_report import silence_s
from agents.core.naming import Naming
from agents.core.plug_ins import TRACK
from agents.mission import FIRST_RULES, SECOND_RULES
from launcher.review.judging.breaks.chain_breaks import (
    ChainBreak,
    explain_break,
    find_breaks,
)
from launcher.review.judging.breaks.connection import ContactSeries, members_with
from launcher.review.judging.breaks.connection import Shares as Shares
from launcher.review.judging.breaks.injected_faults import InjectedFault, list_injected_faults
from launcher.review.judging.breaks.measured_breaks import MeasuredBreak
from launcher.review.judging.breaks.measured_contact import (
    MeasuredContact,
    ReportedContact,
    as_reported,
    measure_contact,
)
from launcher.review.judging.breaks.message_outages import MessageOutage, find_outages
from launcher.review.judging.figures.holding import HoldingFigures, measure_holding
from launcher.review.judging.figures.log_events import WarningKind, describe_first, find_events, group_by_kind
from launcher.review.judging.figures.report_alarms import RaisedAlarm, list_alarms
from launcher.review.judging.figures.report_channel import ChannelFigures, measure_channel
from launcher.review.judging.figures.report_crew import PersonFigures, measure_person
from launcher.review.judging.figures.report_faults import RoleFault, TimedFault, list_faults, list_role_faults
from launcher.review.judging.figures.report_hold_ups import PersonHoldUp, list_hold_ups, longest_of
from launcher.review.judging.figures.report_lateness import LatenessFigures, measure_lateness
from launcher.review.judging.figures.report_orders import GivenOrder, list_orders
from launcher.review.judging.figures.report_person import ArrivedMessage, WaitingFigures, list_messages, measure_waiting
from launcher.review.judging.figures.report_trees import SettledProposal, settled_proposals
from launcher.review.judging.figures.report_weights import WeightFigures, measure_weights
from launcher.review.judging.figures.setbacks import Setback, find_setbacks
from launcher.review.judging.locating.report_estimate import EstimateFigures, failures_of, measure_estimates
from launcher.review.judging.locating.report_locating import LocatingFigures, measure_locating
from launcher.review.judging.locating.report_track import TrackFigures, measure_tracks
from launcher.review.judging.safety.bystander_contacts import (
    BystanderContact,
    bystander_failures,
    find_bystander_contacts,
    passer_by_failures,
)
from launcher.review.judging.safety.contacts import Overlap, find_agent_contacts, find_overlaps
from launcher.review.judging.safety.hits import describe_hits
from launcher.review.judging.safety.speeding import Speeding, describe_speeding, find_speeding
from launcher.review.judging.safety.stair_conduct import judge_stairs
from launcher.review.judging.safety.trampling import find_trampling
from launcher.review.judging.safety.wall_contacts import (
    WallContact,
    find_thing_contacts,
    find_wall_contacts,
    reported_collisions,
)
from launcher.review.judging.safety.zone_entries import ZoneEntry, describe_zone_entry, find_zone_entries
from launcher.review.judging.true_links import TrueLinks
from launcher.review.trace.acting_leaders import ActingInterval
from launcher.review.trace.charges import BatteryFigures, measure_batteries
from launcher.review.trace.contact_spells import find_beginning_s
from launcher.review.trace.deadlocks import Deadlock, describe_deadlock, find_deadlocks
from launcher.review.trace.intervals import TermInterval
from launcher.review.trace.leader_terms import Takeover
from launcher.review.trace.maydays import MaydayCall, list_maydays
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.robot_waits import DrivingFigures, measure_driving, measure_task_sources
from launcher.review.trace.stops import list_stops
from launcher.review.trace.unrecorded_spans import UnrecordedSpan, describe_unrecorded
from launcher.review.trace.wall_entries import wall_entries
from launcher.wording import counted, named_persons
from planning.arrays import Bools, Floats
from planning.environment import Environment

MOST_ERRORS: Final = 5
"""Greatest number of errors, and of warnings, that the figures quote. The recording and the logs have all."""


class PlanningTimes(msgspec.Struct, frozen=True, kw_only=True):
    """Durations of the leader's planning jobs; in virtual time, the simulation sets them."""

    count: int
    median_s: float
    p95_s: float
    max_s: float


class ChangedLinks(msgspec.Struct, frozen=True, kw_only=True):
    """A decision that changed the links of the deployment."""

    time_s: float
    decision: int
    reason: str
    total_cost_m: float | None = None
    """Cost of the chain in metres, as the leader computed it."""
    lower_bound_m: float | None = None
    """Lower bound on the cost of any chain that sees as much of the person's path."""


class CertifiedShares(msgspec.Struct, frozen=True, kw_only=True):
    """Shares of ``seconds``, from 0 to 1, in which the motion was certified to keep a network despite delays."""

    seconds: float
    """Time from the first motion to the end of the mission."""
    agent: float
    """Share in which the network connects the whole team and the person's predicted trajectory."""
    team: float
    """Share in which the network connects the base station and the robots."""
    chain: float
    """Share in which the network connects at least the base station and the last relays."""


class Metrics(msgspec.Struct, frozen=True, kw_only=True):
    """The results of a mission, named as in ``sightline simulate --json``. They cover all persons in the building."""

    duration_s: float
    first_deployment_s: float | None
    whole_run: Shares
    """Shares of the mission's time, from 0 to 1. ``chain_connected`` is the share in which the person was in contact
    with the base station."""
    since_first_deployment: Shares | None
    """The shares of time as in ``whole_run``, counted from when the robots got their first goals."""
    found_s: float | None = None
    """Time at which a member of the team first saw the person, or the chain first reached them. None: never, or
    unknown."""
    since_found: Shares | None = None
    """The shares of time since ``found_s``. None unless the person had to be found after the first deployment."""
    chain_made_s: float | None = None
    """Time at which a chain first joined the person to the base station. None: never, or unknown."""
    chain_breaks: tuple[ChainBreak, ...] | None = ()
    """Each break of the chain after it was first made, with its cause. In a crew, each person has their own breaks.
    None: unknown, because the person is real."""
    message_outages: tuple[MessageOutage, ...] = ()
    """The intervals in which messages failed although the simulated links allowed contact. The shares of time count
    these intervals as contact. Empty with a real person, and on several hosts."""
    two_ways: float | None = None
    """Share of the time in which the chain would have survived the loss of any one relay. None: unknown, or the mission
    did not ask for two chains."""
    robots: int
    robots_used: int
    """Number of robots that were relays at some time."""
    relays_at_most: int
    """Greatest number of relays in one deployment."""
    distance_m: dict[str, float]
    """Metres driven by each robot."""
    total_distance_m: float
    """Metres driven by all robots together."""
    agent_distance_m: float | None
    """Metres walked by the person. None: unknown, because the person is real."""
    driven_per_agent_metre: float | None
    """Metres driven by all robots for each metre of the person's path; None if the person stood, or is real."""
    planning: PlanningTimes | None
    lateness: LatenessFigures | None = None
    """How late the peers' control loops woke. None in virtual time."""
    real_time_factor: float = 1.0
    """Seconds of mission time in each second of a live run. All other figures are in mission time."""
    decisions: int
    relay_exchanges: int
    """Number of relays that left the chain while other robots joined it, over all decisions."""
    topology_changes: tuple[ChangedLinks, ...]
    trees: tuple[SettledProposal, ...]
    """Negotiated trees, as the leaders recorded them."""
    plans: int
    """Number of plans of a motion in stages; 0 if robots steer themselves. A new plan begins if a robot is lost, if a
    lost robot is heard again, or if a robot does not follow its plan."""
    motions: int
    """Number of plans and their revisions."""
    certified: CertifiedShares | None
    """Shares of the time in which the motion was certified. None if robots steer themselves."""
    agent_certain: float | None
    """Share of the plans that guarantee that the last relay sees the person until the next plan is due, wherever the
    person goes. None if robots steer themselves."""
    overlaps: tuple[Overlap, ...]
    """Overlaps of robots. There should be none."""
    agent_contacts: tuple[Overlap, ...] | None
    """Overlaps of robots and the person, who walks freely. None if the person is real."""
    robot_drove: tuple[Overlap, ...] | None
    """The ``agent_contacts`` that began while the robot moved towards the person. There should be none. None if the
    person is real."""
    agent_walked: tuple[Overlap, ...] | None
    """The other ``agent_contacts``. None if the person is real."""
    longest_hold_up: PersonHoldUp | None = None
    """The longest time for which robots kept a person from walking on. None: that never happened, or the person is
    real."""
    longest_hold_up_in_door: PersonHoldUp | None = None
    """The longest hold-up in a door. None: there was none, or the person is real."""
    wall_contacts: tuple[WallContact, ...] | None = None
    """Robots that walls stopped. None if the scenario names no true floor and no robot can be judged on the team's map.
    That is so if the robots have drivers, drive in stages, or were recorded under the first edition of the rules."""
    thing_contacts: tuple[WallContact, ...] | None = None
    """Robots that obstacles stopped. None: the world has no things."""
    bystander_contacts: tuple[BystanderContact, ...] | None = None
    """Contacts of robots with bystanders. None: the world has no bystanders."""
    zone_entries: tuple[ZoneEntry, ...] | None = None
    """Robots that were in keep-out zones. None: the mission has no such zone."""
    speeding: tuple[Speeding, ...] | None = None
    """Robots that were too fast in speed zones. None: the mission has no such zone."""
    deadlocks: tuple[Deadlock, ...] | None = None
    """Cycles of robots that waited for each other. There should be none. None: the robots drove in stages."""
    falls: int | None = None
    """How often a robot that does not climb came over the first step of a flight. None on a single floor."""
    shared_flights: int | None = None
    """How often a robot entered a flight on which a person truly was. None on a single floor, or if a person is
    real."""
    lift_entries: int | None = None
    """How often a robot came into a lift. None on a single floor."""
    reported: ReportedContact | None = None
    """Three figures of ``measured``. None where the true links are known: with a simulated person on one machine."""
    reported_breaks: tuple[MeasuredBreak, ...] = ()
    """The breaks of ``measured``; empty where the true links are known."""
    waiting: WaitingFigures | None = None
    """What following the advice cost the person. None unless the person is simulated and follows the advice."""
    holding: dict[str, HoldingFigures] = {}
    """Agent → how long the advice held that agent, and where the team stalled."""
    messages: tuple[ArrivedMessage, ...] = ()
    maydays: tuple[MaydayCall, ...] = ()
    estimate: EstimateFigures | None
    """Figures of the person's feasible set. None if the person announces their position."""
    track: TrackFigures | None = None
    """Figures of the track by steps. None unless a person has ``steps``."""
    locating: LocatingFigures | None = None
    """Figures of the estimator by which the team planned. None unless a simulated person is located."""
    built_in_locating: LocatingFigures | None = None
    """The figures of ``locating`` for the built-in track, if the team planned by another estimator."""
    reigns: tuple[TermInterval, ...]
    """Intervals in which peers led, by time."""
    takeovers: tuple[Takeover, ...]
    """How long the team was without an elected leader after a leader was killed, paused or cut off."""
    driver_troubles: tuple[str, ...]
    """What went wrong with robots' drivers, and when."""
    clock_steps: tuple[str, ...]
    """When the launcher's wall clock was set, and by how much. Setting the clock does not affect a run."""
    leading_faults: tuple[str, ...] | None
    """Violated rules of leading; None for a simulation, which is checked while it runs."""
    failures: tuple[str, ...]
    """One sentence for each violation that fails the mission, such as a collision of two robots."""
    noted_failures: tuple[str, ...] = ()
    """One sentence for each violation of a rule that is newer than the recording. Such violations do not fail the
    mission."""
    setbacks: tuple[Setback, ...] = ()
    """The serious incidents that do not fail the mission, the worst first."""
    warning_kinds: tuple[WarningKind, ...] = ()
    warnings: int
    """Number of events that peers logged as warnings. An event that several peers logged counts once. ``errors`` is
    counted in the same way."""
    errors: int
    first_errors: tuple[str, ...]
    """The first errors of the log, at most :data:`MOST_ERRORS`."""
    first_warnings: tuple[str, ...]
    """The first warnings of the log, at most :data:`MOST_ERRORS`. They tell, for example, what the team found out about
    its radios."""
    persons: dict[str, PersonFigures] = {}
    """The figures of each person who has a name."""
    batteries: dict[str, BatteryFigures] = {}
    """The battery figures of each robot that has reported its charge."""
    driving: DrivingFigures | None = None
    """What robots that steer themselves waited for; None if they drove in stages, or never had a task."""
    without: tuple[str, ...] = ()
    """The planners that were switched off. If any planner is off, these count neither as failures nor as setbacks:
    stalls, deadlocks, and contact that does not return."""
    task_sources: dict[str, float] = {}
    """Each ``source`` of tasks, such as ``"policy"`` → its share, from 0 to 1, of the time in which robots had a task.
    Empty if the robots drove in stages."""
    weights: WeightFigures | None = None
    """The weights and terms of the default policy, and on which share of the tasks they acted; None without any."""
    orders: tuple[GivenOrder, ...] = ()
    faults: tuple[TimedFault, ...] = ()
    role_faults: tuple[RoleFault, ...] = ()
    """The robots that were hit by faults aimed at the relay or the escort, and the times of these faults."""
    acting: tuple[ActingInterval, ...] = ()
    """Intervals in which voters acted as the leaders of partitions that had no elected leader, by time."""
    channel: ChannelFigures | None = None
    """The load on the radio channel. None unless real peers relayed, or a simulation had ``path-loss`` or a voice."""
    robot_agents: tuple[str, ...] = ()
    """The names of the tracked agents that are robots."""
    real_robot_agents: tuple[str, ...] = ()
    """The ``robot_agents`` that are real. All figures take their reported poses for the truth."""
    measured: MeasuredContact | None = None
    """The contact that the team itself has measured. None if the team has reported nothing. Also None in a simulation
    with an ideal radio, where the team sends no probes."""
    alarms: tuple[RaisedAlarm, ...] = ()
    contact_began_s: float | None = None
    """Time at which contact began, as all views show it. It comes from the team's reports, or from the true links if
    there are no reports. None: never."""
    injected_faults: tuple[InjectedFault, ...] = ()
    """The faults that were caused on purpose, by time."""
    announces: bool = False
    """Whether all agents announced their own positions, so that the team had to locate nobody."""
    unrecorded: tuple[UnrecordedSpan, ...] = ()
    """The times of which records are missing, because a disk refused them. The shares of contact and the breaks leave
    these times out, and no figure says what happened in them. Each is also one of the ``failures``."""

    @property
    def incidents(self) -> tuple[Setback, ...]:
        """The setbacks that nobody has caused on purpose."""
        return tuple(one for one in self.setbacks if not one.is_injected)

    @property
    def naming(self) -> Naming:
        """The words by which sentences name the agents."""
        return Naming(self.robot_agents, len(self.robot_agents) < max(len(self.persons), 1))


def measure(trace: MissionTrace, environment: Environment) -> Metrics:
    """Compute the figures of a mission, weighted with time.

    Each control period is judged at its middle, at interpolated positions. A peer is present between two of its
    samples, unless the gap is so long that a leader would give the peer up. A peer is also present for one control
    period after its last sample. An absent peer has no links.

    Args:
        trace: a trace with one base station.
        environment: the team's map. A trace that has a true floor is judged on that floor.

    Complexity: O(periods · peers² · (walls + peers)).
    """
    # Sample the positions and the true links.
    edges_s = np.append(np.arange(0.0, trace.duration_s, 1.0 / trace.control_hz), trace.duration_s)
    middles_s = 0.5 * (edges_s[1:] + edges_s[:-1])
    lengths_s = np.diff(edges_s)
    there, places = sample(trace, middles_s)
    standing, everywhere = add_routers(trace, there, places, middles_s)
    links = TrueLinks(trace, environment)
    building = environment.building
    sights = links.over_time(everywhere, standing, middles_s)
    seen = None
    if not links.needs_sight:
        seen = TrueLinks(trace, environment, in_sight=True).over_time(everywhere, standing, middles_s)

    # Judge the contact of each person.
    views = {name: trace.for_person(name) for name in trace.persons}
    connections: dict[str, ContactSeries] = {}
    breaks: dict[str, list[ChainBreak]] = {}
    for name, view in views.items():
        members = members_with(trace, name)
        own = sights[:, members][:, :, members]
        in_sight = None if seen is None else seen[:, members][:, :, members]
        connections[name] = ContactSeries.of(view, own, edges_s, in_sight)
        rows = connections[name].inside & view.are_persons_known
        found = find_breaks(
            trails=(*view.trails, *view.routers),
            there=standing[rows][:, members],
            places=everywhere[rows][:, members],
            sights=own[rows],
            times_s=middles_s[rows],
            lengths_s=lengths_s[rows],
            links=links,
            rooms=environment.rooms,
        )
        breaks[name] = [explain_break(view, one, environment.rooms) for one in found]
    connection = ContactSeries.of_all([*connections.values()])
    outages = [one for name, view in views.items() for one in find_outages(view, connections[name])]

    # Collect the deployments and the distances.
    first_s = trace.decisions[0][0] if trace.decisions else None
    deployments = [decision.deployment for _, decision in trace.decisions]
    relays = [[place.robot for place in deployment.placements if not place.spare] for deployment in deployments]
    distance_m = {trail.peer: _distance_m(trail, trace.control_hz) for trail in trace.trails}
    robots = [trail.peer for trail in trace.trails if trail.role == "robot"]
    driven_m = sum(distance_m[peer] for peer in robots)

    # Find the bodies that overlapped.
    contacts = tuple(find_overlaps(trace.trails, places, there, middles_s, lengths_s, building))
    told_apart = find_agent_contacts(trace.trails, places, there, middles_s, lengths_s, building)
    trampled = find_trampling(trace.trails, places, there, middles_s, trace.persons)
    told_apart = msgspec.structs.replace(told_apart, robot_drove=(*told_apart.robot_drove, *trampled))
    overlaps = tuple(contact for contact in contacts if set(contact.peers) <= set(robots))

    # Compute the figures of each person.
    known = trace.are_persons_known
    walked_m = sum(distance_m[name] for name in views) if known else None
    persons = {
        name: measure_person(view, connections[name], breaks[name], told_apart, distance_m[name], environment)
        for name, view in views.items()
    }
    measured_breaks = [one for own in persons.values() if own.measured for one in own.measured.breaks]
    measured = measure_contact(trace, measured_breaks)

    # Collect the log's events and the robots' conduct.
    warnings = find_events(trace.logs, "warning")
    errors = find_events(trace.logs, "error")
    bystanders = find_bystander_contacts(trace)
    hold_ups = list_hold_ups(trace, environment)
    holding = measure_holding(trace)
    deadlocks = find_deadlocks(trace, environment.rooms)
    walls = find_wall_contacts(trace, environment)
    things = find_thing_contacts(trace)
    zone_entries = find_zone_entries(trace)
    speeding = find_speeding(trace)

    # A violation fails the mission only if its rule existed when the mission was recorded.
    failing_deadlocks = () if trace.without else deadlocks or ()  # a planner that is off might have resolved them
    allowed_until = {
        FIRST_RULES: [*map(describe_deadlock, failing_deadlocks), *passer_by_failures(bystanders)],
        SECOND_RULES: describe_hits(trace, walls, things),
    }
    failed = [text for rules, texts in allowed_until.items() if trace.rules > rules for text in texts]
    noted = tuple(text for rules, texts in allowed_until.items() if trace.rules <= rules for text in texts)

    stairs = building and judge_stairs(trace, building)
    return Metrics(
        duration_s=trace.duration_s,
        first_deployment_s=first_s,
        whole_run=connection.shares(),
        since_first_deployment=None if first_s is None else connection.shares(first_s),
        found_s=connection.found_s,
        since_found=connection.since_found(first_s),
        chain_made_s=connection.chain_made_s,
        chain_breaks=tuple(sorted(chain.from_iterable(breaks.values()), key=lambda one: one.at_s)) if known else None,
        message_outages=tuple(sorted(outages, key=lambda one: one.at_s)),
        two_ways=connection.two_ways_share,
        robots=len(robots),
        robots_used=len(set().union(*relays)),
        relays_at_most=max(map(len, relays), default=0),
        distance_m={peer: distance_m[peer] for peer in robots},
        total_distance_m=driven_m,
        agent_distance_m=walked_m,
        driven_per_agent_metre=driven_m / walked_m if walked_m else None,
        planning=_planning_times([planned.planning_s for _, planned in trace.planned]),
        lateness=measure_lateness(trace),
        real_time_factor=trace.real_time_factor,
        decisions=len(deployments),
        relay_exchanges=sum(
            min(len(before - after), len(after - before)) for before, after in pairwise(map(frozenset, relays))
        ),
        topology_changes=tuple(
            ChangedLinks(
                time_s=time_s,
                decision=decision.deployment.decision,
                reason=decision.deployment.reason,
                total_cost_m=decision.deployment.total_cost_m,
                lower_bound_m=decision.deployment.lower_bound_m,
            )
            for time_s, decision in trace.decisions
            if decision.topology_changed
        ),
        trees=settled_proposals(trace),
        plans=len({(ordered.epoch, ordered.motion.plan) for _, ordered in trace.motions}),
        motions=len(trace.motions),
        certified=_certified(trace),
        agent_certain=_agent_certain(trace),
        overlaps=overlaps,
        agent_contacts=tuple(contact for contact in contacts if contact not in overlaps) if known else None,
        robot_drove=told_apart.robot_drove if known else None,
        agent_walked=told_apart.agent_walked if known else None,
        longest_hold_up=longest_of(hold_ups),
        longest_hold_up_in_door=longest_of(one for one in hold_ups if one.in_door),
        wall_contacts=walls,
        thing_contacts=things,
        bystander_contacts=bystanders,
        zone_entries=zone_entries,
        speeding=speeding,
        deadlocks=deadlocks,
        falls=stairs.falls if stairs else None,
        shared_flights=stairs.shared_flights if stairs else None,
        lift_entries=stairs.lift_entries if stairs else None,
        measured=measured,
        reported=as_reported(trace, measured),
        reported_breaks=() if measured is None or trace.are_links_known else measured.breaks,
        alarms=list_alarms(trace),
        contact_began_s=find_beginning_s(trace) if trace.chains else connection.chain_made_s,
        injected_faults=list_injected_faults(trace),
        announces=all(person.announces for person in trace.persons.values()),
        waiting=measure_waiting(trace),
        holding=holding,
        messages=list_messages(trace),
        channel=measure_channel(trace),
        maydays=list_maydays(trace, environment.rooms),
        estimate=measure_estimates(trace, environment),
        track=measure_tracks(trace, environment),
        locating=measure_locating(trace, environment, trace.estimator),
        built_in_locating=None if trace.estimator == TRACK else measure_locating(trace, environment, TRACK),
        reigns=trace.leader_terms.led,
        takeovers=trace.leader_terms.takeovers,
        acting=trace.leader_terms.acted,
        orders=list_orders(trace),
        faults=list_faults(trace),
        role_faults=list_role_faults(trace),
        driver_troubles=_describe_faults(trace, "driver"),
        clock_steps=_describe_faults(trace, "clock"),
        leading_faults=None,
        unrecorded=trace.unrecorded,
        failures=(
            *map(describe_unrecorded, trace.unrecorded),
            *(one.text for _, one in trace.leader_terms.mishaps if one.kind == "abort"),
            *(
                f"{' and '.join(overlap.peers)} overlapped {counted(overlap.episodes, 'time')}, "
                f"{overlap.seconds:.1f} s in total"
                for overlap in overlaps
            ),
            *(
                f"{contact.peers[1]} drove into {trace.naming.call(contact.peers[0])} "
                f"{counted(contact.episodes, 'time')}, {contact.seconds:.1f} s in total"
                for contact in told_apart.robot_drove
            ),
            *wall_entries(trace, environment),
            *reported_collisions(trace.testimony),
            *bystander_failures(bystanders),
            *failed,
            *(stairs.failures if stairs else ()),
            *(describe_zone_entry(entry) for entry in zone_entries or () if entry.fails),
            *map(describe_speeding, speeding or ()),
            *trace.breaches,
            *(
                failure
                for name, figures in persons.items()
                for failure in failures_of(figures.estimate, name, trace.naming)
            ),
            *_failed_jobs(trace),
        ),
        noted_failures=noted,
        setbacks=find_setbacks(trace, persons, breaks, bystanders or (), outages, holding),
        warning_kinds=group_by_kind(warnings, {trail.peer for trail in trace.trails}),
        warnings=len(warnings),
        errors=len(errors),
        first_errors=describe_first(errors, MOST_ERRORS),
        first_warnings=describe_first(warnings, MOST_ERRORS),
        persons={
            name: structs.replace(persons[name], track=measure_tracks(views[name], environment))
            for name in named_persons(persons)
        },
        batteries=measure_batteries(trace),
        driving=measure_driving(trace, environment.rooms),
        without=trace.without,
        task_sources=measure_task_sources(trace),
        weights=measure_weights(trace),
        robot_agents=trace.naming.robots,
        real_robot_agents=tuple(name for name, one in trace.persons.items() if one.is_real_robot),
    )


def _describe_faults(trace: MissionTrace, kind: str) -> tuple[str, ...]:
    faults = trace.leader_terms.mishaps
    return tuple(f"{at_s:.1f} s: {fault.text}" for at_s, fault in faults if fault.kind == kind and not fault.over)


def _failed_jobs(trace: MissionTrace) -> Iterator[str]:
    """Yield a sentence for each kind of computation that has failed."""
    for job in sorted({failure.job for _, _, failure in trace.failed_jobs}):
        failures = [(at_s, peer, failure) for at_s, peer, failure in trace.failed_jobs if failure.job == job]
        at_s, peer, first = failures[0]
        yield f"{job} failed {counted(len(failures), 'time')}, first at {at_s:.2f} s by {peer}: {first.why}"


def sample(trace: MissionTrace, times_s: Floats) -> tuple[Bools, Floats]:
    """Return each peer's presence, (t, n) bool, and position, (t, n, 2) metres.

    The position of an absent peer is meaningless.
    """
    there = np.column_stack([_presence(trail, times_s, trace.control_hz) for trail in trace.trails])
    return there, np.stack([_places(trail, times_s) for trail in trace.trails], axis=1)


def add_routers(trace: MissionTrace, there: Bools, places: Floats, times_s: Floats) -> tuple[Bools, Floats]:
    """Extend the results of :func:`sample` to all that has a radio.

    Each router gets a column, and is present while it stands and runs. A peer that was killed is present until then,
    although its last records are lost.
    """
    works = (
        _presence(one, times_s, trace.control_hz) if one.is_peer else times_s >= one.times_s[0] for one in trace.routers
    )
    present = np.column_stack((there, *works))
    for column, trail in enumerate((*trace.trails, *trace.routers)):
        for stop in list_stops(trace, trail):
            present[(stop.recorded_s < times_s) & (times_s < stop.at_s), column] = True

    stands = (
        np.broadcast_to(one.positions[-1] if len(one.times_s) else 0.0, (len(places), 1, 2)) for one in trace.routers
    )
    return present, np.concatenate((places, *stands), axis=1)


def _presence(trail: Trail, times_s: Floats, control_hz: float) -> Bools:
    """Return (t,) bool: whether the peer was present at each time."""
    if len(trail.times_s) == 0:
        return np.zeros(len(times_s), dtype=np.bool_)
    before = np.searchsorted(trail.times_s, times_s, side="right") - 1
    following = np.minimum(before + 1, len(trail.times_s) - 1)
    since_s = times_s - trail.times_s[before]
    gap_s = trail.times_s[following] - trail.times_s[before]
    continues = (following > before) & (gap_s <= silence_s(control_hz))
    return np.asarray((before >= 0) & (continues | (since_s <= 1.0 / control_hz)))


def _places(trail: Trail, times_s: Floats) -> Floats:
    """Return the peer's positions, (t, 2) metres. They are meaningless while the peer was absent."""
    if len(trail.times_s) == 0:
        return np.zeros((len(times_s), 2))
    return trail.positions_at(times_s)


def _distance_m(trail: Trail, control_hz: float) -> float:
    steps_m = trail.space.step_lengths_m(trail.positions)
    return float(steps_m[np.diff(trail.times_s) <= silence_s(control_hz)].sum())


def _certified(trace: MissionTrace) -> CertifiedShares | None:
    """Return the certified shares of time. Each motion counts until the next one begins."""
    if not trace.motions:
        return None
    begins_s = np.array([time_s for time_s, _ in trace.motions] + [trace.duration_s])
    lengths_s = np.diff(begins_s)
    each = np.array([[certified_level(one.motion, name) for _, one in trace.motions] for name in trace.persons])
    inside = np.array([person.is_inside(begins_s[:-1]) for person in trace.persons.values()])
    levels = np.where(inside, each, each.max(axis=0)).min(axis=0)
    judged = np.column_stack([levels >= level for level in (AGENT, TEAM, CHAIN)])
    seconds = math.fsum(lengths_s)  # exact sums: rounding must not make a stricter share the greater one
    agent, whole, relays = (math.fsum(lengths_s[held]) / seconds if seconds > 0.0 else 0.0 for held in judged.T)
    return CertifiedShares(seconds=seconds, agent=agent, team=whole, chain=relays)


def _agent_certain(trace: MissionTrace) -> float | None:
    if not trace.planned or trace.steered:
        return None
    return float(np.mean([planned.in_sight_s >= trace.planning_period_s for _, planned in trace.planned]))


def _planning_times(planning_s: Sequence[float]) -> PlanningTimes | None:
    if not planning_s:
        return None
    median_s, p95_s, max_s = np.percentile(planning_s, (50, 95, 100)).tolist()
    return PlanningTimes(count=len(planning_s), median_s=median_s, p95_s=p95_s, max_s=max_s)
