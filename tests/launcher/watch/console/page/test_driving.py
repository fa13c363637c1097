"""The page says what holds up a robot that steers itself, in the words of the terminal and the report."""

from __future__ import annotations

from pathlib import Path

import msgspec
import pytest
from playwright.sync_api import Page, expect

from agents.reporting.map_report import describe_map
from launcher.watch.console.frames import ConsoleFrame, MapFrame, MessagesFrame, MissionFrame, describe_mission
from planning.environment.named_rooms import Room
from protocol.messages import DrivingReport, Envelope, GroundReport, State
from tests.launcher.review.judging.figures.setback_traces import WORDS
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.shown_mission import HALL, MISSION, Broken, picture_at_rest

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]


class Steering(Broken):
    """A team of which only robot1 speaks, and says what the test sets."""

    state = State(position=(2.0, 1.0), velocity=(0.0, 0.0), mode="yielding")

    def greeting(self) -> list[ConsoleFrame]:
        floor = HALL.with_rooms([Room("Hall", HALL.outer)])
        return [
            MissionFrame(mission=describe_mission(MISSION), source="live", orders=()),
            MapFrame(map=describe_map(floor)),
        ]

    def look(self) -> list[ConsoleFrame]:
        said = Envelope(sender="robot1", incarnation=0, sequence=0, sent_at_s=1.0, body=self.state)
        return [MessagesFrame(time_s=1.0, messages=(said,))]

    def say(self, **fields) -> None:
        self.state = msgspec.structs.replace(self.state, **fields)


def test_the_team_list_has_the_words_of_python_and_the_map_has_intention_and_ground(page: Page, tmp_path: Path) -> None:
    team = Steering()
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        robot = page.locator("#peers li", has=page.locator("b", has_text="robot1"))
        expect(robot).to_have_text("robot1yielding")
        for driving, words in WORDS:
            team.say(driving=driving)
            free = "rests" if driving.activity == "resting" else "drives freely"
            expect(robot.locator("small")).to_have_text(words or free)
            expect(robot.locator("span")).to_have_text("escort" if driving.escorts else "yielding")
        team.say(driving=DrivingReport(activity="resting", source="leash", reason="keeps its own link"))
        expect(robot.locator("i")).to_have_text("leash: keeps its own link")
        pictures = {picture_at_rest(page)}
        team.say(driving=DrivingReport(activity="driving", intention=((2.5, 1.0), (3.0, 1.5))))
        expect(robot.locator("small")).to_have_text("drives freely")
        pictures.add(picture_at_rest(page))
        driving = msgspec.structs.replace(team.state.driving, limit="ground")
        team.say(driving=driving, ground=GroundReport(holds=((2.0, 1.0, 3.0, 1.0, 0.3),)))
        expect(robot.locator("small")).to_contain_text("slows down")
        assert len({*pictures, picture_at_rest(page)}) == 3
