"""The page shows the state of each router, and the nearest one in place of a position."""

import re

import pytest
from playwright.sync_api import expect

from launcher.describe.scenario_file.preparation import prepare
from protocol.messages import Advice, ChainReport, Envelope, EstimateReport, NearestRadio, RouterStatus, State
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.repeating_team import Repeating
from tests.step_scenarios import CORRIDOR


@pytest.mark.long
def test_a_team_without_robots_shows_its_routers(page, tmp_path):
    (file := tmp_path / "walk.toml").write_text(f'routers.door.carried_by = "agent"{CORRIDOR}')
    routers = (
        RouterStatus(name="door", state="put_down", is_heard=True, carrier="agent"),
        RouterStatus(name="hall", state="placed", is_heard=False, position=(14.0, 14.6)),
        RouterStatus(name="spare", state="carried", is_heard=True, carrier="agent"),
    )
    route = ("base", "door", "agent")
    said = (
        State(position=(1.5, 14.6), velocity=(0.0, 0.0), mode="arrived"),
        ChainReport(epoch=1, leader="base", holds=True, since_s=1.0, links=(), text="", route=route, routers=routers),
        EstimateReport(epoch=1, agent="agent", nearest=NearestRadio(name="door"), text="Heard by door."),
        Advice(epoch=1, what="go", put_down="spare", valid_for_s=60.0, text="Go on."),
    )
    envelopes = tuple(Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=0.0, body=body) for body in said)
    with serving(Repeating(prepare(file, lambda _: None).mission, envelopes), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#detail")).to_contain_text("via one router")
        expect(page.locator("#peers .router span")).to_have_text(
            ["put down", "placed, no contact", "carried by person"]
        )
        expect(page.locator("#peers .router small").first).to_have_text("nearest to person · position unknown")
        expect(page.locator("#facts")).to_contain_text(re.compile("Heard by door.*1 of 3 in use"))
        expect(page.locator("#facts")).to_contain_text("Put a radio down hereOtherwise: Go on.")  # as on the phone
        assert "robot" not in page.locator("body").inner_text().lower()
