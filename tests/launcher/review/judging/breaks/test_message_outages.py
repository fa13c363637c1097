"""The verdict holds the peers' records against the simulated links."""

import pytest

from agents.core.advice_text import OUT_OF_CONTACT
from agents.core.records import Advised, Hearing, Mishap, TermChange
from launcher.api import simulate_scenario
from launcher.review.judging.text.verdict import tell_verdict
from planning.radio.radio_model import RadioModel
from protocol.messages import Term
from tests.further import FURTHER
from tests.launcher.review.judging.figures.setback_traces import team
from tests.launcher.review.judging.made_traces import judge

BY_SIGHT = RadioModel(model="sight")

DEAF_BASE = """
map = "office"
duration_s = 14
base.position = [2.0, 7.4]
robots.count = 3
agent = { start = [6.0, 7.4], behaviour = "script", goals = [[7.0, 7.4]] }
radio.model = "MODEL"
[[faults]]
kind = "loss"
at_s = 5
for_s = 6
hearers = ["base"]
share = SHARE
"""


def routes(peer, other, *changes_s):
    """The peer gains its route to the other at the first time, loses it at the second, and so on."""
    return [
        (at_s, peer, Hearing(last_hops={} if index % 2 else {other: "robot1"})) for index, at_s in enumerate(changes_s)
    ]


def outages(metrics):
    return [(round(one.at_s, 1), round(one.lasted_s, 1), one.cause) for one in metrics.message_outages]


def test_a_deaf_base_station_qualifies_the_share_of_contact():
    records = [*team(), *routes("base", "agent", 1.0, 10.0, 15.0), *routes("agent", "base", 1.0)]
    metrics = judge(records, 40.0, radio=BY_SIGHT)
    assert tell_verdict({0: metrics})[:2] == [
        (
            "INCIDENT",
            "messages failed for 5.0 s although the simulated links allowed contact, from 10.0 s on: "
            "the base station did not hear the person",
        ),
        (
            "Contact",
            "100.0 % of the time by the simulated links, but messages failed for 5.0 s; first contact at 0.0 s",
        ),
    ]
    several = dict(tell_verdict({0: metrics, 1: judge(team(), 40.0)}))
    assert "but messages failed in 1 mission" in several["Contact"]


def test_a_person_who_never_hears_the_base_station_has_one_long_outage():
    metrics = judge([*team(), *routes("base", "agent", 1.0)], 40.0, radio=BY_SIGHT)
    assert outages(metrics) == [(0.0, 40.0, "the person did not hear the base station")]


@pytest.mark.parametrize(("back_s", "expected_s"), [(17.0, []), (25.0, [(15.0, 10.0)])])
def test_a_break_of_the_links_is_no_outage_but_a_slow_return_is(back_s, expected_s):
    cut = {"kind": "cut", "who": ("base",), "text": "", "cut": (("base", "robot1"), ("base", "robot2"))}
    faults = [(10.0, "launcher", Mishap(**cut)), (15.0, "launcher", Mishap(**cut, over=True))]
    records = [*team(), *faults, *routes("base", "agent", 1.0, 11.0, back_s), *routes("agent", "base", 1.0)]
    assert [one[:2] for one in outages(judge(records, 40.0, radio=BY_SIGHT))] == expected_s


def test_with_an_ideal_radio_the_device_and_the_leases_show_failed_messages():
    term = Term(epoch=2, leader="robot1", incarnation=0)
    records = [
        *team(),
        (5.0, "agent", Advised(what="back", text=OUT_OF_CONTACT, is_own=True)),
        (8.0, "agent", Advised(what="go", text="Go on.", is_own=False)),
        (20.0, "robot1", TermChange(incarnation=0, standing="leader", leads=term, obeys=term)),
        (26.0, "base", TermChange(incarnation=0, standing="follower", leads=None, obeys=term)),
    ]
    assert outages(judge(records, 40.0)) == [
        (5.0, 3.0, "the person did not hear the base station"),
        (20.0, 6.0, "the base station did not hear the leader"),
    ]


@pytest.mark.long
@pytest.mark.parametrize(
    ("model", "share"), [("sight", 0.999), pytest.param("ideal", 0.999, marks=FURTHER), ("sight", 0.05)]
)
def test_a_simulated_base_station_that_hears_nobody_for_six_seconds_is_in_the_verdict(tmp_path, model, share):
    """A share of 1 would count as a cut of the simulated links."""
    (file := tmp_path / "deaf.toml").write_text(DEAF_BASE.replace("MODEL", model).replace("SHARE", str(share)))
    metrics = simulate_scenario(file)
    assert metrics.whole_run.chain_connected == pytest.approx(1.0, abs=0.02)
    if share < 0.5:
        assert not metrics.message_outages
        return
    (outage,) = metrics.message_outages
    assert 5.0 < outage.at_s < 8.0 and 11.0 <= outage.at_s + outage.lasted_s < 13.0
    assert "but messages failed" in dict(tell_verdict({0: metrics}))["Contact"]
