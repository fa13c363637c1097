"""The page shows the route that keeps contact, and its labels can be read."""

from itertools import combinations

import pytest
import shapely
from playwright.sync_api import expect

from protocol.messages import ChainLink, ChainReport, Envelope, Intent, State
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.repeating_team import Repeating
from tests.missions import make_mission

WATCH_TEXTS = """window.texts = {};
const fill = CanvasRenderingContext2D.prototype.fillText;
CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
    if (/^robot/.test(text)) texts[text] = [x, y - 6, x + this.measureText(text).width, y + 6];
    fill.call(this, text, x, y);
};"""

LINES = """async (chain) => {
    const { linesOf } = await import(new URL("links.js", document.baseURI).href);
    return linesOf({ persons: [], ...chain }).map(({ ends, kind }) => `${ends} ${kind}`);
}"""


@pytest.mark.long
def test_the_route_reaches_the_person_where_the_plan_stops_short_and_no_label_covers_another(page, tmp_path):
    mission = make_mission(
        (1.0, 1.0), (11.0, 7.0), [(6 + 0.1 * (n % 3), 4 + 0.1 * (n // 3)) for n in range(9)] + [(2, 6)]
    )
    route = ("base", *(robot.name for robot in mission.robots[:9]), "agent")
    planned = (ChainLink(ends=("base", "robot10"), sees=True, since_s=1.0),)
    said = [
        (one.name, (Intent if one.name == "agent" else State)(position=one.start, velocity=(0.0, 0.0), mode="arrived"))
        for one in mission.roster
    ]
    said.append(
        ("base", ChainReport(epoch=1, leader="base", holds=True, since_s=1.0, links=planned, text="", route=route))
    )
    envelopes = tuple(Envelope(sender=who, incarnation=0, sequence=0, sent_at_s=0.0, body=body) for who, body in said)
    page.add_init_script(WATCH_TEXTS)
    with serving(Repeating(mission, envelopes), tmp_path / "address") as door:
        page.goto(door.address)
        expect(page.locator("#route li")).to_have_text([*route[:-1], "person"])
        expect(page.locator("body")).to_contain_text("via 9 robots")
        expect(page.locator("body")).to_contain_text("9 on the route")
        page.wait_for_function("() => Object.keys(texts).length === 10")
        boxes = [shapely.box(*box) for box in page.evaluate("texts").values()]
        assert not any(one.intersects(other) for one, other in combinations(boxes, 2))
        links = [{"ends": ["a", "b"], "holds": True}, {"ends": ["b", "c"], "holds": False}]
        held = {"links": links, "holds": True, "route": ["a", "c"]}
        assert page.evaluate(LINES, held) == ["a,b planned", "b,c planned", "a,c sees"]
        assert page.evaluate(LINES, held | {"holds": False, "route": []}) == ["a,b sees", "b,c gap"]
