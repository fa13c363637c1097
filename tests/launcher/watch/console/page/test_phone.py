"""The person's page in a real browser: alone, and with a console at the other end of a live chain."""

from __future__ import annotations

import re
from contextlib import ExitStack
from pathlib import Path

import msgspec
import pytest
from msgspec import structs
from playwright.sync_api import Browser, Page, expect
from typer.testing import CliRunner

from agents.leader.advice.leaving_taps import LEAVING, STAYING
from agents.leader.advice.router_taps import confirmation_of
from agents.reporting.map_report import describe_building
from launcher.cli import app
from launcher.watch.console.frames import BuildingFrame, ConsoleFrame, MessagesFrame, OwnerFrame, TextLine, TextsFrame
from launcher.watch.console.server import PAGE
from launcher.watch.device.phone_page import FOLDERS
from protocol.messages import Advice, Envelope
from tests.launcher.watch.console.page.conftest import PATIENCE_MS, serving
from tests.launcher.watch.console.page.phone_servers import RADIO, SCENARIO, SPY, WORKING, Advising, serving_command
from tests.launcher.watch.console.page.shown_mission import HALL
from tests.tower import ATTIC, GROUND, LOWER_FLIGHT, UPPER, at, tower

pytestmark = pytest.mark.timeout(240)


def wait_until(page: Page, condition: str) -> None:
    """Playwright's own wait evaluates text in the page, which the page forbids."""
    for _ in range(int(PATIENCE_MS / 50)):
        if page.evaluate(f"() => {condition}"):
            return
        page.wait_for_timeout(50)
    raise AssertionError(f"never: {condition}")


def test_the_phone_signals_each_advice_and_drops_one_that_is_not_repeated(page: Page, tmp_path: Path) -> None:
    peer = Advising()
    title = page.locator("#title")
    detail = page.locator("#detail")
    page.add_init_script(SPY + "delete window.AudioEncoder;")
    with serving(peer, tmp_path / "address", FOLDERS) as door:
        page.goto(door.address)
        page.locator("#speak").click()
        expect(page.locator("#talk-fault")).to_contain_text("This browser has no Opus")
        wait_until(page, "document.getElementById('muted').hidden")

        peer.advice = Advice(epoch=1, what="wait", for_s=4.2, valid_for_s=1.0, text="Wait here for about 4 s.")
        expect(page.locator("header")).to_contain_text(re.compile(r"Wait here\s+for about 4 s"))
        wait_until(page, "heard.tones > 0 && heard.vibrations > 0")
        # A person who waits in a robot's way, or on the stairs, must not hear "Wait here".
        aside = (9.0, 5.0), (9.0, 7.0)
        peer.advice = Advice(epoch=1, what="wait", for_s=6.0, way=aside, valid_for_s=1.0, text="Wait at the top.")
        expect(page.locator("header")).to_contain_text(re.compile(r"Move, then wait\s+Wait at the top. About 2\sm."))
        wait_until(page, "heard.words.includes('Move, then wait.')")
        peer.advice = structs.replace(peer.advice, way=((9.0, 6.5), aside[1]))
        expect(title).to_have_text("Wait here")
        west_then_south = ((9.0, 5.0), (7.0, 5.1), (5.0, 5.0), (5.0, 2.0))
        peer.advice = Advice(epoch=1, what="back", way=west_then_south, valid_for_s=1.0, text="Go back. <b>")
        expect(detail).to_have_text("<b> About 4 m, then left 3 m.")
        start, *_, corner, end = page.locator("#way polyline").evaluate("line => [...line.points].map(p => [p.x, p.y])")
        assert corner[1] < start[1] and end[0] < corner[0]  # up, and then to the left

        peer.advice = Advice(epoch=1, what="slow", put_down="spare", valid_for_s=1.0, text="Slow down.")
        expect(page.locator("header")).to_contain_text(re.compile(r"Put a radio down here\s.*Otherwise: Slow down"))
        wait_until(page, "heard.words.includes('Put a radio down here.')")
        page.get_by_text("Tap when spare is down").click()
        expect(page.locator("#lines")).to_contain_text(confirmation_of("spare"))
        expect(title).to_have_text("Slow down")
        expect(page.locator("#router")).to_be_hidden()

        peer.advice = Advice(epoch=1, what="go", valid_for_s=1.0, text="Go on.")
        expect(title).to_have_text("Go on")
        peer.advice = None
        expect(title).to_have_text("No advice")
        expect(detail).to_contain_text("Do not go on.")


