"""Finds the team for a floor: a rough answer at once, and then simulated tours until the time is spent."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from functools import partial
from statistics import fmean
from typing import TYPE_CHECKING, Final

from msgspec import structs

from launcher.scenario_file.robot_tables import MOST_ROBOTS
from launcher.scenario_file.scenario import ScenarioFault
from launcher.simulation.mission_pool import ForkedMissions
from launcher.sizing.allocation import TourAllocation, recommend
from launcher.sizing.answer import SizeAnswer, TourResult
from launcher.sizing.contact import sum_up
from launcher.sizing.reach import ChainReach, shortest_chain
from launcher.sizing.routes import TourRoutes
from launcher.sizing.sentences import explain_answer, state_answer
from launcher.sizing.tours import prepare_team, run_tour
from launcher.sizing.weak_places import find_weak_places

if TYPE_CHECKING:
    from launcher.scenario_file.preparation import Preparation
    from launcher.starter.first_scenario import OpenedScenario

TELL_S: Final = 0.5
"""Time between two reports of progress."""

MOST_SPARE: Final = 6
"""No team is tried that has more robots than twice the first guess, and so many."""

_Pool = ForkedMissions[tuple[int, int], TourResult]
"""A tour is known by its robots and its number."""


class SizeSearch:
    """The search on one floor. Building it takes seconds, and gives the rough answer.

    Args:
        opened: the scenario. The number and the starts of its robots, its faults and the persons' routes do not count.
        aim: the share of the time in contact that is asked for, 0 to 1.
        teams: robots → tours, to simulate exactly these; None: the search chooses.

    Raises:
        ScenarioFault: the scenario does not fit its map, or has a real person.
        ValueError: the map cannot be planned on.
    """

    def __init__(self, opened: OpenedScenario, aim: float, teams: Mapping[int, int] | None = None) -> None:
        for table, person in opened.scenario.person_tables.items():
            if not person.simulated:
                raise ScenarioFault(
                    f"{opened.file}: {table}.simulated is false, but tours need a simulated person; remove it"
                )
        self.opened, self.reach, self._teams = opened, ChainReach(opened), teams
        rough = self.reach.answer_roughly()
        # A smaller team cannot even stand so that it reaches the share of the floor that is asked for, or all the
        # goals of a person who waits for it.
        waits = any(person.heeds for person in opened.scenario.persons.values())
        least = min(max(1, rough.chain if waits else shortest_chain(rough.reached, aim)), MOST_ROBOTS)
        sizes = range(least, min(2 * rough.robots + MOST_SPARE, MOST_ROBOTS) + 1)
        self._allocation = TourAllocation(rough.robots, sizes, aim, teams)
        self._routes = TourRoutes(self.reach, opened.scenario)
        self._prepared: dict[int, Preparation] = {}
        self._costs: list[tuple[float, float]] = []
        """Of each finished tour: the seconds that it took, and its work."""
        self.answer = self._worded(SizeAnswer(kind="rough", robots=rough.robots, aim=aim, rough=rough))
        """The answer so far."""

    def run(
        self,
        seconds: float,
        tell: Callable[[SizeAnswer], None] = lambda _: None,
        is_cancelled: Callable[[], bool] = lambda: False,
    ) -> SizeAnswer:
        """Simulate tours on all cores, and return the last answer. Tours are forked, so the caller must run no thread.

        Args:
            seconds: the time to spend. Tours that are not finished by then do not count.
            tell: gets the answer so far, with its progress, about twice a second.
            is_cancelled: is asked as often. If it says so, the search ends with the answer so far.

        Raises:
            ScenarioFault: no team can start, or one that was asked for cannot.
        """
        begun_s = time.monotonic()
        with _Pool() as pool:
            while not is_cancelled() and time.monotonic() < begun_s + seconds:
                self._fill(pool, begun_s + seconds)
                if not pool.progress:
                    break
                for (robots, tour), result, took_s in pool.wait(TELL_S):
                    self._costs.append((took_s, self._work(robots, tour)))
                    self._allocation.add(result)
                    self.answer = self._sum_up()
                spent_s = time.monotonic() - begun_s
                self.answer = structs.replace(
                    self.answer, progress=self._progress(pool, spent_s / seconds), spent_s=round(spent_s, 1),
                    tour_cost_s=self._tour_cost_s(pool),
                )  # fmt: skip
                tell(self.answer)
            is_open = bool(pool.progress) or self._allocation.propose() is not None
        ended_by = "answer" if not is_open else "user" if is_cancelled() else "time"
        self.answer = self._worded(structs.replace(self.answer, progress=1.0, finished=True, ended_by=ended_by))
        return self.answer

    def _fill(self, pool: _Pool, ends_s: float) -> None:
        """Begin tours on the free cores, if they can be expected to end in time."""
        while pool.has_room and (proposed := self._allocation.propose()) is not None:
            robots, tour = proposed
            if self._costs:
                took_s, work = map(sum, zip(*self._costs, strict=True))
                if time.monotonic() + self._work(robots, tour) * took_s / work > ends_s:
                    return
            if (ready := self._prepare(robots)) is not None:
                pool.begin(proposed, partial(run_tour, ready, tour, self._routes[tour]))
                self._allocation.begin(robots)

    def _prepare(self, robots: int) -> Preparation | None:
        """What the tours of a team share; None if the search has to do without this team."""
        if robots not in self._prepared:
            try:
                self._prepared[robots] = prepare_team(self.opened, robots)
            except ScenarioFault:
                self._allocation.rule_out(robots)
                if self._teams is not None or not self._allocation.sizes:
                    raise
        return self._prepared.get(robots)

    def _work(self, robots: int, tour: int) -> float:
        """A measure of what a tour costs to simulate."""
        return (robots + 2) * max(route.seconds for route in self._routes[tour].values())

    def _progress(self, pool: _Pool, share_of_time: float) -> float:
        done = 0.0
        if self._teams is not None:
            done = (len(self._costs) + sum(share for share, _ in pool.progress)) / sum(self._teams.values())
        return round(min(1.0, max(done, share_of_time)), 3)

    def _tour_cost_s(self, pool: _Pool) -> float | None:
        costs_s = [took_s for took_s, _ in self._costs] or [took_s / share for share, took_s in pool.progress if share]
        return round(fmean(costs_s), 1) if costs_s else None

    def _sum_up(self) -> SizeAnswer:
        results = self._allocation.results
        if not results:
            return self.answer
        teams = sum_up(results)
        robots, reach = recommend(teams, self.answer.aim).robots, self.reach
        passed = reach.passed_by(path for one in results if one.robots == robots for path in one.paths)
        breaks = [lost for one in results if one.robots >= robots for lost in one.breaks]
        rooms = reach.floor.rooms or self.opened.ground.environment.rooms
        answer = structs.replace(
            self.answer, kind="simulated", robots=robots, teams=teams, covered=float(passed.mean()),
            weak_places=find_weak_places(breaks, reach.walks, rooms), tours=tuple(results),
        )  # fmt: skip
        return self._worded(answer)

    def _worded(self, answer: SizeAnswer) -> SizeAnswer:
        remarks = tuple(explain_answer(answer, self.opened.scenario))
        return structs.replace(answer, headline=state_answer(answer), remarks=remarks)
