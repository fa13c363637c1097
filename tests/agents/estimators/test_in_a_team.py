"""A scenario's estimator in a simulated team: who goes by its answer, and who does not."""

import math
import shutil

import pytest

from agents.estimators import checked_estimator
from agents.estimators.plugged_tracker import LOCATING
from agents.situation.advice import advisor
from launcher.api import ScenarioFault, simulate_scenario
from launcher.review.judging.verdict import tell_verdict
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from protocol.messages import AlarmReport, EstimateReport, Ranges
from tests.agents.estimators import plug_ins
from tests.campaigns.hostile_estimator import play_scene
from tests.launcher.simulate.virtual_team.test_simulation import CORNER
from tests.places import ROOT

START = (1.5, 6.0)

STANDING = f"""\
map = "corner.json"
base = {{ position = [1.5, 11.0] }}
agent = {{ start = {[*START]}, behaviour = "script", goals = [[1.5, 5.0]], start_after_s = 99, announces = false }}
robots = {{ starts = [[0.7, 9.5], [2.3, 9.5]], speed_m_s = 1.4 }}
"""


@pytest.fixture
def run(tmp_path):
    """Simulates a person who stands, and returns the figures, and the messages with their times."""
    CORNER.save(tmp_path / "corner.json")

    def simulate(estimator, duration_s, more="", text=STANDING):
        named = estimator if estimator.islower() else f"{plug_ins.__name__}:{estimator}"
        (file := tmp_path / "team.toml").write_text(f'{text}ranging = {{ estimator = "{named}" }}\n{more}')
        heard = []
        figures = simulate_scenario(file, duration_s=duration_s, on_message=lambda *said: heard.append(said))
        return figures, [(time_s, envelope.body) for time_s, envelope in heard]

    return simulate


def of_kind(messages, kind):
    return [body for _, body in messages if isinstance(body, kind)]


def test_policy_and_advice_go_by_the_answer_and_the_published_region_does_not(run, monkeypatch):
    monkeypatch.setattr(plug_ins.Chasing, "told", [])
    monkeypatch.setattr(plug_ins.Stubborn, "ranges", [])
    advised = []
    choose_advice = advisor.choose_advice
    monkeypatch.setattr(advisor, "choose_advice", lambda now: advised.append(now.request) or choose_advice(now))
    figures, messages = run("Stubborn", 3.0, f'planning = {{ policy = "{plug_ins.__name__}:Chasing" }}')

    assert math.dist(plug_ins.Chasing.told[-1], plug_ins.NAMED) < 0.05
    assert math.dist(advised[-1].position, plug_ins.NAMED) < 0.3
    last = of_kind(messages, EstimateReport)[-1]
    assert (last.estimator.position, last.estimator.radius_m) == (plug_ins.NAMED, 0.5)
    assert math.dist(last.center, START) < last.within_m < 3.0

    assert not figures.failures and figures.estimate.contained == 1.0
    assert figures.locating.error_median_m == pytest.approx(math.dist(START, plug_ins.NAMED), abs=0.01)
    assert figures.locating.contained == 0.0 and figures.locating.answered > 0.7
    assert "Stubborn answered" in dict(tell_verdict({0: figures}))["Estimator"]

    published = {(one.owner, one.time_s, one.range_m) for said in of_kind(messages, Ranges) for one in said.ranges}
    given = [(one.radio, one.time_s, one.range_m) for one in plug_ins.Stubborn.ranges]
    assert {one for one in published if one[1] < 2.5} <= set(given) <= published
    assert len(given) == len(set(given))


@pytest.mark.parametrize(("estimator", "said"), [("Raising", "ZeroDivisionError"), ("Spinning", "has not returned")])
def test_a_failing_estimator_is_an_alarm_and_the_track_stands_in(run, monkeypatch, estimator, said):
    monkeypatch.setattr(plug_ins.Chasing, "told", [])
    monkeypatch.setattr(checked_estimator, "PATIENCE_S", 1.0)
    figures, messages = run(estimator, 8.0, f'planning = {{ policy = "{plug_ins.__name__}:Chasing" }}')

    (alarm,) = (one for one in of_kind(messages, AlarmReport)[-1].alarms if one.cause == "estimator_failed")
    assert said in alarm.text and "built-in track" in alarm.remedy
    (failure,) = figures.failures
    assert said in failure

    assert not of_kind(messages, EstimateReport)[-1].estimator and figures.locating.answered < 0.4
    assert math.dist(plug_ins.Chasing.told[-1], START) < 2.0


def test_an_estimator_whose_answers_come_too_late_is_an_alarm(run, monkeypatch):
    execute = SimulatedPeer._execute

    def execute_late(peer, job):
        if job.job.startswith(LOCATING):
            peer._time.call_at(peer._time.now_s + 2.0, execute, peer, job)
        else:
            execute(peer, job)

    monkeypatch.setattr(SimulatedPeer, "_execute", execute_late)
    figures, messages = run("Stubborn", 8.0)
    (alarm,) = (one for one in of_kind(messages, AlarmReport)[-1].alarms if one.cause == "estimator_failed")
    assert "answers 2.0 s late" in alarm.text and figures.locating.answered == 0.0


@pytest.mark.parametrize(
    ("estimator", "text", "said"),
    [
        ("elipsoid", STANDING, "did you mean 'ellipsoid'"),
        ("Chasing", STANDING, "has no method update"),
        ("ellipsoid", STANDING.replace("announces = false", "announces = true"), "would get no ranges"),
    ],
)
def test_a_scenario_with_an_unfit_estimator_is_refused(run, estimator, text, said):
    with pytest.raises(ScenarioFault, match=rf"team\.toml: ranging\.estimator .*{said}"):
        run(estimator, 1.0, text=text)


@pytest.mark.long
@pytest.mark.parametrize("estimator", ["range_ekf:RangeEkf", "ellipsoid"])
def test_a_team_follows_the_person_by_the_example_and_by_the_thesis_filter(tmp_path, estimator):
    shutil.copy(ROOT / "examples" / "range_ekf.py", tmp_path)
    text = (ROOT / "examples" / "range_ekf.toml").read_text().replace("range_ekf:RangeEkf", estimator)
    (tmp_path / "team.toml").write_text(text)
    figures = simulate_scenario(tmp_path / "team.toml", duration_s=12.0)

    assert not figures.failures and figures.whole_run.chain_connected > 0.9 and figures.total_distance_m > 8.0
    assert figures.locating.answered > 0.9 and figures.locating.error_median_m < 1.0


@pytest.mark.long
@pytest.mark.parametrize("seed", [0, 1])
def test_no_robot_touches_a_person_whom_the_estimator_puts_into_another_room(seed):
    """The campaign :mod:`tests.campaigns.hostile_estimator` plays fifty such scenes."""
    scene = play_scene(seed)
    assert not scene.failures
    assert scene.right_room == 0.0 and scene.driven_m > 5.0 and scene.closest_m < 2.0
