"""Whole teams that locate a person by their steps: without a kit, over stairs, under a new leader, with false ones."""

import math
import warnings

import numpy as np
import pytest

from agents.belief.tracking.tracker import RangedTracker
from agents.core.advice_text import REACTS_S
from agents.peer.person_senses import PersonSenses
from agents.simulated import ground_truth
from agents.simulated.person import phone
from agents.simulated.person.phone import SimulatedPhone
from agents.simulated.person.router_errand import RouterErrand
from estimation.steps.step import Step, Strides
from launcher.api import simulate_scenario
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team.simulation import simulate
from planning.world.router_spots import WALKS_M
from tests.agents.belief.tracking.stepped_walk import ExactPhone
from tests.places import ROOT
from tests.step_scenarios import ROBOTS, ROUTERS_ALONE, UPSTAIRS


def run(tmp_path, text):
    """The trace, its figures, and the time, the published estimate and the true position at each report."""
    (file := tmp_path / "walk.toml").write_text(text)
    ready = prepare(file, lambda _: None)
    faults = Timetable(faults=ready.scenario.faults)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, faults=faults)
    (person,) = (trail for trail in trace.trails if trail.role == "tracked_agent")
    told = [(time_s, one, person.position_at(time_s)) for time_s, one in trace.told_estimates if one.track]
    return trace, measure(trace, ready.environment), told


def test_a_team_without_robots_or_kit_locates_the_person_and_guarantees_nothing(tmp_path):
    _, metrics, told = run(tmp_path, ROUTERS_ALONE)
    assert not metrics.failures
    assert len(told) > 20
    assert all(one.center is None and not one.outline for _, one, _ in told)
    _, last, truth = told[-1]
    assert last.nearest.name == "hall"
    assert last.track.likely[0].name == "North corridor"
    assert last.track.likely[0].chance < 1.0
    assert math.dist(last.track.position, truth) < last.track.radius_m < 6.0


def swing_in_the_stair_hall(monkeypatch, swing_deg):
    """Let the phone point aside from the head of the stairs to the corridor, and take its errors by chance away.

    Returns a list that gets the steps which it counts meanwhile.
    """
    for error in ("LENGTH_SHARE", "COURSE_RAD", "WOBBLES_RAD", "GAIN_SHARE", "DRIFT_RAD_S", "MISSED_SHARE"):
        monkeypatch.setattr(phone, error, 0.0)
    for interval in ("FIDGETS_S", "TURNED_S"):
        monkeypatch.setattr(phone, interval, math.inf)
    swung = []

    class SwungPhone(SimulatedPhone):
        def read(self, position, now_s):
            is_in_hall = self._space.name_level(position) == "first" and self._space.in_frame(position)[0] > 14.1
            self._held_rad = math.radians(swing_deg) if is_in_hall else 0.0
            (strides,) = super().read(position, now_s)
            swung.extend(strides.steps if is_in_hall else ())
            return [strides]

    monkeypatch.setattr(ground_truth, "SimulatedPhone", SwungPhone)
    return swung


@pytest.mark.long
@pytest.mark.parametrize(
    ("barometer", "swing_deg"),
    [
        ("true", 30),
        ("false", -30),
        pytest.param("true", -30, marks=pytest.mark.further),
        pytest.param("false", 30, marks=pytest.mark.further),
    ],
)
def test_the_track_follows_the_person_upstairs(tmp_path, monkeypatch, barometer, swing_deg):
    """The track may name the stair hall, as docs/design/locating.md says, but its radius holds the person."""
    swung = swing_in_the_stair_hall(monkeypatch, swing_deg)
    trace, metrics, told = run(tmp_path, f"{UPSTAIRS}barometer = {barometer}")
    assert len(swung) >= 6
    assert not metrics.failures
    assert (told[0][1].track.storey, told[-1][1].track.storey) == ("ground", "first")
    assert any(one.track.likely[0].is_flight for _, one, _ in told)
    assert trace.space.distance_m(told[-1][1].track.position, told[-1][2]) < told[-1][1].track.radius_m < 8.0
    assert {room.name for room in told[-1][1].track.likely[:2]} == {"Stair hall", "Corridor"}


