"""What the verdict says of a person who is sent back."""

import pytest

from agents.core.records import Advised, Heeded, Measured
from launcher.api import simulate_scenario
from launcher.review.judging.text.verdict import tell_verdict
from planning.radio.radio_model import RadioModel
from protocol.messages import MeasuredLink
from tests.launcher.review.judging.figures.setback_traces import setbacks, team
from tests.launcher.review.judging.made_traces import judge, tracks

BY_RADIO = RadioModel(model="path-loss", links="radio", sensitivity_dbm=-82.0)

LOW_READINGS = """
# Both cards read 37 dB too low, and still deliver every packet.
map = "office"
duration_s = 20
base.position = [2.0, 3.0]
routers.hall.position = [10.0, 7.4]
agent = { start = [4.0, 7.4], behaviour = "script", goals = [[20.0, 7.4]], speed_m_s = 1.3, heeds = true }
radio = { model = "path-loss", links = "radio" }
world.radio = { power_dbm = -22, sensitivity_dbm = -119 }
ranging.kit = false
"""


def advised(at_s, what, reason="", is_own=False):
    return at_s, "agent", Advised(what=what, text="", is_own=is_own, reason=reason)


@pytest.mark.parametrize(
    ("signal_dbm", "delivery", "why"),
    [
        (-90.0, 1.0, "signals were weak (-90 dBm) while 100 % of the packets arrived; check the cards' readings"),
        (-90.0, 0.5, "the link is failing"),
        (-60.0, 1.0, "the link is failing"),
    ],
)
def test_the_incident_blames_the_readings_only_if_they_were_weak_and_packets_arrived(signal_dbm, delivery, why):
    link = MeasuredLink(to="agent", by="heard", delivery=delivery, signal_dbm=signal_dbm)
    advice = [advised(5.0, "back", "the link is failing"), advised(9.0, "back", "a gap"), advised(17.0, "go")]
    text = dict(setbacks([*team(), *advice, (8.0, "robot1", Measured(links=(link,)))], radio=BY_RADIO))["sent_back"]
    assert text.startswith(f"the person was sent back for 12 s, from 5.0 s on: {why}")


def test_a_few_steps_back_and_the_advice_of_a_device_without_contact_are_no_such_incident():
    assert not setbacks([*team(), advised(5.0, "back"), advised(9.0, "go"), advised(20.0, "back", is_own=True)])


def test_only_the_time_of_walking_back_costs_twice():
    person = tracks("agent", lambda at_s: (9.0 - min(at_s, 10.0) * 0.4, 2.0), 0.0, 40.0)
    heeded = [(0.0, "agent", Heeded(what="go")), (7.0, "agent", Heeded(what="back"))]
    metrics = judge([*team(agent=-1.0), *person, *heeded], 40.0)
    assert metrics.waiting.lost_s == pytest.approx(33.0 + 3.0, abs=0.11)
    assert dict(tell_verdict({0: metrics}, None))["Advice"].startswith(
        "the person waited 0 times, and was sent back for 33.0 s"
    )


@pytest.mark.long
def test_cards_that_read_too_low_are_named_in_the_verdict(tmp_path):
    (file := tmp_path / "low.toml").write_text(LOW_READINGS)
    metrics = simulate_scenario(file)
    (incident,) = metrics.setbacks
    assert incident.kind == "sent_back" and "signals were weak" in incident.text
    assert 15.0 < metrics.waiting.went_back_s <= metrics.waiting.lost_s <= metrics.duration_s
