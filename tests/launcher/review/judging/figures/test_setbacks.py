"""What the verdict leads with, in traces made by hand."""

from dataclasses import replace

import pytest
from msgspec import structs

from agents.belief.locating.lying_detector import describe_lying
from agents.core.records import ChannelUse, Charge, Estimate, Hindered, LogLine, Mishap, Told
from launcher.review.judging.conclusion import _until_stopped
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.intervals import TermInterval
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import ChainReport, DrivingReport, EstimateReport, TrackReport
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.figures.setback_traces import PLACES, setbacks, team
from tests.launcher.review.judging.made_traces import CORNER, judge, tracks


def test_a_mission_that_goes_well_has_none():
    verdict = tell_verdict({1: judge([*team(robot1=20.0), *tracks("robot1", (1.0, 1.0), 25.0, 40.0)], 40.0)})
    assert verdict[0][0] == "Contact" and dict(verdict)["Failures"].startswith("none")


def test_lost_contact_comes_before_the_dead_robot_and_is_no_failure():
    metrics = judge(team(robot1=9.9), 40.0)
    assert [one.text for one in metrics.setbacks] == [
        "contact with the person broke at 10.0 s, and did not come back in the last 30.0 s",
        "robot1 went down at 9.9 s, and did not come back",
    ]
    assert not metrics.failures


def test_a_killed_robot_went_down_when_it_was_killed_although_its_last_records_are_lost():
    killed = 12.0, "launcher", Mishap(kind="kill", who=("robot2",), text="")
    assert setbacks([*team(robot2=9.0), killed]) == [("peer_lost", "robot2 went down at 12.0 s, and did not come back")]


def test_for_a_real_person_the_reports_of_the_team_count():
    reports = [
        (
            float(at_s),
            "base",
            Told(body=ChainReport(epoch=1, leader=None, holds=at_s <= 12, since_s=0, links=(), text="")),
        )
        for at_s in range(40)
    ]
    text = dict(setbacks([*team(agent=-1.0), *reports], announces=False, agent_simulated=False))["contact_lost"]
    assert text.endswith("broke at 13.0 s, and did not come back in the last 27.0 s, by the team's reports")


def test_a_dead_radio_and_an_empty_battery_count_unless_they_end():
    dies = 5.0, "launcher", Mishap(kind="radio", who=("robot2",), text="")
    works = 9.0, "launcher", Mishap(kind="radio", who=("robot2",), text="", over=True)
    assert setbacks([*team(), dies]) == [("peer_lost", "the radio of robot2 died at 5.0 s, and did not come back")]
    assert not setbacks([*team(), dies, works])
    assert "robot2 ran empty at 7.0 s" in setbacks([*team(), (7.0, "robot2", Charge(charge=0.0))])[0][1]


def test_a_robot_has_given_up_only_if_it_is_stuck_until_the_end():
    def stuck(from_s, until_s):
        driving = DrivingReport(activity="stuck")
        return [
            (at_s, peer, structs.replace(one, driving=driving) if peer == "robot2" and from_s < at_s < until_s else one)
            for at_s, peer, one in team()
        ]

    assert setbacks(stuck(14.95, 41.0), motion="steering") == [
        ("robot_gave_up", "robot2 was stuck from 15.0 s until the end")
    ]
    assert not setbacks(stuck(5.0, 35.0), motion="steering")


def estimate(at_s, gaps_s=((4.0, 34.0),)):
    """The base station's estimate, which has no range in some intervals."""
    counts = dict.fromkeys(("made", "heard", "held", "folded", "late", "refused"), 0)
    ring = (8.0, 1.0), (9.9, 1.0), (9.9, 3.0), (8.0, 3.0)
    age_s = next((at_s - from_s for from_s, until_s in gaps_s if from_s < at_s < until_s), 0.0)
    return Estimate(
        center=(9.0, 2.0), area_m2=4.0, age_s=age_s, rings=(ring,), compared_s=0.0, fingerprint=None, **counts
    )


def published(at_s, radius_m=4.9, is_lost=False):
    track = TrackReport(position=(9.0, 2.0), radius_m=radius_m, is_lost=is_lost)
    return float(at_s), "base", Told(body=EstimateReport(epoch=1, agent="agent", track=track))


@pytest.mark.parametrize("last_hop", ["robot1", "router1"])
def test_the_longest_time_without_any_range_is_told(last_hop):
    chain = ChainReport(
        epoch=1, leader="base", holds=True, since_s=0, links=(), text="", route=("base", last_hop, "agent")
    )
    records = [(float(at_s), "base", one) for at_s in range(40) for one in (estimate(at_s), Told(body=chain))]
    radio = replace(make_mission().radio, routers=((5.0, 1.0),))
    why = ": their link was to router1, which cannot locate them; that takes a robot nearby" * (last_hop == "router1")
    assert setbacks([*team(), *records], radio=radio) == [
        ("no_range", f"the base station knew no range to the person for 30 s, from 4.0 s on{why}")
    ]


@pytest.mark.parametrize(
    ("from_15_s", "is_told"),
    [
        ([published(at_s) for at_s in range(15, 27)], False),
        ([published(at_s, radius_m=5.0 if at_s < 24 else 4.9) for at_s in range(15, 27)], False),
        ([published(at_s, radius_m=5.0 if at_s < 25 else 4.9) for at_s in range(15, 27)], True),
        ([published(at_s, radius_m=4.9 if at_s in (19, 22) else 5.0) for at_s in range(15, 27)], True),
        ([published(at_s, is_lost=True) for at_s in range(15, 27)], True),
        ([], True),
    ],
    ids=["small radius", "large for 9 s", "large for 10 s", "large for 10 s in three parts", "lost", "no track"],
)
def test_only_the_time_in_which_no_steps_locate_the_person_counts_as_missing_ranges(from_15_s, is_told):
    estimates = [(float(at_s), "base", estimate(at_s)) for at_s in range(40)]
    before = map(published, range(15))
    after = map(published, range(27, 40))
    found = setbacks([*team(), *estimates, *before, *from_15_s, *after])
    assert [kind for kind, _ in found] == (["no_range"] if is_told else [])


