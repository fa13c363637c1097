"""What operators are told of a split team."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from agents.belief.links.silences import Unheard
from agents.core.gap_text import describe_gap
from agents.core.records import Told
from agents.reporting.gap_monitor import GapWatch, find_cut_off
from protocol.election.membership import Presence
from protocol.messages import AlarmReport, ChainReport, Gap
from tests.agents.reporting.reported_cases import WORDS
from tests.split_team import DIES_S, STARTS, split_mission


@pytest.mark.parametrize(("gap", "words"), WORDS)
def test_the_words_of_a_gap_claim_no_more_than_is_known(gap: Gap, words: str) -> None:
    assert describe_gap(gap) == words


def test_a_robot_is_cut_off_unless_it_is_missed_or_fell_silent_alone() -> None:
    at = (1.0, 1.0)
    unheard = {
        "relay": Unheard(at, 20.0, at, missed_from=(at,)),
        "beyond": Unheard(at, 19.6, at),
        "earlier": Unheard(at, 5.0, at),
    }
    assert find_cut_off(unheard) == {"beyond"}


def test_a_cut_off_robot_does_not_report_for_a_base_station_that_the_election_still_counts() -> None:
    allegiance = SimpleNamespace(name="robot1", presence=lambda _: Presence.PRESENT)
    direction = SimpleNamespace(acts=True, drives_in_parts=True)
    silences = SimpleNamespace(lacks_base=lambda now_s: now_s > 1.0)
    watch = GapWatch(SimpleNamespace(base="base"), allegiance, None, None, direction, silences)
    assert [watch.acts_for_base(now_s) for now_s in (0.5, 1.5)] == [True, False]


@pytest.mark.long
def test_the_base_station_names_the_dead_relay_and_its_closers_while_the_leader_is_beyond_the_gap() -> None:
    told = [(at_s, peer, one.body) for at_s, peer, one in split_mission().records if isinstance(one, Told)]
    chains = [(at_s, peer, body) for at_s, peer, body in told if isinstance(body, ChainReport)]
    before = [chain for at_s, _, chain in chains if at_s < DIES_S][-1]
    assert before.indispensable is not None and before.indispensable[:3] == ("robot1", "robot2", "robot3")
    assert (before.gap, before.acting, before.unheard) == (None, None, ())

    own, far = ({peer: chain for at_s, peer, chain in chains if at_s < DIES_S + 4.0}[one] for one in ("base", "robot3"))
    assert (own.leader, own.acting, far.leader, far.acting) == (None, "base", "robot3", None)
    assert [one.robot for one in own.unheard if not one.is_cut_off] == ["robot2"] and len(own.unheard) == 5
    assert own.unheard[0].position == pytest.approx(STARTS[1], abs=0.5)
    assert own.gap is not None and far.gap is not None and own.gap.is_assumed and not far.gap.is_assumed
    assert "robot2 is silent" in own.text and "robot4 and the person" not in own.text, "nobody knows of that link"
    assert own.indispensable is None

    alarms = [(peer, one) for _, peer, body in told if isinstance(body, AlarmReport) for one in body.alarms]
    assert {one.who for _, one in alarms if one.cause == "robot_silent"} == {"robot2"}
    assert {one.cause for peer, one in alarms if peer == "base"} >= {"team_split", "nobody_leads"}
    shown = [one for peer, one in alarms if peer == "base" and not one.follows_from]
    assert {(one.cause, one.who) for one in shown} == {("robot_silent", "robot2")}
    assert shown[0].text.startswith("robot2 has failed or is out of range; the chain to the person is broken")
    assert not any(one.cause in ("few_voters", "out_of_reach") or "hold" in one.remedy for _, one in alarms)
    assert any(one.who == "robot2" and "should be closing the gap" in one.text for _, one in alarms)

    after = chains[-1][2]
    assert after.holds and after.gap is None and [one.robot for one in after.unheard] == ["robot2"]
