"""An operator sees each person of a crew and each battery in a real browser, and gives orders about persons."""

from __future__ import annotations

from pathlib import Path

import pytest
from msgspec import structs
from playwright.sync_api import Page, expect

from launcher.watch.console.call_places import CallPlaces
from launcher.watch.console.frames import (
    CapacityFrame,
    ConsoleFrame,
    TextLine,
    TextsFrame,
    WantedGoal,
)
from protocol.messages import Instruction
from tests.launcher.crew_messages import CREW, SAID
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.repeating_team import Repeating

pytestmark = pytest.mark.timeout(240)  # a browser has much to do on a busy machine


@pytest.mark.long
def test_each_person_and_each_battery_is_shown_and_orders_name_the_person(page: Page, tmp_path: Path) -> None:
    team = Repeating(CREW, SAID)
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#title")).to_have_text("ben is out of contact")
        expect(page.locator("#detail")).to_contain_text("has given up ben")
        expect(page.locator("#persons li")).to_have_text(
            [
                "annain contactvia robot1 · “Go on” · Within 0.5 m of (6.0, 6.0). Last range 0.1 s ago.",
                "benno contact, given upfor 7 s · “Wait here” · Within 3.0 m of (8.5, 3.5). Last range 0.1 s ago.",
                "carloutside",
            ]
        )
        expect(page.locator("#peers li").last).to_have_text("robot2going to charge14 %")
        expect(page.locator("#facts")).to_contain_text("Batterieslast about 4 min")

        page.locator("#persons button", has_text="ben").click()
        page.get_by_role("menuitem", name="Keep ben first").click()
        page.locator("#team").click(position={"x": 130, "y": 120})
        page.get_by_role("menuitem", name="Send ben").click()
        expect(page.locator("#notes li").last).to_contain_text("Request 2")
    assert team.asked[0].order == Instruction(what="prefer", agent="ben")
    assert isinstance(goal := team.asked[1].goal, WantedGoal)
    assert goal.agent == "ben"


@pytest.mark.long
def test_the_banner_locates_each_caller_and_ending_a_mayday_ends_its_precedence(page: Page, tmp_path: Path) -> None:
    calls = tuple(
        TextLine(
            id=name,
            sender=name,
            channel="mayday",
            text="Help",
            at_s=20.5,
            state="received",
            agents=(name,),
            acknowledgement="delivered",
        )
        for name in ("ben", "carl")
    )

    class Called(Repeating):
        def greeting(self) -> list[ConsoleFrame]:
            places = CallPlaces(CREW)
            places.hear(structs.replace(one, sent_at_s=CREW.epoch_unix_s + 20.0) for one in SAID)
            talk = TextsFrame(lines=calls), CapacityFrame(capacity=None, voice_refusal="")
            return [*super().greeting(), *places.look(calls, None), *talk]

    chain = structs.replace(SAID[0].body, instructions=(Instruction(what="mayday", agent="ben"),))
    team = Called(CREW, (structs.replace(SAID[0], body=chain), *SAID[1:]))
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        where = "Within 3.0 m of (8.5, 3.5). Last range 0.1 s ago."
        expect(page.locator("#callers b")).to_have_text([f"ben: {where}", "carl: Position unknown."])
        then = "At the call, 0:20: Within 3.3 m of (8.5, 3.5). Last range 0.6 s ago."  # 0.5 s later, at 0.5 m/s
        expect(page.locator("#alarms li").first).to_have_text(f"Mayday from ben.{then}")
        page.get_by_role("button", name="End the mayday").first.click()
        page.locator("#confirmation").get_by_role("button", name="End the mayday").click()
        expect(page.locator("#notes li")).to_contain_text("Request 1")
    assert [ask.order for ask in team.asked] == [Instruction(what="go_on", agent="ben")]
