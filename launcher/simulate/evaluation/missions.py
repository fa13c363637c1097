"""The missions of an evaluation: each is prepared like any scenario, simulated and judged."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Final

import numpy as np
from msgspec import structs

from agents.core.plug_ins import FORESIGHT, TRACK, EstimatorChoice
from launcher.describe.scenario_file.drivers import check_virtual, checked_estimator
from launcher.describe.scenario_file.fault_timetable import PeerFault, Timetable, true_role
from launcher.describe.scenario_file.preparation import Preparation, prepare, rehearse_policy
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.describe.starter.storey_starts import with_starts
from launcher.describe.starter.storey_ways import on_wheels
from launcher.review.judging.broken_moment import moment_at, rounded
from launcher.review.judging.recorded_simulation import record_simulation
from launcher.review.judging.report import sample
from launcher.simulate.evaluation.axes import World, name_method, read_policy
from launcher.simulate.evaluation.head_start import share_at_most
from launcher.simulate.evaluation.hidden_agent import hide_agent
from launcher.simulate.evaluation.hindsight import Hindsight
from launcher.simulate.evaluation.methods import (
    check_estimators,
    check_policies,
    choose_policy,
    label_estimator,
    label_policy,
    list_switched_off,
    name_estimator,
)
from launcher.simulate.evaluation.mission_state import digest_mission, digest_sources, list_plug_ins, name_recording
from launcher.simulate.evaluation.outcomes import Outcome, Shift
from launcher.simulate.evaluation.pace import PaceWatch
from launcher.simulate.evaluation.range_tap import RangeTap
from launcher.simulate.evaluation.thesis_section import is_of_thesis
from launcher.simulate.evaluation.tracks import keep_track, keep_tracks
from launcher.simulate.fast_world.mission import FastWorld
from launcher.simulate.fast_world.play import play
from launcher.simulate.virtual_team import simulate
from launcher.wording import named_persons
from planning.links.radio_links import KEPT, RadioLinks
from planning.paths.geodesic import GeodesicMap
from planning.world.world import World as FloorWorld

if TYPE_CHECKING:
    from agents.reporting.recording.recorder import Recorder
    from launcher.describe.scenario_file.person_tables import Agent
    from launcher.review.judging.report import Metrics
    from launcher.review.trace.mission_trace import MissionTrace
    from launcher.simulate.evaluation.axes import TeamSize, Walk
    from launcher.simulate.evaluation.floors import Floor

MOST_SHIFTS: Final = 4
"""Greatest number of changes of links that a mission's outcome keeps."""