def test_a_time_that_the_steps_cover_does_not_hide_a_shorter_one_that_they_do_not():
    estimates = [(float(at_s), "base", estimate(at_s, ((1.0, 22.0), (25.0, 37.0)))) for at_s in range(40)]
    steps = [published(at_s, radius_m=9.0 if at_s > 25 else 2.0) for at_s in range(40)]
    ((_, text),) = setbacks([*team(), *estimates, *steps])
    assert text.endswith("for 12 s, from 25.0 s on, and for 11 s of these, their steps did not locate them within 5 m")


def test_a_person_who_was_never_ranged_is_told_unless_their_steps_locate_them():
    assert setbacks(team(), announces=False) == [("no_range", "the base station never knew a range to the person")]
    assert not setbacks([*team(), *map(published, range(40))], announces=False)


def test_a_low_tag_and_a_full_channel_are_told():
    low = 8.0, "robot1", LogLine(level="info", text=describe_lying("agent", "low_tag"))
    uses = [
        (3.0, "base", ChannelUse(airtime_s=0.95)),
        *((at_s, "base", ChannelUse(is_full=True)) for at_s in (4.0, 9.0)),
    ]
    assert [kind for kind, _ in setbacks([*team(), *uses, low])] == ["low_tag", "full_channel"]
    assert not setbacks([*team(), *uses[1:]])


def test_several_missions_give_a_line_for_each_kind():
    missions = {1: judge(team(), 40.0), 2: judge(team(robot2=5.0), 40.0), 3: judge(team(robot1=9.9), 40.0)}
    first, second = (text for heading, text in tell_verdict(missions) if heading == "INCIDENT")
    assert first.startswith("in 1 of 3 missions; with seed 3, contact with the person broke")
    assert second.startswith("in 2 of 3 missions; with seed 2, robot2 went down")


def test_warnings_are_grouped_by_kind_with_the_first_of_each():
    texts = (
        "robot1 is stuck in Hall",
        "stepped down as leader: 2 of 3 votes",
        "robot2 is stuck in Lab",
        "robot1 is stuck",
    )
    lines = [(5.0 * row, "base", LogLine(level="warning", text=text)) for row, text in enumerate(texts)]
    assert [
        text for heading, text in tell_verdict({1: judge([*team(), *lines], 40.0)}, None) if heading == "Warning"
    ] == [
        "3 times, first at 0.0 s: robot1 is stuck in Hall",
        "once, at 5.0 s: stepped down as leader: 2 of 3 votes",
    ]


@pytest.mark.parametrize(("times_s", "told"), [([6.0], 1), ([20.0], 3), ([6.0, 20.0], 3)])
def test_the_split_behind_a_dead_relay_is_no_further_warning(times_s, told):
    texts = "leader lease expired (last leader: base)", "lost contact with base", "robot1 is stuck"
    lines = [(at_s, "robot1", LogLine(level="warning", text=one)) for at_s in times_s for one in texts]
    metrics = judge([*team(robot2=5.0), *lines], 40.0)
    assert [heading for heading, _ in tell_verdict({1: metrics}, None)].count("Warning") == told
    assert len(metrics.warning_kinds) == 3


def test_a_change_of_leader_is_told_with_the_fault_that_went_before():
    reigns = tuple(
        TermInterval(peer=peer, leader=peer, incarnation=0, epoch=epoch, from_s=5.0 * epoch, until_s=5.0 * epoch + 4.0)
        for epoch, peer in enumerate(("base", "base", "robot2"))
    )
    verdict = dict(tell_verdict({1: structs.replace(judge(team(), 40.0), reigns=reigns)}))
    assert verdict["Leader"] == "changed 1 time, from base to robot2 at 10.0 s"
    killed = (8.0, "launcher", Mishap(kind="kill", who=("robot1",), text="robot1 is killed"))
    verdict = dict(tell_verdict({1: structs.replace(judge([*team(), killed], 40.0), reigns=reigns)}))
    assert verdict["Leader"].endswith("at 10.0 s, 2.0 s after a fault: robot1 is killed")


def test_peers_that_stop_one_after_the_other_break_no_chain():
    trace = MissionTrace.of(team(base=38.5, robot2=20.0), make_mission())
    assert measure(trace, CORNER).chain_breaks
    metrics = measure(_until_stopped(trace), CORNER)
    assert (metrics.chain_breaks, [one.who for one in metrics.setbacks]) == ((), ["robot2"])


def test_a_person_who_is_stuck_behind_a_robot_is_named_although_contact_holds():
    def hindered(*times_s):
        changes = enumerate(times_s)
        return [(at_s, "agent", Hindered(waits=row % 2 == 0, position=PLACES["agent"])) for row, at_s in changes]

    assert not setbacks([*team(), *hindered(5.0, 9.0)])
    assert setbacks([*team(), *hindered(5.0, 7.0, 12.0, 14.0, 19.0, 21.0)]) == [
        ("person_stuck", "the person was stuck behind a robot for 16 s, from 5.0 s on")
    ]