def test_a_caller_is_not_told_to_move_before_they_wait(page: Page, tmp_path: Path) -> None:
    page.add_init_script(SPY)
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        page.goto(door.address)
        page.locator("header").dispatch_event("click")
        words = page.evaluate(
            """async () => {
                const { Signals } = await import("./signals.js");
                heard.words = [];
                for (const hasCalled of [false, true]) new Signals().tell("move", false, false, hasCalled);
                return heard.words;
            }"""
        )
        assert words == ["Move, then wait.", "Wait here."]


@pytest.mark.long
def test_the_way_back_names_stairs_and_lifts_and_does_not_jump(page: Page, tmp_path: Path) -> None:
    class InTower(Advising):
        def greeting(self) -> list[ConsoleFrame]:
            return [BuildingFrame(building=describe_building(tower().building)), *super().greeting()]

    peer = InTower()
    detail = page.locator("#detail")
    ways = {
        (
            at(9, 2, UPPER),
            at(9, 3, UPPER),
            at(9, 3, LOWER_FLIGHT),
            at(9, 6, LOWER_FLIGHT),
            at(7.5, 6, LOWER_FLIGHT),
            at(7.5, 3, LOWER_FLIGHT),
            at(7.5, 3, GROUND),
            at(7.5, 1, GROUND),
        ): "About 1 m, then the stairs down to ground, then 2 m.",
        (at(7.5, 4, LOWER_FLIGHT), at(7.5, 3, LOWER_FLIGHT), at(7.5, 3, GROUND)): "Take the stairs down to ground.",
        (
            at(4, 7, GROUND),
            at(1, 7, GROUND),
            at(1, 7, ATTIC),
            at(1, 3, ATTIC),
        ): "About 3 m, then the lift to attic, then 4 m.",
    }
    with serving(peer, tmp_path / "address", FOLDERS) as door:
        page.goto(door.address)
        for way, words in ways.items():
            peer.advice = Advice(epoch=1, what="back", way=way, valid_for_s=1.0, text="Go back.")
            expect(detail).to_have_text(words)
        start, corner, end = page.locator("#way polyline").evaluate("line => [...line.points].map(p => [p.x, p.y])")
        assert (start[1] - corner[1], corner[0] - end[0]) == pytest.approx((60.0, 80.0))  # 3 m ahead, 4 m to the left


def pass_time(page: Page, seconds: int, shake_m_s2: float | None) -> list[str]:
    """Run the page's clock, while the phone is carried with 2 steps a second, or has no sensor. What it says."""
    page.evaluate("heard.words = []")
    page.evaluate(
        """shake => {
            clearInterval(window.sensor);
            if (shake !== null) window.sensor = setInterval(() => {
                const z = 9.6 + shake * Math.sin(4 * Math.PI * performance.now() / 1000);
                const reading = { accelerationIncludingGravity: { x: 0, y: 0, z } };
                dispatchEvent(new DeviceMotionEvent("devicemotion", reading));
            }, 50);
        }""",
        shake_m_s2,
    )
    page.clock.run_for(1000 * seconds)
    return page.evaluate("heard.words")


REPEATING = """
window.WebSocket = class {
    constructor() {
        setTimeout(() => this.onopen(), 0);
        setInterval(() => {
            const body = { kind: "advice", what, for_s: null, way: [], valid_for_s: 1.5, text: "", agent: "agent" };
            this.onmessage({ data: JSON.stringify({ kind: "messages", messages: what ? [{ body }] : [] }) });
        }, 500);
    }
};
window.what = "go";
"""
"""A peer that repeats an advice by the page's own clock."""


@pytest.mark.long
def test_wait_and_go_back_are_repeated_until_they_are_obeyed_or_over(page: Page, tmp_path: Path) -> None:
    page.clock.install(time=0)
    page.clock.pause_at(1)
    page.add_init_script(SPY + REPEATING)
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        page.goto(door.address)
        page.locator("header").dispatch_event("click")
        assert pass_time(page, 10, 3.0) == ["Go on."]
        page.evaluate("what = 'wait'; heard.vibrations = 0")
        assert pass_time(page, 11, 3.0) == ["Wait here."] * 3
        assert page.evaluate("heard.vibrations") == 3
        pass_time(page, 3, 0.2)
        assert pass_time(page, 20, 0.2) == [], "the person stands"
        assert pass_time(page, 6, 3.0) == ["Wait here."] * 2, "and walks on"
        assert pass_time(page, 8, None) == ["Wait here."] * 2, "nothing shows that the person stands"
        page.evaluate("what = 'back'")
        assert pass_time(page, 11, 0.2) == ["Go back."] * 3
        page.evaluate("what = null")
        assert pass_time(page, 14, 3.0) == ["No advice. Do not go on."] * 2
        page.evaluate("what = 'go'")
        assert pass_time(page, 10, 3.0) == ["Go on."]


