"""Campaign: the answers of ``sightline size`` beside a reference of twelve tours for each team.

    python -m tests.campaigns.sizing                           # what the kept tours show, within a minute
    python -m tests.campaigns.sizing floor12/sight --simulate  # add the tours that are missing; may be interrupted

The reference is the smallest team that keeps contact for 95 % of twelve tours, whose seed no search uses. A team is
given up as soon as its remaining tours cannot lift it to the aim, and all smaller teams with it.

The real search gives the answers. Its tours come from the file too, and their processor times drive the clock of a
machine with two free cores. That clock leaves out the preparation of each team, which takes about a second.

The file does not notice a change of the team's behaviour: delete it then. All cases take several hours on one core.
The command ends with status 1 if the cases that are complete miss an aim.
"""

from __future__ import annotations

import argparse
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace
from functools import cache, partial
from pathlib import Path
from typing import Any, Self
from unittest import mock

from msgspec import structs

from launcher.commands.size import USUAL_AIM, USUAL_S
from launcher.describe.scenario_file.preparation import Preparation
from launcher.describe.starter.first_scenario import open_scenario
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.radios import RADIOS
from launcher.simulate.sizing.answer import SizeAnswer, TeamContact, TourResult
from launcher.simulate.sizing.bases import BaseSite, find_sites
from launcher.simulate.sizing.contact import sum_up
from launcher.simulate.sizing.search import SizeSearch
from launcher.simulate.sizing.tours import PATIENCE, compile_for_tours, prepare_team, rehearse_tour
from launcher.simulate.workers.job import Job
from launcher.wording import counted
from tests.campaigns.sizing_tours import KeptTours, NotKept
from tests.places import SHARED

MAPS = {f"floor{number}": f"floors/floor{number}.json" for number in (11, 12, 14, 15)}
MAPS["hotel"] = "buildings/hotel.building.yaml#all"
"""Below ``maps`` in the shared data."""

CASES = [f"{name}/{radio}" for radio in ("2.4ghz", "sight") for name in MAPS]
KEPT = Path(__file__).with_name("sizing_tours.jsonl")
AIM = USUAL_AIM / 100.0

REFERENCE_SEED = 1000
REFERENCE_TOURS = 12
MOST_ROBOTS = 8
"""The reference tries no larger team."""


def find_map(case: str) -> Path:
    """The map of a case, with its options."""
    return SHARED / "maps" / MAPS[case.partition("/")[0]]


def open_case(case: str, seed: int) -> OpenedScenario:
    """The scenario that ``size`` makes for the bare map."""
    opened = open_scenario(str(find_map(case)), radio=RADIOS[case.partition("/")[2]])
    return replace(opened, scenario=structs.replace(opened.scenario, seed=seed))


# --- The reference


def judge_team(tour: Callable[[int], TourResult], longest_s: Sequence[float]) -> TeamContact:
    """A team's tours, until its verdict can no longer change. ``longest_s`` bounds the length of each tour."""
    results = []
    for number in range(len(longest_s)):
        results.append(tour(number))
        (team,) = sum_up(results)
        if (1.0 - team.contact) * team.counted_s > (1.0 - AIM) * (team.counted_s + sum(longest_s[number + 1 :])):
            break
    return team


def find_reference(case: str, kept: KeptTours) -> Iterator[TeamContact]:
    """One team after the other, until two neighbours lie on both sides of the aim."""
    site = find_sites(BaseSite(open_case(case, REFERENCE_SEED)))[0]
    routes = [site.routes[number] for number in range(REFERENCE_TOURS)]
    longest_s = [PATIENCE * route.seconds for one in routes for route in one.values()]

    @cache
    def prepare(robots: int) -> Preparation:
        compile_for_tours(site.opened, print)
        rehearse_tour(ready := prepare_team(site.opened, robots))
        return ready

    def judge(robots: int) -> TeamContact:
        def tour(number: int) -> TourResult:
            return kept.get(case, REFERENCE_SEED, robots, number, routes[number], "", partial(prepare, robots)).result

        return judge_team(tour, longest_s)

    yield (team := judge(max(1, site.rough.chain - (site.opened.scenario.radio.links == "radio"))))
    is_enough = team.contact >= AIM
    for robots in range(team.robots - 1, 0, -1) if is_enough else range(team.robots + 1, MOST_ROBOTS + 1):
        yield (team := judge(robots))
        if (team.contact >= AIM) != is_enough:
            return


def name_team(teams: Sequence[TeamContact]) -> int | None:
    """The smallest team that reaches the aim; None if none does."""
    return min((team.robots for team in teams if team.contact >= AIM), default=None)


# --- The search


@dataclass
class _Running:
    key: object
    result: TourResult
    begun_s: float
    cost_s: float


