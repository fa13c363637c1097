"""Ranging over the bus: in sight only, within the bound, and nothing else is told."""

from __future__ import annotations

import math
from collections.abc import Sequence

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec import structs

from agents.belief.locating.ranging import LATE_S, MOST_OPEN, Ranger
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.core.composite_role import Mind
from agents.core.role import Heard, Woken
from agents.driver import Ranged
from agents.mission import SimulatedFaults, brief
from agents.peer.shell import PeerShell
from agents.simulated.bodies.disc import DiscDriver
from agents.simulated.ground_truth import SLOW_S, GroundTruth
from agents.simulated.stage import Stage
from agents.simulated.transponder import Transponder
from planning.world.world import World
from protocol.keys import Address
from protocol.messages import AnyBody, Point, RangeReply, RangeRequest, Ranges, decode, kind_of
from tests.agents.belief.locating.estimate_team import CORNER, LightCasting, make_estimate, make_mission, make_ranger
from tests.agents.belief.locating.ranging_messages import heard, said

MISSION = make_mission(1)
SPEED_M_S = MISSION.agent_speed_m_s


def asker(name: str = "robot1") -> tuple[Ranger, SharedEstimate]:
    estimate = make_estimate(MISSION, name, 0, LightCasting(MISSION).sight)
    return make_ranger(MISSION, name, estimate), estimate


def ask(part: Ranger, now_s: float, position: Point = (2.0, 4.0)) -> RangeRequest:
    (request,) = said(list(part.handle(Woken(position), now_s)))
    assert isinstance(request, RangeRequest) and request.position == position
    return request


coordinates = st.floats(0.3, 9.7)


@settings(max_examples=200, deadline=None)
@given(st.tuples(coordinates, coordinates), st.tuples(coordinates, coordinates), st.floats(0.0, 0.5))
def test_the_agent_answers_in_sight_and_within_its_bound(agent: Point, robot: Point, noise_m: float) -> None:
    mission = structs.replace(MISSION, ranging=structs.replace(MISSION.ranging, bound_m=0.5, noise_m=noise_m))
    radio = Transponder(mission, CORNER)
    assert not list(radio.handle(heard(RangeRequest(position=robot, correlation="1"), "robot1"), 1.0))
    assert radio.next_s == -math.inf, "it is to be woken at once"
    replies = said(list(radio.handle(Woken(agent), 1.0)))
    assert radio.next_s == math.inf
    if not CORNER.line_of_sight(agent, robot):
        assert not replies
        return
    (reply,) = replies
    assert isinstance(reply, RangeReply) and (reply.asker, reply.correlation) == ("robot1", "1")
    assert abs(reply.range_m - math.dist(agent, robot)) <= noise_m + 1e-12 <= reply.bound_m + 1e-12


def test_each_asker_is_answered_its_last_question_and_strangers_are_not() -> None:
    radio = Transponder(MISSION, CORNER)
    for number in range(100):
        for name in ("robot1", "robot2"):
            list(radio.handle(heard(RangeRequest(position=(2.0, 4.0), correlation=str(number)), name), 1.0))
    operator = heard(RangeRequest(position=(2.0, 4.0), correlation="9"), "ada")
    address = Address("team", "ada", "range_request", operator=True)
    list(radio.handle(Heard(address, operator.envelope), 1.0))
    replies = said(list(radio.handle(Woken((4.0, 4.0)), 1.0)))
    assert [(reply.asker, reply.correlation) for reply in replies if isinstance(reply, RangeReply)] == [
        ("robot1", "99"),
        ("robot2", "99"),
    ]
    assert not said(list(radio.handle(Woken((4.0, 4.0)), 1.1)))


def test_noise_is_spread_and_of_the_seed() -> None:
    def ranges() -> list[float]:
        radio = Transponder(MISSION, CORNER)
        found = []
        for number in range(300):
            list(radio.handle(heard(RangeRequest(position=(1.0, 1.0), correlation=str(number)), "robot1"), 1.0))
            found += [reply.range_m for reply in said(list(radio.handle(Woken((4.0, 1.0)), 1.0)))]  # type: ignore[union-attr]
        return found

    measured = ranges()
    assert ranges() == measured
    errors = [range_m - 3.0 for range_m in measured]
    noise_m = MISSION.ranging.noise_m
    assert max(errors) > 0.9 * noise_m and min(errors) < -0.9 * noise_m and abs(sum(errors)) < 300 * 0.2 * noise_m


