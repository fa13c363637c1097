"""The trackers that turn a peer's measurements of a person into a ``Target`` for planning.

The feasible set is often an arc through a wall, or has parts behind walls, so its centre may lie in the wrong room.
Every voter therefore runs a particle filter, and reports a likely position within the set. The filter's estimate is the
track. A voter that does not use its track is on *standby*: it only notes where the centre of the set goes, so that it
still learns how the person walks (:mod:`agents.belief.tracking.habit`).

A person's steps go only into the track of the base station, and of a robot while it leads
(:mod:`agents.belief.tracking.late_steps`). The other robots track the person from ranges, because a robot's guard
ignores a track that rests on steps.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Final

import numpy as np
import shapely

from agents.belief.locating.height import HeightWatch
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.target_set import TargetSet
from agents.belief.team.latest_reports import LatestReports
from agents.belief.tracking.drift import Drift
from agents.belief.tracking.empty_floor import EmptyFloor
from agents.belief.tracking.evidence import Fix, Moment
from agents.belief.tracking.explored_part import explored_part
from agents.belief.tracking.filter_supply import FilterSupply, TrackingTables
from agents.belief.tracking.habit import leave_footprint
from agents.belief.tracking.heard_signals import HeardSignals
from agents.belief.tracking.late_steps import LateSteps
from agents.belief.tracking.likely_place import ON_TIME_S, LikelyPlace, find_likely_place
from agents.belief.tracking.observations import Observations
from agents.belief.tracking.particle_filter import ParticleFilter
from agents.belief.tracking.sightings import SeenPerson, Sightings, scatter_around
from agents.belief.tracking.standing import WINDOW_S, StandingWatch
from agents.belief.tracking.target import Glance, Target
from agents.belief.tracking.track import ParticleTrack
from agents.core.briefing import Person, PlanningChoices, Ranging, Team
from agents.core.periodic import EARLY_S
from agents.core.role import Effect, Event, Heard, Woken
from planning.arrays import Floats
from planning.samples.clouds import find_medoid
from protocol.keys import AGENT
from protocol.messages import Envelope, EstimateReport, Point, State, Steps

BESIDE_M: Final = 0.2
"""A body that scanners see farther than this from the feasible set is somebody else."""

FRESH_S: Final = 0.2
"""Greatest age of a track from which the reported position is taken."""

SHORT_SLACK_S: Final = 0.4
"""A peer that is short of processor time accepts a track that is this much older than usual."""

COMPARED_PARTICLES: Final = 100
"""Approximate number of particles among which the most central one is sought."""

STEPPED_PERIOD_S: Final = 0.5
"""Longest time between two updates of a track with steps. The shortest is :data:`FRESH_S`."""

STANDBY_S: Final = 2.4
"""A peer goes on standby if its track has not been updated for this long. While a peer plans, its updates come more
often."""


class AnnouncedTracker:
    """Follows a person who announces position and path.

    Args:
        person: the person's name.
        reports: the latest reports, with the person's intent.
        chains: how many separate chains the person should have.
    """

    def __init__(self, person: str, reports: LatestReports, chains: int) -> None:
        self._person = person
        self._reports = reports
        self._chains = chains

    def goal(self) -> object:
        """A value that changes when the person announces another goal, and when they are first heard."""
        intent = self._reports.intent(self._person)
        return None if intent is None else (intent.goal,)

    def glance(self, now_s: float) -> Glance | None:  # noqa: ARG002 - an intent that is too old is not given out
        """The announced position; None while the person is not heard."""
        intent = self._reports.intent(self._person)
        return None if intent is None else Glance(intent.position)

    def target(self, now_s: float) -> Target | None:
        """The person's present target; None if nothing is known of their path.

        The team keeps building the chain to a person who is not heard any more. Otherwise a partition that hears
        neither the person nor the base station would stand still for ever.
        """
        path = self._reports.agent_way(now_s, self._person)
        if not path:
            return None
        is_heard = self._reports.intent(self._person) is not None
        return Target(name=self._person, announced_path=path, is_heard=is_heard, chains=self._chains)

    def latest(self, now_s: float) -> Target | None:
        """The result of :meth:`target`, which is cheap for a person who announces their path."""
        return self.target(now_s)

    def motion(self, now_s: float) -> tuple[tuple[Point, ...], float] | None:
        """The rest of the announced path, and the speed on it in m/s; None if nothing is known."""
        path = self._reports.agent_way(now_s, self._person)
        intent = self._reports.intent(self._person)
        return (path, 0.0 if intent is None else math.hypot(*intent.velocity)) if path else None

    def fresh_track(self, time_s: float) -> ParticleTrack | None:  # noqa: ARG002 - the path is announced
        """None: a person who announces every path needs no track."""
        return None


class RangedTracker:
    """Follows a person who announces nothing: by ranges, by their steps, or by both.

    Args:
        team: names the peers.
        person: the person to follow.
        ranging: gives the rate of ranges, and where the tag is worn.
        name: the name of this peer.
        reports: the latest reports, with the positions of the other peers.
        estimate: the shared feasible set, and its ranges; None without a ranging kit.
        tables: returns the precomputed tables of the present map.
        planning: gives the number of chains that the person should have, and whether robots can be placed beside the
            person.
        height: bounds the person's elevation in a building by barometers.
        has_called: returns whether the person has called for help, and does not walk.
        leads: returns whether this peer is the leader or an acting leader.
    """

    next_s = math.inf

    def __init__(
        self,
        team: Team,
        person: Person,
        ranging: Ranging,
        name: str,
        reports: LatestReports,
        estimate: SharedEstimate | None,
        tables: Callable[[], TrackingTables],
        planning: PlanningChoices,
        height: HeightWatch | None = None,
        has_called: Callable[[], bool] = lambda: False,
        leads: Callable[[], bool] = lambda: False,
    ) -> None:
        self.signals: Callable[[], HeardSignals | None] = lambda: None
        """Returns the margins of the links to the person's radio. They are used while fewer than two peers range the
        person."""
        self._height = height
        self._has_called = has_called
        self._person = person
        self._name = name
        self._estimate = estimate
        self._chains = planning.redundancy

        self._observations = Observations(team, ranging, name, reports, estimate, height, lambda: self.signals())
        self.steps = LateSteps(person) if person.has_steps else None
        """Runs the filter on the person's steps; None for a person without steps."""
        self._reports_track: Callable[[], bool] = (lambda: True) if name == team.base else leads
        self._finds_standing = planning.motion == "steering"
        self.hears = frozenset({"state"} if team.envelope.scanner or team.envelope.has_driver else ())
        self.hears |= {"steps", "estimate"} if person.has_steps else set()
        self.sightings = Sightings(person.name, person.speed_m_s)

        self._supply = FilterSupply(person.name, tables)
        self._space = self._supply.wanted.world.free.space
        self.track: ParticleTrack | None = None
        """The latest track; None before the first range or step."""
        self._standby: TargetSet | None = None
        """On standby, the feasible set whose centre serves as the track; None while the filter makes the track."""
        self._sighted_s = -math.inf
        """The time of the last track that scanners alone have made."""
        self._has_tag = ranging.tag is not None
        self._standing = StandingWatch(1.0 / ranging.rate_hz, has_tag=self._has_tag)
        self._drift = Drift(self._space)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take in sightings and steps. If no plan has updated the track, follow the steps or the recorded set."""
        if isinstance(event, Heard) and self.steps is not None:
            self._hear_steps(self.steps, event.envelope, now_s)

        if (job := self._supply.begin_job()) is not None:
            return (job,)
        self._supply.note(event)

        if isinstance(event, Heard) and isinstance(state := event.envelope.body, State):
            if state.person_at is not None:
                seen = SeenPerson(state.person or AGENT, state.person_at)
                self.sightings.note(event.envelope.sender, seen, now_s)
        elif isinstance(event, Woken):
            self._observations.own_position = None if event.lost else event.position
            self.sightings.look(now_s)
            region = None if self._estimate is None else self._estimate.recorded
            if self._steps_in_use() is not None:
                if self.track is None or now_s >= self.track.time_s + STEPPED_PERIOD_S - EARLY_S:
                    self._update(now_s)
            elif region is not None and region is not self._standby:
                self._stand_by(region)
                if self.steps is not None and not self.steps.can_begin:
                    self.steps.start_watch.note(region, self.track if self._standby is None else None)
        return ()

    def goal(self) -> None:
        """None, because the person announces no goal."""

    def glance(self, now_s: float) -> Glance | None:
        """The feasible set's centre, the ranging peers, and whether the person stands; None while no peer ranges."""
        known = None if self._estimate is None else self._estimate.where(now_s)
        seen_by = self._ranged_by(now_s)
        circle = None if known is None or not seen_by else known[0].circle
        return None if circle is None else Glance(circle[0], seen_by, self._find_standing(now_s) is not None)

    def recorded(self, now_s: float) -> tuple[TargetSet | None, frozenset[str]]:
        """The last recorded feasible set, and the peers that range the person now. This computes no new set."""
        return None if self._estimate is None else self._estimate.recorded, self._ranged_by(now_s)

    def target(self, now_s: float) -> Target | None:
        """The person's present target, for planning. Before the first range it has neither region nor track.

        None without a ranging kit, because such a team has no robots to plan for.
        """
        if (estimate := self._estimate) is None:
            return None
        find_region = self._update(now_s)
        region = None if find_region is None else find_region()
        return Target(
            name=self._person.name,
            region=region,
            drift_m_s=self._drift.measure_m_s(),
            track=None if region is None or self._standby is not None else self.track,
            standing=self._find_standing(now_s),
            ranged_by=estimate.seen_by(now_s),
            without_radio=estimate.deaf,
            has_called=self._has_called(),
            chains=self._chains,
        )

    def latest(self, now_s: float) -> Target | None:
        """A target with the latest track, which is not updated for this; None before the first range or step."""
        if self.track is None:
            return None
        return Target(name=self._person.name, track=self.track, ranged_by=self._ranged_by(now_s))

    def fresh_track(self, time_s: float) -> ParticleTrack | None:
        """The filter's track, updated if it is older than ``time_s``; None before the first range or step."""
        if self.track is None or self._standby is not None or self.track.time_s < time_s - self._slack_s:
            self._update(time_s if self.track is None else max(time_s, self.track.time_s))
        return self.track

    @property
    def is_stepped(self) -> bool:
        """Whether steps have gone into the present track, or will go into the next."""
        return self._steps_in_use() is not None or (self.track is not None and self.track.is_stepped)

    def likely_place(self, now_s: float) -> LikelyPlace | None:
        """Where a person with steps probably is; None unless this peer follows their steps."""
        if (steps := self._steps_in_use()) is None:
            return None
        self._update(now_s)
        if self.track is None or steps.settled is None:
            return None

        late_s = now_s - max(steps.read_s, self._person.enters_s)
        age_s = late_s if late_s > ON_TIME_S else 0.0
        place = find_likely_place(self.track, steps.settled, self._space, age_s, steps.log.stepped_s)
        return replace(place, started_s=steps.started_s)

    def likely_positions(self, region: TargetSet) -> Floats | None:
        """A sample (n, 2), metres, of the particles in the feasible set; None while the filter does not run."""
        time_s = region.time_s
        if self.track is None or self._standby is not None or self.track.time_s < time_s - FRESH_S - self._slack_s:
            self._update(time_s if self.track is None else max(time_s, self.track.time_s))
        shape = None if self._estimate is None else self._estimate.state_at(time_s).region
        if self.track is None or self._standby is not None or shape is None:
            return None
        places = self.track.places[:: len(self.track.places) // COMPARED_PARTICLES or 1]
        return np.asarray(places[shapely.contains_xy(shape, places[:, 0], places[:, 1])])

    def likely_position(self, region: TargetSet) -> Point:
        """The most central of the particles that lie in the feasible set.

        If no particle lies there, the result is the set's centre, or in a building a sample of the set that agrees with
        the barometers.
        """
        if (places := self.likely_positions(region)) is None:
            return region.center
        if not len(places):
            return region.center if self._height is None else self._nearest_allowed(self._height, region)
        x, y = places[find_medoid(places, takes_roots=False)].tolist()
        return x, y

    @property
    def _slack_s(self) -> float:
        return SHORT_SLACK_S if self._estimate is not None and self._estimate.is_short else 0.0

    def _ranged_by(self, now_s: float) -> frozenset[str]:
        return frozenset() if self._estimate is None else self._estimate.seen_by(now_s)

    def _hear_steps(self, steps: LateSteps, envelope: Envelope, now_s: float) -> None:
        said = envelope.body
        name = self._person.name
        if isinstance(said, Steps) and envelope.sender == name:
            steps.log.note(said, envelope.incarnation, now_s)
        elif isinstance(said, EstimateReport) and said.agent == name and said.track and envelope.sender != name:
            steps.note_published(said.track, now_s)

    def _steps_in_use(self) -> LateSteps | None:
        """The filter on steps, if it can begin and this peer is the base station or leads; else None."""
        steps = self.steps
        return steps if steps is not None and steps.can_begin and self._reports_track() else None

    def _nearest_allowed(self, height: HeightWatch, region: TargetSet) -> Point:
        """Of the feasible set's samples that agree with the barometers, the one that is nearest to the track."""
        assert self.track is not None
        samples = np.array(region.samples)
        samples = samples[height.allows(samples, region.time_s)]
        x, y = samples[np.hypot(*(samples - self._space.mean(self.track.places)).T).argmin()].tolist()
        return x, y

    def _update(self, now_s: float) -> Callable[[], TargetSet] | None:
        """Advance the track to the present, and return the result of :meth:`_defer_region`."""
        self._supply.want_present()
        find_region = self._defer_region(now_s)
        steps = self._steps_in_use()
        follower = self._supply.filter
        if follower is not None and steps is not None:
            self._advance_by_steps(follower, steps, find_region, now_s)
        elif follower is not None and find_region is not None:
            self._advance(follower, find_region, now_s)
        return find_region

    def _defer_region(self, now_s: float) -> Callable[[], TargetSet] | None:
        """A function that returns the present feasible set, which a track from scanners does not need.

        On a partly explored floor, it returns only the explored part. None before the first range.
        """
        estimate = self._estimate
        explored = self._supply.wanted.world.guessed
        if estimate is None or (find_region := estimate.defer_target(now_s)) is None:
            return None
        if explored is not None and (shape := estimate.state_at(now_s).region) is not None:
            part = explored_part(find_region(), shape, explored, estimate.latest(now_s))
            return lambda: part
        return find_region

    def _find_standing(self, now_s: float) -> Floats | None:
        if self.track is None or self._standby is not None or self._estimate is None or not self._finds_standing:
            return None
        return self._standing.find(self.track.places, self._estimate.latest(now_s, WINDOW_S).ranges, now_s)

    def _may_be_at(self, position: Point, now_s: float) -> bool:
        """Whether a body that a scanner shows may be this person."""
        known = None if self._estimate is None else self._estimate.where(now_s)
        walked_m = 0.0 if known is None else self._person.speed_m_s * (now_s - known[1])
        return known is not None and known[0].is_near(BESIDE_M + walked_m, position)

    def _stand_by(self, region: TargetSet) -> None:
        """Replace the track by the centre of the feasible set, unless the filter has recently made it from ranges."""
        track = self.track
        if self._standby is not None or track is None or track.is_stepped or region.time_s >= track.time_s + STANDBY_S:
            self._standby = region
            self._follow(ParticleTrack(region.time_s, np.array([region.center]), np.zeros((1, 2))), lambda: region)

    def _scan(self, time_s: float) -> tuple[Fix | None, EmptyFloor | None]:
        """The evidence of the scanners: a fix of the person, or else the floor that this peer's scan shows empty.

        The empty floor is used only for a person with a worn tag.
        """
        empty = self.sightings.empty_floor(time_s) if self._has_tag else None
        if (seen := self.sightings.fit(time_s)) is None:
            return None, empty

        # The fix extrapolates a straight walk. If the scan shows nobody there, the person has turned.
        has_turned = empty is not None and any(seen.velocity) and empty.contains(np.array([seen.position]))[0]
        if has_turned or not self._may_be_at(seen.position, time_s):
            return None, empty
        return Fix(scatter_around(*seen, time_s, self._person.speed_m_s)), None

    def _advance(self, follower: ParticleFilter, find_region: Callable[[], TargetSet], now_s: float) -> None:
        """Update the track without steps."""
        before = self.track
        fix, empty = self._scan(now_s)
        if fix is not None:
            before = None
            moment = Moment(now_s, (fix,))
            self._sighted_s = now_s
        else:
            region = find_region()
            moment = self._observations.gather(now_s, region, follower.ranging, empty)
            was_stepped = before is not None and before.is_stepped
            if self._standby is not None or was_stepped:
                before = follower.begin(self._standby or region)
            # If the scanners have just lost the person, go on from the last sighting.
            if empty is not None and before is not None and before.time_s == self._sighted_s:
                before = follower.on_floor(self.sightings.rewind(before))

        self._standby = None
        self._follow(follower.advance(before, moment), find_region)

    def _advance_by_steps(
        self, follower: ParticleFilter, steps: LateSteps, find_region: Callable[[], TargetSet] | None, now_s: float
    ) -> None:
        """Update the track with steps, unless it is younger than :data:`FRESH_S`."""
        if self.track is not None and self.track.is_stepped and now_s < self.track.time_s + FRESH_S:
            return
        region = None if find_region is None else find_region()
        moment = self._observations.gather(now_s, region, follower.ranging, *self._scan(now_s))
        self._standby = None
        self._follow(steps.advance(follower, moment, self.track), find_region)

    def _follow(self, track: ParticleTrack, find_region: Callable[[], TargetSet] | None) -> None:
        """Store a new track with its footprints, and note the feasible set of its time for the drift."""
        if self.steps is not None and not track.is_stepped:
            self.steps.rest()
        self.track = leave_footprint(self.track, track)
        if find_region is not None:
            self._drift.note(track.time_s, find_region)
