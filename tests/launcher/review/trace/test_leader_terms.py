"""Who led when, and how long a takeover took, read from records; rules that are broken on purpose are found."""

from __future__ import annotations

import pytest

from agents.core.records import AnyRecord, Mishap
from launcher.review.trace.leader_terms import find_leader_terms
from tests.launcher.review.trace.leader_records import alive, killed_leader, office, ordered


def test_a_killed_leader_led_until_its_last_record_and_the_takeover_ends_when_all_others_obey() -> None:
    terms = find_leader_terms(killed_leader())
    assert [(interval.peer, interval.epoch, interval.from_s, interval.until_s) for interval in terms.led] == [
        ("base", 1, 1.0, 4.9),
        ("robot1", 2, 6.0, 12.0),
    ]
    assert [(interval.peer, interval.epoch, interval.until_s) for interval in terms.obeyed if interval.epoch == 1] == [
        ("base", 1, 4.9),
        ("robot1", 1, 5.7),
        ("robot2", 1, 5.7),
    ]
    (takeover,) = terms.takeovers
    assert (takeover.at_s, takeover.before, takeover.after) == (5.0, "base", "robot1")
    assert takeover.took_s == pytest.approx(1.2)
    assert takeover.back_after_s == pytest.approx(4.0)
    assert terms.broken == ()


def test_a_leader_that_never_records_again_is_not_back_and_one_that_was_cut_off_had_not_gone() -> None:
    for_good = [entry for entry in killed_leader() if entry[1] != "base" or entry[0] < 5.0]
    cut_off = [
        (time_s, peer, Mishap(kind="partition", who=("base",), text="base is cut off") if time_s == 5.0 else record)
        if peer == "launcher"
        else (time_s, peer, record)
        for time_s, peer, record in killed_leader()
    ]
    for records in (for_good, cut_off):
        (takeover,) = find_leader_terms(records).takeovers
        assert (takeover.after, takeover.back_after_s) == ("robot1", None)


def test_a_peer_that_is_not_there_need_not_obey() -> None:
    records = [entry for entry in killed_leader() if entry[1] != "robot2" or (entry[0] < 5.4 and entry[0] != 6.2)]
    (takeover,) = find_leader_terms(records).takeovers
    assert takeover.took_s == pytest.approx(1.0)


def test_nobody_takes_over_where_others_go_on_without_orders() -> None:
    records = [entry for entry in killed_leader() if not (entry[1] == "robot2" and entry[0] == 6.2)]
    (takeover,) = find_leader_terms(records).takeovers
    assert (takeover.after, takeover.took_s) == (None, None)


def test_whoever_is_paused_led_until_its_lease_ran_out() -> None:
    records = [
        *alive("base", 0.0, 5.0),
        *alive("base", 9.0, 12.0),
        *alive("robot1", 0.0, 12.0),
        office(1.0, "base", 1, (1, "base")),
        (5.0, "launcher", Mishap(kind="pause", who=("base",), text="base is paused for 4 s")),
        office(6.1, "robot1", 2, (2, "robot1")),
        office(9.0, "base", None, None, led_until_s=5.8, obeyed_until_s=5.7),
        (9.0, "launcher", Mishap(kind="pause", who=("base",), text="base goes on", over=True)),
    ]
    terms = find_leader_terms(records)
    assert [(interval.peer, interval.until_s) for interval in terms.led] == [("base", 5.8), ("robot1", 12.0)]
    assert terms.broken == ()
    assert [takeover.took_s for takeover in terms.takeovers] == [pytest.approx(1.1)]


def test_whoever_does_not_lead_is_replaced_by_nobody() -> None:
    records = [*killed_leader(), (3.0, "launcher", Mishap(kind="kill", who=("robot2",), text="robot2 is killed"))]
    assert len(find_leader_terms(records).takeovers) == 1


@pytest.mark.parametrize(
    ("wrong", "sentence"),
    [
        (office(6.4, "robot2", 3, (2, "robot1")), "robot1 and robot2 both led at 6.40 s, in epochs 2 and 3"),
        (office(6.4, "robot2", None, (3, "robot2")), "robot1 followed robot1 in epoch 2 while robot2 followed robot2"),
        (ordered(5.9, "robot1", 2), "robot1 gave orders in epoch 2 at 5.90 s, when it was not the leader"),
        (ordered(6.6, "robot1", 1), "robot1 gave orders in epoch 1 at 6.60 s, when it was not the leader"),
        (office(9.6, "base", None, (1, "base"), incarnation=1), "base followed the leader of epoch 1 at 9.60 s"),
    ],
)
def test_a_broken_rule_is_a_sentence(wrong: tuple[float, str, AnyRecord], sentence: str) -> None:
    broken = find_leader_terms([*killed_leader(), wrong]).broken
    assert any(text.startswith(sentence) for text in broken), broken


def test_an_epoch_that_does_not_rise_is_found() -> None:
    records = [
        *alive("base", 0.0, 3.0),
        *alive("robot1", 0.0, 9.0),
        office(1.0, "base", 2, (2, "base")),
        office(3.0, "base"),
        office(5.0, "robot1", 2, (2, "robot1")),
    ]
    assert find_leader_terms(records).broken == ("robot1 led in epoch 2 at 5.00 s, after epoch 2",)


def test_recordings_without_an_election_are_not_judged() -> None:
    assert find_leader_terms([ordered(1.0, "base", 1)]).broken == ()
