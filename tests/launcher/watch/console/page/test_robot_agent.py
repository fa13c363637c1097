"""The console calls an agent that is a robot by its name."""

from __future__ import annotations

from pathlib import Path

import pytest
from msgspec import structs
from playwright.sync_api import Page, expect

from launcher.watch.console.frames import ConsoleFrame, MissionFrame, describe_mission
from tests.launcher.person_words import OF_PERSONS
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.shown_mission import MISSION, Broken

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]

ALL_WORDS = """() => [document.title, document.body.textContent,
    ...[...document.querySelectorAll("*")].flatMap((one) => [one.title, one.ariaLabel])].join("\\n")"""


class BrokenWithRobot(Broken):
    def greeting(self) -> list[ConsoleFrame]:
        mission = describe_mission(structs.replace(MISSION, agent_is_robot=True))
        return [MissionFrame(mission=mission, source="live", orders=("order", "goal")), *super().greeting()[1:]]


def test_no_text_of_the_page_speaks_of_a_person(page: Page, tmp_path: Path) -> None:
    with serving(BrokenWithRobot(), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#detail")).to_contain_text("between base and the agent")
        page.locator("#team").click(position={"x": 130, "y": 120})
        expect(page.get_by_role("menuitem", name="Send the agent")).to_be_visible()
        page.keyboard.press("Escape")
        page.keyboard.press("?")
        expect(page.locator("#keys")).to_contain_text("follow the agent")
        assert not OF_PERSONS.findall(page.evaluate(ALL_WORDS))
