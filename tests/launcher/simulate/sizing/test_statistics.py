"""Intervals, the choice of tours and the sentences, on made-up tours whose true shares are known."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Callable

import numpy as np
import pytest
from msgspec import structs

from launcher.describe.scenario_file.robot_tables import Robots
from launcher.describe.scenario_file.scenario import Agent, Base, Scenario
from launcher.simulate.sizing.allocation import TourAllocation, recommend
from launcher.simulate.sizing.answer import Death, LostContact, RoughAnswer, SizeAnswer, SpareTeam, TourResult
from launcher.simulate.sizing.bases import choose_site
from launcher.simulate.sizing.budget import TimeBudget
from launcher.simulate.sizing.contact import bound_loss, sum_up
from launcher.simulate.sizing.radio_load import judge_load
from launcher.simulate.sizing.remedies import find_remedies
from launcher.simulate.sizing.sentences import compare_with_rough, explain_answer, state_answer
from launcher.simulate.sizing.spare_team import SpareTrials

TOUR_S = 60.0
AIM = 0.95


def tour_with(robots: int, tour: int, *lost: tuple[float, float], **more: object) -> TourResult:
    """A tour with breaks, each given by its beginning and its length."""
    breaks = tuple(LostContact(at_s=at_s, lasted_s=lasted_s, position=(0.0, 0.0)) for at_s, lasted_s in lost)
    contact = 1.0 - sum(lasted_s for _, lasted_s in lost) / TOUR_S
    return TourResult(robots=robots, tour=tour, counted_s=TOUR_S, contact=contact, breaks=breaks, **more)


def random_tour(robots: int, tour: int, share: float, chance: np.random.Generator) -> TourResult:
    """Contact comes and goes as a stationary Markov chain, whose breaks last 4 s on average."""
    lost = []
    now_s = 0.0
    is_lost = chance.random() > share
    while now_s < TOUR_S:
        lasts_s = min(chance.exponential(4.0 if is_lost else 4.0 * share / (1.0 - share)), TOUR_S - now_s)
        lost += [(now_s, lasts_s)] * is_lost
        now_s = now_s + lasts_s + 1e-9
        is_lost = not is_lost
    return tour_with(robots, tour, *lost)


def allocate(run: Callable[[int, int], TourResult], tours: int, sizes: range = range(3, 17)) -> TourAllocation:
    """Run two tours at a time from a guess of 5 robots, until ``tours`` are done or none is wanted."""
    allocation = TourAllocation(5, sizes, AIM)
    running = []
    for _ in range(tours):
        while len(running) < 2 and (proposed := allocation.propose()):
            allocation.begin(proposed[0])
            running.append(proposed)
        if running:
            allocation.add(run(*running.pop(0)))
    return allocation


def said(results: list[TourResult], covered: float = 0.9, **more: object) -> str:
    teams = sum_up(results)
    answer = SizeAnswer(
        kind="simulated",
        robots=recommend(results, AIM).robots,
        aim=AIM,
        teams=teams,
        covered=covered,
        rough=RoughAnswer(robots=5, chain=3, reached=(0.2, 0.5, 0.9, 1.0), walkable=1.0, persons=1),
        tours=tuple(results),
        **more,
    )
    scenario = Scenario(base=Base(position=(0, 0)), agent=Agent(start=(1, 1), speed_m_s=1.3), robots=Robots(count=1))
    answer = structs.replace(answer, remedies=tuple(find_remedies(answer, scenario)))
    return " ".join([state_answer(answer), *explain_answer(answer, scenario)])


def test_outages_of_one_length_have_the_exact_interval_of_a_poisson_count() -> None:
    assert bound_loss([]) == pytest.approx((0.0, -5.0 * math.log(0.025)))
    assert bound_loss([5.0] * 10) == pytest.approx((5.0 * 4.795, 5.0 * 18.39), rel=1e-3)  # Garwood's table


@pytest.mark.parametrize(("share", "tours"), [(0.99, 3), (0.95, 2), (0.95, 12), (0.7, 3)])
def test_the_interval_holds_the_true_share_in_95_of_100_trials(share: float, tours: int) -> None:
    chance = np.random.default_rng(0)
    teams = [sum_up(random_tour(5, tour, share, chance) for tour in range(tours))[0] for _ in range(400)]
    assert all(0.0 <= team.low <= team.contact <= team.high <= 1.0 for team in teams)
    assert np.mean([team.low <= share <= team.high for team in teams]) >= 0.95


def test_breaks_in_quick_succession_count_as_one_outage() -> None:
    (whole,), (split,), (apart,) = (
        sum_up([tour_with(5, 0, (10.0, 3.0), (second_s, 3.0))]) for second_s in (13.0, 15.0, 40.0)
    )
    assert whole.low == pytest.approx(split.low)
    assert split.low < apart.low


@pytest.mark.parametrize("enough", [3, 5, 6, 10])
def test_tours_go_to_the_smallest_team_that_reaches_the_aim_and_end_when_that_is_clear(enough: int) -> None:
    chance = np.random.default_rng(enough)

    def run(robots: int, tour: int) -> TourResult:
        return random_tour(robots, tour, 0.995 if robots >= enough else 0.8 - 0.1 * (enough - robots), chance)

    allocation = allocate(run, 200)
    assert allocation.propose() is None
    assert recommend(allocation.results, AIM).robots == enough
    tours = Counter(one.robots for one in allocation.results)
    assert sum(number for robots, number in tours.items() if abs(robots - enough) <= 1) > 0.6 * tours.total()
    assert "reaches the aim of 95 %, with its whole interval" in said(allocation.results)


def test_the_search_ends_when_more_robots_do_not_help_and_says_what_would() -> None:
    allocation = allocate(lambda robots, tour: tour_with(robots, tour, (5.0, 6.0 + tour % 2), (30.0, 6.0)), 300)
    assert allocation.propose() is None
    assert max(one.robots for one in allocation.results) <= 9
    text = said(allocation.results)
    assert text.startswith("3 robots keep contact 79 %")
    assert "No team of up to" in text and "More robots do not help" in text
    assert "heeds = true" in text and "faster robots" in text


def test_tours_without_a_break_prove_neither_100_percent_nor_a_difference() -> None:
    text = said([tour_with(robots, tour) for robots in (5, 6) for tour in range(2)])
    # 3.69 outages of 5 s in 120 s.
    assert text.startswith("5 robots keep contact 100 % of the time (95 % interval: 84 to 100 %) with somebody who")
    assert "anywhere on this floor; 6 keep 100 %" in text
    assert "its interval reaches below" in text and "do not show that 6 robots do better than 5" in text
    assert "easier than field conditions: the person announces the route, and the robots have no inertia" in text
    assert "anywhere" not in said([tour_with(5, 0)], covered=0.2)


def test_neither_one_lucky_tour_nor_a_person_who_waits_for_ever_makes_the_answer() -> None:
    tried = [tour_with(6, tour, (10.0, 1.0)) for tour in range(2)]
    allocation = TourAllocation(5, range(1, 9), AIM)
    for one in (tour_with(5, 0), *tried):
        allocation.add(one)
    assert allocation.results == tried  # so no table shows the lucky tour below a headline that ignores it
    allocation.add(larger := tour_with(7, 0))
    assert allocation.results == [*tried, larger]
    held = [tour_with(5, tour, pace=0.1, stalled=True) for tour in range(2)]
    assert said(held + tried).startswith("6 robots keep contact 98 %")
    assert "did not get to the end of the tour" in said(held)


@pytest.mark.parametrize(
    ("lost_s", "expected"),
    [
        ({2: 20.0, 3: 1.0}, "These tours agree with the rough answer of about 3 robots."),
        ({2: 1.0, 3: 1.0}, "These tours differ from the rough answer of about 3 robots: 2 robots reached the aim."),
        ({3: 20.0, 4: 1.0}, "These tours differ from the rough answer of about 3 robots: 3 robots missed the aim."),
        ({2: 20.0, 6: 1.0}, "No tour has tested the rough answer of about 3 robots."),
    ],
)
def test_the_answer_says_whether_the_tours_bear_out_the_rough_number(lost_s: dict[int, float], expected: str) -> None:
    tours = [tour_with(robots, 0, (10.0, seconds)) for robots, seconds in lost_s.items()]
    rough = RoughAnswer(robots=3, chain=3, reached=(0.2, 0.5, 0.8, 1.0), walkable=1.0, persons=1)
    answer = SizeAnswer(kind="simulated", robots=max(lost_s), aim=AIM, rough=rough, teams=sum_up(tours))
    assert compare_with_rough(answer, 3, is_moved=False) == expected


def test_a_tour_counts_only_after_the_earlier_ones() -> None:
    allocation = TourAllocation(5, range(1, 9), AIM)
    allocation.add(tour_with(5, 1))
    assert allocation.results == []
    allocation.add(tour_with(5, 0))
    assert [one.tour for one in allocation.results] == [0, 1]


def tours_of(robots: int, *shares: float) -> list[TourResult]:
    """Tours with these shares of contact, and one break each."""
    return [tour_with(robots, tour, *[(5.0, (1.0 - one) * TOUR_S)] * (one < 1.0)) for tour, one in enumerate(shares)]


def test_of_teams_that_cannot_be_told_apart_the_smallest_is_named() -> None:
    below = tours_of(4, 0.85, 0.95) + tours_of(7, 0.94, 0.90) + tours_of(9, 0.80, 0.96)
    assert said(below).startswith("4 robots keep contact 90 %")
    assert "; 7 keep 92 %" in said(below) and "cannot tell the two teams apart" in said(below)


def test_a_smaller_team_is_not_named_because_its_tours_are_too_few_to_tell() -> None:
    """The first figures are those of two minutes on a real floor."""
    assert recommend(tours_of(2, 0.859) + tours_of(3, 0.887, 0.981, 0.957), AIM).robots == 3
    assert recommend(tours_of(2, 0.89) + tours_of(3, 0.887, 0.981, 0.957), AIM).robots == 3
    assert recommend(tours_of(3, 0.70, 0.93) + tours_of(4, 0.92, 0.95), AIM).robots == 4


def test_teams_that_miss_the_aim_narrowly_on_the_hardest_tour_get_a_second_one() -> None:
    allocation = allocate(lambda robots, tour: tour_with(robots, tour, *[(5.0, 4.0)] * (tour == 0)), 4)
    assert [(one.robots, one.tour) for one in allocation.results] == [(4, 0), (4, 1), (5, 0), (5, 1)]


def test_the_team_that_reached_the_aim_is_named_although_a_smaller_one_may_do() -> None:
    across = tours_of(4, 0.90, 1.0, 0.92) + tours_of(5, 1.0, 0.93, 0.98)
    assert said(across).startswith("5 robots keep contact 97 %")
    assert "misses the aim of 95 %. That may be chance" in said(across)


def test_a_steady_gain_on_the_same_tours_tells_teams_apart_whose_intervals_overlap() -> None:
    results = tours_of(4, 0.88, 0.95, 0.92, 0.95) + tours_of(5, 0.93, 1.0, 0.96, 1.0)
    four, five = sum_up(results)
    assert four.high > five.contact
    assert said(results).startswith("5 robots") and "clearly less than with 5" in said(results)


@pytest.mark.parametrize(
    ("shares", "truth"),
    [
        ({3: 0.80, 4: 0.99}, 4),
        ({3: 0.6, 4: 0.75, 5: 0.90, 6: 0.985}, 6),
        ({3: 0.85, 4: 0.94, 5: 0.97, 6: 0.98}, 5),
    ],
)
def test_thirty_two_tours_name_the_true_team_or_a_neighbour(shares: dict[int, float], truth: int) -> None:
    named = []
    for seed in range(40):
        chance = np.random.default_rng(seed)
        results = allocate(lambda n, tour: random_tour(n, tour, shares[min(n, max(shares))], chance), 32).results  # noqa: B023
        named.append(team := recommend(results, AIM))
        assert all(one.contact < AIM for one in sum_up(results) if one.robots < team.robots)
        assert f"{team.robots} robots keep" in said(results)
    assert np.mean([abs(team.robots - truth) <= 1 for team in named]) >= 0.95
    assert np.mean([team.robots - truth in (0, 1) for team in named]) >= 0.7


def test_the_tours_stop_when_they_have_decided_and_show_both_neighbours() -> None:
    allocation = allocate(lambda robots, tour: tour_with(robots, tour, *[(5.0, 30.0)] * (robots < 5)), 200)
    team = recommend(allocation.results, AIM)
    assert team.robots == 5 and team.low >= AIM and team.tours < 10 and allocation.is_bracketed
    assert {one.robots for one in allocation.results} == {4, 5, 6}


@pytest.mark.parametrize("enough", [1, 2, 3, 4])
def test_a_guess_that_is_far_too_large_is_halved_and_confirmed_only_by_a_smaller_team(enough: int) -> None:
    def run(robots: int, tour: int) -> TourResult:
        return tour_with(robots, tour, *[(5.0, 30.0)] * (robots < enough))

    for tours in range(1, 14):
        allocation = allocate(run, tours, range(1, 17))
        assert not allocation.is_bracketed or recommend(allocation.results, AIM).robots == enough
    assert allocation.is_bracketed


def test_a_smaller_team_that_is_worse_but_may_reach_the_aim_confirms_nothing() -> None:
    allocation = TourAllocation(3, range(1, 9), AIM)
    for one in tours_of(2, 0.945, 0.947) + tours_of(3, 1.0, 1.0):
        allocation.add(one)
    assert recommend(allocation.results, AIM).robots == 3 and not allocation.is_bracketed


def test_teams_that_were_asked_for_confirm_nothing() -> None:
    allocation = TourAllocation(5, range(3, 9), AIM, {3: 2})
    for one in tours_of(3, 1.0, 1.0):
        allocation.add(one)
    assert not allocation.is_bracketed


@pytest.mark.parametrize(("healing", "robots", "survives"), [(5, 5, True), (6, 6, True), (9, 7, False)])
def test_the_spare_team_is_the_smallest_whose_contact_always_comes_back(healing, robots, survives) -> None:
    trials = SpareTrials(AIM, 40)
    assert trials.sum_up(4) == SpareTeam(robots=5, tours=0)
    while proposed := trials.propose(4):
        trials.begin(proposed[0])
        is_healed = proposed[0] >= healing or not proposed[1]
        death = Death(at_s=20.0, gap_s=9.0 if is_healed else 40.0, is_healed=is_healed)
        trials.add(tour_with(*proposed, (20.0, death.gap_s), death=death))
    spare = trials.sum_up(4)
    assert (spare.robots, spare.survives, spare.contact) == (robots, survives, pytest.approx(1.0))


@pytest.mark.parametrize(("load", "carries"), [(0.1, True), (0.45, False)])
def test_a_voice_takes_a_fiftieth_of_the_channel_for_each_hop(load: float, carries: bool) -> None:
    radio = judge_load([tour_with(4, 0, load=0.05), tour_with(4, 1, load=load)])
    assert (radio.team, radio.carries) == (load, carries)
    assert radio.voice == pytest.approx(5 * 50 * 431.5e-6, rel=0.01)  # 802.11a at 6 Mbit/s, worked out by hand
    assert judge_load([tour_with(4, 0)]) is None


def test_tours_overrule_the_ranking_of_positions_only_if_they_are_clear() -> None:
    first = tours_of(5, 0.8, 0.9, 0.7)
    assert choose_site([first, tours_of(5, 1.0, 0.85), []]) == 0
    assert choose_site([first, tours_of(5, 1.0, 0.85), tours_of(5, 0.9, 1.0, 0.81)]) == 2


@pytest.mark.parametrize(("tour_s", "sites"), [(1.0, [8, 8]), (9.0, [2, 2]), (30.0, [])])
def test_dear_tours_leave_no_time_for_other_positions(tour_s: float, sites: list) -> None:
    budget = TimeBudget(120.0, 2)
    budget.note(tour_s, 1.0)
    assert budget.share_among_sites(2) == sites
