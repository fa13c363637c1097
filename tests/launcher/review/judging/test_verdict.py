"""The verdict of missions whose geometry gives the figures."""

from __future__ import annotations

from msgspec import structs

from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.short_verdict import tell_short_verdict
from launcher.review.judging.verdict import tell_verdict
from launcher.review.trace.intervals import TermInterval
from launcher.review.trace.leader_terms import Takeover
from launcher.review.trace.maydays import MaydayCall
from launcher.review.trace.mission_trace import MissionTrace
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.test_report import CORNER, decide, judge, tracks

BEHIND_THE_CORNER = [*tracks("base", (2.0, 9.0)), *tracks("agent", (9.0, 2.0)), decide(0.5, 1, ())]


def relayed(from_s: float, until_s: float) -> Metrics:
    """The only relay is there for a part of the 10 s, and counts for one control period after its last sample."""
    return judge([*BEHIND_THE_CORNER, *tracks("robot1", (1.0, 1.0), from_s, until_s - 0.1)])


def test_the_worst_comes_first_and_then_contact_since_the_person_was_found() -> None:
    assert tell_verdict({7: relayed(2.0, 8.0)}) == [
        (
            "INCIDENT",
            "contact with the person broke at 8.0 s, and did not come back in the last 2.0 s: robot1 was down",
        ),
        ("INCIDENT", "robot2 has recorded nothing"),
        ("Contact", "75.0 % of the time since the person was found (6.0 of 8.0 s)"),
        ("Start", "the person was found at 2.0 s, and was in contact at 2.0 s"),
        ("Breaks", "1; it lasted 2.0 s, at 8.0 s: robot1 was down"),
        ("Log", "0 warnings, 0 errors"),
        ("Failures", "none, but see the incidents above"),
    ]


def test_a_mission_that_never_finds_the_person_lowers_the_mean_and_is_named() -> None:
    verdict = dict(tell_verdict({1: judge(BEHIND_THE_CORNER), 2: relayed(2.0, 8.0), 3: relayed(2.0, 6.0)}))
    assert verdict["Contact"] == "41.7 % of the time since the person was found (mean of 3 missions)"
    assert verdict["Worst"] == "0.0 % with seed 1"
    assert verdict["Start"] == "the person was never found in 1 of 3 missions"
    assert verdict["Breaks"] == "2; the longest lasted 4.0 s, at 6.0 s with seed 3: robot1 was down"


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


def test_a_short_verdict_has_the_worst_first_and_says_what_it_leaves_out() -> None:
    unknown = dict.fromkeys(("center", "within_m", "room", "arrived_s", "acknowledged_s", "ended_s"))
    calls = tuple(MaydayCall(caller=f"person{number}", at_s=1.0, text="Help", **unknown) for number in range(8))
    mild = relayed(2.0, 8.0)
    assert [one for one, _ in tell_short_verdict({1: mild}, 5)] == [
        "INCIDENT",
        "INCIDENT",
        "Contact",
        "Breaks",
        "Failures",
    ]
    lines = tell_short_verdict({1: structs.replace(mild, maydays=calls, failures=("a collision",))}, 6)
    assert [heading for heading, _ in lines] == ["MAYDAY"] * 3 + ["Failures", "INCIDENT", "Contact"]
    assert [heading for heading, text in lines if "details list more" in text] == ["MAYDAY", "INCIDENT"]


def test_each_robot_whose_driver_has_faults_is_named_with_the_first() -> None:
    deaf = "3.0 s: driver of robot1: no node subscribes to /cmd_vel"
    lost = "9.0 s: driver of robot2: no pose"
    metrics = structs.replace(relayed(2.0, 8.0), driver_troubles=(deaf, "8.0 s: driver of robot1: no pose", lost))
    told = [text for title, text in tell_verdict({1: metrics}) if title == "Driver"]
    assert told == [f"first at {deaf}", f"first at {lost}"]


def test_the_short_verdict_names_the_first_fault_of_a_driver() -> None:
    metrics = structs.replace(relayed(2.0, 8.0), driver_troubles=("5.0 s: driver of agent: its poses arrive late",))
    assert "its poses arrive late" in dict(tell_short_verdict({1: metrics}, 10))["Driver"]
