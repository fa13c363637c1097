"""The terminal of a live run tells of a gap."""

from __future__ import annotations

from dataclasses import replace

import pytest

from launcher.run.live.observer import Status, TeamView
from launcher.run.live.person_view import ContactView
from protocol.buses.bus import BusEvent, Received
from protocol.keys import Address
from protocol.messages import ChainReport, Envelope, Heartbeat, RouterStatus, encode
from tests.split_team import DIES_S, MISSION, split_mission
from tests.terminal_text import panel_of, rows_of


def status_at(events: list[tuple[float, BusEvent]], now_s: float) -> Status:
    view = TeamView(MISSION)
    for at_s, event in events:
        if at_s <= now_s:
            view.handle(event, at_s)
    return view.status(now_s)


@pytest.mark.long
def test_the_panel_names_the_silent_robot_its_closers_and_who_acts() -> None:
    run = split_mission()
    now_s = DIES_S + 4.0
    assert rows_of(status_at(run.events, 5.0), MISSION, 5.0)["Route"].startswith("base → robot1 → robot2 → robot3 → ")
    panel = " ".join(panel_of(status_at(run.events_at_base(), now_s), MISSION, now_s))
    for words in ("base acts as leader", "robot2 has failed", "(8.", "beyond the gap: robot3", "should be"):
        assert words in panel
    rows = rows_of(status_at(run.events, now_s), MISSION, now_s)
    assert "robot3 leads" in rows["Team"] and rows["Route"] == "none"
    assert "the gap in about" in rows["Gap"] and "beyond the gap:" not in " ".join(rows.values())


def test_a_listener_that_hears_both_sides_keeps_to_the_leader_until_that_is_silent() -> None:
    led, alone = (ChainReport(epoch=2, leader=one, holds=False, since_s=1.0, links=(), text="") for one in ("a", None))
    view = ContactView()
    kept = []
    for now_s, chain in ((0.0, led), (0.3, alone), (0.5, led), (0.8, alone), (1.4, alone)):
        view.hear(chain, now_s)
        kept.append(view.chain and view.chain[0])
    assert kept == [led, led, led, led, alone]


def test_a_report_counts_although_a_later_message_of_another_kind_has_overtaken_it() -> None:
    held, broken = (
        ChainReport(epoch=1, leader="base", holds=one, since_s=0.0, links=(), text="") for one in (True, False)
    )
    view = TeamView(MISSION)
    for sequence, body in ((5, Heartbeat(role="base_station", mode="holding")), (4, broken), (3, held)):
        envelope = Envelope(sender="base", incarnation=0, sequence=sequence, sent_at_s=1.0, body=body)
        view.handle(Received(Address("team", "base", envelope.kind).key, encode(envelope)), 1.0)
    assert view.status(1.0).chain == broken


def test_the_panel_names_only_the_routers_that_have_been_put_down() -> None:
    states = {"one": "put_down", "two": "carried", "hall": "placed"}
    routers = tuple(RouterStatus(name=name, state=one, is_heard=True, carrier="agent") for name, one in states.items())
    chain = ChainReport(epoch=1, leader="base", holds=True, since_s=0.0, links=(), text="", routers=routers)
    status = status_at([], 1.0)
    assert "Routers" not in rows_of(status, MISSION, 1.0)
    assert rows_of(replace(status, chain=chain), MISSION, 1.0)["Routers"] == "the person has put one down"
