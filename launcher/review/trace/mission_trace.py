"""The records of a mission, sorted by kind and time; the same for simulations and finished runs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile
from typing import Final

import numpy as np
import shapely
from msgspec import structs
from numpy.typing import ArrayLike

from agents.core.naming import Naming
from agents.core.plug_ins import FORESIGHT, TRACK
from agents.core.records import (
    AnyRecord,
    Bump,
    Carried,
    ChannelUse,
    Charge,
    Decision,
    Estimate,
    Hearing,
    JobFailure,
    Lateness,
    LogLine,
    MaydaySent,
    Measured,
    Obeyed,
    Ordered,
    OrderReceived,
    Planned,
    Stepped,
    Told,
    TopologyChange,
    Track,
)
from agents.core.scanner_limits import BUILT_IN_SCANNER, ScannerLimits
from agents.mission import FIRST_RULES, RULES, Mission
from agents.simulated.bodies.hull import Hull
from agents.simulated.scenery import NO_SCENERY, Scenery
from agents.simulator import Testimony
from launcher.review.trace.kept_records import SIGN_OF_LIFE, KeptRecords
from launcher.review.trace.leader_terms import LeaderTerms, find_leader_terms
from launcher.review.trace.packed_list import PackedList
from launcher.review.trace.person_trace import PersonTrace
from launcher.review.trace.unrecorded_spans import UnrecordedSpan, find_unrecorded
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.footprint import Footprint
from planning.radio.radio_model import RadioModel
from planning.space import ONE_FLOOR, Space
from planning.world.zone import Zone
from protocol.messages import (
    AlarmReport,
    ChainReport,
    CoverageReport,
    EstimateReport,
    LearnedRadio,
    MapCorrections,
    OrderReply,
    Point,
    ReliefReport,
    RoleName,
)

VELOCITY_PERIODS: Final = 1.3
PATH_PERIODS: Final = 2.0
"""Numbers of control periods for which a robot may obey a velocity, and a path. The review has its own copy of these
values. So if the steering made its commands last longer, the review would not accept that as an excuse."""

LIVE_VELOCITY_PERIODS: Final = 3.0
"""A live robot on wheels extends its commands up to this many control periods if its control loop runs late. No record
says when a robot did so."""


@dataclass(frozen=True, eq=False)
class Trail:
    """The true track of a peer or a router; empty if it never recorded."""

    peer: str
    role: RoleName
    radius_m: float
    speed_m_s: float
    """The body's top speed."""
    times_s: Floats
    """(n,) float, mission time, ascending."""
    positions: Floats
    """(n, 2) float, metres: positions of :attr:`space`."""
    climbs: bool = False
    """Whether the peer is a robot that takes stairs."""
    has_driver: bool = False
    """Whether the peer is a robot with a driver. It reports its own positions, and no simulated wall stops it."""
    pose_error_m: float = field(default=0.0, kw_only=True)
    """The stated error of ``positions``; 0 unless they come from a driver."""
    stopping_s: float | None = None
    """The time that a command lasts, plus the stated braking time. None unless the peer is a robot whose simulated
    scanner shows bystanders. The scanner of a driver shows no simulated body."""
    space: Space = ONE_FLOOR
    scanner: ScannerLimits = BUILT_IN_SCANNER
    """The limits of the robot's simulated scanner, if it has one."""
    has_scanner: bool = field(default=False, kw_only=True)
    headings_rad: Floats | None = None
    """(n,) float, counter-clockwise from the x axis; NaN where a record has none."""
    footprint: Footprint = ()
    """The robot's outline within ``radius_m``; empty for a disc."""
    is_recording_router: bool = False
    """Whether this is a router that runs Sightline. Any other router has one record, and stands there from then on."""
    lies_on_floor: bool = False
    """Whether this is a router that was put down during the mission. Other routers may be mounted out of the robots'
    way."""

    @property
    def is_peer(self) -> bool:
        """Whether this member runs Sightline, and so is present only while it records."""
        return self.role != "router" or self.is_recording_router

    @property
    def hull(self) -> Hull:
        """The body's true shape."""
        return Hull(self.radius_m, self.footprint)

    def beyond_m(self, arms: ArrayLike, times_s: ArrayLike, exact_m: float = np.inf) -> Floats:
        """Return :meth:`Hull.beyond_m` for the body's headings at mission times (n,)."""
        return self.hull.beyond_m(arms, self._headings_at(times_s), exact_m)

    def gaps_m(self, shape: shapely.Geometry, rows: Bools, exact_m: float) -> Floats:
        """Return :meth:`Hull.gaps_m` at the records that ``rows`` (n,) selects, and infinity at the others."""
        gaps_m = np.full(len(rows), np.inf)
        gaps_m[rows] = self.hull.gaps_m(shape, self.positions[rows], self._headings_at(self.times_s[rows]), exact_m)
        return gaps_m

    def nearing_m_s(self, row: int, arm: Floats) -> float:
        """Return the outline's mean speed towards a point in the period that ends with a record.

        The speed is 0 if there is no such period.

        The point is at ``arm`` (2,) from the body's centre; metres, map frame. A footprint also approaches it by
        turning.
        """
        if not 0 < row < len(self.times_s):
            return 0.0
        step = self.space.offsets(self.positions[row - 1], self.positions[row])
        times_s = self.times_s[row - 1 : row + 1]
        if self.footprint:
            neared_m = -np.diff(self.beyond_m([arm + 0.5 * step, arm - 0.5 * step], times_s))[0]
        else:
            neared_m = step @ arm / max(np.hypot(*arm), 1e-9)
        return float(neared_m / max(times_s[1] - times_s[0], 1e-9))

    def _headings_at(self, times_s: ArrayLike) -> Floats:
        times_s = np.asarray(times_s, dtype=np.float64)
        if self.headings_rad is None or not self.footprint or not len(self.times_s):
            return np.full(len(times_s), np.nan)
        return np.asarray(np.angle(np.interp(times_s, self.times_s, np.exp(1j * self.headings_rad))))

    def heading_at(self, time_s: float) -> float | None:
        """Return the heading at a mission time, interpolated between two records; None if they have no heading."""
        if self.headings_rad is None:
            return None
        after = int(np.searchsorted(self.times_s, time_s))
        rows = slice(max(after - 1, 0), after + 1)
        heading_rad = float(np.interp(time_s, self.times_s[rows], np.unwrap(self.headings_rad[rows])))
        return None if np.isnan(heading_rad) else heading_rad

    def position(self, row: int) -> Point:
        """Return the position in one record, metres."""
        x, y = self.positions[row].tolist()
        return x, y

    def positions_at(self, times_s: Floats) -> Floats:
        """Return the positions (t, 2), metres, at mission times (t,). The trail must not be empty.

        A position is interpolated between two records, and lies on the level of the nearer record.
        """
        if not self._changes_level:
            return np.column_stack([np.interp(times_s, self.times_s, axis) for axis in self._axes])
        rows = np.interp(times_s, self.times_s, self._rows)
        before = np.minimum(rows.astype(np.int64), len(self.times_s) - 2)
        return self.space.between(self.positions[before], self.positions[before + 1], rows - before)

    def position_at(self, time_s: float) -> Point:
        """Return :meth:`positions_at` for one time."""
        x, y = self.positions_at(np.array([time_s]))[0].tolist()
        return x, y

    @cached_property
    def _axes(self) -> Floats:
        """The positions as (2, n). ``np.interp`` would copy a whole column for each single time."""
        return np.ascontiguousarray(self.positions.T)

    @cached_property
    def _rows(self) -> Floats:
        return np.arange(len(self.times_s), dtype=np.float64)

    @cached_property
    def _changes_level(self) -> bool:
        return self.space.spans_levels(self.positions)


