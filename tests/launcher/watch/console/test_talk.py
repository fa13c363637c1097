"""What a page's server hands to its peer."""

from __future__ import annotations

from queue import SimpleQueue
from unittest.mock import create_autospec

import pytest
from msgspec import structs

from launcher.watch.console import talk
from launcher.watch.console.frames import Write
from protocol.buses.data_client import DataClient
from tests.missions import make_mission


@pytest.mark.parametrize(
    ("channel", "age_s", "stated"),
    [("mayday", 20.0, "text/plain;at_s=40.000"), ("text", 20.0, "text/plain;at_s=40.000"), ("text", 0.0, None)],
)
def test_what_has_waited_in_the_page_is_dated_in_mission_time(monkeypatch, channel, age_s, stated):
    put = SimpleQueue()
    client = create_autospec(DataClient)
    client.return_value.past_texts.return_value = ()
    client.return_value.put.side_effect = lambda *message, encoding: put.put((*message, encoding))
    monkeypatch.setattr(talk, "DataClient", client)
    mission = structs.replace(make_mission((1.0, 1.0), (3.0, 1.0), [(2.0, 1.5)]), real_time_factor=0.5)

    link = talk.Talk(mission, mission.entry("agent"), lambda: 50.0, None)
    try:
        link.write(Write(id=1, token="1", channel=channel, text="I need help.", age_s=age_s))
        assert put.get() == (channel, b"I need help.", stated)
    finally:
        link.close()