@pytest.mark.long
def test_a_mayday_stays_until_its_end_whatever_restarts_and_not_into_the_next_mission(
    page: Page, tmp_path: Path
) -> None:
    go = Advice(epoch=1, what="go", valid_for_s=60.0, text="Go on.")
    call = TextLine(id="1", sender="agent", channel="mayday", text="I need help.", at_s=9.0, state="waiting")

    def shown(*lines: TextLine, is_whole: bool = True, advice: Advice = go, mission: str = "first") -> str:
        said = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=0.0, body=advice)
        frames = OwnerFrame(mission=mission), TextsFrame(lines=lines, is_whole=is_whole)
        told = msgspec.json.encode((*frames, MessagesFrame(time_s=0.0, messages=(said,)))).decode()
        page.clock.run_for(10)
        page.evaluate("frames => JSON.parse(frames).forEach(tell)", told)
        return " ".join(" ".join(page.locator("#title, #detail, #call").all_inner_texts()).split())

    page.clock.install(time=0)
    page.clock.pause_at(1)
    page.add_init_script(SPY + RADIO)
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        page.goto(door.address)
        assert shown() == "Go on"
        page.locator("#mayday").hover()
        page.mouse.down()
        page.clock.run_for(2300)
        assert shown().startswith("Mayday Not sent yet")

        page.reload()  # and the radio starts again without the call
        assert shown(is_whole=False).startswith("Mayday Not sent yet") and page.evaluate("written") == []
        assert shown().startswith("Mayday Not sent yet")
        (again,) = page.evaluate("written")
        assert (again["channel"], again["text"]) == ("mayday", "I need help.")
        call = structs.replace(call, id=again["token"])
        back = Advice(epoch=0, what="back", valid_for_s=60.0, text="Go back.")
        assert re.fullmatch(r"Mayday Not delivered yet.* Go back\. Stay if you cannot move\.", shown(call, advice=back))
        call = structs.replace(call, state="delivered")
        assert shown(call) == "Mayday Delivered to the base station. Not acknowledged yet."
        call = structs.replace(call, acknowledgement="received")
        assert shown(call) == (acknowledged := "Mayday ✓ An operator has acknowledged your mayday.")

        page.reload()  # and the radio starts again with the call
        call = structs.replace(call, id="agent/mayday/9.0")
        assert shown(is_whole=False) == shown(call) == acknowledged
        assert "Go on." not in page.evaluate("heard.words")
        assert shown(structs.replace(call, ending="received")) == "Go on ✓ An operator has ended your mayday."
        assert shown(structs.replace(call, id="2", at_s=20.0)) == acknowledged
        assert shown(mission="second") == "Go on" and page.evaluate("written") == []


@pytest.mark.long
@pytest.mark.parametrize(
    ("defect", "name", "says"),
    [
        ("", "", ""),
        ("Object.defineProperty(AudioContext.prototype, 'state', { value: 'suspended' })", "Sound", "plays none"),
        ("delete Navigator.prototype.wakeLock", "Screen", "Turn off auto-lock"),
        ("navigator.wakeLock.request = () => Promise.reject()", "Screen", "power saving"),
        ("delete window.AudioEncoder", "Microphone", "no Opus"),
        (
            "navigator.mediaDevices.getUserMedia = () => Promise.reject({ name: 'NotAllowedError' })",
            "Microphone",
            "Allow",
        ),
        ("navigator.mediaDevices.getUserMedia = async () => silence", "Microphone", "picks up nothing"),
        ("speechSynthesis.getVoices = () => []", "Speech", "no voice"),
    ],
)
def test_the_check_at_the_start_names_what_does_not_work(
    page: Page, tmp_path: Path, defect: str, name: str, says: str
) -> None:
    page.add_init_script(SPY + WORKING + defect)
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        page.goto(door.address)
        page.get_by_role("button", name="Tap here to turn on and check").click()
        expect(page.locator("#findings .works, #findings .fails")).to_have_count(4)
        expect(page.locator("#findings .fails")).to_have_text([re.compile(f"{name} .*{says}")] if name else [])
        expect(page.locator("#mayday")).to_be_visible()
        page.get_by_role("button", name="Close").click()
        if not name:
            expect(page.locator("#check")).to_be_hidden()
            page.evaluate("lock.released = true")
        expect(page.locator("#check")).to_have_text(f"Not working: {name.lower() or 'screen'}. Tap to check again.")


def test_the_styles_of_the_phone_use_nothing_that_came_after_2021() -> None:
    styles = "".join(
        file.read_text() for file in (FOLDERS[0] / "phone.css", PAGE / "colours.css", PAGE / "talk/talk.css")
    )
    assert not re.findall(r"light-dark\(|color-mix\(|oklch\(|\d[dsl]v[hw]|:has\(|@layer|@container|&", styles)


