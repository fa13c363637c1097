"""A scenario's estimator in a simulated team: who goes by its answer, and who does not. And hostile policies."""

import csv
import inspect
import json
import math
import random
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest

from agents.estimators import checked_estimator
from agents.estimators.plugged_tracker import LOCATING
from agents.leader.advice import advisor
from agents.policies import checked_instance
from launcher.api import ScenarioFault, simulate_prepared, simulate_scenario
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.text.verdict import tell_verdict
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from protocol.messages import AlarmReport, EstimateReport, Ranges
from tests.agents.estimators import hostile_policies, plug_ins
from tests.campaigns.hostile_estimator import play_scene
from tests.figures.live_runs import SIGHTLINE
from tests.figures.trees import environment_of
from tests.launcher.simulate.virtual_team.corner_missions import CORNER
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


# --- Hostile policies

HOSTILE = hostile_policies.__name__


@pytest.fixture
def write_team(tmp_path):
    """Writes the scenario of a hostile policy, and returns its file."""
    CORNER.save(tmp_path / "corner.json")

    def write(policy):
        planning = f'planning = {{ policy = "{HOSTILE}:{policy}", without = "all" }}'
        (file := tmp_path / "team.toml").write_text(f"duration_s = 2.0\n{STANDING}{planning}")
        return file

    return write


def command(folder, *words):
    return subprocess.run(
        [*SIGHTLINE, *words], cwd=folder, env=environment_of(ROOT), capture_output=True, text=True, check=False
    )


def printed(text, word, seed):
    """The numbers of each line that :class:`~.hostile_policies.Drawing` has printed with a seed."""
    lines = (line.split() for line in text.splitlines())
    return [[*map(float, line[2:])] for line in lines if line[:2] == [word, str(seed)]]


def expect_draws(seed, number):
    """What a new instance prints if only it draws from generators with this seed."""
    numpys = np.random.RandomState(seed)
    pythons = random.Random(seed)
    return [[numpys.uniform(), pythons.random(), call] for call in range(number)]


def test_a_policy_draws_by_the_seed_and_is_new_in_each_mission_and_the_callers_generators_stay(write_team, capfd):
    before = random.getstate(), repr(np.random.get_state()[1].tolist())  # noqa: NPY002
    ready = prepare(write_team("Drawing"), lambda _: None)

    for seed in (7, 8, 7):
        assert not simulate_prepared(ready, seed).failures, "an array is a relay's goal in each plan"
        drawn = printed(capfd.readouterr().out, "drawn", seed)
        assert drawn == expect_draws(seed, 2)
    assert (random.getstate(), repr(np.random.get_state()[1].tolist())) == before  # noqa: NPY002


def test_a_policy_that_exits_fails_the_mission_and_raises_an_alarm(write_team):
    heard = []
    figures = simulate_scenario(write_team("Exiting"), duration_s=8.0, on_message=lambda _, one: heard.append(one.body))

    line = inspect.getsourcelines(hostile_policies.Exiting.misbehave)[1] + 1
    said = f"hostile_policies.py, line {line}: the policy {HOSTILE}:Exiting called sys.exit()"
    (failure,) = figures.failures
    assert said in failure
    (alarm,) = [one for one in heard if isinstance(one, AlarmReport)][-1].alarms
    assert alarm.cause == "policy_failed" and f"{HOSTILE}:Exiting" in alarm.text


@pytest.mark.parametrize("is_main", [True, False], ids=["main thread", "another thread"])
def test_a_policy_that_hangs_fails_the_mission(write_team, is_main):
    file = write_team("Hanging")
    with ThreadPoolExecutor(1) as pool:
        figures = simulate_scenario(file) if is_main else pool.submit(simulate_scenario, file).result()

    (failure,) = figures.failures
    assert "hostile_policies.py, line" in failure and f"{HOSTILE}:Hanging has not returned within 1 s" in failure


def test_a_slow_policy_is_named_and_runs(write_team, monkeypatch, capfd):
    warned = []

    def wait_for_warning(_):
        while not any(warned):
            time.sleep(0.05)
            warned.append(capfd.readouterr().err)

    monkeypatch.setattr(checked_instance, "SLOW_S", 0.0)
    monkeypatch.setattr(hostile_policies.Pooled, "misbehave", wait_for_warning)
    assert not simulate_scenario(write_team("Pooled")).failures
    assert f"the policy {HOSTILE}:Pooled has not returned" in "".join(warned)


@pytest.mark.long
@pytest.mark.timeout(900)
def test_missions_of_a_command_share_no_state_and_no_thread_and_prints_stay_out_of_the_json(write_team, tmp_path):
    done = command(tmp_path, "simulate", write_team("Drawing").name, "--seeds", "3", "--json")

    assert done.returncode == 0, done.stderr
    assert [one["seed"] for one in json.loads(done.stdout)["missions"]] == [0, 1, 2]
    weight = np.random.RandomState(0).uniform()
    for seed in range(3):
        assert printed(done.stderr, "drawn", seed) == expect_draws(seed, 2)
        assert printed(done.stderr, "kept", seed) == [[weight, 0], [weight, 1]]


@pytest.mark.long
@pytest.mark.timeout(900)
def test_an_evaluation_names_each_policy_that_exits_dies_or_hangs_and_runs_the_others(write_team, tmp_path):
    said = {
        "Exiting": "called sys.exit()",
        "Dying": "was running when its process ended with status 0",
        "DyingAtOnce": "was running when its process was killed by SIGKILL",
        "Hanging": "has not returned within 1 s",
        "Locking": "has not returned within 3 s",
    }
    policies = ",".join(f"{HOSTILE}:{name}+alone" for name in (*said, "Pooled"))
    done = command(tmp_path, "evaluate", write_team("Pooled").name, "--policies", f"{policies},still", "--seeds", "1")

    assert done.returncode == 1 and "5 missions failed" in done.stderr, done.stderr
    assert "in misbehave" in done.stderr, "the stack of the call that keeps the lock"
    lines = (tmp_path / "runs/evaluation/missions.jsonl").read_text().splitlines()
    *failed, pooled, still = (json.loads(line)["failures"] for line in lines)
    assert not pooled and not still
    for (failure,), (name, what) in zip(failed, said.items(), strict=True):
        assert f"the policy {HOSTILE}:{name} {what}" in failure


@pytest.mark.long
@pytest.mark.timeout(900)
def test_replays_draw_by_the_seed_share_no_state_and_outlast_an_estimator_that_dies(tmp_path):
    CORNER.save(tmp_path / "corner.json")
    (tmp_path / "team.toml").write_text(f"duration_s = 3.0\n{STANDING}")
    words = "--policies", "still", "--estimators", f"{HOSTILE}:Dying,{HOSTILE}:Drawing", "--replay", "--seeds", "2"
    done = command(tmp_path, "evaluate", "team.toml", *words)

    assert done.returncode == 1 and f"{HOSTILE}:Dying was running when its process ended" in done.stderr, done.stderr
    with (tmp_path / "runs/evaluation/replays.csv").open() as table:
        assert [row["failures"] for row in csv.DictReader(table)] == ["1", "0", "0"] * 2
    for seed in range(2):
        assert printed(done.stdout, "drawn", seed)[:4] == expect_draws(seed, 4)
        assert printed(done.stdout, "kept", seed)[0][1] == 0
