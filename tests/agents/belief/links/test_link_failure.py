"""Every voter remembers where a person's own link has failed, and how often."""

import math

import pytest

from agents.belief.links.link_failure import follow_failure
from planning.space import ONE_FLOOR
from tests.agents.belief.links.measured_team import MeasuredTeam
from tests.agents.belief.team.parted_team import BRIEFING


@pytest.mark.parametrize(
    ("robot_m", "person_m", "breaks_s", "is_repeated"),
    [
        (lambda t: 0.15 * math.sin(3.0 * t), lambda _: 9.0, (2.0, 12.0), True),
        (lambda _: 0.0, lambda _: 9.0, (12.0,), False),
        (lambda t: 0.3 * t, lambda _: 9.0, (2.0, 12.0), False),
        (lambda _: 0.0, lambda t: t, (2.0, 12.0), False),
        (lambda _: 0.0, lambda t: 9.0 if t < 18.0 else 2.0, (2.0, 12.0), False),
    ],
    ids=["shuffles", "one break", "comes nearer", "two places", "has left"],
)
def test_a_second_break_counts_at_one_place_if_no_robot_has_come_nearer(robot_m, person_m, breaks_s, is_repeated):
    failure = None
    for now_s in (0.25 * step for step in range(80)):
        margin_db = -math.inf if any(at_s <= now_s < at_s + 3.0 for at_s in breaks_s) else math.inf
        failure = follow_failure(failure, margin_db, (person_m(now_s), 0.0), ((robot_m(now_s), 0.0),), ONE_FLOOR, now_s)
    assert (failure is not None and len(failure.breaks_s) == 2) == is_repeated


@pytest.mark.parametrize(("error_m", "breaks"), [(0.5, 1), (10.0, 2)])
def test_an_estimate_that_wanders_within_its_error_does_not_hide_a_second_break(error_m, breaks):
    failure = None
    for now_s in (0.25 * step for step in range(64)):
        margin_db = -math.inf if now_s % 10.0 < 3.0 else math.inf
        person = (9.0 if now_s < 5.0 else 24.0, 0.0)
        failure = follow_failure(failure, margin_db, person, ((0.0, 0.0),), ONE_FLOOR, now_s, error_m=error_m)
    assert len(failure.breaks_s) == breaks


def test_only_a_link_to_a_member_with_a_route_counts():
    links_db = {"base robot1": -30.0, "robot1 agent": 30.0, "base agent": 6.0}
    margins = MeasuredTeam(BRIEFING.team).measure(1.0, links_db, robot1=(5.0, 0.0))
    assert margins.joining_db("agent") == pytest.approx(6.0, abs=0.5) and margins.failures["agent"].state == "weak"


@pytest.mark.parametrize(("lost", "unheard"), [("robot1 agent", ()), ("base robot1", ("robot1",))])
def test_the_death_of_a_relay_is_not_held_against_the_persons_place(lost, unheard):
    team = MeasuredTeam(BRIEFING.team)
    links_db = {"base robot1": 20.0, "robot1 agent": 20.0, "base agent": -30.0}
    team.measure(5.0, links_db, robot1=(5.0, 0.0))
    assert ("agent" in team.measure(1.0, links_db | {lost: -30.0}, unheard).failures) == (not unheard)
