"""Radios that break what the team was told: it finds out, says so, and does not lose the agent."""

from __future__ import annotations

import math
from dataclasses import fields, replace
from pathlib import Path

import msgspec
import numpy as np
import pytest

from agents.belief.locating.radio_checks import RadioChecks
from agents.belief.locating.radio_message import checks_of, checks_to_wire, radios_of, radios_to_wire
from agents.belief.locating.sighted_set import AgentSight, SightedSet
from agents.core.role import Heard, Publish, Woken
from agents.driver import Ranged
from agents.mission import RangingModel, brief
from agents.simulated.transponder import Transponder
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.common_error import CommonError, Correction, Middle
from estimation.measurements.learned_bounds import AnchoredRange, Check, LearnedBounds
from estimation.measurements.range_log import TimedRange
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.locating.report_estimate import measure_estimates
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from protocol.keys import Address
from protocol.messages import Envelope, KnownRadios, Point, RangeRequest, Ranges, SharedError, State
from tests.agents.belief.locating.estimate_team import CORNER, LightCasting, make_estimate, make_mission, make_ranger
from tests.further import FURTHER

SCENARIO = """
map = "room3"
[base]
position = [10.0, 36.0]
[agent]
start = [14.0, 36.0]
announces = false
[robots]
count = 3
[ranging]
bound_m = 0.3
"""


def checks_on(mission, floor, state_of):
    told = brief(mission)
    return RadioChecks(told.team, told.ranging, told.radio, "robot1", lambda: floor, state_of)


def state_of(robot: str) -> State | None:
    """Base station and second robot stand, the third one drives, and nobody else is there."""
    places: dict[str, tuple[Point, Point]] = {
        "base": ((1.0, 1.0), (0.0, 0.0)), "robot2": ((4.0, 8.0), (0.0, 0.0)), "robot3": ((2.0, 3.0), (0.5, 0.0)),
    }  # fmt: skip
    if robot not in places:
        return None
    position, velocity = places[robot]
    return State(position=position, velocity=velocity, mode="arrived")


def test_checks_are_ranges_to_those_that_stand_in_sight() -> None:
    mission = make_mission(1)
    checks = checks_on(mission, CORNER, state_of)
    place = (8.0, 1.0)  # sees the base station, and not round the corner
    radio = Transponder(mission, CORNER, "robot1")
    members = [checks.next_member() for _ in range(20)]
    measured = [checks.judge(other, place, radio.read_m("robot1", place, there)) for other, there in members]
    found, silent = ([check for check in measured if check.answered is answered] for answered in (True, False))
    assert {round(check.distance_m, 9) for check in found} == {7.0} and not any(check.hidden for check in found)
    assert {round(check.distance_m, 9) for check in silent} == {round(math.hypot(4.0, 7.0), 9)}
    assert all(check.hidden for check in silent), "walls stop this radio"
    assert max(abs(check.range_m - 7.0) for check in found) <= mission.ranging.noise_m
    assert checks.judge("robot3", place, 5.0) is None, "it drives"
    assert checks.judge("base", place, None) is None, "no wall of the map explains that silence"
    behind = checks.judge("robot2", place, 8.5)
    assert behind is not None and behind.hidden and behind.distance_m == pytest.approx(math.hypot(4.0, 7.0))


def test_ranges_through_unexplored_space_are_no_checks_and_the_radio_answers_through_it() -> None:
    """A hall whose middle was never scanned: nobody knows whether a range through it has passed a wall."""
    hall = [(0.0, 0.0), (10.0, 0.0), (10.0, 9.0), (0.0, 9.0)]
    middle = [(2.0, 2.0), (2.0, 7.0), (6.0, 7.0), (6.0, 2.0)]
    scanned = Environment(hall, [middle], unwalled=Environment(hall))
    mission = make_mission(1)
    checks = checks_on(mission, scanned, state_of)
    assert checks.judge("base", (8.0, 6.0), 8.6) is None
    assert checks.judge("base", (8.0, 1.0), 7.1) == Check(7.1, 7.0)
    hidden = checks_on(mission, Environment(hall, [middle]), state_of).judge("base", (8.0, 6.0), 8.6)
    assert hidden is not None and hidden.hidden, "without unexplored space the middle is a wall"
    for environment, answers in ((scanned, 1), (Environment(hall, [middle]), 0)):
        radio = Transponder(mission, environment)
        question = RangeRequest(position=(1.0, 1.0), correlation="1")
        envelope = Envelope(sender="robot1", incarnation=0, sequence=0, sent_at_s=0.0, body=question)
        list(radio.handle(Heard(Address(mission.team, "robot1", "range_request"), envelope), 0.0))
        assert len(list(radio.handle(Woken((8.0, 6.0)), 0.0))) == answers


