"""The missions of an evaluation: each is prepared like any scenario, simulated and judged."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec
import numpy as np
from msgspec import structs

from agents.plug_ins import FORESIGHT, PolicyChoice, UnfitPlugIn
from agents.policies.loading import check_policy, stated_abilities
from launcher.describe.scenario_file.drivers import check_virtual
from launcher.describe.scenario_file.fault_timetable import PeerFault, Timetable, true_role
from launcher.describe.scenario_file.preparation import Preparation, prepare
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.describe.starter.storey_starts import with_starts
from launcher.describe.starter.storey_ways import on_wheels
from launcher.review.judging.broken_moment import moment_at, rounded
from launcher.review.judging.recorded_simulation import record_simulation
from launcher.review.judging.report import sample
from launcher.simulate.evaluation.head_start import share_at_most
from launcher.simulate.evaluation.hidden_agent import hide_agent
from launcher.simulate.evaluation.hindsight import Hindsight
from launcher.simulate.evaluation.outcomes import Outcome, Shift
from launcher.simulate.evaluation.thesis_section import is_of_thesis
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.source_digest import digest_source
from launcher.wording import named_persons
from maps.compilation.digest import digest
from planning.links.radio_links import KEPT, RadioLinks
from planning.world.world import World

if TYPE_CHECKING:
    from launcher.describe.scenario_file.person_tables import Agent
    from launcher.review.trace.mission_trace import MissionTrace
    from launcher.simulate.evaluation.axes import TeamSize, Walk
    from launcher.simulate.evaluation.floors import Floor

MOST_SHIFTS: Final = 4
"""Changes of links that are kept of a mission."""

_digest_source: Final = cache(digest_source)


@dataclass(frozen=True, eq=False)
class Cell:
    """Missions that differ only in their seeds."""

    floor: Floor
    walk: Walk
    policy: str
    size: TeamSize
    duration_s: float
    preparation: Preparation

    def __reduce__(self) -> tuple[type[Cell], tuple[object, ...]]:
        """Another machine builds its own tables."""
        floor = replace(self.floor, chains=None)
        return Cell, (floor, self.walk, self.policy, self.size, self.duration_s, self.preparation)

    @cached_property
    def hindsight(self) -> Hindsight | None:
        """None in a building: the search and the bound are for one floor."""
        ready, roadmap = self.preparation, self.preparation.casting.roadmap
        if ready.environment.building is not None:
            return None
        if ready.casting.true_floor is not None:  # who knows everything knows the floor, too
            roadmap = roadmap.on(World(ready.true_floor, roadmap.world.anchor))
        slowest_m_s = min(one.robots.speed_m_s for one in ready.scenario.by_robot.values())
        true_radio = ready.casting.truth.scenery.true_radio(ready.mission.radio)
        by_radio = RadioLinks(true_radio, true_radio.known, KEPT) if true_radio.links == "radio" else None
        return Hindsight(roadmap.graph, slowest_m_s, roadmap.links.max_length_m, by_radio)

    def state(self, seed: int) -> str:
        """Stands for everything that decides on a mission."""
        mission, policy = self.preparation.mission, ""
        if mission.policy is not None:
            policy = _read_module(mission.policy.policy.partition(":")[0])
            mission = structs.replace(mission, policy=structs.replace(mission.policy, folder=""))
        walls = [ring.tobytes() for ring in (*self.preparation.environment.rings, *self.preparation.true_floor.rings)]
        asked = seed, self.duration_s, self.walk.hidden, policy
        staged = mission, self.preparation.casting.scenery, self.preparation.scenario.faults
        return digest(msgspec.json.encode(staged), *asked, *walls, _digest_source())

    def adopt(self, outcome: Outcome) -> Outcome:
        """A known outcome under this cell's names: the same team can be called ``k`` or ``5``."""
        return structs.replace(outcome, map=self.floor.name, behaviour=self.walk.text, team=self.size.text)

    def run(self, seed: int, record: Path | None = None) -> Outcome:
        """Live through a mission, and write its recording if a file is given."""
        ready = self.preparation
        mission, away_s = hide_agent(ready, seed) if self.walk.hidden else (ready.mission, None)
        trace, metrics = record_simulation(
            record, ready, seed,
            lambda recorder: simulate(
                mission, ready.environment, recorder=recorder, duration_s=self.duration_s, seed=seed,
                casting=ready.casting, faults=Timetable(faults=ready.scenario.faults),
            ),
        )  # fmt: skip
        shares = metrics.since_first_deployment or metrics.whole_run
        breaks = metrics.chain_breaks or ()
        longest = max(breaks, key=lambda one: one.lasted_s, default=None)
        kept, from_s = shares.chain_connected or 0.0, metrics.first_deployment_s or 0.0
        hindsight, at_most = self._optimum(trace, from_s, kept)
        return Outcome(
            state=self.state(seed), map=self.floor.name, policy=self.policy, behaviour=self.walk.text,
            team=self.size.text, robots=metrics.robots, seed=seed, duration_s=self.duration_s,
            chain=kept, visible=shares.agent_visible or 0.0,
            hindsight=hindsight, at_most=at_most,
            driven_m=metrics.total_distance_m, walked_m=metrics.agent_distance_m or 0.0,
            overlaps=sum(overlap.episodes for overlap in metrics.overlaps), breaks=breaks,
            moment=None if longest is None else moment_at(trace, longest.at_s, ready.environment, longest.agent),
            failures=metrics.failures,
            shifts=_shifts(trace) if is_of_thesis(self.floor.name, self.walk.text) and not metrics.persons else (),
            found_s=metrics.found_s, away_s=away_s, first_deployment_s=from_s, chain_made_s=metrics.chain_made_s,
            persons={
                name: own.chain_connected or 0.0
                for name, one in metrics.persons.items()
                if (own := one.since_first_deployment or one.whole_run).seconds
            },
            counted_s=shares.seconds if metrics.persons else None,
            ran_empty=sum(one.empty_s is not None for one in metrics.batteries.values()),
            role_faults=metrics.role_faults,
        )  # fmt: skip

    def _optimum(self, trace: MissionTrace, from_s: float, kept: float) -> tuple[float, float]:
        """A lower and an upper bound of the share that a team could have kept that knew all paths.

        The search in hindsight knows one person, no batteries and no faults. The upper bound knows one size of robots,
        persons who are inside throughout, and links by sight. Beyond that, the bounds are what the team did keep,
        and 1.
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
            floor, drives = self.preparation.true_floor, self.hindsight.graph.geodesics
            for name, person in trace.persons.items():
                if person.is_inside(np.array([from_s, trace.duration_s])).all():
                    most = min(
                        most, share_at_most(trace.for_person(name), from_s, floor, drives, mission.robot_speed_m_s)
                    )
        return least, max(least, most)  # the two judge other moments


def prepare_cell(floor: Floor, walk: Walk, policy: str, size: TeamSize, duration_s: float) -> Cell:
    """Check a cell and build what its missions share.

    Raises:
        ScenarioFault: the scenario does not fit the map, or there is no such policy.
    """
    robots = floor.scenario.robots
    check_policies(floor, [policy])
    persons = {name: _walking(one, walk, robots.speed_m_s) for name, one in floor.scenario.persons.items()}
    planning = structs.replace(floor.scenario.planning, policy=policy)
    if policy != FORESIGHT:
        try:
            check_policy(PolicyChoice(policy=policy, folder=str(floor.file.parent.absolute())))
        except UnfitPlugIn as problem:
            raise ScenarioFault(f"--policies '{policy}' {problem}") from problem
        planning = structs.replace(planning, search="chain", topology="optimum")
    team = robots if size.is_stated else structs.replace(robots, count=floor.count_robots(size), starts=())
    faults = floor.scenario.faults if size.is_stated else faults_by_role(floor.scenario)
    scenario = structs.replace(
        floor.scenario, agent=next(iter(persons.values())), agents=persons if floor.scenario.agents else {},
        robots=team, planning=planning, duration_s=duration_s, faults=faults, seed=0,
        name=floor.scenario.name or "evaluation",
    )  # fmt: skip
    if floor.chains is not None:
        if walk.hidden and on_wheels(scenario):
            raise ScenarioFault(
                f"--behaviours '{walk.text}' compares a search with the robots' drive to the person, and robots on "
                f"wheels cannot leave their storey in {floor.file}; leave out +hidden, or let the robots climb"
            )
        if floor.is_bare or not size.is_stated:
            scenario = with_starts(scenario, floor.ground, floor.chains.wanted)
    ready = prepare(floor.file, lambda _: None, (scenario, floor.ground))
    check_virtual(floor.file, ready.mission)
    ready.casting.team_planner()  # built here, to be shared
    cell = Cell(floor, walk, policy, size, duration_s, ready)
    _ = cell.hindsight
    return cell


def faults_by_role(scenario: Scenario) -> tuple[PeerFault, ...]:
    """The faults of a scenario that mean the same in teams of every size."""
    return tuple(one for one in scenario.faults if isinstance(one, PeerFault) and true_role(one.who, scenario.persons))


def check_policies(floor: Floor, policies: Sequence[str]) -> None:
    """Refuse policies that plan for one person if the scenario has a crew, and that of the thesis in a building.

    Raises:
        ScenarioFault: one sentence.
    """
    if floor.chains is not None and "thesis" in policies:
        raise ScenarioFault(
            f"--policies 'thesis' plans on one floor, and {floor.file} has storeys; leave it out of --policies"
        )
    for policy in policies if floor.scenario.agents else ():
        choice = PolicyChoice(policy=policy, folder=str(floor.file.parent.absolute()))
        try:
            is_able = policy == FORESIGHT or stated_abilities(check_policy(choice)).crews
        except UnfitPlugIn as problem:
            raise ScenarioFault(f"--policies '{policy}' {problem}") from problem
        if not is_able:
            raise ScenarioFault(
                f"--policies '{policy}' plans for one person, and [agents] in {floor.file} names a crew; give "
                f"--policies {FORESIGHT}, or a scenario with one person as [agent]"
            )


def _walking(person: Agent, walk: Walk, robots_m_s: float) -> Agent:
    """A person with the behaviour of a cell. One who stays with another still does."""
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
    """The decisions that changed the links, those with the longest chains, by time."""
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


def _read_module(name: str) -> str:
    """The source of somebody's policy."""
    file = getattr(sys.modules.get(name), "__file__", None)
    return "" if file is None else Path(file).read_text(encoding="utf-8", errors="replace")
