"""The console names rooms, draws zones, and shows the original plan where it belongs."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Page, expect

from agents.peer.composition import Casting
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from launcher.watch.console.player import Player
from launcher.watch.console.simulated_film import SimulatedFilm
from planning.environment.original_plan import OriginalPlan
from planning.world.zone import Zone
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.played_server import MIDDLE_OF_RED
from tests.missions import make_mission
from tests.named_floor import EAST, ODD_NAMES, named_floor

pytestmark = pytest.mark.timeout(240)  # a browser has much to do on a busy machine


@pytest.mark.long
def test_a_mark_on_the_plan_lies_in_its_room(page: Page, tmp_path: Path) -> None:
    picture = Image.new("RGB", (160, 120), "white")
    picture.paste("red", (55, 25, 65, 35))  # around (4, 7) m
    picture.save(tmp_path / "plan.png")
    floor = named_floor(*ODD_NAMES).with_plan(OriginalPlan(tmp_path / "plan.png", (-2.0, -2.0, 14.0, 10.0)))
    mission = make_mission((0.5, 1.0), (1.5, 4.0), [(1.5, 1.0)], motion="steering")
    team = SimulatedTeam(mission, Casting(mission, floor), lambda *_: None)
    with serving(Player(SimulatedFilm(mission, floor, team, 600.0)), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#facts")).to_contain_text(
            re.compile(r"The person’s position.+\. Within 0\.1 m of \(1\.5, 4\.0\)")
        )
        assert page.locator("#floor").evaluate(MIDDLE_OF_RED) is None
        page.locator("#plan").click()
        mark = page.wait_for_function(f"() => ({MIDDLE_OF_RED})(document.getElementById('floor'))").json_value()
        page.locator("#team").click(position=mark)
        page.locator("#menu").get_by_text(f"Meet the person at {ODD_NAMES[0]} (4.0, 7.0)").click()
        expect(page.locator("#instructions")).to_contain_text(f"{ODD_NAMES[0]} (4.0, 7.0)")


@pytest.mark.long
def test_a_keep_out_zone_is_drawn_on_its_room_and_named_in_the_legend(page: Page, tmp_path: Path) -> None:
    floor = named_floor("Office", "Lab")
    lab = Zone(name="<b>", outline=tuple(EAST.exterior.coords[:-1]))
    mission = make_mission((0.5, 1.0), (1.5, 4.0), [(1.5, 1.0)], zones=(lab,))
    team = SimulatedTeam(mission, Casting(mission, floor), lambda *_: None)
    with serving(Player(SimulatedFilm(mission, floor, team, 600.0)), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#legend")).to_contain_text("robots keep out")
        expect(page.locator("#legend")).not_to_contain_text("slowly")
        page.locator("#team").click(position=page.locator("#floor").evaluate(MIDDLE_OF_RED))
        expect(page.locator("#menu")).to_contain_text("Lab (9.")