@pytest.mark.long
def test_a_robot_that_takes_the_lead_goes_on_with_the_track(tmp_path):
    trace, metrics, told = run(tmp_path, ROBOTS)
    assert not metrics.failures
    assert "the person was probably in North corridor" in trace.chains[-1][1].text
    later = [(one.track, truth) for time_s, one, truth in told if time_s > 6.5]
    assert len(later) > 8
    assert np.mean([math.dist(track.position, truth) < track.radius_m for track, truth in later]) >= 0.9
    assert math.dist(later[-1][0].position, later[-1][1]) < 2.5
    assert math.dist(later[-1][0].path[0], (4.0, 14.6)) < 2.0, "the path walked under the first leader is kept"


@pytest.mark.long
def test_false_steps_neither_narrow_the_region_nor_lift_the_care_for_a_fallen_caller(tmp_path, monkeypatch):
    """The person calls, and stays where they are. Their phone reports a brisk walk."""

    def read(phone, _position, now_s):
        since_s = getattr(phone, "read_s", 0.0)
        phone.read_s = now_s
        return [Strides(since_s, now_s, (Step(now_s, 0.7, 0.0),) * (int(2 * now_s) - int(2 * since_s)))]

    asked = []
    last_position = PersonSenses._last_position

    def note(senses, now_s):
        position = last_position(senses, now_s)
        assert isinstance(senses.tracker, RangedTracker)
        asked.append((senses._name, senses.tracker.is_stepped, position))
        return position

    monkeypatch.setattr(SimulatedPhone, "read", read)
    monkeypatch.setattr(PersonSenses, "_last_position", note)
    text = ROBOTS.replace(
        "start_after_s = 1", 'start_after_s = 60\nsays = [{ at_s = 3, text = "Help", mayday = true }]'
    )
    _, metrics, _ = run(tmp_path, text)
    assert metrics.estimate.contained == 1.0
    assert not metrics.failures
    of_robots = [(is_stepped, position) for name, is_stepped, position in asked if name != "base"]
    assert {position for is_stepped, position in of_robots if is_stepped} == {None}
    assert any(position for is_stepped, position in of_robots if not is_stepped), "a follower goes by its ranges"


CORNER = f"""
map = "{ROOT}/launcher/scenarios/basement/basement.json"
duration_s = 14
north_deg = 90
base.position = [1.3, 19.0]
radio = {{ model = "path-loss", links = "radio", wall_db = 20 }}
ranging.kit = false
[agent]
start = [1.3, 15.0]
behaviour = "script"
goals = [[25.0, 7.0]]
speed_m_s = 1.3
start_after_s = 1
steps = true
"""
"""Concrete ends the link just behind the first corner."""


@pytest.fixture
def exact_phone(monkeypatch):
    """Six metres are too few to learn stride and heading, so a phone's errors would decide when the warning comes."""
    monkeypatch.setattr(ground_truth, "SimulatedPhone", lambda *_: ExactPhone(has_compass=True))


def listen(tmp_path, text, seed):
    (file := tmp_path / "walk.toml").write_text(text)
    said = []
    with warnings.catch_warnings(action="ignore", category=UserWarning):  # that the radios do not cover the floor
        return simulate_scenario(file, seed=seed, on_message=lambda *message: said.append(message)), said


@pytest.mark.long
@pytest.mark.usefixtures("exact_phone")
@pytest.mark.parametrize("seed", range(2))
def test_a_person_without_a_kit_is_warned_in_time_of_a_corner_that_breaks_the_link(tmp_path, seed):
    metrics, said = listen(tmp_path, CORNER, seed)
    warned_s = next(at_s for at_s, one in said if one.kind == "advice" and one.body.reason == "a break is foreseen")
    assert REACTS_S < metrics.chain_breaks[0].at_s - warned_s < 5.0


@pytest.mark.long
@pytest.mark.usefixtures("exact_phone")
@pytest.mark.parametrize("seed", range(2))
def test_the_map_asks_for_a_router_and_its_error_holds_where_it_lies(tmp_path, monkeypatch, seed):
    spots = []
    set_out = RouterErrand._set_out
    monkeypatch.setattr(RouterErrand, "_set_out", lambda *given: (set_out(*given), spots.append(given[0]._spot)))
    _, said = listen(tmp_path, CORNER.replace("[agent]", 'routers.spare.carried_by = "agent"\n[agent]'), seed)
    asked = next(one.body for _, one in said if one.kind == "advice" and one.body.put_down)
    assert asked.reason.endswith("the person's link will end ahead")
    (router,) = [one.body for _, one in said if one.kind == "deployment"][-1].nodes
    assert math.dist(router.position, spots[0]) < router.error_m < WALKS_M
