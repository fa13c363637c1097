"""The part of a peer that turns what it knows of the person into a :class:`~agents.tracking.target.Target`.

Only the leader runs the particle filter. The other voters note where the middle of the feasible set goes, which costs
nothing. So a new leader knows the person's habit, and begins its track with the ranges of the last second.

With a worn tag the set has parts behind walls, and its middle is often in the wrong room. Then every voter runs the
filter, and reports the position that it finds likely.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable
from functools import partial
from typing import Final, Protocol

import numpy as np
import shapely

from agents.briefing import Person, PlanningChoices, Ranging, Team
from agents.role import Compute, Effect, Event, Heard, JobDone, Woken
from agents.sensing.height import HeightWatch
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.target_set import TargetSet
from agents.team.latest_reports import LatestReports
from agents.tracking.explored_part import explored_part
from agents.tracking.habit import leave_footprint
from agents.tracking.heard_signals import HeardSignals
from agents.tracking.particle_filter import ParticleFilter
from agents.tracking.sightings import Sightings
from agents.tracking.standing import WINDOW_S, StandingWatch
from agents.tracking.target import Glance, Target
from agents.tracking.track import ParticleTrack
from planning.arrays import Bools, Floats
from planning.world.world import World
from protocol.messages import Point, State

PREPARING: Final = "preparing to track"
"""Name of the job beside the control loop."""

DRIFT_OVER_S: Final = 2.0
"""Time over which the drift of a set is measured. Its middle jumps with every range, so that less would be noise."""

BESIDE_M: Final = 0.2
"""A body that scanners see farther from the feasible set is somebody else."""

FRESH_S: Final = 0.2
"""A track of this age is good enough for the reported position."""

SHORT_SLACK_S: Final = 0.4
"""A peer that is short of processor time makes do with a track that is so much older."""

COMPARED: Final = 100
"""About so many particles are compared to find the middle one."""

ASTRAY_SHARE: Final = 0.15
"""A track has gone astray if a smaller share of its particles lies in the feasible set. A sound track is not cut to the
set: a person at top speed is at its edge, so the track would lag."""

STANDBY_S: Final = 2.4
"""A peer whose track is this old does not plan, and follows the middle of the set instead."""


class TrackingTables(Protocol):
    """What is used here of the tables of the present map."""

    @property
    def world(self) -> World:
        """The floor as the team believes it to be."""

    def particle_filter(self, person: str) -> ParticleFilter:
        """The filter for a person's track. It may take long to build, so a job calls this."""


class AnnouncedTracker:
    """Follows a person who announces position and path.

    Args:
        person: the name.
        reports: the latest reports, with the person's intent.
        chains: how many separate chains the person should have.
    """

    def __init__(self, person: str, reports: LatestReports, chains: int) -> None:
        self._person, self._reports, self._chains = person, reports, chains

    def goal(self) -> object:
        """A value that changes when the person announces another goal, and when they are first heard."""
        intent = self._reports.intent(self._person)
        return None if intent is None else (intent.goal,)

    def glance(self, now_s: float) -> Glance | None:  # noqa: ARG002 - an intent that is too old is not given out
        """The announced position; None while the person is not heard."""
        intent = self._reports.intent(self._person)
        return None if intent is None else Glance(intent.position)

    def target(self, now_s: float) -> Target | None:
        """The person now; None if nothing is known of their path.

        The team goes on making the chain to a person who is not heard any more. So a part of the team that hears
        neither the person nor the base station does not stand there for good.
        """
        path = self._reports.agent_way(now_s, self._person)
        if not path:
            return None
        is_heard = self._reports.intent(self._person) is not None
        return Target(name=self._person, announced_path=path, is_heard=is_heard, chains=self._chains)

    def latest(self, now_s: float) -> Target | None:
        """The same as :meth:`target`."""
        return self.target(now_s)

    def motion(self, now_s: float) -> tuple[tuple[Point, ...], float] | None:
        """The rest of the announced path, and the speed on it in m/s; None if nothing is known."""
        path, intent = self._reports.agent_way(now_s, self._person), self._reports.intent(self._person)
        return (path, 0.0 if intent is None else math.hypot(*intent.velocity)) if path else None