def test_a_false_set_behind_a_wall_does_not_prove_that_ranges_pass_it() -> None:
    """As far from who ranges the agent as the agent is itself, which the filter of the common error has in sight."""
    sight = AgentSight(CORNER, CORNER.inflated(0.2), ranging=RangingModel(bound_m=0.3), speed_m_s=1.0)
    agent = (1.5, 1.0)
    beside = (4.5, 7.0)
    anchor = (9.0, 1.0)
    false = TightSet()
    for x, y in ((1.0, 7.0), (4.0, 9.0), (3.0, 5.0)):
        false.measure((x, y), math.dist((x, y), beside), 0.1)
    common = CommonError(0.0, np.array([*agent, 0.0, 0.0, 0.0, 0.0]), 0.01 * np.eye(6), 0.01)
    for known, proves in ((common, False), (None, True)):
        held = SightedSet(sight, false, None, LearnedBounds(0.3, 1.0, common=known))
        held.learn_from(TimedRange("robot1.0", 0, 0.1, anchor, math.dist(anchor, agent), 0.3), (0.3, 0.3))
        assert held.radios.unseen == proves


@pytest.mark.long
@pytest.mark.parametrize("seed", [1, 2])
def test_robots_that_pass_the_mirror_image_of_the_agent_learn_no_bias_of_an_honest_tag(seed: int) -> None:
    """Two robots with uncertain poses follow the agent side by side, and then fall into line for a door."""
    hall = Environment([(-9, -9), (19, -9), (19, 19), (-9, 19)])
    chance = np.random.default_rng(seed)
    tracks = {  # x and y, every 4 s
        "robot1.0": ([2.0, 2.3, 2.4, 2.4, 2.4, 2.8, 3.5, 4.3, 4.5], [2.0, 1.8, 1.6, 1.5, 1.5, 1.5, 1.6, 1.6, 1.6]),
        "robot2.0": ([2.0, 2.4, 2.8, 3.0, 3.4, 3.9, 4.4, 4.9, 5.5], [3.2, 3.3, 3.4, 3.5, 3.3, 3.1, 2.7, 2.4, 2.0]),
    }
    held = SightedSet(AgentSight(hall, hall, 0.3, RangingModel(bound_m=0.2), 0.4))
    for number, (peer, track) in enumerate([*tracks.items()] * 170):
        time_s = 0.1 * number
        anchor = complex(*(np.interp(time_s / 4.0, range(9), axis) for axis in track))
        agent = np.interp(time_s, [10.0, 18.8, 25.0, 31.4], [4 + 2j, 6.2 + 2j, 6.9 + 3.4j, 8.5 + 3.4j])
        range_m = abs(agent - anchor) + chance.uniform(-0.1, 0.1)
        checks = (Check(1.0, 1.0),) * (number < 2)
        held.predict(0.04)
        held.take(TimedRange(peer, number, time_s, (anchor.real, anchor.imag), range_m, 0.27, checks), 0.57)
        assert held.radios.correction == Correction(), time_s
    assert held.tight.contains((agent.real, agent.imag))


def test_a_body_with_a_radio_of_its_own_is_judged_by_that_one() -> None:
    mission = make_mission(1)
    estimate = make_estimate(mission, "robot1", 0, LightCasting(mission).sight)
    part = make_ranger(mission, "robot1", estimate, checks_on(mission, CORNER, state_of))
    list(part.handle(Woken((8.0, 1.0)), 1.0))
    assert not list(part.handle(Ranged((8.0, 1.0), 7.3, 0.2, "base"), 1.1))
    (shared,) = part.handle(Ranged((8.0, 1.0), 5.0, 0.2), 1.2)
    assert isinstance(shared, Publish) and isinstance(shared.body, Ranges)
    (record,) = estimate.ranges.log
    assert record.checks == (Check(7.3, 7.0),) == checks_of(shared.body.ranges[0].checks)