@dataclass(frozen=True, eq=False)
class Cell:
    """Missions that differ only in their seeds."""

    floor: Floor
    walk: Walk
    policy: str
    size: TeamSize
    duration_s: float
    preparation: Preparation
    estimator: str = TRACK
    """The label of the estimator by which the team plans."""
    world: World = "whole"

    def __reduce__(self) -> tuple[type[Cell], tuple[object, ...]]:
        """Leave the tables out of the pickle, because another machine builds its own."""
        floor = replace(self.floor, chains=None)
        own = self.walk, self.policy, self.size, self.duration_s, self.preparation, self.estimator, self.world
        return Cell, (floor, *own)

    @property
    def name(self) -> tuple[str, str, str, str]:
        """The cell's name, in the form of :attr:`Outcome.cell`."""
        return self.floor.name, self.walk.text, name_method(self.policy, self.estimator), self.size.text

    @cached_property
    def hindsight(self) -> Hindsight | None:
        """The search for the offline optimum.

        It is None in a building, because both bounds on the optimum work only on a single floor.
        """
        ready = self.preparation
        roadmap = self.preparation.casting.roadmap
        if ready.environment.building is not None:
            return None
        if ready.casting.true_floor is not None:  # a team that knows everything also knows the true floor
            roadmap = roadmap.on(FloorWorld(ready.true_floor, roadmap.world.anchor))
        slowest_m_s = min(one.robots.speed_m_s for one in ready.scenario.by_robot.values())
        # The search gives a robot one speed everywhere, and its paths have to be permitted in every speed zone.
        slowest_m_s = min([slowest_m_s, *roadmap.world.zones.slow])
        true_radio = ready.casting.truth.scenery.true_radio(ready.mission.radio)
        by_radio = RadioLinks(true_radio, true_radio.known, KEPT) if true_radio.links == "radio" else None
        return Hindsight(roadmap.graph, slowest_m_s, roadmap.links.max_length_m, by_radio)

    @cached_property
    def fast_world(self) -> FastWorld:
        """The tables of the fast world."""
        return FastWorld(self.preparation)

    def state(self, seed: int) -> str:
        """Return a digest of everything that affects a mission, except for the code of the user's plug-ins."""
        ready = self.preparation
        return digest_mission(ready, ready.mission, seed, self.duration_s, self.walk.hidden, self.world)

    def choose_estimator(self, name: str) -> EstimatorChoice | None:
        """An estimator for the ranges of these missions; None for the built-in track.

        Raises:
            ScenarioFault: the estimator cannot be loaded, or would get no ranges.
        """
        with_it = structs.replace(self.preparation.scenario, ranging=name_estimator(self.floor, name))
        return checked_estimator(self.floor.file, with_it, self.floor.ground.environment)

    def adopt(self, outcome: Outcome) -> Outcome:
        """Give a stored outcome the names of this cell.

        The names may differ, because one team may be called ``k`` or ``5``.
        """
        names = {"map": self.floor.name, "behaviour": self.walk.text, "team": self.size.text}
        return structs.replace(outcome, policy=self.policy, estimator=self.estimator, **names)

    def run(
        self, seed: int, record: Path | None = None, keeps_ranges: bool = False, keeps_tracks: bool = False
    ) -> Outcome:
        """Run a mission. Write its recording if a file is given, and keep its ranges and tracks if asked."""
        scenario = self.preparation.scenario
        sources = digest_sources(self.preparation.mission)  # at the import, because the user may edit a file later
        if self.world == "fast":
            outcome = self._run_fast(seed, keeps_tracks=keeps_tracks)
        else:
            outcome = self._run_whole(seed, record, keeps_ranges=keeps_ranges, keeps_tracks=keeps_tracks)

        return structs.replace(
            outcome,
            policy_options=scenario.planning.options,
            estimator_options=scenario.ranging.options,
            sources=sources,
        )

    def _run_whole(self, seed: int, record: Path | None, *, keeps_ranges: bool, keeps_tracks: bool) -> Outcome:
        ready = self.preparation
        rehearse_policy(ready)
        mission, away_s = hide_agent(ready, seed) if self.walk.hidden else (ready.mission, None)
        pace = PaceWatch(mission)
        tap = RangeTap(mission)

        def live(recorder: Recorder | None) -> MissionTrace:
            return simulate(
                mission,
                ready.environment,
                recorder=recorder,
                duration_s=self.duration_s,
                seed=seed,
                casting=ready.casting,
                faults=Timetable(faults=ready.scenario.faults),
                conduct=tap.conduct if keeps_ranges else None,
                observe=pace.observe,
            )

        name = "" if record is None else name_recording(ready, mission, seed, self.duration_s)
        trace, metrics = record_simulation(record, ready, name, live)
        return structs.replace(
            self._judge(seed, trace, metrics),
            away_s=away_s,
            progress_m_min=pace.progress_m_min(trace, GeodesicMap(ready.true_floor)),
            held=pace.held(trace, metrics),
            ranged=tap.walks(trace) if keeps_ranges else None,
            tracks=keep_tracks(trace, ready.environment.space) if keeps_tracks else None,
        )

    def _run_fast(self, seed: int, *, keeps_tracks: bool) -> Outcome:
        """Play a mission in the fast world. Its shares count from the end of the first step."""
        ready = self.preparation
        mission, away_s = hide_agent(ready, seed) if self.walk.hidden else (ready.mission, None)
        played = play(self.fast_world, seed, self.duration_s, mission.tracked_agent.start)
        times_s = played.times_s

        peers = [*enumerate((mission.base_station, *mission.robots)), (-1, mission.tracked_agent)]
        tracks = (
            keep_track(entry.name, entry.role, times_s, played.members[:, column], ready.environment.space)
            for column, entry in peers
        )
        kept = float(played.has_contact[1:].mean())
        return Outcome(
            state=self.state(seed),
            world="fast",
            map=self.floor.name,
            policy=self.policy,
            plug_ins=list_plug_ins(ready),
            behaviour=self.walk.text,
            team=self.size.text,
            robots=len(mission.robots),
            seed=seed,
            duration_s=self.duration_s,
            chain=kept,
            visible=float(played.is_seen[1:].mean()),
            hindsight=kept,
            driven_m=played.driven_m,
            walked_m=played.walked_m,
            overlaps=0,
            breaks=(),
            moment=None,
            failures=played.failures,
            found_s=next(iter(times_s[played.is_seen].tolist()), None),
            away_s=away_s,
            chain_made_s=next(iter(times_s[played.has_contact].tolist()), None),
            progress_m_min=None if ready.scenario.agent.track else 60.0 * played.walked_m / times_s.item(-1),
            tracks=tuple(tracks) if keeps_tracks else None,
        )

    def _judge(self, seed: int, trace: MissionTrace, metrics: Metrics) -> Outcome:
        """Return the outcome of a mission, as far as its trace and its metrics determine it."""
        ready = self.preparation
        shares = metrics.since_first_deployment or metrics.whole_run
        kept = shares.chain_connected or 0.0
        from_s = metrics.first_deployment_s or 0.0
        hindsight, at_most = self._optimum(trace, from_s, kept)

        breaks = metrics.chain_breaks or ()
        longest = max(breaks, key=lambda one: one.lasted_s, default=None)
        persons = {
            name: own.chain_connected or 0.0
            for name, one in metrics.persons.items()
            if (own := one.since_first_deployment or one.whole_run).seconds
        }

        return Outcome(
            state=self.state(seed),
            map=self.floor.name,
            policy=self.policy,
            estimator=self.estimator,
            plug_ins=list_plug_ins(ready),
            behaviour=self.walk.text,
            team=self.size.text,
            robots=metrics.robots,
            seed=seed,
            duration_s=self.duration_s,
            chain=kept,
            visible=shares.agent_visible or 0.0,
            hindsight=hindsight,
            at_most=at_most,
            driven_m=metrics.total_distance_m,
            walked_m=metrics.agent_distance_m or 0.0,
            overlaps=sum(overlap.episodes for overlap in metrics.overlaps),
            breaks=breaks,
            moment=None if longest is None else moment_at(trace, longest.at_s, ready.environment, longest.agent),
            failures=metrics.failures,
            shifts=_shifts(trace) if is_of_thesis(self.floor.name, self.walk.text) and not metrics.persons else (),
            found_s=metrics.found_s,
            first_deployment_s=from_s,
            chain_made_s=metrics.chain_made_s,
            persons=persons,
            counted_s=shares.seconds if metrics.persons else None,
            ran_empty=sum(one.empty_s is not None for one in metrics.batteries.values()),
            role_faults=metrics.role_faults,
            locating=metrics.locating,
            policy_share=metrics.task_sources.get("policy", 0.0) if metrics.task_sources else None,
            weighted_share=None if metrics.weights is None else metrics.weights.share,
            hold_up_s=0.0 if metrics.longest_hold_up is None else metrics.longest_hold_up.lasted_s,
        )

    def _optimum(self, trace: MissionTrace, from_s: float, kept: float) -> tuple[float, float]:
        """Return a lower and an upper bound on the contact of a team that knows all paths in advance.

        The lower bound needs one person, no batteries and no faults. In other missions, the share that the team really
        kept serves as the lower bound. The upper bound needs robots of one size, persons who are inside throughout, and
        links by sight. In other missions, the upper bound is 1.
        """
        if self.hindsight is None:
            return kept, 1.0

        mission = self.preparation.mission
        is_plain = (
            not named_persons(trace.persons) and mission.battery_s is None and not self.preparation.scenario.faults
        )
        least = max(kept, self.hindsight.share(trace, from_s)) if is_plain else kept

        most = 1.0
        are_alike = all(mission.build_of(name).clear_radius_m == mission.clear_radius_m for name in mission.fleet)
        if are_alike and mission.radio.links == "sight":
            floor = self.preparation.true_floor
            drives = self.hindsight.graph.geodesics
            for name, person in trace.persons.items():
                if person.is_inside(np.array([from_s, trace.duration_s])).all():
                    most = min(
                        most, share_at_most(trace.for_person(name), from_s, floor, drives, mission.robot_speed_m_s)
                    )
        return least, max(least, most)  # the two bounds sample different moments


