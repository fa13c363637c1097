"""An operator stops a team that has no leader, sees who has confirmed, and lets it go on."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from launcher.watch.console.player import Player
from launcher.watch.console.simulated_film import SimulatedFilm
from tests.agents.orders.split_team import CORNER, SplitTeam
from tests.launcher.watch.console.page.conftest import PATIENCE_MS, serving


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
        listed.get_by_role("button", name="Take back").click()
        expect(listed).to_have_count(0, timeout=PATIENCE_MS)
