"""Messages in a real browser: they give no orders, stay in their mission, and can be read on a small phone."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from msgspec import structs
from playwright.sync_api import Page, expect

from launcher.watch.console.frames import (
    CapacityFrame,
    EndedFrame,
    MessagesFrame,
    OwnerFrame,
    SignalFrame,
    TextLine,
    TextsFrame,
)
from launcher.watch.console.server import PAGE
from launcher.watch.console.signal_scale import SignalScale
from launcher.watch.device.phone_page import FOLDERS
from protocol.messages import Advice, Envelope
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.phone_servers import Advising
from tests.launcher.watch.console.page.played_server import open_page, tell
from tests.launcher.watch.console.page.shown_mission import Broken

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]

NO_CHAIN = CapacityFrame(capacity=None, voice_refusal="")
GO = Advice(epoch=1, what="go", valid_for_s=600.0, text="Go on.")
WARNING = "Do NOT use the north stairs, the ceiling is coming down. Go back to the lobby and wait there for us."


def advising(advice: Advice) -> MessagesFrame:
    said = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=0.0, body=advice)
    return MessagesFrame(time_s=0.0, messages=(said,))


def written(page: Page) -> list[str]:
    """The texts and the orders that the page has sent since the last call."""
    return [one.get("text") or one["order"]["what"] for one in page.evaluate("written.splice(0)")]


def test_no_order_comes_from_the_letters_of_a_message(page: Page, tmp_path: Path) -> None:
    sentence = "how are you, more lights"
    with serving(Broken(), tmp_path / "address") as door:
        open_page(page, door.address)
        tell(page, *Broken().greeting(), NO_CHAIN)

        page.locator("#text").fill("hello")
        page.get_by_role("button", name="Send").click()
        page.keyboard.type(sentence)
        page.keyboard.press("Enter")
        assert written(page) == ["hello", sentence]

        page.locator("#title").click()
        page.locator("#hold").click()
        page.keyboard.type(sentence)
        assert written(page) == ["hold"], "only the click"

        page.keyboard.press("Escape")
        page.locator("#peers b", has_text="robot1").click()
        page.keyboard.type(sentence)
        page.keyboard.press("Enter")
        assert written(page) == []
        page.keyboard.press("Alt+l")
        page.locator("#text").press("Alt+h")
        assert written(page) == ["leave", "hold"]


def begin_sending(page: Page) -> None:
    page.locator("#peers b", has_text="robot1").click()
    page.get_by_role("menuitem", name="Send robot1 to a position").click()


def ask_to_close(page: Page) -> None:
    page.locator("#area").click()
    for corner in (200, 260):
        page.locator("#team").click(position={"x": corner, "y": corner})
    page.get_by_role("menuitem", name="Close this area").click()


BEGINNINGS = {
    "a robot's menu": lambda page: page.locator("#peers b", has_text="robot1").click(),
    "the map's menu": lambda page: page.locator("#team").click(position={"x": 300, "y": 200}),
    "a goal is awaited": begin_sending,
    "an area is awaited": lambda page: page.locator("#area").click(),
    "a question": ask_to_close,
    "the help": lambda page: page.locator("#help").click(),
    "a message": lambda page: page.locator("#text").click(),
}
"""What an operator may have begun with the mouse."""


def test_whatever_is_open_no_sentence_gives_an_order_and_alt_h_holds_all(page: Page, tmp_path: Path) -> None:
    def orders() -> list[tuple[str, str | None]]:
        asked = [wish["order"] for wish in page.evaluate("written.splice(0)") if "order" in wish]
        return [(order["what"], order["robot"]) for order in asked]

    def begin_anew(begin) -> None:
        for _ in range(2):  # the first may only close a menu
            page.keyboard.press("Escape")
        page.locator("#title").click()
        tell(page, *Broken().greeting(), NO_CHAIN)
        begin(page)

    with serving(Broken(), tmp_path / "address") as door:
        open_page(page, door.address)
        for name, begin in BEGINNINGS.items():
            begin_anew(begin)
            page.keyboard.type("hold still\nnot that\n\ngo on to it\n")
            assert orders() == [], name

            begin_anew(begin)
            page.keyboard.press("Alt+h")
            assert orders() == [("hold", None)], name

        page.locator("#text").dispatch_event("keydown", {"key": "˙", "code": "KeyH", "altKey": True})  # as on a Mac
        assert orders() == [("hold", None)]

        begin_anew(begin_sending)
        page.keyboard.type("t\n")
        page.keyboard.press("Alt+r")
        assert orders() == [("go", "robot1")], "the keyboard still gives the order, with Alt"


CHOOSE_AND_PRESS_T = """(choice) => new Promise((resolve) => {
    choice.closest("[popover]").addEventListener("toggle", ({ newState }) => newState === "closed" && resolve());
    choice.click();
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "t", bubbles: true }));
})"""
"""Presses the key before the browser has told the page that the menu has closed, and waits until it has."""


def test_a_cursor_that_is_set_at_once_after_a_choice_stays(page: Page, tmp_path: Path) -> None:
    with serving(Broken(), tmp_path / "address") as door:
        open_page(page, door.address)
        tell(page, *Broken().greeting(), NO_CHAIN)
        page.locator("#peers b", has_text="robot1").click()
        page.get_by_role("menuitem", name="Send robot1 to a position").evaluate(CHOOSE_AND_PRESS_T)

        page.keyboard.press("Enter")
        page.keyboard.press("Alt+r")
        assert written(page) == ["go"]


@pytest.mark.parametrize("is_phone", [True, False])
def test_a_text_outlasts_a_reload_and_is_not_promised_after_the_end(page: Page, tmp_path: Path, is_phone: bool) -> None:
    greeting = [OwnerFrame(mission="first"), NO_CHAIN] if is_phone else [*Broken().greeting(), NO_CHAIN]
    with serving(Advising(), tmp_path / "address", FOLDERS if is_phone else (PAGE,)) as door:
        open_page(page, door.address)
        tell(page, *greeting, TextsFrame(lines=()))
        page.evaluate("fail()")
        page.locator("#text").fill("Smoke here")
        page.keyboard.press("Enter")
        page.reload()
        page.clock.run_for(10)
        tell(page, *greeting, TextsFrame(lines=()))
        (sent,) = page.evaluate("written.splice(0)")
        assert sent["text"] == "Smoke here"

        text = TextLine(id=sent["token"], sender="agent", channel="text", text="Smoke here", at_s=9.0, state="waiting")
        call = structs.replace(text, id="2", channel="mayday", text="I need help.")
        lines = (text, call) if is_phone else (text,)
        tell(page, TextsFrame(lines=lines))
        page.reload()
        page.clock.run_for(10)
        tell(page, *greeting, TextsFrame(lines=lines))
        assert written(page) == [], "the peer has the text"

        tell(page, EndedFrame(text="The run has ended."))
        page.evaluate("fail()")
        page.clock.run_for(300)
        expect(page.locator("#lines small")).to_have_text(["✕ not delivered: its mission has ended"] * len(lines))
        assert not re.search(
            "wait|as soon as|trying again", " ".join(page.locator("#talk-fault, header").all_inner_texts())
        )
        if is_phone:
            expect(page.locator("#detail")).to_contain_text("Not delivered: the mission is over")


@pytest.mark.parametrize(
    ("mission", "reloads"), [("first", False), ("first", True), ("second", False), ("second", True)]
)
def test_what_waits_for_the_radio_goes_only_into_its_own_mission(page, tmp_path, mission, reloads) -> None:
    waiting = TextLine(id="1", sender="agent", channel="text", text="Smoke here", at_s=9.0, state="waiting")
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        open_page(page, door.address)
        tell(page, OwnerFrame(mission="first"), TextsFrame(lines=(waiting,)))
        page.evaluate("fail()")
        page.locator("#leaving").dblclick()
        page.locator("#mayday").hover()
        page.mouse.down()
        page.clock.run_for(2300)  # the page connects again meanwhile
        page.mouse.up()
        assert written(page) == [], "the server has not named its mission"

        if reloads:
            page.reload()
            page.clock.run_for(10)
        tell(page, OwnerFrame(mission=mission), TextsFrame(lines=()), advising(GO))
        if mission == "first":
            assert written(page) == ["I am leaving", "I need help."]
            return
        assert written(page) == []
        expect(page.locator("#title")).to_have_text("Go on")
        expect(page.locator("#leaving")).to_have_text("I am leaving")
        expect(page.locator("#call")).to_contain_text("Your mayday of the last mission was not delivered")
        lost = ["Smoke here"] * (not reloads) + ["I am leaving", "I need help."]
        expect(page.locator("#lines .refused span")).to_have_text(lost)


@pytest.mark.parametrize("reloads", [False, True])
def test_a_mayday_that_has_waited_in_the_page_states_its_age(page: Page, tmp_path: Path, reloads: bool) -> None:
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        open_page(page, door.address)
        tell(page, OwnerFrame(mission="first"), TextsFrame(lines=()))
        page.evaluate("fail()")
        page.locator("#mayday").hover()
        page.mouse.down()
        page.clock.run_for(2000 + 1500)  # the page hangs up after 4 s of silence
        page.mouse.up()

        if reloads:
            page.reload()
            page.clock.run_for(10)
        tell(page, OwnerFrame(mission="first"), TextsFrame(lines=()))
        (call,) = page.evaluate("written")
        assert call["age_s"] == pytest.approx(1.5, abs=0.25), "the page looks at its call five times a second"


def test_a_router_that_is_down_is_not_asked_for_again_after_a_reload(page: Page, tmp_path: Path) -> None:
    asking = OwnerFrame(mission="first"), TextsFrame(lines=()), advising(structs.replace(GO, put_down="spare"))
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        open_page(page, door.address)
        tell(page, *asking)
        page.get_by_role("button", name="Tap when spare is down").click()
        page.reload()  # before the radio has taken the confirmation
        page.clock.run_for(10)
        tell(page, *asking)
        assert written(page) == ["I have put spare down."]
        expect(page.locator("#title")).to_have_text("Go on")
        expect(page.locator("#router")).to_be_hidden()


def test_no_bars_stand_beside_a_silent_radio(page: Page, tmp_path: Path) -> None:
    strong = SignalFrame(scale=SignalScale.of(-85.0), radio="base", signal_dbm=-30.0)
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        open_page(page, door.address)
        tell(page, OwnerFrame(mission="first"), strong, advising(structs.replace(GO, valid_for_s=1.0)))
        expect(page.locator("#bars .lit")).to_have_count(5)
        page.clock.run_for(1000)
        expect(page.locator("#detail")).to_contain_text("Your radio is silent")
        expect(page.locator("#bars .lit")).to_have_count(0)


def test_the_console_sends_no_text_into_the_next_mission(page: Page, tmp_path: Path) -> None:
    first, *rest = Broken().greeting()
    second = structs.replace(first, mission=first.mission | {"epoch_unix_s": 1234.0})
    with serving(Broken(), tmp_path / "address") as door:
        open_page(page, door.address)
        tell(page, first, *rest, NO_CHAIN)
        page.evaluate("fail()")
        page.locator("#text").fill("Come out")
        page.keyboard.press("Enter")
        page.clock.run_for(1000)
        tell(page, second, *rest, NO_CHAIN)
        assert written(page) == []
        expect(page.locator("#lines")).to_contain_text("not delivered")


IS_ON_TOP = """(element, [x, y]) => {
    const box = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(box.left + x * box.width, box.top + 3 + y * (box.height - 6)));
}"""
"""Whether a point of an element can be seen. The point is given in shares of the element's width and height."""


