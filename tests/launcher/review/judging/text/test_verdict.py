"""The verdict of missions whose geometry gives the figures."""

from __future__ import annotations

import numpy as np
import pytest
from msgspec import structs

from agents.core.records import Mishap
from launcher.review.judging.figures.setbacks import Setback
from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.judging.text.verdict_layout import lay_out
from launcher.review.trace.intervals import TermInterval
from launcher.review.trace.leader_terms import Takeover
from launcher.review.trace.maydays import MaydayCall
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment.named_rooms import Room
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.breaks.measured_walk import a_walk, review
from tests.launcher.review.judging.breaks.real_runs import real_run
from tests.launcher.review.judging.made_traces import CORNER, decide, judge, tracks

BEHIND_THE_CORNER = [*tracks("base", (2.0, 9.0)), *tracks("agent", (9.0, 2.0)), decide(0.5, 1, ())]


def relayed(from_s: float, until_s: float) -> Metrics:
    """The only relay is there for a part of the 10 s, and counts for one control period after its last sample."""
    return judge([*BEHIND_THE_CORNER, *tracks("robot1", (1.0, 1.0), from_s, until_s - 0.1)])


def test_the_worst_comes_first_and_then_contact_since_the_person_was_found() -> None:
    assert tell_verdict({7: relayed(2.0, 8.0)}) == [
        ("INCIDENT", "contact with the person broke at 8.0 s, and did not come back in the last 2.0 s"),
        ("INCIDENT", "robot2 has recorded nothing"),
        ("  remedy", "check its power and its radio, and read its log"),
        ("Contact", "75.0 % of the time since the person was found; first contact at 2.0 s"),
        ("Progress", "the simulated person walked 0 m in 10 s"),
        ("Located", "by the position that the person reported"),
        ("Failures", "none: no collision, broken safety rule or exception was recorded"),
        ("Breaks", "1, 2.0 s in total by positions and walls"),
        ("Break 1", "8.0 s, for 2.0 s, at (9.0, 2.0) m: robot1 was down"),
        ("  remedy", "check the power and the radio of robot1"),
    ]


def test_a_mission_that_never_finds_the_person_lowers_the_mean_and_is_named() -> None:
    entries = tell_verdict({1: judge(BEHIND_THE_CORNER), 2: relayed(2.0, 8.0), 3: relayed(2.0, 6.0)})
    verdict = dict(entries)
    assert verdict["Contact"] == (
        "41.7 % of the time since the person was found (mean of 3 missions); no contact at all in 1 of them"
    )
    assert verdict["Worst"] == "0.0 % with seed 1"
    assert verdict["Breaks"] == "2, 6.0 s in total by positions and walls"
    assert ("Seed 3", "6.0 s, for 4.0 s, at (9.0, 2.0) m: robot1 was down") in entries


def test_a_chain_that_was_never_made_is_not_called_unbroken() -> None:
    assert "Breaks" not in dict(tell_verdict({1: judge(BEHIND_THE_CORNER)}))


def test_contact_with_a_real_person_is_unknown() -> None:
    mission = structs.replace(make_mission(), announces=False, agent_simulated=False)
    metrics = measure(MissionTrace.of([*tracks("base", (2.0, 9.0))], mission, 10.0), CORNER)
    assert dict(tell_verdict({1: metrics}))["Contact"].startswith("unknown")


def test_a_leader_that_comes_back_or_is_not_replaced_is_no_takeover() -> None:
    reigns = tuple(
        TermInterval(peer=peer, leader=peer, incarnation=0, epoch=epoch, from_s=from_s, until_s=from_s + 0.1)
        for epoch, (peer, from_s) in enumerate((("base", 0.1), ("robot2", 4.9), ("base", 5.0)))
    )

    def told(*successors: str | None) -> str:
        takeovers = tuple(
            Takeover(at_s=4.0, what="", before="base", after=after, took_s=after and 1.2) for after in successors
        )
        return dict(tell_verdict({1: structs.replace(relayed(2.0, 8.0), takeovers=takeovers, reigns=reigns)}))["Leader"]

    assert told("robot2") == "base was lost at 4.0 s; robot2 took over after 0.9 s, and all followed after 1.2 s"
    assert told("base") == "base was lost at 4.0 s; base led again after 1.0 s, and all followed after 1.2 s"
    assert told(None) == "base was lost at 4.0 s; the team did not agree on a leader again"
    assert told("robot2", None).endswith("within 1.2 s; 1 time the team did not agree on a leader again")


