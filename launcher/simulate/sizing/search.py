"""Finds the team for a floor: a rough answer at once, and then simulated tours until the time is spent.

The tours search for the team at the most promising position of the base station. Meanwhile, the best team so far
repeats a few of these tours at the other positions. Once the team is found, a larger team makes tours in which a robot
dies.
"""

from __future__ import annotations

import gc
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from statistics import fmean
from typing import TYPE_CHECKING, Final, Literal, NamedTuple

import numpy as np
from msgspec import structs

from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.team_reach import shortest_chain
from launcher.simulate.sizing.allocation import LEAST_TOURS, TourAllocation, recommend, suffices
from launcher.simulate.sizing.answer import BasePlace, SizeAnswer, TourResult, UnfinishedTour
from launcher.simulate.sizing.bases import BaseSite, choose_site, find_sites, may_try_others
from launcher.simulate.sizing.budget import SITE_TOURS, SITES_AFTER, TimeBudget
from launcher.simulate.sizing.contact import compare_teams, sum_up
from launcher.simulate.sizing.in_frame import locate
from launcher.simulate.sizing.mixes import describe_mixes, find_mixes
from launcher.simulate.sizing.purchase import explain_order, state_order
from launcher.simulate.sizing.radio_load import judge_load
from launcher.simulate.sizing.remedies import find_remedies
from launcher.simulate.sizing.rough_answer import describe_storeys
from launcher.simulate.sizing.routes import TourRoute, find_passed
from launcher.simulate.sizing.sentences import compare_with_rough, explain_answer, name_whole, state_answer
from launcher.simulate.sizing.spare_team import VICTIMS, SpareTrials
from launcher.simulate.sizing.tours import prepare_team, rehearse_tour, run_tour
from launcher.simulate.sizing.weak_places import find_weak_places
from launcher.simulate.workers.job import Job
from launcher.simulate.workers.machines import THIS_MACHINE, Machines, MachinesLost, MissionPool

if TYPE_CHECKING:
    from launcher.describe.scenario_file.preparation import Preparation
    from launcher.describe.starter.opened_scenario import OpenedScenario
    from planning.arrays import Bools

TELL_S: Final = 0.5
"""Time between two reports of progress."""

MOST_SPARE: Final = 6
"""The largest team that is tried has twice the rough number of robots, plus this number."""

LOADING_S: Final = 300.0
"""Longest wait for the first tours to get under way. A fresh worker of a cluster compiles its kernels meanwhile."""

SETTLED_TOURS: Final = 4
"""Once the recommended team has made this many tours, the tours in which a robot dies have priority."""

MOST_PREPARED: Final = 3
"""Number of teams whose preparations are kept. On a large floor each takes more than 100 MB."""


class _Tour(NamedTuple):
    purpose: Literal["team", "site", "death"]
    site: BaseSite
    robots: int
    number: int


_Pool = MissionPool[_Tour, TourResult | UnfinishedTour]