@pytest.mark.parametrize("size", [(390, 664), (320, 568), (664, 390)])
def test_a_new_message_is_seen_from_its_start_on_a_small_phone(page: Page, tmp_path: Path, size) -> None:
    def is_seen(selector: str, *heights: float) -> bool:
        return all(page.locator(selector).last.evaluate(IS_ON_TOP, [0.5, y]) for y in heights)

    lines = []

    def receive(text: str, advice: Advice) -> None:
        line = TextLine(id=str(len(lines)), sender="base", channel="text", text=text, at_s=9.0, state="received")
        lines.append(line)
        tell(page, advising(advice), TextsFrame(lines=tuple(lines)))
        assert is_seen("#lines span", 0.0) and is_seen("#text", 0.0, 1.0) and is_seen("#mayday", 0.0, 1.0)

    page.set_viewport_size({"width": size[0], "height": size[1]})
    with serving(Advising(), tmp_path / "address", FOLDERS) as door:
        open_page(page, door.address)
        tell(page, OwnerFrame(mission="first"), TextsFrame(lines=()), NO_CHAIN)
        receive(WARNING, GO)
        assert is_seen("#lines span", 1.0) or size[0] > size[1], "two sentences fit on a phone that is held upright"
        receive(WARNING * 4, structs.replace(GO, what="slow", text="Slow down.", put_down="router1"))

        page.locator("#lines").evaluate("list => list.scrollTop = list.scrollHeight")
        tell(page, advising(GO))
        assert is_seen("#lines small", 1.0), "the person reads on"

        page.locator("#check").click()
        expect(page.locator("#findings")).to_be_visible()
        receive(WARNING, structs.replace(GO, what="wait", text="Wait here. A robot may be closing the gap."))