@pytest.mark.long
@pytest.mark.processes
def test_text_mayday_and_voice_pass_between_phone_and_console_over_a_live_chain(
    browser: Browser, page: Page, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("DISPLAY", "WAYLAND_DISPLAY"):
        monkeypatch.delenv(name, raising=False)
    HALL.save(tmp_path / "hall.json")
    (tmp_path / "hall.toml").write_text(SCENARIO)
    assert CliRunner().invoke(app, ["keys", "init", str(tmp_path / "hall.toml")]).exit_code == 0
    with ExitStack() as stack:
        console = page
        phone = stack.enter_context(browser.new_page(viewport={"width": 390, "height": 760}))
        packets: list[bytes | str] = []
        console.on("websocket", lambda socket: socket.on("framereceived", lambda frame: packets.append(frame)))
        phone.route_web_socket(re.compile("feed"), lambda socket: socket.close())  # so the phone uses plain requests
        phone.on("pageerror", lambda fault: pytest.fail(str(fault)))
        addresses = [
            stack.enter_context(serving_command(tmp_path, "Console", "run", "hall.toml", "--console")),
            stack.enter_context(serving_command(tmp_path, "Device", "device")),
        ]
        for one, address in zip((console, phone), addresses, strict=True):
            one.add_init_script(SPY)
            one.goto(address, timeout=PATIENCE_MS)
        expect(console.locator("#capacity")).to_contain_text("over 2 links")

        phone.locator("#mayday").click()  # by accident
        phone.get_by_role("button", name="I am OK").click()
        console.locator("#text").press_sequentially("ho <b>")  # H and O are also keys of the console
        console.keyboard.press("Enter")
        expect(console.locator("#lines .received")).to_have_text(re.compile("^I am OK.*the person$"))
        expect(phone.locator("#lines .received span")).to_have_text("ho <b>")
        for one in (console, phone):
            expect(one.locator("#lines .delivered")).to_have_count(1)
        expect(console.locator("#notes li")).to_have_count(0)

        for speaker, hearer in ((phone, console), (console, phone)):
            speaker.locator("#speak").hover()
            speaker.mouse.down()
            wait_until(hearer, "heard.packets >= 25 && heard.loudest > 0.05")
            speaker.mouse.up()
        # RFC 6716, 3.1: the first byte of a packet gives the length of a frame, stereo, and the number of frames.
        of_20_ms = {1, 5, 9, 13, 15, 19, 23, 27, 31}
        assert {packet[0] for packet in packets if isinstance(packet, bytes)} <= {kind << 3 for kind in of_20_ms}

        expect(console.locator("#mayday")).to_be_hidden()
        tones = console.evaluate("heard.tones")
        phone.locator("#mayday").hover()
        phone.mouse.down()
        expect(phone.locator("#detail")).to_contain_text("Delivered to the base station")
        phone.mouse.up()
        wait_until(console, f"heard.tones >= {tones} + 4")
        console.reload()
        expect(console).to_have_title(re.compile("^MAYDAY"))
        expect(console.locator("#mayday-title")).to_have_text(re.compile(r"^Mayday from the person at [\d:]+$"))
        console.get_by_role("button", name="Acknowledge").click()
        expect(console).not_to_have_title(re.compile("^MAYDAY"))
        phone.evaluate("() => localStorage.clear()")  # the radio keeps the call too
        phone.reload()
        expect(phone.locator("header")).to_contain_text(re.compile(r"Mayday\s+✓ An operator has acknowledged"))
        there = r"Within \d+\.\d m of \(8\.5, 1\.0\)"
        expect(console.locator("#callers")).to_contain_text(re.compile(f"The person: {there}"))
        expect(console.locator("#alarms")).to_contain_text(re.compile(f"At the call.*{there}"))
        console.get_by_role("button", name="End the mayday").click()
        console.locator("#confirmation").get_by_role("button", name="End the mayday").click()
        expect(console.locator("#mayday")).to_be_hidden()
        expect(phone.locator("#call")).to_contain_text("An operator has ended")
        expect(console.locator("#links")).to_contain_text("%, by messages")

        phone.get_by_role("button", name=LEAVING).click()
        expect(console.locator("body")).to_contain_text("leaving: the person is leaving")
        phone.reload()
        phone.get_by_role("button", name="Leaving. Tap to stay").click()
        expect(console.locator("#lines .received").last).to_contain_text(STAYING)
        expect(console.locator("body")).not_to_contain_text("the person is leaving")
