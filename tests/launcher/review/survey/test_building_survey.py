"""Staged walks through the office, whose true walls take 14 dB where the team believes in 7 dB."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace

import numpy as np
import pytest
from msgspec import structs

from agents.core.records import Estimate, Track
from launcher.commands.review import _save_learned
from launcher.describe.scenario_file.learned_radio import read_learned
from launcher.describe.scenario_file.preparation import make_mission, prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.pages.coverage_picture import write_survey
from launcher.review.survey.building_survey import survey_building
from launcher.review.survey.link_histories import LinkHistory, list_histories
from launcher.review.survey.sensitivity import find_sensitivity
from launcher.review.survey.survey_sentences import describe_survey
from launcher.review.survey.whereabouts import locate_peers
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team.simulation import simulate
from protocol.messages import EstimateReport
from tests.campaigns.surveys import Case, compare_placing, open_case, survey_case
from tests.launcher.review.survey.staged_walk import stage_walk
from tests.yardstick.without_robots import STEP_S, true_radio, walk_alone

CASE = Case("office", 14.0, -88.0, seed=1, duration_s=150.0)
HALL = "hall.position = [10.0, 7.4]"


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    """A walk of a person without steps."""
    opened = open_case(CASE, tmp_path_factory.mktemp("office"), routers=HALL)
    floor = opened.ground.environment
    mission = make_mission(opened.scenario, (), None, {}, None)
    mission = structs.replace(mission, steps=False)
    walk = walk_alone(opened.scenario, floor)
    air = true_radio(opened.scenario, floor, CASE.seed)
    return SimpleNamespace(mission=mission, environment=floor, walk=walk, air=air, trace=stage_walk(mission, walk, air))


def announced(office, walk, **more):
    """The mission and the trace of a person who reports their position."""
    mission = structs.replace(office.mission, announces=True)
    told = [
        (row * STEP_S, EstimateReport(epoch=1, agent="agent", center=(x, y), age_s=0.0))
        for row, (x, y) in enumerate(walk.tolist())
    ]
    return mission, replace(stage_walk(mission, walk, office.air, **more), told_estimates=told[::2])


@pytest.mark.long
def test_a_short_walk_with_steps_finds_the_walls_and_places_better_routers(tmp_path):
    survey = survey_case(CASE, tmp_path)
    assert abs(survey.known.wall_db - CASE.wall_db) <= min(3.0, 2.0 * survey.known.wall_doubt_db)
    assert survey.sensitivity.dbm == pytest.approx(CASE.sensitivity_dbm, abs=3.0)
    (_, by_default), (_, surveyed) = compare_placing(CASE._replace(sensitivity_dbm=-82.0), survey, tmp_path)
    assert surveyed > by_default


@pytest.mark.long
def test_a_simulated_team_records_the_steps_that_place_its_person(tmp_path):
    opened = open_case(CASE._replace(duration_s=9.0), tmp_path, routers=HALL)
    ready = prepare(opened.file, lambda _: None, opened.read)
    trace = simulate(ready.mission, ready.environment, duration_s=9.0, casting=ready.casting)
    (truth,) = (one for one in trace.trails if one.peer == "agent")
    blind = replace(trace, trails=tuple(one for one in trace.trails if one is not truth), measured=())
    found = locate_peers(ready.mission, ready.environment, blind)["agent"]
    assert np.hypot(*(truth.positions[-1] - truth.positions[0])) > 5.0
    assert np.hypot(*(np.median(found.positions, axis=1) - truth.positions_at(found.times_s)).T).max() < 2.5


@pytest.mark.long
def test_a_reported_pose_places_the_links_whatever_the_team_believed(office, tmp_path):
    mission, trace = announced(office, office.walk)
    run = SimpleNamespace(mission=mission, environment=office.environment, trace=trace)
    said = _save_learned(run, tmp_path / "building.toml")
    learned = read_learned(tmp_path / "building.toml", 2.4, ValueError)
    assert learned.wall_db == pytest.approx(CASE.wall_db, abs=3.0)
    assert f"a wall takes {learned.wall_db:.1f} dB" in said[0]
    concrete = structs.replace(mission, radio=replace(mission.radio, wall_db=25.0))
    assert survey_building(concrete, office.environment, trace).known.wall_db == pytest.approx(learned.wall_db, abs=1.0)


@pytest.mark.long
def test_ranges_place_the_links(office):
    def estimate(middle):
        ring = tuple(map(tuple, (middle + np.array([(-1.2, -0.5), (0.6, -0.5), (0.6, 1.0), (-1.2, 1.0)])).tolist()))
        counts = dict.fromkeys(("made", "heard", "held", "folded", "late", "refused", "fingerprint"), 0)
        return Estimate(center=(0.0, 0.0), area_m2=2.7, age_s=0.0, rings=(ring,), compared_s=0.0, **counts)

    estimates = [(float(second), "base", estimate(one)) for second, one in enumerate(office.walk[::5])]
    survey = survey_building(office.mission, office.environment, replace(office.trace, estimates=estimates))
    assert survey.known.wall_db == pytest.approx(CASE.wall_db, abs=3.0)


def test_a_router_that_is_switched_off_is_no_wall(office):
    _, trace = announced(office, office.walk, is_off=lambda name, time_s: name == "hall" and 40.0 < time_s < 100.0)
    for one in list_histories(trace):
        while_off = (one.times_s > 40.0) & (one.times_s < 100.0)
        assert while_off.any() != ("hall" in (one.peer, one.other))


def test_a_router_that_was_put_down_lies_where_its_carrier_was(office):
    mission, trace = announced(office, office.walk)
    mission = structs.replace(mission, carriers={"hall": "agent"})
    claimed = Track(role="router", position=(0.5, 0.5), velocity=(0.0, 0.0), radius_m=0.0, mode="arrived")
    routers = MissionTrace.of([(30.0 + 0.5 * row, "hall", claimed) for row in range(40)], mission).routers
    found = locate_peers(mission, office.environment, replace(trace, routers=routers))["hall"]
    assert found.positions[-1].mean(axis=0) == pytest.approx(office.walk[round(30.0 / STEP_S)], abs=0.5)


@pytest.mark.long
def test_a_walk_that_cannot_tell_says_what_walk_would(office, tmp_path):
    def tell(mission, trace):
        return next(describe_survey(survey_building(mission, office.environment, trace)))

    assert "sensors.wifi" in tell(office.mission, replace(office.trace, measured=()))
    assert "rooms behind one and two walls" in tell(*announced(office, np.tile((6.0, 7.4), (150, 1))))
    assert "Set `steps = true`" in write_survey(office.mission, office.environment, office.trace)
    with pytest.raises(ScenarioFault, match=r"was not written\. .* Set `steps = true`"):
        _save_learned(office, tmp_path / "building.toml")
    assert not (tmp_path / "building.toml").exists()


@pytest.mark.parametrize(
    ("signals_dbm", "expected"),
    [
        pytest.param([-60, -70, *[-88] * 5, np.nan, np.nan] * 2, (-88.0, 2), id="faded out twice"),
        pytest.param([*[-75] * 6, -99, *[-75] * 6], (-75.0, 0), id="never broken, with one deep fade"),
        pytest.param([*[-80] * 5, *[-55, np.nan, np.nan] * 3], (-80.0, 0), id="broken only at thick walls"),
    ],
)
def test_the_sensitivity_is_only_a_bound_unless_links_fade_out(signals_dbm, expected):
    signals_dbm = np.array(signals_dbm, dtype=float)
    history = LinkHistory("hall", "agent", np.arange(len(signals_dbm)), signals_dbm, 0.8 * ~np.isnan(signals_dbm))
    assert find_sensitivity([history]) == expected


def test_a_link_that_breaks_without_losing_packets_before_gives_only_a_bound():
    signals_dbm = np.array([*[-64.0] * 5, np.nan, np.nan] * 3)
    history = LinkHistory("hall", "agent", np.arange(len(signals_dbm)), signals_dbm, 1.0 * ~np.isnan(signals_dbm))
    assert find_sensitivity([history]) == (-64.0, 0)


def test_a_break_that_both_ends_report_counts_once():
    signals_dbm = np.array([*[-88.0] * 5, np.nan, np.nan])
    reports = np.arange(len(signals_dbm)), signals_dbm, 0.8 * ~np.isnan(signals_dbm)
    there, back, other = (LinkHistory(*ends.split(), *reports) for ends in ("hall agent", "agent hall", "base agent"))
    assert find_sensitivity([there, back]) == (-88.0, 0)
    assert find_sensitivity([there, back, other]) == (-88.0, 2)