def flickering(count: int, *mishaps: tuple[float, Mishap], floor=CORNER) -> Metrics:
    """The only relay is down for 1 s, 1.5 s, 2 s and so on, from each tenth second."""
    ends_s = 10.0 * (count + 1)
    relay = [
        one
        for one in tracks("robot1", (1.0, 1.0), 0.0, ends_s)
        if not (1 <= one[0] // 10.0 <= count and one[0] % 10.0 < 0.5 + 0.5 * (one[0] // 10.0) + 1.0)
    ]
    places = {"base": (2.0, 9.0), "agent": (9.0, 2.0), "robot2": (1.0, 9.0)}
    others = [one for peer, place in places.items() for one in tracks(peer, place, 0.0, ends_s)]
    faults = [(at_s, "launcher", mishap) for at_s, mishap in mishaps]
    return measure(MissionTrace.of([*relay, *others, *faults], make_mission(), ends_s), floor)


def test_the_longest_three_breaks_have_two_lines_each_and_their_numbers_in_the_report() -> None:
    lines = lay_out(tell_verdict({1: flickering(6)}))
    assert lines[-7].startswith("Breaks     6, ") and lines[-7].endswith("the longest 3:")
    assert [line.split()[:2] for line in lines[-6::2]] == [["Break", "6"], ["Break", "5"], ["Break", "4"]]
    assert lines[-5::2] == ["  remedy   check the power and the radio of robot1"] * 3


def test_the_whole_verdict_has_each_break_once_by_time() -> None:
    headings = [heading for heading, _ in tell_verdict({1: flickering(6)}, None)]
    assert [one for one in headings if one.startswith("Break ")] == [f"Break {number}" for number in range(1, 7)]


@pytest.mark.parametrize("room", ["Hall", "The long corridor between the boiler room and the east stairs"])
@pytest.mark.parametrize("seeds", [1, 3])
def test_a_verdict_with_much_to_say_fits_twenty_lines_of_a_hundred_characters(room: str, seeds: int) -> None:
    stuck = [(float(at_s), Mishap(kind="stuck", who=("robot2",), text="robot2 is stuck")) for at_s in range(1, 9)]
    metrics = flickering(6, *stuck, floor=CORNER.with_rooms([Room(room, CORNER.outer)]))
    troubles = tuple(f"3.0 s: driver of robot{number}: no node subscribes to /cmd_vel" for number in range(40))
    lines = lay_out(tell_verdict(dict.fromkeys(range(seeds), structs.replace(metrics, driver_troubles=troubles))))

    assert len(lines) == 20 and max(map(len, lines)) <= 100
    begins = [row for row, line in enumerate(lines) if line.startswith(("Break ", "Seed "))]
    assert begins == [14, 16, 18]


def test_maydays_and_incidents_are_never_cut() -> None:
    unknown = dict.fromkeys(("center", "within_m", "room", "arrived_s", "acknowledged_s", "ended_s"))
    text = "I am behind the second door on the left, under a shelf. " * 4
    calls = tuple(MaydayCall(caller=f"person{number}", at_s=1.0, text=text, **unknown) for number in range(8))
    touches = tuple(Setback(kind="touch", text=f"touch {number}") for number in range(30))
    metrics = structs.replace(flickering(6), maydays=calls, setbacks=touches, failures=("a collision",))

    entries = tell_verdict({1: metrics})
    assert [heading for heading, _ in entries[:40]] == ["MAYDAY"] * 8 + ["Failures"] + ["INCIDENT"] * 30 + ["Contact"]
    assert " ".join(" ".join(lay_out(entries)).split()).count(text.strip()) == 8
    assert entries[40:] == [one for one in tell_verdict({1: flickering(6)})[1:] if one[0] != "Failures"]


@pytest.mark.parametrize(
    ("kind", "is_planned", "cause"),
    [
        ("kill", True, "the scenario killed robot1"),
        ("kill", False, "an injected fault killed robot1"),
        ("pause", True, "the scenario paused robot1"),
        ("crash", False, "robot1 was down"),
    ],
)
def test_a_fault_on_purpose_is_the_cause_of_its_break_and_no_incident(kind: str, is_planned: bool, cause: str) -> None:
    mishap = Mishap(kind=kind, who=("robot1",), text="robot1 is gone", is_planned=is_planned)
    records = [*BEHIND_THE_CORNER, *tracks("robot1", (1.0, 1.0), 0.0, 3.9), (4.0, "launcher", mishap)]
    metrics = judge([*records, *tracks("robot2", lambda at_s: (1.0, float(np.interp(at_s, (5.0, 8.0), (9.0, 1.0)))))])
    entries = tell_verdict({1: metrics})
    is_accident = kind == "crash"

    assert dict(entries)["Break 1"].endswith(f": {cause}")
    assert ("power" in str(entries)) == ("INCIDENT" in dict(entries)) == is_accident
    assert ("Fault" in dict(entries)) != is_accident
    assert [one.kind for one in metrics.setbacks] == ["peer_lost"], "programs find it in `--json` as before"


def test_a_live_kill_is_the_cause_although_the_process_has_lost_its_last_records() -> None:
    killed = Mishap(kind="kill", who=("robot1",), text="robot1 is killed")
    records = [*BEHIND_THE_CORNER, *tracks("robot1", (1.0, 1.0), 0.0, 3.5), (4.0, "launcher", killed)]
    (one,) = judge(records).chain_breaks
    assert (one.at_s, one.fault.at_s) == (pytest.approx(4.0), 4.0)


@pytest.mark.parametrize(
    ("share", "who", "is_blamed"), [(0.95, (), True), (0.1, (), False), (0.95, ("robot2",), False)]
)
def test_a_heavy_loss_on_the_route_is_the_cause_of_a_measured_break(share, who, is_blamed) -> None:
    mission, records = a_walk(is_real=True)
    loss = Mishap(kind="loss", who=who, text="lost", is_planned=True, lost_share=share)
    verdict = dict(tell_verdict({1: review(mission, [*records, (3.2, "launcher", loss)]).metrics}))
    assert verdict["Break 1"].endswith("the scenario dropped messages") == is_blamed


def test_a_break_on_the_stairs_keeps_to_two_lines() -> None:
    metrics = measure(real_run(), CORNER)
    (found,) = metrics.measured.breaks
    found = structs.replace(found, position=(118.0, 28.6), storey="stairs from basement to ground")
    measured = structs.replace(metrics.measured, breaks=(found,))
    *_, first, second = lay_out(tell_verdict({1: structs.replace(metrics, measured=measured)}))
    assert first.startswith("Break 1") and second.endswith("Remedy: put a router there")


def test_a_fault_that_is_over_or_elsewhere_is_not_blamed() -> None:
    killed = Mishap(kind="kill", who=("robot1",), text="robot1 is killed", is_planned=True)
    cut = Mishap(kind="cut", who=("base", "robot2"), cut=(("base", "robot2"),), text="all messages lost")
    metrics = flickering(2, (1.0, cut), (10.0, killed), (12.0, structs.replace(killed, over=True)))
    assert [one.fault and one.fault.kind for one in metrics.chain_breaks] == ["kill", None]


def test_each_robot_whose_driver_has_faults_is_named_with_the_first() -> None:
    deaf = "3.0 s: driver of robot1: no node subscribes to /cmd_vel"
    lost = "9.0 s: driver of robot2: no pose"
    metrics = structs.replace(relayed(2.0, 8.0), driver_troubles=(deaf, "8.0 s: driver of robot1: no pose", lost))
    told = [text for title, text in tell_verdict({1: metrics}) if title == "Driver"]
    assert told == [f"first at {deaf}", f"first at {lost}"]


def test_the_short_verdict_names_the_first_fault_of_a_driver() -> None:
    metrics = structs.replace(relayed(2.0, 8.0), driver_troubles=("5.0 s: driver of agent: its poses arrive late",))
    assert "its poses arrive late" in dict(tell_verdict({1: metrics}))["Driver"]