def prepare_cell(
    floor: Floor,
    walk: Walk,
    policy: str,
    size: TeamSize,
    duration_s: float,
    estimator: str = TRACK,
    world: World = "whole",
) -> Cell:
    """Check a cell and build what its missions share.

    Raises:
        ScenarioFault: the scenario does not fit the map, or there is no such policy or estimator.
    """
    stated = floor.scenario
    check_policies(floor, [policy], world)
    check_estimators(floor, [estimator])

    name = read_policy(policy)[0]
    planning = structs.replace(
        stated.planning,
        policy=name,
        options=choose_policy(floor, policy).options,
        without=list_switched_off(floor, policy, world),
    )
    if name != FORESIGHT:
        planning = structs.replace(planning, search="chain", topology="optimum")

    robots = stated.robots
    persons = {called: _walking(one, walk, robots.speed_m_s) for called, one in stated.persons.items()}
    scenario = structs.replace(
        stated,
        name=stated.name or "evaluation",
        seed=0,
        duration_s=duration_s,
        agent=next(iter(persons.values())),
        agents=persons if stated.agents else {},
        robots=robots if size.is_stated else structs.replace(robots, count=floor.count_robots(size), starts=()),
        faults=stated.faults if size.is_stated else faults_by_role(stated),
        planning=planning,
        ranging=name_estimator(floor, estimator),
    )

    if floor.chains is not None:
        if walk.hidden and on_wheels(scenario):
            raise ScenarioFault(
                f"--behaviours '{walk.text}' compares a search with the robots' drive to the person, and robots on "
                f"wheels cannot leave their storey in {floor.file}; leave out +hidden, or let the robots climb"
            )
        if floor.is_bare or not size.is_stated:
            scenario = with_starts(scenario, floor.ground, floor.chains.wanted)

    ready = prepare(floor.file, lambda _: None, (scenario, floor.ground), asks_policy=False)
    check_virtual(floor.file, ready.mission)
    cell = Cell(
        floor=floor,
        walk=walk,
        policy=label_policy(floor, policy, world),
        size=size,
        duration_s=duration_s,
        preparation=ready,
        estimator=label_estimator(floor, estimator),
        world=world,
    )

    # Build the tables here, so that the missions share them.
    if world == "fast":
        _ = cell.fast_world
    else:
        ready.casting.team_planner()
        _ = cell.hindsight
    return cell