@dataclass(frozen=True, eq=False)
class MissionTrace:
    """The records of a mission, each kind by time."""

    trails: tuple[Trail, ...]
    """One trail for each peer on the roster, in roster order."""
    decisions: tuple[tuple[float, Decision], ...]
    planned: Sequence[tuple[float, Planned]]
    """All planning jobs, with the times at which they ended."""
    motions: tuple[tuple[float, Ordered], ...]
    """The ordered motions in stages; empty if robots steer themselves."""
    trees: tuple[tuple[float, str, TopologyChange], ...]
    """Proposals for another tree, each with the time at which it was settled, and its leader."""
    estimates: Sequence[tuple[float, str, Estimate]]
    """Each peer's estimates of each person who announces nothing."""
    logs: tuple[tuple[float, str, LogLine], ...]
    failed_jobs: tuple[tuple[float, str, JobFailure], ...]
    lateness: Sequence[tuple[float, str, Lateness]]
    """How late each process woke."""
    persons: Mapping[str, PersonTrace]
    """The records of each person, by name, in roster order. There is at least one person."""
    control_hz: float
    planning_period_s: float
    duration_s: float
    leader_terms: LeaderTerms
    """Who led, and who took over from whom."""
    hearings: Sequence[tuple[float, str, Hearing]] = ()
    """The neighbours from which each peer receives the others' messages, if peers relay."""
    routers: tuple[Trail, ...] = ()
    """The routers, whether or not they are peers. :attr:`trails` has none of them."""
    redundancy: int = 1
    """Number of independent chains to the person that the team was to keep."""
    true_floor: Environment | None = None
    """The floor as it truly was, without things; None if it is the team's map."""
    radio: RadioModel = field(default_factory=RadioModel)
    seed: int = 0
    """The mission's seed, which decides where the radio's shadows fall."""
    is_live: bool = False
    """Whether the mission was a live run in which each modelled link was simply up or down. Some stored runs are of
    this kind."""
    real_time_factor: float = 1.0
    """Seconds of mission time in each second of a live run."""
    carried: tuple[tuple[float, str, Carried], ...] = ()
    """Users' messages, each with the time and the peer at which it arrived."""
    chains: tuple[tuple[float, ChainReport], ...] = ()
    """The team's reports of its contact."""
    corrections: Sequence[tuple[float, MapCorrections]] = ()
    """The revisions of the team's map in rising order, each with the time at which it was first published."""
    coverages: Sequence[tuple[float, CoverageReport]] = ()
    """The team's reports of its radio model and its coverage; empty with links by sight."""
    has_hosts: bool = False
    """Whether the peers ran on several hosts. No model describes the radios of such hosts."""
    scenery: Scenery = NO_SCENERY
    """The things and bystanders on the true floor."""
    testimony: Testimony | None = None
    """The ground truth from an external simulator. It takes precedence over the true floor and its things."""
    charges: tuple[tuple[float, str, Charge], ...] = ()
    """The charges of the robots' batteries."""
    reliefs: tuple[tuple[float, ReliefReport], ...] = ()
    """The leaders' reports on the reliefs of robots with low batteries."""
    received_orders: tuple[tuple[float, OrderReceived], ...] = field(default=(), kw_only=True)
    order_replies: tuple[OrderReply, ...] = field(default=(), kw_only=True)
    bumps: tuple[tuple[float, str, Bump], ...] = field(default=(), kw_only=True)
    """The contacts that moving bodies have sensed, each with its time and its peer."""
    maydays: tuple[tuple[float, str, MaydaySent], ...] = ()
    """Calls for help and the answers to them, each with the time and the peer at which it was sent."""
    told_estimates: Sequence[tuple[float, EstimateReport]] = ()
    """The team's published estimates of each person's position."""
    breaches: tuple[str, ...] = ()
    """The breaches that :mod:`launcher.review.trace.ground_ledger` has found in a simulation of self-steering
    robots."""
    steered: Mapping[str, Sequence[tuple[float, Track]]] = field(default_factory=dict)
    """The records of each robot's control periods, with what held the robot up; empty if the team drove in stages. The
    records may lack paths and most of each intention (:mod:`launcher.review.trace.lean_records`)."""
    has_tags: bool = False
    """Whether the persons wore tags. The error of a tag's ranges has no strict bound."""
    estimator: str = field(default=TRACK, kw_only=True)
    """The name of the estimator by which the team planned."""
    weights: Mapping[str, float] = field(default_factory=dict, kw_only=True)
    """The options of the default policy: the name of a cost term → its weight."""
    rules: int = RULES
    """The edition of the rules that held when the mission ran (:attr:`agents.mission.Mission.rules`)."""
    channel_uses: tuple[tuple[float, ChannelUse], ...] = ()
    """The peers' use of the radio channel, second by second."""
    space: Space = ONE_FLOOR
    """The space of all positions in the records."""
    obeyed: Sequence[tuple[float, str, Obeyed]] = ()
    """Each change of a robot's task; empty if the team drove in stages, and in older recordings."""
    measured: Sequence[tuple[float, str, Measured]] = ()
    """Each peer's measurements of its links; empty in older recordings."""
    stepped: Sequence[tuple[float, str, Stepped]] = ()
    """The steps that each person has published; empty in older recordings."""
    alarms: Sequence[tuple[float, AlarmReport]] = ()
    """The ``alarm`` messages that had an active alarm."""
    without: tuple[str, ...] = ()
    """The leader's planners that were switched off."""
    unrecorded: tuple[UnrecordedSpan, ...] = ()
    """The times of which records are missing."""
    zones: tuple[Zone, ...] = ()
    """The areas that robots were to keep out of, or to drive slowly in."""

    @property
    def recorded_robots(self) -> list[Trail]:
        """The trails of the team's robots that have any record."""
        return [trail for trail in self.trails if trail.role == "robot" and len(trail.times_s)]

    @property
    def first_person(self) -> str:
        """The name of the first person. A trace from :meth:`for_person` has no other person."""
        return next(iter(self.persons))

    @property
    def naming(self) -> Naming:
        """The words by which sentences name the agents."""
        return Naming.of(self.persons)

    @property
    def are_persons_known(self) -> bool:
        """Whether the true tracks of all persons are known. The trail of a real person is empty."""
        return all(person.is_known for person in self.persons.values())

    @property
    def are_links_known(self) -> bool:
        """Whether the true links are known. That needs the true tracks of the persons, and a mission on one machine."""
        return self.are_persons_known and not self.has_hosts

    @property
    def learned(self) -> LearnedRadio | None:
        """The team's radio model with the most readings; None if the team has published none."""
        latest_first = (told.learned for _, told in reversed(self.coverages))
        return max(latest_first, key=lambda one: one.readings, default=None)

    def for_person(self, name: str) -> MissionTrace:
        """Return the trace as if this person had been the only one. All code about one person uses such a trace."""
        estimates = self.estimates
        if len(self.persons) > 1:
            estimates = PackedList(one for one in estimates if one[2].agent == name)
        return replace(
            self,
            trails=tuple(trail for trail in self.trails if trail.role != "tracked_agent" or trail.peer == name),
            decisions=tuple(
                (time_s, structs.replace(one, deployment=one.deployment.for_person(name)))
                for time_s, one in self.decisions
            ),
            estimates=estimates,
            chains=tuple((time_s, chain.for_person(name)) for time_s, chain in self.chains),
            persons={name: self.persons[name]},
        )

    @classmethod
    def of(
        cls,
        records: Iterable[tuple[float, str, AnyRecord]] | KeptRecords,
        mission: Mission,
        duration_s: float | None = None,
        true_floor: Environment | None = None,
        scenery: Scenery = NO_SCENERY,
        space: Space = ONE_FLOOR,
    ) -> MissionTrace:
        """Sort records (mission time, peer, record). The trace ends after ``duration_s``, or with the last record."""
        kept = records if isinstance(records, KeptRecords) else KeptRecords(sorted(records, key=lambda entry: entry[0]))
        ordered = [entry for entry in kept.timeline() if entry[2] is not SIGN_OF_LIFE]
        live = {peer for _, peer, _ in kept.lateness}  # nothing wakes late in virtual time

        trails = tuple(
            Trail(
                entry.name,
                entry.role,
                *_radius_and_speed(mission, entry.name),
                times_s,
                positions,
                climbs=entry.role == "robot" and mission.build_of(entry.name).climb_m_s is not None,
                has_driver=entry.name in mission.drivers,
                pose_error_m=mission.build_of(entry.name).pose_error_m if entry.name in mission.drivers else 0.0,
                scanner=mission.build_of(entry.name).scanner_limits or BUILT_IN_SCANNER,
                has_scanner=entry.role == "robot" and mission.build_of(entry.name).scanner,
                headings_rad=headings_rad,
                footprint=mission.build_of(entry.name).footprint if entry.role == "robot" else (),
                stopping_s=_stopping_s(mission, entry.name, entry.name in live) if entry.role == "robot" else None,
                space=space,
            )
            for entry in mission.roster
            if entry.role != "router"
            for times_s, positions, headings_rad in [_poses(kept.tracks[entry.name])]
        )

        if duration_s is None:
            duration_s = kept.ends_s
        unrecorded = find_unrecorded(ordered)
        has_probes = mission.is_relayed and mission.rules > FIRST_RULES  # the oldest teams sent none
        return cls(
            trails=trails,
            decisions=tuple((time_s, record) for time_s, _, record in ordered if isinstance(record, Decision)),
            planned=kept.planned,
            motions=tuple((time_s, record) for time_s, _, record in ordered if isinstance(record, Ordered)),
            trees=tuple((at_s, peer, change) for at_s, peer, change in ordered if isinstance(change, TopologyChange)),
            estimates=kept.estimates,
            logs=tuple((time_s, peer, record) for time_s, peer, record in ordered if isinstance(record, LogLine)),
            failed_jobs=tuple((at_s, peer, record) for at_s, peer, record in ordered if isinstance(record, JobFailure)),
            lateness=kept.lateness,
            persons={
                name: PersonTrace.of(ordered, name, traits, has_kit=mission.ranging.kit, has_probes=has_probes)
                for name, traits in mission.person_traits.items()
            },
            control_hz=mission.control_hz,
            planning_period_s=mission.planning_period_s,
            duration_s=duration_s,
            leader_terms=_leader_terms(mission, kept, unrecorded),
            unrecorded=unrecorded,
            real_time_factor=mission.real_time_factor,
            obeyed=kept.obeyed,
            measured=kept.measured,
            stepped=kept.stepped,
            alarms=kept.alarms,
            hearings=kept.hearings,
            carried=tuple((time_s, peer, record) for time_s, peer, record in ordered if isinstance(record, Carried)),
            chains=tuple(
                (time_s, record.body)
                for time_s, _, record in ordered
                if isinstance(record, Told) and isinstance(record.body, ChainReport)
            ),
            corrections=kept.corrections,
            coverages=kept.coverages,
            charges=tuple((time_s, peer, record) for time_s, peer, record in ordered if isinstance(record, Charge)),
            reliefs=tuple(
                (time_s, record.body)
                for time_s, _, record in ordered
                if isinstance(record, Told) and isinstance(record.body, ReliefReport)
            ),
            received_orders=tuple((at_s, record) for at_s, _, record in ordered if isinstance(record, OrderReceived)),
            order_replies=tuple(
                one.body for _, _, one in ordered if isinstance(one, Told) and isinstance(one.body, OrderReply)
            ),
            bumps=tuple((at_s, peer, record) for at_s, peer, record in ordered if isinstance(record, Bump)),
            maydays=tuple((at_s, peer, record) for at_s, peer, record in ordered if isinstance(record, MaydaySent)),
            told_estimates=kept.told_estimates,
            steered={one.name: kept.tracks[one.name] for one in mission.robots if mission.motion == "steering"},
            channel_uses=tuple((time_s, record) for time_s, _, record in ordered if isinstance(record, ChannelUse)),
            has_hosts=bool(mission.meeting),
            has_tags=mission.ranging.tag is not None,
            estimator=TRACK if mission.estimator is None else mission.estimator.estimator,
            rules=mission.rules,
            without=mission.without,
            zones=mission.zones,
            weights=mission.policy.options if mission.policy and mission.policy.policy == FORESIGHT else {},
            redundancy=mission.redundancy,
            true_floor=true_floor,
            scenery=scenery,
            space=space,
            radio=replace(mission.radio, shadowing_db=0.0) if mission.meeting else mission.radio,
            seed=mission.seed,
            is_live=bool(mission.dials),
            routers=tuple(_router_trails(mission, kept, ordered, space)),
        )