def test_a_simulated_radio_has_the_faults_of_the_mission() -> None:
    """In the mean over many answers; through walls it is heard only if the mission says so."""
    faults = SimulatedFaults(
        bias_m={"robot1": 0.5, "agent": 0.2},
        scale={"robot1": 1.1},
        through_walls=True,
        wall_m=0.4,
        outliers=0.25,
        outlier_m=2.0,
    )
    mission = structs.replace(MISSION, ranging=structs.replace(MISSION.ranging, simulated=faults))
    radio = Transponder(mission, CORNER)
    place = (8.0, 1.0)
    for asker, spot, expected in (
        ("robot1", (2.0, 1.0), 1.1 * 6.0 + 0.5 + 0.2 + 0.25 * 2.0),
        ("robot2", (2.0, 1.0), 6.0 + 0.2 + 0.25 * 2.0),
        ("robot2", (4.0, 8.0), math.hypot(4.0, 7.0) + 0.2 + 0.4 + 0.25 * 2.0),
    ):
        found = []
        for number in range(4000):
            list(radio.handle(heard(RangeRequest(position=spot, correlation=str(number)), asker), 1.0))
            found += [reply.range_m for reply in said(list(radio.handle(Woken(place), 1.0)))]  # type: ignore[union-attr]
        assert sum(found) / len(found) == pytest.approx(expected, abs=0.06)


def test_a_known_bias_and_scale_are_taken_out_of_ranges() -> None:
    ranging = structs.replace(MISSION.ranging, bias_m={"robot1": 0.5}, scale={"robot1": 1.1, "robot2": 0.9})
    read_m, bound_m = ranging.corrected("robot1", 1.1 * 6.0 + 0.5 + 0.2, 0.2)
    assert abs(read_m - 6.0) <= bound_m
    read_m, bound_m = ranging.corrected("robot2", 0.9 * 6.0 + 0.2, 0.2)
    assert abs(read_m - 6.0) <= bound_m + 1e-12
    assert ranging.corrected("base", 6.1, 0.2) == (6.1, 0.2)
    of_agent = structs.replace(ranging, bias_m={"robot1": 0.5, "agent": 0.25})
    person = brief(structs.replace(MISSION, ranging=of_agent)).team.first_person
    assert of_agent.corrected("base", 6.25, 0.2, person.range_bias_m) == (6.0, 0.2)
    assert of_agent.corrected("base", 6.25, 0.2) == (6.25, 0.2), "the agent's radio is in no check"


@pytest.mark.parametrize("round_trip_s", [0.0, 0.004, 0.1, 0.29])
def test_an_answer_becomes_a_range_as_wide_as_the_agent_can_have_walked(round_trip_s: float) -> None:
    part, estimate = asker()
    request = ask(part, 5.0)
    reply = RangeReply(asker="robot1", correlation=request.correlation, range_m=2.0, bound_m=0.2)
    (shared,) = said(list(part.handle(heard(reply, "agent"), 5.0 + round_trip_s)))
    assert isinstance(shared, Ranges)
    (record,) = estimate.ranges.log
    assert (record.time_s, record.anchor, record.range_m) == (5.0 + round_trip_s, (2.0, 4.0), 2.0)
    assert record.bound_m == pytest.approx(0.2 + SPEED_M_S * round_trip_s)
    assert shared.ranges[0].bound_m == record.bound_m


@pytest.mark.parametrize(("range_m", "bound_m"), [(1e7, 0.2), (1.0, 1e7)])
def test_an_answer_that_cannot_be_is_no_range(range_m: float, bound_m: float) -> None:
    part, estimate = asker()
    request = ask(part, 5.0)
    reply = RangeReply(asker="robot1", correlation=request.correlation, range_m=range_m, bound_m=bound_m)
    assert not list(part.handle(heard(reply, "agent"), 5.01))
    assert not len(estimate.ranges.log)


def test_answers_that_are_late_doubled_or_for_others_are_left_out() -> None:
    part, estimate = asker()
    request = ask(part, 5.0)
    reply = RangeReply(asker="robot1", correlation=request.correlation, range_m=2.0, bound_m=0.2)
    wrong = (
        (structs.replace(reply, asker="robot2"), "agent"),
        (structs.replace(reply, correlation="other"), "agent"),
        (reply, "robot2"),
    )
    for body, sender in wrong:
        assert not list(part.handle(heard(body, sender), 5.01))
    assert list(part.handle(heard(reply, "agent"), 5.02))
    assert not list(part.handle(heard(reply, "agent"), 5.03)), "the same answer again is no second range"
    second = ask(part, 6.0)
    late = structs.replace(reply, correlation=second.correlation)
    assert not list(part.handle(heard(late, "agent"), 6.0 + LATE_S + 0.01))
    assert len(estimate.ranges.log) == 1
    assert part.answered_late_s == 6.0 + LATE_S + 0.01