class SizeSearch:
    """The search on one floor. Building this object takes seconds, and gives the rough answer.

    Args:
        opened: the scenario. The number and the starts of its robots, its faults and the persons' routes do not count.
        aim: the share of the time in contact that is asked for, 0 to 1.
        teams: robots → tours, to simulate exactly these at the scenario's base station. With None, the search chooses.

    Attributes:
        answer: the answer so far.
        opened: the scenario that the answer is about. The search may have moved its base station.
        reach: the floor of that scenario.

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
        if not opened.scenario.robot_count:
            raise ScenarioFault(f"{opened.file} has no robots; add [robots], or ask `sightline place` about routers")

        self._teams = teams
        self._given = site = BaseSite(opened)
        self.opened = opened
        self.reach = site.reach
        self.answer = SizeAnswer(kind="rough", robots=site.rough.robots, aim=aim, rough=site.rough, base=site.position)
        self.answer = self._worded(self.answer)

        self._sites = [site]
        self._search_at(site)

        self._prepared: dict[tuple[BaseSite, int], Preparation] = {}
        self._passed: dict[tuple[BaseSite, int, int], Bools] = {}
        self._running: set[_Tour] = set()
        self._site_tours: list[_Tour] | None = None
        """The tours at other sites that are yet to begin; None until they are planned."""
        self._at_sites: dict[BaseSite, list[TourResult]] = {}
        """The tours by which sites are compared. All have the same team, and the routes of the first site."""
        self._budget = TimeBudget(0.0, 1)
        self._begun_s = 0.0
        self._trouble = ""

    def run(
        self,
        seconds: float,
        tell: Callable[[SizeAnswer], None] = lambda _: None,
        is_cancelled: Callable[[], bool] = lambda: False,
        machines: Machines = THIS_MACHINE,
    ) -> SizeAnswer:
        """Simulate tours on all cores, and return the last answer. Tours are forked, so the caller must run no thread.

        Args:
            seconds: the time to spend, from when the first tours are under way. Tours that are not finished by then
                count for no team, but the first ones report how far they came.
            tell: gets the answer so far, with its progress, about twice a second.
            is_cancelled: is called as often. If it returns True, the search ends with the answer so far.
            machines: the machines on which the tours run.

        Raises:
            ScenarioFault: no team can start, or one that was asked for cannot.
        """
        self._budget = TimeBudget(seconds, machines.cores)
        self._begun_s = time.monotonic()
        if seconds and self._teams is None and may_try_others(self.opened):
            self._sites = find_sites(self._given)
            self._search_at(self._sites[0])

        with machines.pool() as pool, self._keeping_tours():
            if seconds:
                self._get_under_way(pool, lambda: tell(self.answer), is_cancelled)
            while self._spent_s < seconds and not is_cancelled():
                self._fill(pool)
                if not self._running:
                    break
                for tour, result, took_s in pool.wait(TELL_S):
                    self._take(tour, result, took_s)
                self.answer = structs.replace(
                    self.answer,
                    progress=self._progress(pool),
                    spent_s=round(self._spent_s, 1),
                    tour_cost_s=self._tour_cost_s(pool),
                )
                tell(self.answer)

        is_open = bool(self._running or self.answer.unfinished or self._propose_team()) or self._is_short_of_teams()
        ended_by = "answer" if not is_open else "user" if is_cancelled() else "time"

        breaks = [lost for one in self.answer.tours if one.robots >= self.answer.robots for lost in one.breaks]
        rooms = self.reach.floor.rooms or self.opened.ground.environment.rooms
        answer = structs.replace(
            self.answer,
            progress=1.0,
            finished=True,
            ended_by=ended_by,
            weak_places=find_weak_places(breaks, self.reach.walks, rooms),
        )
        self.answer = self._worded(answer)
        return self.answer

    def _get_under_way(self, pool: _Pool, tell: Callable[[], None], is_cancelled: Callable[[], bool]) -> None:
        """Begin the first tours. Start the clock when all of them report progress, or when one has ended."""
        self._begun_s = time.monotonic()
        self._fill(pool)
        ended: list[tuple[_Tour, TourResult | UnfinishedTour, float]] = []
        while not (ended or all(share for share, _ in pool.progress) or self._spent_s > LOADING_S or is_cancelled()):
            ended = pool.wait(TELL_S)
            tell()
        self._begun_s = time.monotonic()
        for tour, result, took_s in ended:
            self._take(tour, result, took_s)

    @contextmanager
    def _keeping_tours(self) -> Iterator[None]:
        """If the machines are lost, end the search with the answer so far. Without any answer, pass the error on."""
        try:
            yield
        except MachinesLost as problem:
            if not self.answer.teams:
                raise
            self._trouble = f"The tours ended early. {problem}."

    @property
    def _spent_s(self) -> float:
        return time.monotonic() - self._begun_s

    def _is_short_of_teams(self) -> bool:
        return self._teams is not None and len(self.answer.tours) < sum(self._teams.values())

    def _search_at(self, site: BaseSite) -> None:
        """Begin the search for the team anew."""
        rough = site.rough
        aim = self.answer.aim
        scenario = site.opened.scenario

        # Even standing still, a smaller team cannot reach the requested share of the floor. Or it cannot reach all
        # goals of a person who waits for the team.
        waits = any(person.heeds for person in scenario.persons.values())
        least = min(max(1, rough.chain if waits else shortest_chain(rough.reached, aim)), MOST_ROBOTS)
        if scenario.radio.links == "radio" and not waits:
            # Chains are planned with a reserve of signal, so one robot fewer may still keep contact.
            least = max(1, least - 1)

        carried = sum(one.position is None for one in scenario.routers.values())
        # With carried routers, smaller teams are tried too, because only tours show how much these routers help.
        least = max(1, -((carried - least) // (1 + scenario.robots.nodes)))
        sizes = range(least, min(2 * rough.robots + MOST_SPARE, MOST_ROBOTS) + 1)

        self._site = site
        self._allocation = TourAllocation(rough.robots, sizes, aim, self._teams)
        self._spares = SpareTrials(aim, MOST_ROBOTS)

    # --- Choosing the next tour

    def _fill(self, pool: _Pool) -> None:
        """Begin tours on the free cores."""
        while pool.has_room and (tour := self._propose()) is not None:
            if (ready := self._prepare(tour)) is None:
                continue
            victim = VICTIMS[tour.number] if tour.purpose == "death" else ""
            # Later tours begin only if they are expected to end in time.
            run = partial(run_tour, within_s=self._budget.seconds) if self._budget.tour_s is None else run_tour
            pool.begin(tour, Job(run, ready, (tour.number, self._routes(tour), victim)))
            self._running.add(tour)
            if tour.purpose == "team":
                self._allocation.begin(tour.robots)
            elif tour.purpose == "death":
                self._spares.begin(tour.robots)

    def _propose(self) -> _Tour | None:
        """The tour that is needed most, if it can be expected to end in time."""
        tour = self._propose_team()
        budget = self._budget
        if tour is not None and self._spent_s + budget.expect_s(self._work(tour)) >= budget.seconds:
            tour = None
        # Sites are compared on the tours that the recommended team has already made. Further tours at this site would
        # be wasted if another site turns out better.
        made = sum(one.robots == self.answer.robots for one in self.answer.tours)
        is_late = self._spent_s >= SITES_AFTER * budget.seconds
        is_due = made >= SITE_TOURS[0 if is_late else -1] or (tour is None and not self._running)
        if self._site_tours is None and self.answer.teams and is_due:
            self._site_tours = self._plan_sites()
        if self._site_tours and self._spent_s < self._budget.seconds:
            return self._site_tours.pop(0)
        return tour

    def _propose_team(self) -> _Tour | None:
        """Propose the next tour at the chosen site. It is a tour of the search, or a tour in which a robot dies."""
        allocation = self._allocation
        searches = self._allocation.propose()
        results = allocation.results
        aim = self.answer.aim
        if self._teams is None and results and suffices(recommended := recommend(results, aim), aim):
            dies = self._spares.propose(recommended.robots)
            if dies is not None and (searches is None or recommended.tours >= SETTLED_TOURS):
                return _Tour("death", self._site, *dies)
        return None if searches is None else _Tour("team", self._site, *searches)

    def _plan_sites(self) -> list[_Tour]:
        """Plan the tours at the other sites.

        The suggested site comes first, because it shows how much the chosen site gains.
        """
        others = sorted(self._sites[1:], key=lambda site: site is not self._given)
        own = [one for one in self.answer.tours if one.robots == self.answer.robots]
        self._at_sites = {site: [] for site in self._sites} | {self._site: own}
        return [
            _Tour("site", site, self.answer.robots, number)
            for site, tours in zip(others, self._budget.share_among_sites(len(others)), strict=False)
            for number in range(min(tours, len(own)))
        ]

    def _prepare(self, tour: _Tour) -> Preparation | None:
        """Return the preparation that a team's tours at a site share; None if the search has to skip this tour."""
        key = tour.site, tour.robots
        if key not in self._prepared:
            if len(self._prepared) >= MOST_PREPARED:
                del self._prepared[next(iter(self._prepared))]
                gc.collect()
            try:
                ready = self._prepared[key] = prepare_team(tour.site.opened, tour.robots)
            except ScenarioFault:
                if tour.purpose == "death":
                    self._spares.most = tour.robots - 1
                if tour.purpose == "team" and not self._rule_out(tour.robots):
                    raise
                return None
            rehearse_tour(ready)
        self._prepared[key] = self._prepared.pop(key)  # keeps the least recently used entry first
        return self._prepared[key]

    def _rule_out(self, robots: int) -> bool:
        """Exclude a team that cannot start.

        If no team can start at the site, exclude the site too. Return whether the search goes on.
        """
        self._allocation.rule_out(robots)
        if not self._allocation.sizes and self._site is not self._given and not self.answer.teams:
            self._sites.remove(self._site)
            self._search_at(self._sites[0])
        return self._teams is None and bool(self._allocation.sizes)

    def _routes(self, tour: _Tour) -> dict[str, TourRoute]:
        if tour.purpose == "site":
            return tour.site.routes.follow(self._sites[0].routes[tour.number])
        return tour.site.routes[tour.number]

    def _work(self, tour: _Tour) -> float:
        """A measure of what a tour costs to simulate."""
        return (tour.robots + 2) * max(route.seconds for route in self._routes(tour).values())

    # --- Summing up the results

    def _take(self, tour: _Tour, result: TourResult | UnfinishedTour, took_s: float) -> None:
        self._running.remove(tour)
        if isinstance(result, UnfinishedTour):
            self._budget.note(took_s / result.done, self._work(tour))
            self.answer = structs.replace(self.answer, unfinished=(*self.answer.unfinished, result))
            return
        self._budget.note(took_s, self._work(tour))
        if tour.purpose == "site":
            self._at_sites[tour.site].append(result)
            is_last = not self._site_tours and all(one.purpose != "site" for one in self._running)
            if is_last and (chosen := choose_site([*self._at_sites.values()])):
                self._search_at(self._sites[chosen])
        elif tour.site is self._site:
            (self._spares if tour.purpose == "death" else self._allocation).add(result)
        self.answer = self._sum_up()

    def _sum_up(self) -> SizeAnswer:
        """The answer of the tours so far. At a new site, the former answer stands until a team is judged there."""
        results = self._allocation.results
        site = self._site
        is_new = bool(self.answer.teams) and self.reach is not site.reach
        if not results or (is_new and max(team.tours for team in sum_up(results)) < LEAST_TOURS):
            return self.answer

        self.opened = site.opened
        self.reach = site.reach
        recommended = recommend(results, self.answer.aim)
        robots = recommended.robots
        spare = self._spares.sum_up(recommended.robots) if suffices(recommended, self.answer.aim) else None
        own = [one for one in results if one.robots == robots]

        for one in own:
            if (site, robots, one.tour) not in self._passed:
                self._passed[site, robots, one.tour] = find_passed(site.reach, one.paths)
        passed = np.any([self._passed[site, robots, one.tour] for one in own], axis=0)

        answer = structs.replace(
            self.answer,
            kind="simulated",
            robots=robots,
            rough=site.rough,
            teams=sum_up(results),
            covered=float(passed.mean()),
            tours=tuple(results),
            base=site.position,
            confirmed=self._allocation.is_bracketed,
            spare=spare,
            radio=judge_load(own),
            places=tuple(map(self._describe_site, self._sites)) if len(self._sites) > 1 else (),
        )
        return self._worded(answer)

    def _describe_site(self, site: BaseSite) -> BasePlace:
        scenario = site.opened.scenario
        own = self._at_sites.get(site, [])
        is_chosen = site is self._site
        is_compared = sum(map(bool, self._at_sites.values())) > 1
        space = site.reach.floor.space
        position, storey = locate(site.position, space)
        start, _ = locate(scenario.agent.start, space)
        return BasePlace(
            position=position,
            start=start,
            storey=storey,
            suggested=site is self._given,
            chosen=is_chosen,
            chain=site.rough.chain,
            in_swing=site.in_swing,
            team=sum_up(own)[0] if own and is_compared else None,
            gain=None if is_chosen else compare_teams(self._at_sites.get(self._site, []), own),
        )

    def _worded(self, answer: SizeAnswer) -> SizeAnswer:
        naming = self.opened.scenario.naming
        answer = structs.replace(answer, storeys=describe_storeys(self.reach, answer.robots))
        answer = structs.replace(answer, remedies=tuple(find_remedies(answer, self.opened.scenario)))
        if self.opened.scenario.map is not None:
            mixes = find_mixes(self.reach, answer.aim)
            in_words = describe_mixes(mixes, answer.robots, answer.aim, name_whole(answer.rough), naming)
            answer = structs.replace(answer, mixes=mixes, with_routers=in_words)
        remarks = tuple(explain_answer(answer, self.opened.scenario))
        if not answer.teams:
            return structs.replace(answer, headline=state_answer(answer, naming), remarks=remarks)
        headline = f"{state_order(answer, naming)} {state_answer(answer, naming)}"
        comparison = compare_with_rough(answer, self._given.rough.robots, is_moved=answer.base != self._given.position)
        remarks = (*filter(None, [self._trouble]), comparison, *explain_order(answer), *remarks)
        return structs.replace(answer, headline=headline, remarks=remarks)

    def _progress(self, pool: _Pool) -> float:
        done = 0.0
        if self._teams is not None:
            done = (len(self.answer.tours) + sum(share for share, _ in pool.progress)) / sum(self._teams.values())
        return round(min(1.0, max(done, self._spent_s / self._budget.seconds)), 3)

    def _tour_cost_s(self, pool: _Pool) -> float | None:
        costs_s = [took_s / share for share, took_s in pool.progress if share]
        cost_s = self._budget.tour_s or (fmean(costs_s) if costs_s else None)
        return None if cost_s is None else round(cost_s, 1)
