"""Which radio's signal the person's page is told."""

from __future__ import annotations

from pathlib import Path

import pytest

from launcher.describe.scenario_file.preparation import prepare
from launcher.watch.device.own_signal import OwnSignal
from protocol.messages import AnyBody, Envelope, LinkReport, MeasuredLink, RouterDown
from tests.step_scenarios import CORRIDOR


@pytest.fixture
def signal(tmp_path: Path) -> OwnSignal:
    """Of a person who has a router `hall` in the corridor, and carries the router `spare`."""
    (file := tmp_path / "walk.toml").write_text(CORRIDOR)
    return OwnSignal(prepare(file, lambda _: None).mission, "agent")


def said(sender: str, body: AnyBody) -> Envelope:
    return Envelope(sender=sender, incarnation=0, sequence=0, sent_at_s=0.0, body=body)


def reported(sender: str, delivery: float = 1.0, **signals_dbm: float | None) -> Envelope:
    links = (MeasuredLink(to=to, by="heard", delivery=delivery, signal_dbm=dbm) for to, dbm in signals_dbm.items())
    return said(sender, LinkReport(links=tuple(links)))


def shown(signal: OwnSignal, now_s: float) -> tuple[str, float | None]:
    frame = signal.frame(now_s)
    return frame.radio, frame.signal_dbm


def test_no_signal_is_shown_unless_a_working_link_to_the_person_has_lately_had_one(signal: OwnSignal) -> None:
    signal.hear(reported("base", agent=None, hall=-40.0), 0.0)
    signal.hear(reported("hall", 0.0, agent=-60.0), 0.0)
    assert shown(signal, 0.0) == ("", None)
    signal.hear(reported("hall", agent=-60.0), 1.0)
    assert [shown(signal, now_s) for now_s in (5.4, 5.6)] == [("hall", -60.0), ("", None)]


def test_a_radio_that_is_linked_to_the_base_station_goes_before_a_stronger_one(signal: OwnSignal) -> None:
    signal.hear(reported("base", agent=-79.0), 0.0)
    signal.hear(reported("hall", agent=-50.0), 0.0)
    assert shown(signal, 0.0) == ("base", -79.0)
    signal.hear(reported("hall", agent=-50.0, base=None), 1.0)
    assert shown(signal, 1.0) == ("hall", -50.0)


def test_a_carried_router_counts_only_once_its_carrier_has_put_it_down(signal: OwnSignal) -> None:
    signal.hear(reported("base", agent=-79.0, spare=-79.0), 0.0)
    signal.hear(reported("spare", agent=-20.0, base=-79.0), 0.0)
    signal.hear(said("hall", RouterDown(router="spare")), 0.0)
    assert shown(signal, 0.0) == ("base", -79.0)
    signal.hear(said("agent", RouterDown(router="spare")), 1.0)
    assert shown(signal, 1.0) == ("spare", -20.0)
