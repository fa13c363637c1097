"""Simulates one tour with one team, and judges it as :mod:`launcher.simulate.evaluation` judges its missions."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterator, Mapping
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from msgspec import structs

from agents.mission import Mission, Scripted
from launcher.describe.scenario_file.drivers import check_virtual, checked_policy
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.describe.scenario_file.preparation import Preparation, kernel_parts, make_mission, prepare
from launcher.describe.starter.chain_reach import find_chains
from launcher.describe.starter.storey_starts import with_starts
from launcher.kernels import warm_up
from launcher.review.judging.report import Metrics, measure
from launcher.simulate.sizing.answer import Death, LostContact, TourResult, UnfinishedTour
from launcher.simulate.sizing.contact import APART_S
from launcher.simulate.sizing.routes import PAUSE_S, TourRoute
from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate
from planning.space import Space

if TYPE_CHECKING:
    from launcher.describe.starter.opened_scenario import OpenedScenario
    from launcher.review.trace.mission_trace import MissionTrace, Trail
    from planning.arrays import Floats
    from protocol.messages import Point

STEP_S: Final = 0.5
"""Mission time between two checks of the persons' progress."""

ARRIVED_M: Final = 0.5
"""Distance within which a person has reached a goal."""

PATIENCE: Final = 1.5
"""A tour is ended when it has lasted this multiple of its expected time."""

HEEDING_PATIENCE: Final = 4.0
"""As :data:`PATIENCE`, for a person who heeds the advice. On unexplored floor, such a person walks at half the pace."""

DIES_AFTER: Final = 0.3
"""The share of a tour after which a robot dies, if one does. The team has spread out by then, and has time to heal."""

CUT_AFTER: Final = 0.9
"""A tour that is behind schedule is ended after this share of its wall-clock time. The rest of that time is needed to
judge the tour."""

REHEARSED_S: Final = 1.0
"""Mission time within which a team has planned and begun to drive."""


def compile_for_tours(opened: OpenedScenario, announce: Callable[[str], None]) -> None:
    """Compile the kernels that tours need.

    After an installation, compiling would otherwise take most of a search's time.

    Raises:
        ScenarioFault: the scenario's policy cannot be loaded.
    """
    mission = make_mission(opened.scenario, (), None, {}, checked_policy(opened.file, opened.scenario))
    warm_up(announce, kernel_parts(mission))


def prepare_team(opened: OpenedScenario, robots: int) -> Preparation:
    """Check the scenario with the given number of robots, without its faults and the persons' own routes.

    In a building, robots on wheels are shared among the storeys according to the chain that each storey needs.

    Raises:
        ScenarioFault: the team does not fit, or cannot be simulated.
    """
    scenario = opened.scenario
    persons = {
        name: one if one.stays_with else structs.replace(one, behaviour="tour", goals=(), track="", leaves_s=None)
        for name, one in scenario.persons.items()
    }
    scenario = structs.replace(
        scenario,
        agent=next(iter(persons.values())),
        agents=persons if scenario.agents else {},
        faults=(),
        robots=structs.replace(scenario.robots, count=robots, starts=()),
        duration_s=None,
    )

    carriers = {None, *scenario.persons, *scenario.by_robot}  # a smaller team lacks some robots, and what they carry
    routers = {name: one for name, one in scenario.routers.items() if one.carried_by in carriers}
    scenario = structs.replace(scenario, routers=routers)
    if (chains := find_chains(opened)) is not None:
        scenario = with_starts(scenario, opened.ground, chains.wanted)

    ready = prepare(opened.file, lambda _: None, (scenario, opened.ground))
    check_virtual(opened.file, ready.mission)
    return ready


def rehearse_tour(ready: Preparation) -> None:
    """Build and load what a tour needs on its first steps, so that the tours that are forked later share it.

    Drivers and other simulators may start threads, which a fork would not survive. So nothing is done for a team that
    has drivers or another simulator.
    """
    if not ready.mission.drivers and ready.casting.scenery.simulator is None:
        simulate(ready.mission, ready.environment, duration_s=REHEARSED_S, casting=ready.casting)