class ReplayedMachine:
    """Machines, pool and clock of a search in one. ``look_up`` gives the result of a job and its seconds."""

    cores = 2

    def __init__(self, look_up: Callable[[Job[TourResult]], tuple[TourResult, float]]) -> None:
        self._look_up = look_up
        self._now_s = 0.0
        self.running = list[_Running]()

    def monotonic(self) -> float:
        return self._now_s

    def pool(self) -> AbstractContextManager[Self]:
        return nullcontext(self)

    @property
    def has_room(self) -> bool:
        return len(self.running) < self.cores

    @property
    def progress(self) -> list[tuple[float, float]]:
        return [((self._now_s - one.begun_s) / one.cost_s, self._now_s - one.begun_s) for one in self.running]

    def begin(self, key: object, job: Job[TourResult]) -> None:
        result, cost_s = self._look_up(job)
        self.running.append(_Running(key, result, self._now_s, cost_s))

    def wait(self, seconds: float) -> list[tuple[Any, TourResult, float]]:
        self._now_s = min([self._now_s + seconds, *(one.begun_s + one.cost_s for one in self.running)])
        ended = [one for one in self.running if one.begun_s + one.cost_s <= self._now_s]
        self.running = [one for one in self.running if one not in ended]
        return [(one.key, one.result, one.cost_s) for one in ended]

    def run(self, search: SizeSearch, seconds: float) -> SizeAnswer:
        """The answer of a search on this machine."""
        with mock.patch("launcher.simulate.sizing.search.time", self):
            return search.run(seconds, machines=self)


def replay_search(case: str, seed: int, kept: KeptTours, seconds: float = USUAL_S) -> SizeAnswer:
    """What ``size --seed`` answers on two cores."""

    def look_up(job: Job[TourResult]) -> tuple[TourResult, float]:
        one = kept.get(case, seed, len(job.shared.mission.robots), *job.arguments, lambda: job.shared)
        return one.result, one.cost_s

    search = SizeSearch(open_case(case, seed), AIM)
    compile_for_tours(search.opened, print)
    return ReplayedMachine(look_up).run(search, seconds)


# --- The comparison


def find_misses(references: dict[str, int], answers: dict[str, list[int]]) -> list[str]:
    """The aims that the answers of some seeds miss. Both arguments are by case; a case may lack its reference."""
    more = [robots - references[case] for case, own in answers.items() if case in references for robots in own]
    missed = {
        "the same team or one more in nine cases of ten": 10 * sum(one in (0, 1) for one in more) < 9 * len(more),
        "never two robots more": any(one > 1 for one in more),
        "seeds at most one robot apart": any(max(own) - min(own) > 1 for own in answers.values()),
    }
    return [aim for aim, is_missed in missed.items() if is_missed]


def _describe(team: TeamContact) -> str:
    return f"{team.robots} kept {team.contact:.1%} of {counted(team.tours, 'tour')}"


def main(words: Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", default=CASES, help=f"of {', '.join(CASES)}; all by default")
    parser.add_argument("--simulate", action="store_true", help="simulate the tours that the file lacks")
    parser.add_argument("--seeds", type=int, default=2, help="searches in each case")
    parser.add_argument("--time", type=float, default=USUAL_S, help="seconds of each search")
    parser.add_argument("--no-reference", action="store_true", help="only the searches")
    parser.add_argument("--file", type=Path, default=KEPT, help="in which the tours are kept")
    options = parser.parse_args(words)
    for case in options.cases:
        if case not in CASES:
            parser.error(f"there is no case {case}; choose among {', '.join(CASES)}")
        if not find_map(case).parent.is_dir():
            parser.error(f"{find_map(case).parent} is missing; name the shared data in SIGHTLINE_DATA")
    kept = KeptTours(options.file, simulates=options.simulate)
    references = {}
    answers = {}
    for case in options.cases:
        for seed in [*[None] * (not options.no_reference), *range(options.seeds)]:
            title = f"{case:15} {'reference' if seed is None else f'seed {seed}':10}"
            teams: list[TeamContact] = []
            try:
                if seed is None:
                    for team in find_reference(case, kept):
                        teams.append(team)  # noqa: PERF402
                    robots = name_team(teams)
                    told = ""
                    references |= {} if robots is None else {case: robots}
                else:
                    answer = replay_search(case, seed, kept, options.time)
                    robots, teams, told = answer.robots, [*answer.teams], " (unconfirmed)" * (not answer.confirmed)
                    answers.setdefault(case, []).append(robots)
                verdict = f"{robots or 'no team'}{told}"
            except NotKept as lack:
                verdict = f"incomplete, without {lack}"
            print(f"{title} {'; '.join([verdict, *map(_describe, teams)])}", flush=True)
    for aim in (missed := find_misses(references, answers)):
        print(f"Missed: {aim}.")
    return int(bool(missed))


if __name__ == "__main__":
    raise SystemExit(main())
