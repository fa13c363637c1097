"""An operator gives orders, and sees what they bring about and who has confirmed them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from msgspec import structs
from playwright.sync_api import Page, expect

from launcher.describe.scenario_file.fault_timetable import Kill
from launcher.watch.console.frames import AnswerFrame, MessagesFrame, Play
from launcher.watch.console.player import Player
from launcher.watch.console.simulated_film import SimulatedFilm
from protocol.messages import Instruction, OperatorOrder, OrderInForce, OrderReply
from tests.agents.peer.orders.split_team import CORNER, ROBOTS, SplitTeam
from tests.launcher.watch.console.page.conftest import PATIENCE_MS, serving
from tests.launcher.watch.console.page.played_server import open_page, tell
from tests.launcher.watch.console.page.shown_mission import Broken

ACROSS = (5.0, -0.5), (6.0, -0.5), (6.0, 3.5), (5.0, 3.5)
"""An area that cuts off the end of the corridor."""


@pytest.mark.long
def test_the_page_says_who_has_confirmed_an_order_without_a_leader(page: Page, tmp_path: Path) -> None:
    team = SplitTeam()
    for name in ("robot2", "robot3", "robot4"):
        team.time.call_at(0.2, team.peers[name].kill)
    with serving(Player(SimulatedFilm(team.mission, CORNER, team.team, 600.0)), tmp_path / "address") as door:
        page.goto(door.address)
        note = page.locator("#notes li").last
        listed = page.locator("#instructions li")
        expect(page.locator("main")).to_contain_text("1 of 4 available", timeout=PATIENCE_MS)
        page.locator("#hold").click()
        who = "Confirmed by base, robot1. Not confirmed by robot2, robot3, robot4."
        expect(note).to_contain_text(who, timeout=PATIENCE_MS)
        expect(listed).to_contain_text("Not confirmed by robot2, robot3, robot4.", timeout=PATIENCE_MS)
        expect(note).to_contain_text("Partly confirmed", timeout=PATIENCE_MS)
        expect(page.locator("#on-hold")).to_have_text("Hold all: not confirmed by 3 robots")
        listed.get_by_role("button", name="Take back").click()
        expect(listed).to_contain_text("All robots: go on")
        expect(listed).to_contain_text("Not confirmed by robot2, robot3, robot4.")
        expect(listed.get_by_role("button")).to_be_hidden()


@pytest.mark.long
def test_a_note_says_what_will_happen_and_agrees_with_the_list(page: Page, tmp_path: Path) -> None:
    def send(robot: str, x_share: float) -> None:
        page.locator("#peers b", has_text=robot).click()
        page.get_by_role("menuitem", name=f"Send {robot} to").click()
        box = page.locator("#team").bounding_box()
        page.locator("#team").click(position={"x": x_share * box["width"], "y": 0.8 * box["height"]})

    team = SplitTeam()
    team.time.call_at(2.0, team.peers["robot4"].kill)
    player = Player(SimulatedFilm(team.mission, CORNER, team.team, 600.0))
    player.play(Play(at_s=3.0))
    with serving(player, tmp_path / "address") as door:
        page.goto(door.address)
        note = page.locator("#notes li").last
        listed = page.locator("#instructions li")
        who = "Confirmed by base, robot1, robot2, robot3. Not confirmed by robot4."
        expect(page.locator("main")).to_contain_text("3 of 4 available", timeout=PATIENCE_MS)

        send("robot4", 0.6)
        expect(note).to_contain_text("Partly confirmed: Robot4 has not answered", timeout=PATIENCE_MS)
        expect(note).to_contain_text(who)
        expect(listed).to_contain_text(who)
        expect(listed).to_have_class("partly")

        page.locator("#hold").click()
        expect(page.locator("#on-hold")).to_be_visible(timeout=PATIENCE_MS)
        send("robot1", 0.7)
        expect(note).to_contain_text(f"only after the team's hold has ended. {who}", timeout=PATIENCE_MS)
        sent = listed.filter(has_text="Robot1: go")
        expect(sent).to_contain_text(f"Waits for the end of the hold. {who}")
        expect(sent).not_to_have_class("partly")

        sent.get_by_role("button", name="Take back").click()
        expect(note).to_contain_text("Robot1 stands until the team's hold has ended", timeout=PATIENCE_MS)


@pytest.mark.long
def test_the_list_and_the_note_have_every_confirmation_that_either_knows(page: Page, tmp_path: Path) -> None:
    def report(sequence: int, *unconfirmed: str, body=None) -> MessagesFrame:
        standing = OrderInForce(order=Instruction(what="hold"), ids=("a",), unconfirmed=unconfirmed)
        chain = Broken().at(20).messages[0]
        body = body or structs.replace(chain.body, orders=(standing,))
        return MessagesFrame(time_s=20.0, messages=(structs.replace(chain, sequence=sequence, body=body),))

    with serving(Broken(), tmp_path / "address") as door:
        open_page(page, door.address)
        tell(page, *Broken().greeting())
        page.locator("#hold").click()
        reply = OrderReply(correlation="a", accepted=True, confirmed=("base", "robot1"), unconfirmed=("robot2",))
        answer = AnswerFrame(id=1, accepted=False, text="some", doubt="partly", who="Earlier.", order="a")
        tell(page, report(50, "robot1", "robot2"), report(51, body=reply), answer)
        for line in ("#notes li", "#instructions li"):
            expect(page.locator(line)).to_contain_text("Confirmed by base, robot1. Not confirmed by robot2.")

        tell(page, report(52))
        expect(page.locator("#instructions li")).to_contain_text("Confirmed by all.")
        assert page.locator("#notes li").count() == 0


@contextmanager
def watching(page: Page, team: SplitTeam, folder: Path) -> Iterator[None]:
    """Open the console of a simulated team. Only the page moves its time on from now."""
    player = Player(SimulatedFilm(team.mission, CORNER, team.team, 600.0))
    player.play(Play(speed=4.0))
    with serving(player, folder / "address") as door:
        page.goto(door.address)
        yield


def give_at(team: SplitTeam, at_s: float, what: str, **fields) -> None:
    """Let another operator give an order, and repeat it for three seconds."""
    given_s = team.mission.epoch_unix_s + at_s
    order = OperatorOrder(what=what, correlation=f"{what} {at_s}", given_s=given_s, **fields)
    for repetition in range(12):
        team.time.call_at(at_s + 0.25 * repetition, lambda: team.send(order))


@pytest.mark.long
def test_every_page_lists_a_closure_until_the_last_robot_has_it(page: Page, tmp_path: Path) -> None:
    team = SplitTeam(robots=ROBOTS[:2])
    team.time.call_at(2.0, lambda: team.split("robot2"))
    give_at(team, 3.0, "close", area=ACROSS)
    with watching(page, team, tmp_path):
        listed = page.locator("#instructions li")
        expect(page.locator("#alarms")).to_contain_text("robot2")
        expect(page.locator("#clock")).to_have_text(re.compile("0:[1-5]"))
        page.reload()
        expect(listed).to_contain_text("Confirmed by base, robot1. Not confirmed by robot2.")
        expect(listed).to_have_class("partly")
        assert team.orders("base").book.ledger.entries[0].done, "the team's map has the area"

        page.keyboard.press("Space")
        expect(page.locator("#source")).to_contain_text("paused")
        team.heal()
        page.keyboard.press("Space")
        expect(listed).to_have_count(0)
        expect(page.locator("#legend")).to_contain_text("closed")


@pytest.mark.long
def test_the_order_of_the_last_robot_is_listed_and_can_be_taken_back(page: Page, tmp_path: Path) -> None:
    team = SplitTeam(robots=ROBOTS[:2])
    for name in ("base", "robot1"):
        team.time.call_at(2.0, team.peers[name].kill)
    give_at(team, 6.0, "go", robot="robot2", place=(1.5, 4.0))
    with watching(page, team, tmp_path):
        listed = page.locator("#instructions li")
        expect(listed).to_contain_text("Robot2: go to")
        page.reload()
        expect(listed).to_contain_text("Confirmed by robot2. Not confirmed by base, robot1.")
        listed.get_by_role("button", name="Take back").click()
        expect(listed).to_contain_text("Robot2: go on")
    assert team.orders("robot2").instructions == ()


@pytest.mark.long
def test_go_on_ends_the_hold_and_keeps_a_later_meeting(page: Page, tmp_path: Path) -> None:
    team = SplitTeam(robots=ROBOTS[:2])
    give_at(team, 1.0, "hold")
    give_at(team, 2.0, "meet", place=(10.0, 1.5))
    with watching(page, team, tmp_path):
        listed = page.locator("#instructions li")
        expect(listed).to_have_count(2)
        page.locator("#go-on").click()
        expect(page.locator("#notes li").last).to_contain_text("Confirmed: The team goes on.")
        expect(listed).to_have_text([re.compile("^Meet the person")])

        page.locator("#go-on").click()
        expect(page.locator("#notes li").last).to_contain_text("The meeting is cancelled, and the team goes on.")


@pytest.mark.long
def test_a_robot_that_stops_short_of_its_goal_has_not_arrived(page: Page, tmp_path: Path) -> None:
    team = SplitTeam(robots=((1.5, 4.0),))
    give_at(team, 1.0, "hold")
    give_at(team, 2.0, "go", robot="robot1", place=(10.0, 1.5))
    give_at(team, 3.0, "close", area=ACROSS)
    give_at(team, 5.0, "go_on", ends=("hold 1.0",))
    with watching(page, team, tmp_path):
        expect(page.locator("#alarms")).to_contain_text("Robot1 cannot reach its goal")
        expect(page.locator("#instructions li")).to_contain_text("The goal cannot be reached.")
        expect(page.locator("#peers li", has_text="robot1")).to_contain_text("cannot reach its goal")


@pytest.mark.long
def test_a_button_at_the_alarms_restarts_a_dead_base_station(page: Page, tmp_path: Path) -> None:
    team = SplitTeam(robots=ROBOTS[:2])
    team.time.call_at(1.0, lambda: team.team.faults.cause(Kill(at_s=0.0, who="base"), ""))
    with serving(Player(SimulatedFilm(team.mission, CORNER, team.team, 600.0)), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#alarms")).to_contain_text("Restart the base station", timeout=PATIENCE_MS)
        page.get_by_role("button", name="Restart base").click()
        expect(page.locator("#notes li")).to_contain_text("Base was started", timeout=PATIENCE_MS)
        expect(page.locator("#restart")).to_be_hidden(timeout=PATIENCE_MS)


@pytest.mark.long
def test_the_arrow_keys_move_the_timeline(page: Page, tmp_path: Path) -> None:
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#strip")).to_have_attribute("aria-valuenow", "20", timeout=PATIENCE_MS)
        for key, shown in (("ArrowLeft", "0:19"), ("ArrowDown", "0:09"), ("ArrowRight", "0:10")):
            page.locator("#strip").press(key)
            expect(page.locator("#clock")).to_have_text(shown)