def faults_by_role(scenario: Scenario) -> tuple[PeerFault, ...]:
    """The faults of a scenario that mean the same in teams of every size."""
    return tuple(one for one in scenario.faults if isinstance(one, PeerFault) and true_role(one.who, scenario.persons))


def _walking(person: Agent, walk: Walk, robots_m_s: float) -> Agent:
    """Give a person the behaviour of a cell. A companion continues to accompany the same person."""
    if walk.ratio is not None:
        person = structs.replace(person, speed_m_s=walk.ratio * robots_m_s)
    if walk.behaviour is None:
        return person
    return structs.replace(
        person,
        behaviour=person.behaviour if person.stays_with else walk.behaviour,
        announces=walk.announces,
        goals=(),
        track="",
    )


def _shifts(trace: MissionTrace) -> tuple[Shift, ...]:
    """Return the changes of links that have the longest chains, in the order of time."""
    names = [trail.peer for trail in trace.trails]
    changes = [(at_s, one.deployment, before) for (_, before), (at_s, one) in pairwise(trace.decisions)]
    changes = [(at_s, order, before) for at_s, order, before in changes if before.deployment.edges != order.edges]
    longest = sorted(changes, key=lambda change: -len(change[1].edges))[:MOST_SHIFTS]
    return tuple(
        Shift(
            at_s=at_s,
            places=dict(zip(names, map(rounded, sample(trace, np.array([at_s]))[1][0]), strict=True)),
            goals={relay.robot: relay.position for relay in order.relays},
            before=before.deployment.edges,
            links=order.edges,
        )
        for at_s, order, before in sorted(longest, key=lambda change: change[0])
    )