def run_tour(
    ready: Preparation,
    tour: int,
    routes: Mapping[str, TourRoute],
    victim: str,
    tell: Callable[[float], None],
    within_s: float = math.inf,
) -> TourResult | UnfinishedTour:
    """Simulate until each person has reached their last goal.

    Args:
        ready: the result of :func:`prepare_team`.
        tour: the tour's number, which is added to the scenario's seed.
        routes: the route of each person who chooses their own path, by name.
        victim: the role of a robot that is killed for good on the way; empty if no robot is.
        tell: is called repeatedly with the share of the tour that is done.
        within_s: the wall-clock time for the tour. A tour that would outlast it is ended just before.
    """
    mission = _with_routes(ready.mission, routes)
    walks = {name: _Walk(route, ready.environment.space) for name, route in routes.items()}

    cut_at = 0.0

    def conduct(team: SimulatedTeam, ends_s: float) -> float:
        nonlocal cut_at
        begun_s = time.monotonic()
        while team.time.now_s < ends_s and not all(walk.has_ended for walk in walks.values()):
            team.time.run_until(min(team.time.now_s + STEP_S, ends_s))
            for name, walk in walks.items():
                walk.note(team.peers[name].place)
            tell(done := max(team.time.now_s / ends_s, min(walk.share for walk in walks.values())))
            if done < CUT_AFTER and time.monotonic() - begun_s > CUT_AFTER * within_s:
                cut_at = done
                break
        return team.time.now_s

    dies_s = DIES_AFTER * max(route.seconds for route in routes.values())
    person = next(iter(routes))
    kills = [Kill(at_s=dies_s, who=victim, person=person if mission.crew else None)] if victim else []
    trace = simulate(
        mission,
        ready.environment,
        duration_s=_longest_s(mission, routes),
        seed=mission.seed + tour,
        casting=ready.casting,
        conduct=conduct,
        faults=Timetable(faults=tuple(kills)),
    )

    metrics = measure(trace, ready.environment)
    shares = metrics.since_first_deployment or metrics.whole_run
    if cut_at:
        contact = shares.chain_connected or 0.0
        return UnfinishedTour(robots=metrics.robots, done=cut_at, counted_s=shares.seconds, contact=contact)

    waiting = [one.waiting for one in metrics.persons.values()] or [metrics.waiting]
    return TourResult(
        robots=metrics.robots,
        tour=tour,
        counted_s=shares.seconds,
        contact=shares.chain_connected or 0.0,
        breaks=tuple(_find_losses(trace, metrics)),
        paths=tuple(_simplify(one) for trail in _persons(trace).values() for one in trace.space.split(trail.positions)),
        goals_reached=min(walk.reached for walk in walks.values()),
        pace=min((one.pace for one in waiting if one is not None), default=None),
        stalled=any(mission.person_traits[name].heeds and not walk.has_ended for name, walk in walks.items()),
        failures=metrics.failures,
        load=None if metrics.channel is None else metrics.channel.load,
        death=_find_death(metrics),
    )


def _find_death(metrics: Metrics) -> Death | None:
    """Return the robot's death in a tour, if any.

    The death's gap is the time without contact that follows the death. It includes each break that begins within
    :data:`APART_S` of the death, or of the end of the previous such break.
    """
    if not metrics.role_faults:
        return None
    at_s = ends_s = metrics.role_faults[0].at_s
    gap_s = 0.0
    for one in sorted(metrics.chain_breaks or (), key=lambda one: one.at_s):
        if one.at_s < ends_s + APART_S and (until_s := one.at_s + one.lasted_s) > ends_s:
            gap_s = gap_s + until_s - max(one.at_s, ends_s)
            ends_s = until_s
    is_healed = not gap_s or ends_s < metrics.duration_s - STEP_S
    return Death(at_s=round(at_s, 2), gap_s=round(gap_s, 2), is_healed=is_healed)


class _Walk:
    """Tracks a person's progress along a route."""

    def __init__(self, route: TourRoute, space: Space) -> None:
        self._route = route
        self._space = space
        self._walked_m = 0.0
        self.reached = 0
        self._last: Point | None = None

    def note(self, position: Point | None) -> None:
        if position is None or self.has_ended:
            return
        self._walked_m += self._space.from_above_m(position, self._last or position)
        self._last = position
        self.reached += math.dist(position, self._route.goals[self.reached]) <= ARRIVED_M

    @property
    def has_ended(self) -> bool:
        return self.reached == len(self._route.goals)

    @property
    def share(self) -> float:
        return min(1.0, self._walked_m / max(self._route.length_m, ARRIVED_M))


def _with_routes(mission: Mission, routes: Mapping[str, TourRoute]) -> Mission:
    """Put the routes directly into the mission, because a scenario refuses goals for which its team is too small."""
    crew = dict(mission.person_traits)
    for name, route in routes.items():
        start_s = getattr(crew[name].behaviour, "start_after_s", 0.0)
        script = Scripted(goals=route.goals, pause_s=PAUSE_S, start_after_s=start_s)
        crew[name] = structs.replace(crew[name], behaviour=script)
    if mission.crew:
        return mission.with_crew(crew)
    return structs.replace(mission, behaviour=crew[mission.tracked_agent.name].behaviour)


def _longest_s(mission: Mission, routes: Mapping[str, TourRoute]) -> float:
    """The mission time after which a tour is ended, wherever the persons are."""
    traits = mission.person_traits
    return max((HEEDING_PATIENCE if traits[name].heeds else PATIENCE) * one.seconds for name, one in routes.items())


def _persons(trace: MissionTrace) -> dict[str, Trail]:
    return {trail.peer: trail for trail in trace.trails if trail.role == "tracked_agent" and len(trail.times_s) > 1}


def _find_losses(trace: MissionTrace, metrics: Metrics) -> Iterator[LostContact]:
    """Each break since the first deployment, with the position of the person who lost contact."""
    persons = _persons(trace)
    from_s = metrics.first_deployment_s or 0.0
    for one in metrics.chain_breaks or ():
        at_s = max(one.at_s, from_s)
        until_s = one.at_s + one.lasted_s
        trail = persons[one.agent]
        if until_s > at_s:
            step, share = divmod(float(np.interp(at_s, trail.times_s, np.arange(len(trail.times_s)))), 1.0)
            ends = trail.positions[int(step) : int(step) + 2]
            x, y = (round(metres, 2) for metres in trace.space.between(ends[0], ends[-1], share).tolist())
            yield LostContact(at_s=round(at_s, 2), lasted_s=round(until_s - at_s, 2), position=(x, y))


def _simplify(path: Floats) -> tuple[Point, ...]:
    """A path (m, 2) with few points, and at least two."""
    line = shapely.simplify(shapely.linestrings(path if len(path) > 1 else path[[0, 0]]), 0.05, preserve_topology=False)
    return tuple((x, y) for x, y in shapely.get_coordinates(line).round(2).tolist())
