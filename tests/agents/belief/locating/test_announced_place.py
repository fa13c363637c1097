from __future__ import annotations

import pytest

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.core.role import Heard
from protocol.keys import Address
from protocol.messages import Envelope, Intent, Point


def say(place: Point, sent_at_s: float, *, sender: str = "agent", incarnation: int = 0) -> Heard:
    intent = Intent(position=place, velocity=(0.0, 0.0), mode="moving")
    envelope = Envelope(sender=sender, incarnation=incarnation, sequence=0, sent_at_s=sent_at_s, body=intent)
    return Heard(Address("team", sender, "intent"), envelope)


def test_a_late_message_says_where_the_agent_was_then() -> None:
    place = AnnouncedPlace("agent")
    assert place.latest is None
    for event, now_s in (
        (say((1.0, 0.0), 1e9), 5.0),
        (say((2.0, 0.0), 1e9 + 1.0), 6.7),
    ):  # the second took 0.7 s longer
        place.handle(event, now_s)
    latest = place.latest
    assert latest is not None
    assert latest[0] == (2.0, 0.0)
    assert latest[1] == pytest.approx(6.0)


def test_strangers_and_messages_that_were_overtaken_say_nothing() -> None:
    place = AnnouncedPlace("agent")
    place.handle(say((1.0, 0.0), 101.0), 1.0)
    place.handle(say((2.0, 0.0), 100.9), 1.1)
    place.handle(say((3.0, 0.0), 102.0, sender="robot1"), 2.0)
    latest = place.latest
    assert latest == ((1.0, 0.0), pytest.approx(1.0))


def test_a_new_process_may_have_another_clock() -> None:
    place = AnnouncedPlace("agent")
    place.handle(say((1.0, 0.0), 101.0), 1.0)
    place.handle(say((2.0, 0.0), 50.0, incarnation=1), 3.0)
    assert place.latest == ((2.0, 0.0), pytest.approx(3.0))
