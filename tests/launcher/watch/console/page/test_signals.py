"""The console's curves and the phone's meter show the signals that were measured, and no others."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from agents.core.records import AnyRecord, Measured, Told
from agents.mission import Mission
from agents.reporting.map_report import describe_map
from launcher.watch.console.frames import CapacityFrame, ConsoleFrame, Play, SignalFrame
from launcher.watch.console.player import Player
from launcher.watch.console.recorded_film import RecordedFilm
from launcher.watch.console.recorded_messages import make_reel
from launcher.watch.console.signal_scale import SignalScale
from launcher.watch.device.phone_page import FOLDERS
from protocol.carrying.notices import Capacity
from protocol.messages import ChainReport, Envelope, LinkReport, MeasuredLink, PersonContact
from tests.launcher.crew_messages import CREW
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.repeating_team import ROOM, Repeating
from tests.launcher.watch.console.page.shown_mission import Broken
from tests.missions import make_mission

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]


def link(to: str, signal_dbm: float | None, delivery: float = 1.0) -> MeasuredLink:
    return MeasuredLink(to=to, by="heard", delivery=delivery, signal_dbm=signal_dbm)


def walk() -> Iterator[tuple[float, str, AnyRecord]]:
    """No signal is measured for 5 s. The person's then falls by 1 dB a second, and is lost from 30 s to 35 s."""
    for second in range(1, 41):
        holds = not 30 <= second < 35
        is_measured = second >= 5
        route = ("base", "robot1", "agent") if holds else ()
        chain = ChainReport(
            epoch=1, leader="base", holds=holds, rests_on="measurements", since_s=0.0, links=(), text="", route=route
        )
        own = link("agent", -40.0 - second if holds and is_measured else None, float(holds))
        yield second - 0.05, "base", Measured(links=(link("robot1", -50.0 if is_measured else None),))
        yield second - 0.05, "robot1", Measured(links=(link("base", -56.0 if is_measured else None), own))
        yield from ((second - 0.05 + 0.1 * tenth, "base", Told(body=chain)) for tenth in range(10))


class Walked(RecordedFilm):
    def __init__(self, mission: Mission) -> None:
        self.mission = mission
        self.map = describe_map(ROOM)
        self.plans = ()
        self.reel = make_reel(walk(), mission)
        self.duration_s = 40.0


def test_a_replay_draws_each_link_of_the_route_with_a_gap_where_nothing_was_measured(
    page: Page, tmp_path: Path
) -> None:
    player = Player(Walked(make_mission((1.0, 1.0), (11.0, 7.0), [(6.0, 4.0)])))
    player.play(Play(at_s=39.5, paused=True))
    values = page.locator("#curves span")
    person = page.locator("#peers .person")
    with serving(player, tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#curves b")).to_have_text(["base – robot1", "robot1 – person"])
        expect(values).to_have_text(["−56 dBm, strong", "−79 dBm, failing"])
        expect(person).to_have_text("personin contactvia robot1 (−79 dBm, failing)")
        limit, curve = (path.get_attribute("d") or "" for path in page.locator("#curves li:last-child path").all())
        (sensitivity,) = map(float, re.findall(r" (\d+)", limit))
        strokes = [re.findall(r"([\d.]+) (\d+)", stroke) for stroke in curve.split("M")[1:]]
        drawn = [[(float(x) - 20.5, sensitivity - float(y) - 82.0) for x, y in stroke] for stroke in strokes]
        assert drawn == [  # a page that comes later learns times only to the second
            [(pytest.approx(second, abs=1.0), -40 - second) for second in seconds]
            for seconds in (range(5, 30), range(35, 40))
        ]

        person.click()
        expect(person).to_have_attribute("aria-pressed", "true")
        player.play(Play(at_s=33.5))
        expect(values).to_have_text(["−56 dBm, strong", "not measured"])
        expect(page.locator("#curves small")).to_have_text(["last route"] * 2)
        expect(person).to_contain_text("no contact")
        player.play(Play(at_s=3.5))
        expect(page.locator("#signals")).to_have_text("SignalsNone is measured on the route.")
        expect(person).to_have_text("personin contactvia robot1")


def test_a_crew_has_one_curve_for_a_link_that_its_routes_share(page: Page, tmp_path: Path) -> None:
    persons = tuple(
        PersonContact(agent=name, state="kept", holds=True, since_s=9.0, text="", route=("base", "robot1", name))
        for name in CREW.person_traits
    )
    said = (
        ("base", ChainReport(epoch=1, leader="base", holds=True, since_s=9.0, links=(), text="", persons=persons)),
        ("robot1", LinkReport(links=(link("base", -70.0), link("anna", -74.0, 0.9), link("ben", -75.0)))),
    )
    envelopes = tuple(Envelope(sender=who, incarnation=0, sequence=0, sent_at_s=0.0, body=body) for who, body in said)
    with serving(Repeating(CREW, envelopes), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#curves span")).to_have_text(
            ["−70 dBm, good", "−74 dBm, fair", "−75 dBm, weak", "not measured"]
        )
        expect(page.locator("#curves li").nth(1)).to_have_attribute("title", re.compile("^robot1 – anna: 90 %"))
        expect(page.locator("#persons li").first).to_contain_text("via robot1 (−74 dBm, fair)")
        expect(page.locator("#peers .person")).to_have_count(0)


class Metering(Broken):
    """A person's server that repeats a signal, and the route to the base station."""

    signal_dbm: float | None = None
    route: tuple[str, ...] = ("agent", "hall", "base")

    def greeting(self) -> list[ConsoleFrame]:
        scale = SignalScale.of(sensitivity_dbm=-90.0)
        capacity = Capacity(route=self.route, round_trip_s=0.1, at_least_bit_s=100_000, waiting_bytes={})
        return [
            SignalFrame(scale=scale, radio="hall", signal_dbm=self.signal_dbm),
            CapacityFrame(capacity=capacity, voice_refusal=""),
        ]

    look = greeting


def test_the_phone_has_bars_only_for_a_measured_signal_while_it_is_in_contact(page: Page, tmp_path: Path) -> None:
    peer = Metering()
    reading = page.locator("#reading")
    bars = page.locator("#bars .lit")
    page.set_viewport_size({"width": 360, "height": 640})
    with serving(peer, tmp_path / "address", FOLDERS) as door:
        page.goto(door.address)
        for signal_dbm, words, count in (
            (-88.0, "Failing signal: −88 dBm at hall.", 1),
            (None, "No signal is measured.", 0),
            (-78.0, "Good signal: −78 dBm at hall.", 4),
        ):
            peer.signal_dbm = signal_dbm
            expect(reading).to_have_text(words)
            expect(bars).to_have_count(count)
        peer.route = ()
        expect(reading).to_have_text("No contact: −78 dBm at hall.")
        expect(bars).to_have_count(0)