def _leader_terms(mission: Mission, kept: KeptRecords, unrecorded: Sequence[UnrecordedSpan]) -> LeaderTerms:
    """Return the terms. Their rules are checked up to the first missing record, whose lack would break them."""
    clocks_s = mission.ranging.clock_bound_s if mission.meeting else 0.0
    terms = find_leader_terms(kept.timeline(), mission.epoch_unix_s, clocks_s)
    if not unrecorded:
        return terms

    complete = takewhile(lambda entry: entry[0] < unrecorded[0].from_s, kept.timeline())
    return replace(terms, broken=find_leader_terms(complete, mission.epoch_unix_s, clocks_s).broken)


def _router_trails(
    mission: Mission, kept: KeptRecords, ordered: Iterable[tuple[float, str, AnyRecord]], space: Space
) -> Iterator[Trail]:
    """Yield the trail of each router that has stood anywhere. A router that is a peer records only while it stands."""
    peers = mission.router_traits
    stands = {name: (0.0, place) for name, place in mission.routers.items()}
    for time_s, _, record in ordered:
        for node in record.deployment.nodes if isinstance(record, Decision) else ():
            stands.setdefault(node.name, (time_s, node.position))

    for name, (since_s, place) in stands.items():
        if name not in peers:
            times_s = np.array([since_s])
            positions = np.array([place])
            is_dropped = name not in mission.routers
            yield Trail(
                peer=name,
                role="router",
                radius_m=0.0,
                speed_m_s=0.0,
                times_s=times_s,
                positions=positions,
                space=space,
                lies_on_floor=is_dropped,
            )

    for name, traits in peers.items():
        times_s, positions, _ = _poses(kept.tracks[name])
        if len(times_s) or traits.position is not None:
            yield Trail(
                peer=name,
                role="router",
                radius_m=0.0,
                speed_m_s=0.0,
                times_s=times_s,
                positions=positions,
                space=space,
                is_recording_router=True,
                lies_on_floor=traits.position is None,
            )


def _radius_and_speed(mission: Mission, name: str) -> tuple[float, float]:
    if (person := mission.person_traits.get(name)) is not None:
        return person.radius_m, person.speed_m_s
    own = mission.build_of(name)
    return own.robot_radius_m, own.robot_speed_m_s


def _stopping_s(mission: Mission, robot: str, is_live: bool) -> float | None:
    own = mission.build_of(robot)
    if not own.scanner or robot in mission.drivers:
        return None
    if is_live and own.body != "disc":
        return LIVE_VELOCITY_PERIODS / mission.control_hz + own.braking_s
    takes_paths = own.body == "disc" and own.braking_s > 0.0
    return (PATH_PERIODS if takes_paths else VELOCITY_PERIODS) / mission.control_hz + own.braking_s


def _poses(tracks: Iterable[tuple[float, Track]]) -> tuple[Floats, Floats, Floats]:
    """Return the times, positions and headings for a :class:`Trail`."""
    rows = [(time_s, *track.position, track.heading_rad) for time_s, track in tracks]
    table = np.array(rows, dtype=np.float64).reshape(-1, 4)
    return table[:, 0].copy(), table[:, 1:3].copy(), table[:, 3].copy()