def test_what_is_known_of_radios_travels_exactly() -> None:
    rng = np.random.default_rng(2)
    known = LearnedBounds(0.2)
    for number in range(100):
        check = Check(5.0 + float(rng.uniform(0.1, 0.5)), 5.0, bool(number % 3 == 0))
        known = known.checked(f"robot{number % 4}", [check])
        x, y = rng.uniform(0.0, 9.0, 2).tolist()
        placed = AnchoredRange(0.1 * number, x, y, float(np.hypot(x - 4.0, y - 4.0) + rng.uniform(0.7, 0.9)))
        known = known.ranged(
            f"robot{number % 4}", placed, number % 2 == 0, number == 1, Middle(4.0, 4.0, 0.1, 0.0, 0.1)
        )
    assert known.spans and known.wall_span and known.common and known.common.remainders and known.unseen
    assert known.correction != Correction()
    back = radios_of(
        msgspec.json.decode(msgspec.json.encode(radios_to_wire(known)), type=KnownRadios), LearnedBounds(0.2)
    )
    for one, other in ((back, known), (back.common, known.common)):
        for field in fields(other):
            if field.name != "common":
                np.testing.assert_equal(getattr(one, field.name), getattr(other, field.name))
    for check in (Check(1.0, 2.0, True), Check(0.0, 2.0, hidden=True, answered=False)):
        assert checks_of(checks_to_wire((check,))) == (check,)


@pytest.mark.long
@pytest.mark.parametrize(
    ("radio", "said"),
    [
        pytest.param("", None, marks=FURTHER),
        ("outliers = 0.03", None),
        pytest.param("bias_m = 0.35", "read 0.3", marks=FURTHER),
        ("bias_m = { robot2 = -0.6, agent = 0.6 }", "robot2's ranges read 0."),
        pytest.param("through_walls = true\nwall_m = 0.3", None, marks=FURTHER),
    ],
    ids=["honest", "outliers", "long", "one_short_and_the_agents_long", "walls"],
)
def test_the_team_finds_out_and_keeps_the_agent(tmp_path: Path, radio: str, said: str | None) -> None:
    """Ten seconds after the first range the agent is in every set, and all peers have the same."""
    file = tmp_path / "radios.toml"
    # An error of the agent's own radio shows only from several sides, and robots that follow it are all on one.
    team = "starts = [[16.0, 38.0], [16.0, 34.0], [12.0, 33.5]]" if "agent =" in radio else "count = 3"
    file.write_text(
        SCENARIO.replace("count = 3", team) + ("[ranging.simulated]\n" + radio if radio else ""), encoding="utf-8"
    )
    prepared = prepare(file, lambda _: None)
    trace = simulate(prepared.mission, prepared.environment, duration_s=30.0, casting=prepared.casting)
    first_s = min(time_s for time_s, _, _ in trace.estimates)
    figures = measure_estimates(
        replace(trace, estimates=tuple(one for one in trace.estimates if one[0] > first_s + 10.0))
    )
    assert figures is not None and figures.contained >= (0.99 if radio else 1.0) and figures.equal == 1.0
    warnings = [(time_s, line.text) for time_s, _, line in trace.logs if "ranges" in line.text]
    if said is not None:
        assert any(said in text for time_s, text in warnings if time_s < first_s + 10.0), warnings
    elif not radio:
        assert not warnings


def test_nobody_is_told_a_narrower_bound() -> None:
    lie = KnownRadios(hidden_span_m=(0.1, 0.2))
    with pytest.raises(ValueError, match="narrower than the stated bound"):
        radios_of(lie, LearnedBounds(0.2))


@pytest.mark.parametrize(
    "changed", [{0: -1.0}, {1: 0.5}, {0: 0.0, 1: 0.5, 6: 0.5}], ids=["negative", "skew", "indefinite"]
)
def test_nobody_is_told_of_impossible_covariances(changed: dict[int, float]) -> None:
    covariance = np.eye(6).ravel()
    for place, value in changed.items():
        covariance[place] = value
    lie = SharedError(time_s=0.0, mean=(0.0,) * 6, covariance=tuple(covariance.tolist()), scatter_m2=0.1)
    with pytest.raises(ValueError, match="covariance"):
        radios_of(KnownRadios(common=lie), LearnedBounds(0.2))
