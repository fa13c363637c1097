"""A person walks round a corner. Teams of several kinds follow, and are judged by their traces."""

from __future__ import annotations

import pytest

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from tests.contact import ends_in_contact
from tests.launcher.simulate.virtual_team.corner_missions import CORNER

AROUND_THE_CORNER = """\
map = "corner.json"
[base]
position = [1.5, 11.0]
[agent]
start = [1.5, 6.0]
behaviour = "script"
goals = [[10.0, 1.5]]
announces = false
speed_m_s = 1.0
[robots]
count = 2
speed_m_s = 1.5
radius_m = 0.17
body = "differential"
[radio]
model = "sight"
"""


@pytest.fixture
def tour(tmp_path):
    """Simulates the scenario with some replacements in its text, and returns trace and figures."""
    CORNER.save(tmp_path / "corner.json")

    def run(*replacements, more="", duration_s=14.0, **options):
        text = AROUND_THE_CORNER
        for old, new in replacements:
            assert old in text
            text = text.replace(old, new)
        (tmp_path / "tour.toml").write_text(text + more)
        ready = prepare(tmp_path / "tour.toml", lambda _: None)
        trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=duration_s, **options)
        return trace, measure(trace, ready.environment)

    return run


def ends_of(trace):
    return {trail.peer: trail.positions[-1] for trail in trace.trails}


@pytest.mark.long
def test_a_robot_with_a_head_start_takes_the_corner_before_contact_breaks(tour):
    trace, figures = tour(("count = 2", "starts = [[0.6, 4.5], [2.3, 8.0]]"), duration_s=9.0)
    assert not figures.failures + figures.first_errors
    assert not CORNER.line_of_sight(ends_of(trace)["base"], ends_of(trace)["agent"])
    assert ends_in_contact(figures) and not figures.chain_breaks


@pytest.mark.long
def test_robots_that_are_too_slow_lose_the_person(tour):
    _, figures = tour(("speed_m_s = 1.5", "speed_m_s = 0.1"))
    assert figures.chain_breaks and not ends_in_contact(figures)


@pytest.mark.long
def test_a_person_who_heeds_waits_for_slow_robots(tour):
    """The route is announced, so that the advice rests on no guess."""
    slow = ("speed_m_s = 1.5", "speed_m_s = 0.3")
    heeds = ("announces = false", "announces = true\nheeds = true")
    _, figures = tour(slow, heeds)
    assert figures.waiting.lost_s > 2.0
    assert ends_in_contact(figures) and not figures.chain_breaks


@pytest.mark.long
@pytest.mark.further
def test_scanners_put_a_box_on_the_map_that_the_plan_lacks(tour):
    box = "[[world.things]]\nbox = [0.0, 4.0, 0.8, 4.8]\n"
    trace, figures = tour(("[robots]", "[robots]\nscanner = true"), more=box)
    assert trace.corrections
    assert not figures.failures


@pytest.mark.long
def test_each_person_of_a_crew_is_kept_in_contact(tour):
    second = '[agents.ben]\nstart = [1.5, 8.0]\nbehaviour = "script"\ngoals = [[1.5, 5.0]]\n[robots]'
    _, figures = tour(("[agent]", "[agents.ann]"), ("[robots]", second), ("count = 2", "count = 3"))
    assert set(figures.persons) == {"ann", "ben"}
    assert ends_in_contact(figures)
    assert not figures.failures


@pytest.mark.long
def test_a_radio_that_passes_walls_needs_no_links(tour):
    _, figures = tour(('model = "sight"', 'model = "ideal"'), duration_s=4.0)
    assert figures.first_deployment_s < 1.0
    assert not figures.first_warnings