class RangedTracker:
    """Follows a person who only answers ranging.

    Args:
        team: names the peers.
        person: whom it follows.
        ranging: has the rate of ranges.
        name: of this peer.
        reports: tell where the other peers are.
        estimate: the shared feasible set, and its ranges.
        tables: returns those of the present map.
        planning: says how many chains the person should have, and whether robots can take posts beside them.
        height: knows the barometers of a building.
        has_called: says whether the person has called for help, and does not walk.
    """

    next_s = math.inf

    def __init__(
        self,
        team: Team,
        person: Person,
        ranging: Ranging,
        name: str,
        reports: LatestReports,
        estimate: SharedEstimate,
        tables: Callable[[], TrackingTables],
        planning: PlanningChoices,
        height: HeightWatch | None = None,
        has_called: Callable[[], bool] = lambda: False,
    ) -> None:
        self.signals: Callable[[], HeardSignals | None] = lambda: None
        """Returns how well the members hear the person's radio. It counts while fewer than two range them."""
        self._height, self._has_called = height, has_called
        self._person, self._name, self._reports, self._estimate = person, name, reports, estimate
        self._voters, self._chains = team.voters.voters, planning.redundancy
        self._period_s = 1.0 / ranging.rate_hz
        self._finds_standing = planning.motion == "steering"
        self.hears = frozenset({"state"} if team.envelope.scanner or team.envelope.has_driver else ())
        self._job = f"{PREPARING} {person.name}"
        # If there is only one person, the body that a scanner reports can be nobody else.
        self.sightings = Sightings(person.speed_m_s, self._may_be_at if len(team.persons) > 1 else lambda *_: True)
        self._tables, self._wanted = tables, tables()
        self._space = self._wanted.world.free.space
        self._built: TrackingTables | None = None
        """The tables whose filter was last built. Only a peer that advances the track wants that of a later map."""
        self._is_building = False
        self._filter: ParticleFilter | None = None
        self._position: Point | None = None
        self.track: ParticleTrack | None = None
        """The latest track; None before the first range."""
        self._standby: TargetSet | None = None
        """The set in whose middle the track is; None while the filter makes the track."""
        self._sighted_s = -math.inf
        """The time of the last track that scanners alone have made."""
        self._has_tag = ranging.tag is not None
        self._standing = StandingWatch(self._period_s, has_tag=self._has_tag)
        self._middles: deque[tuple[float, Point]] = deque()
        """Time and middle of the sets within the last :data:`DRIFT_OVER_S`, and of the one before; oldest first."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note where this peer is, and follow the recorded set if no plan has advanced the track lately."""
        if self._wanted is not self._built and not self._is_building:
            self._built, self._is_building = self._wanted, True
            return (Compute(self._job, self._wanted.particle_filter, (self._person.name,)),)
        if isinstance(event, Heard) and isinstance(state := event.envelope.body, State):
            self.sightings.note(event.envelope.sender, state.person_at, now_s)
        elif isinstance(event, JobDone) and event.job == self._job:
            self._filter, self._is_building = event.result or self._filter, False
        elif isinstance(event, Woken):
            self._position = None if event.lost else event.position
            self.sightings.look(now_s)
            region = self._estimate.recorded
            if region is not None and region is not self._standby:
                self._stand_by(region)
        return ()

    def goal(self) -> None:
        """Nothing: the person announces no goal."""

    def glance(self, now_s: float) -> Glance | None:
        """The middle of the set, who ranges the person, and whether they stand; None while nobody does."""
        known, seen_by = self._estimate.where(now_s), self._estimate.seen_by(now_s)
        circle = None if known is None or not seen_by else known[0].circle
        return None if circle is None else Glance(circle[0], seen_by, self._find_standing(now_s) is not None)

    def recorded(self, now_s: float) -> tuple[TargetSet | None, frozenset[str]]:
        """The set as it was last recorded, at no cost, and the peers that range the person now."""
        return self._estimate.recorded, self._estimate.seen_by(now_s)

    def target(self, now_s: float) -> Target:
        """The person now. Before the first range the target has neither region nor track."""
        estimate, region = self._estimate, self._update(now_s)
        return Target(
            name=self._person.name,
            region=region,
            drift_m_s=self._drift_m_s(),
            track=None if region is None or self._standby is not None else self.track,
            standing=self._find_standing(now_s),
            ranged_by=estimate.seen_by(now_s),
            without_radio=estimate.deaf,
            has_called=self._has_called(),
            chains=self._chains,
        )

    def latest(self, now_s: float) -> Target | None:
        """The person with the latest track, at no cost; None before the first range."""
        if self.track is None:
            return None
        return Target(name=self._person.name, track=self.track, ranged_by=self._estimate.seen_by(now_s))

    def fresh_track(self, time_s: float) -> ParticleTrack | None:
        """The filter's track at a recent time, or a later one; None before the first range."""
        if self.track is None or self._standby is not None or self.track.time_s < time_s - self._slack_s:
            self._update(time_s if self.track is None else max(time_s, self.track.time_s))
        return self.track

    def likely_positions(self, region: TargetSet) -> Floats | None:
        """Some of the particles that lie in the present set: (n, 2), metres. None while no filter follows it."""
        time_s = region.time_s
        if self.track is None or self._standby is not None or self.track.time_s < time_s - FRESH_S - self._slack_s:
            self._update(time_s if self.track is None else max(time_s, self.track.time_s))
        shape = self._estimate.state_at(time_s).region
        if self.track is None or self._standby is not None or shape is None:
            return None
        places = self.track.places[:: len(self.track.places) // COMPARED or 1]
        return np.asarray(places[shapely.contains_xy(shape, places[:, 0], places[:, 1])])

    def likely_position(self, region: TargetSet) -> Point:
        """The middle one of the particles that lie in the present set; the set's centre if none does."""
        if (places := self.likely_positions(region)) is None:
            return region.center
        if not len(places):
            return region.center if self._height is None else self._nearest_allowed(self._height, region)
        x, y = places[np.linalg.norm(places[:, None] - places, axis=2).sum(axis=1).argmin()].tolist()
        return x, y

    @property
    def _slack_s(self) -> float:
        return SHORT_SLACK_S if self._estimate.is_short else 0.0

    def _nearest_allowed(self, height: HeightWatch, region: TargetSet) -> Point:
        """The sample of a set in a building that agrees with the barometers, and is nearest to the track."""
        assert self.track is not None
        samples = np.array(region.samples)
        samples = samples[height.allows(samples, region.time_s)]
        x, y = samples[np.hypot(*(samples - self._space.mean(self.track.places)).T).argmin()].tolist()
        return x, y

    def _update(self, now_s: float) -> TargetSet | None:
        """Advance the track to the present set, and return that set."""
        self._wanted = self._tables()
        estimate, explored = self._estimate, self._wanted.world.guessed
        region = estimate.target(now_s)
        if region is not None and explored is not None and (shape := estimate.state_at(now_s).region) is not None:
            region = explored_part(region, shape, explored, estimate.latest(now_s))
        if region is not None:
            self._advance(region)
        return region

    def _find_standing(self, now_s: float) -> Floats | None:
        if self.track is None or self._standby is not None or not self._finds_standing:
            return None
        return self._standing.find(self.track.places, self._estimate.latest(now_s, WINDOW_S).ranges, now_s)

    def _may_be_at(self, position: Point, now_s: float) -> bool:
        """Whether a body that a scanner shows may be this person."""
        known = self._estimate.where(now_s)
        walked_m = 0.0 if known is None else self._person.speed_m_s * (now_s - known[1])
        return known is not None and known[0].is_near(BESIDE_M + walked_m, position)

    def _stand_by(self, region: TargetSet) -> None:
        if self._standby is not None or self.track is None or region.time_s >= self.track.time_s + STANDBY_S:
            self._standby = region
            self._follow(ParticleTrack(region.time_s, np.array([region.center]), np.zeros((1, 2))), region)

    def _advance(self, region: TargetSet) -> None:
        if self._filter is None:
            return
        estimate, time_s = self._estimate, region.time_s
        empty = self.sightings.empty_floor(time_s) if self._has_tag else None
        if (seen := self.sightings.track(time_s)) is not None:
            x, y = self._space.mean(seen.places).tolist()
            has_turned = empty is not None and seen.velocities.any() and empty.contains(np.array([(x, y)]))[0]
            if not has_turned and self._may_be_at((x, y), time_s):
                self._standby, self._sighted_s = None, time_s
                self._follow(self._filter.on_floor(seen), region)
                return
        excused = estimate.seen_by(time_s) | estimate.deaf
        asking = [name for name in self._voters if name not in excused and self._has_asked(name)]
        silent = [position for name in asking if (position := self._position_of(name)) is not None]
        before = self.track if self._standby is None else self._filter.begin(self._standby)
        self._standby = None
        # Silence alone would keep the particles behind the wrong wall. A worn tag's filter renews them instead.
        shape = None if self._has_tag or estimate.seen_by(time_s) else estimate.state_at(time_s).region
        allows = partial(self._allows, shape, time_s)
        eyes = np.reshape(silent, (-1, 2))
        signals = self.signals() if len(estimate.seen_by(time_s)) < 2 else None
        if empty is not None and before is not None and before.time_s == self._sighted_s:
            before = self._filter.on_floor(self.sightings.rewind(before))
        self._follow(self._filter.follow(before, region, estimate.latest(time_s), eyes, allows, signals, empty), region)

    def _allows(self, shape: shapely.Geometry | None, time_s: float, places: Floats) -> Bools:
        """Which positions (n, 2) agree with the barometers, and lie in a feasible set if most of them miss that."""
        inside = np.ones(len(places), np.bool_) if shape is None else shapely.contains_xy(shape, *places.T)
        inside |= inside.mean() >= ASTRAY_SHARE
        return np.asarray(inside if self._height is None else inside & self._height.allows(places, time_s))

    def _follow(self, track: ParticleTrack, region: TargetSet) -> None:
        time_s = region.time_s
        self.track = leave_footprint(self.track, track)
        self._middles.append((time_s, region.center))
        while len(self._middles) > 1 and self._middles[1][0] <= time_s - DRIFT_OVER_S:
            self._middles.popleft()

    def _has_asked(self, name: str) -> bool:
        """Whether a peer has been heard since its next range was due. An escort that has died has lost no sight."""
        due_s = self._estimate.ranged_s(name) + self._period_s
        return name == self._name or self._reports.reported_s(name) > due_s

    def _position_of(self, name: str) -> Point | None:
        if name == self._name:
            return self._position
        state = self._reports.state(name)
        return None if state is None else state.position

    def _drift_m_s(self) -> Point:
        if not self._middles or (lasts_s := self._middles[-1][0] - self._middles[0][0]) < DRIFT_OVER_S / 2:
            return 0.0, 0.0
        (x0, y0), (x1, y1) = self._space.project(self._middles[0][1], self._middles[-1][1]), self._middles[-1][1]
        return (x1 - x0) / lasts_s, (y1 - y0) / lasts_s
