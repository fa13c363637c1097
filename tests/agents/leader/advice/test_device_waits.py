"""A person who loses contact is not sent back into the escort that is coming round the corner."""

import pytest

from agents.core.advice_text import LEAVE, LONG_UNLED, OUT_OF_CONTACT, UNLED, WAY_OUT
from agents.core.role import Heard, Woken
from agents.leader.advice.device import Device
from protocol.keys import Address
from protocol.messages import Advice, DrivingReport, Envelope, State
from tests.agents.belief.team.parted_team import BRIEFING


@pytest.mark.parametrize(
    ("escorts", "expected"), [(None, ["wait", "back", "back"]), ("agent", ["wait", "wait", "back"])]
)
def test_the_device_waits_for_an_escort(escorts, expected):
    device = Device(BRIEFING.team, BRIEFING.team.first_person, BRIEFING.rates, 0.0)
    shown = []
    state = State(
        position=(1.0, 1.0),
        velocity=(1.0, 0.0),
        mode="moving",
        driving=DrivingReport(activity="driving", escorts=escorts),
    )
    device.handle(
        Heard(
            Address("team", "robot1", "state"),
            Envelope(sender="robot1", incarnation=0, sequence=0, sent_at_s=0.0, body=state),
        ),
        0.0,
    )
    for now_s in (1.0, 3.0, 5.0):
        device.handle(Woken((0.0, 0.0)), now_s)
        shown.append(device.advice.what)
    assert shown == expected


def test_by_radio_a_person_whom_going_back_has_not_helped_is_sent_out():
    device = Device(BRIEFING.team, BRIEFING.team.first_person, BRIEFING.rates, 0.0, by_radio=True)
    shown = []
    for now_s in (0.5, 1.0, 3.0, 4.0):
        device.handle(Woken((0.0, 0.0)), now_s)
        shown.append(device.advice.text)
    assert shown[1:] == [OUT_OF_CONTACT, OUT_OF_CONTACT, WAY_OUT] and device.advice.source == "device"
    state = State(position=(1.0, 1.0), velocity=(0.0, 0.0), mode="waiting")
    envelope = Envelope(sender="robot1", incarnation=0, sequence=0, sent_at_s=5.0, body=state)
    device.handle(Heard(Address("team", "robot1", "state"), envelope), 5.0)
    device.handle(Woken((0.0, 0.0)), 6.0)
    assert device.advice.text == WAY_OUT, "one packet does not turn the person round"


def test_a_carried_router_hides_no_failing_link():
    team = BRIEFING.team
    carried = {"spare"}
    device = Device(team, team.first_person, BRIEFING.rates, 0.0, by_radio=True, carried=lambda: carried)
    woken = Woken((0.0, 0.0), delivery={"base": 0.2, "spare": 1.0})
    device.handle(woken, 0.1)
    assert device.advice.text == OUT_OF_CONTACT
    carried.clear()
    state = State(position=(1.0, 1.0), velocity=(0.0, 0.0), mode="waiting")
    envelope = Envelope(sender="robot1", incarnation=0, sequence=0, sent_at_s=1.2, body=state)
    device.handle(Heard(Address("team", "robot1", "state"), envelope), 0.2)
    device.handle(woken, 0.2)
    assert device.advice.text == OUT_OF_CONTACT, "a link that has only just returned may flicker"
    device.handle(Heard(Address("team", "robot1", "state"), envelope), 1.3)
    assert device.advice.text != OUT_OF_CONTACT


def hear(device, body, now_s):
    envelope = Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=now_s, body=body)
    device.handle(Heard(Address("team", "base", "advice"), envelope), now_s)
    return device.advice.text


@pytest.mark.parametrize(("source", "shown"), [("failed_link", LEAVE), ("door", "Go back.")])
def test_a_leader_who_lacks_the_tap_does_not_send_the_person_back(source, shown):
    device = Device(BRIEFING.team, BRIEFING.team.first_person, BRIEFING.rates, 0.0, is_leaving=lambda: True)
    assert hear(device, Advice(epoch=1, what="back", valid_for_s=1.0, text="Go back.", source=source), 0.1) == shown


def test_a_person_without_advice_is_not_told_to_wait_for_good():
    device = Device(BRIEFING.team, BRIEFING.team.first_person, BRIEFING.rates, 0.0)
    state = State(position=(1.0, 1.0), velocity=(0.0, 0.0), mode="waiting")
    assert [hear(device, state, now_s) for now_s in (59.0, 61.0)] == [UNLED, LONG_UNLED]