def test_open_questions_are_bounded_and_asked_at_the_rate() -> None:
    part, _ = asker()
    requests = []
    now_s = 0.0
    while now_s < 10.0:
        requests += said(list(part.handle(Woken((2.0, 4.0)), now_s)))
        assert part.next_s > now_s
        now_s = part.next_s
    assert len(requests) == pytest.approx(10.0 * MISSION.ranging.rate_hz, abs=1)
    assert len({request.correlation for request in requests if isinstance(request, RangeRequest)}) == len(requests)
    assert len(part._open) == MOST_OPEN


def test_a_mind_of_an_agent_that_does_not_announce_says_only_ranges_and_that_it_lives() -> None:
    """What is said does not change when it is somewhere else, but for the ranges."""
    from agents.peer.composition import Casting
    from tests.agents.life import Life

    casting = Casting(MISSION, CORNER)
    role, _ = casting.cast("agent")
    assert isinstance(role, Mind)
    life = Life(role, (4.0, 6.0), SPEED_M_S)
    life.live_until(2.0)
    request = RangeRequest(position=(4.5, 4.5), correlation="1")
    life.hear(heard(request, "robot3"))
    life.live_until(5.0)
    assert {kind_of(body) for _, body in life.said} == {"advice", "heartbeat", "range_reply"}
    assert [time_s for time_s, body in life.said if isinstance(body, RangeReply)] == [2.0], "answered at once"
    tracks = [record for record in life.records if hasattr(record, "position")]
    assert len(tracks) > 40, "its place goes into the recording"


def test_what_a_radio_of_the_body_measures_is_shared_too() -> None:
    class Radio(DiscDriver):
        def ranges(self) -> Sequence[Ranged]:
            return (Ranged((2.0, 4.0), 2.83, 0.25),)

    part, estimate = asker()
    heard_by_others: list[AnyBody] = []

    class Bus:
        def publish(self, key: str, payload: bytes) -> None:
            assert key.startswith("team/")
            heard_by_others.append(decode(payload).body)

        def close(self) -> None: ...

    shell = PeerShell(
        Mind([part]),
        Radio((2.0, 4.0), 1.0),
        Bus(),
        name="robot1",
        team="team",
        incarnation=0,
        peers=[entry.name for entry in MISSION.roster],
        now=lambda: 1.0,
        wall_clock=lambda: 1.0,
        record=lambda _, record: pytest.fail(f"{record}"),
        execute=pytest.fail,
        persist=pytest.fail,
    )
    shell.start()
    shell.wake()
    (record,) = estimate.ranges.log
    assert (record.time_s, record.anchor, record.range_m, record.bound_m) == (1.0, (2.0, 4.0), 2.83, 0.25)
    assert any(isinstance(body, Ranges) for body in heard_by_others) and not shell.faults


def test_nobody_asks_a_person_without_a_program_nor_from_an_unknown_place() -> None:
    part, _ = asker()
    assert not list(part.handle(Woken((2.0, 4.0), lost=True), 1.0))
    assert part.next_s > 1.0
    ask(part, part.next_s)
    mission = structs.replace(MISSION, agent_simulated=False)
    estimate = make_estimate(mission, "robot1", 0, LightCasting(mission).sight)
    part = make_ranger(mission, "robot1", estimate)
    assert part.next_s == math.inf
    assert not list(part.handle(Woken((2.0, 4.0)), 1.0))
    assert estimate.sees(1.0) is None  # it may have no radio
    everybody = estimate.deaf
    assert "robot1" in everybody and mission.base_station.name in everybody
    list(part.handle(Ranged((2.0, 4.0), 1.0, 0.1), 1.0))
    assert estimate.sees(1.0)
    assert estimate.deaf == everybody - {"robot1"}


def test_after_a_late_answer_the_radio_of_a_live_run_reads_the_true_world_for_a_while() -> None:
    part, estimate = asker()
    now_s = 5.0
    truth = GroundTruth(World(CORNER, (2.0, 4.0))).on(Stage(lambda: now_s, lambda _: (4.0, 4.0)))
    reader = truth.radio(MISSION, "robot1", brief(MISSION).team.first_person, part)[-1]

    def asks() -> bool:
        reader.handle(Woken((2.0, 4.0)), now_s)
        return any(isinstance(body, RangeRequest) for body in said(list(part.handle(Woken((2.0, 4.0)), now_s))))

    assert asks()
    part.answered_late_s = 5.5
    now_s = 6.0
    assert not asks()
    assert [one.range_m for one in estimate.own_ranges] == [pytest.approx(2.0, abs=0.2)]
    now_s = 5.5 + SLOW_S
    assert asks()
