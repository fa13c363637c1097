"""An operator follows missions in a real browser, and gives orders."""

from __future__ import annotations

import math
from itertools import combinations
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from agents.peer.composition import Casting
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from launcher.watch.console.player import Player
from launcher.watch.console.simulated_film import SimulatedFilm
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.shown_mission import HALL, MISSION, Broken, Killable, picture, picture_at_rest

pytestmark = pytest.mark.timeout(240)  # a browser has much to do on a busy machine


def simulation() -> Player:
    team = SimulatedTeam(MISSION, Casting(MISSION, HALL), lambda *_: None)
    return Player(SimulatedFilm(MISSION, HALL, team, 600.0))


@pytest.mark.long
def test_an_operator_sees_the_mission_and_the_team_obeys(page: Page, tmp_path: Path) -> None:
    with serving(simulation(), tmp_path / "address") as door:
        page.goto(door.address)
        facts = page.locator("#facts")
        notes = page.locator("#notes li")
        source = page.locator("#source")
        expect(page.locator("#title")).to_have_text(
            "The person is in contact, by the map"
        )  # a robot has gone round the wall
        expect(page.locator("#route li")).to_have_count(3)
        expect(facts).to_contain_text("Advice to the personGo onon the person’s device")

        page.keyboard.press(" ")
        expect(source).to_have_text("Simulation, paused")
        still = picture_at_rest(page)
        page.keyboard.press(" ")
        page.locator("#team").click(position={"x": 130, "y": 120})  # in a corner that no robot passes
        page.get_by_role("menuitem", name="Send the person").click()
        expect(notes).to_contain_text("Confirmed: The person walks to")
        while picture(page) == still:
            page.wait_for_timeout(50)

        expect(facts).to_contain_text("Leaderbase")
        page.locator("#peers .base").click()
        page.keyboard.press("Alt+k")
        expect(notes.last).to_contain_text("Confirmed: Base is killed")
        expect(facts).to_contain_text("Leaderrobot")


def test_a_broken_chain_is_told_once_and_the_map_can_be_seen_as_it_was(page: Page, tmp_path: Path) -> None:
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        title = page.locator("#title")
        alarms = page.locator("#alarms li")
        hint = page.locator("#hint")
        expect(title).to_have_text("Contact is broken, by the map")
        expect(page.locator("#detail")).to_contain_text("between base and the person, for 8 s")
        expect(alarms).to_have_count(1)
        expect(alarms).to_contain_text("Broken for 8 s <b>here</b>")  # markup is a text like any other
        expect(alarms).to_contain_text("Wait.")

        strip = page.locator("#strip")
        strip.click(position={"x": 120, "y": 20})
        expect(hint).to_contain_text("as they were at 0:0")
        expect(alarms).to_have_text("robot1 is not available.")
        expect(title).to_contain_text("Looking back at 0:0")
        expect(page.locator("#detail")).to_have_text(
            "Then: The person is in contact, by the map. Now: Contact is broken, by the map."
        )
        page.keyboard.press("Escape")
        expect(hint).to_be_hidden()
        expect(alarms).to_contain_text("Wait.")


@pytest.mark.long
def test_a_robot_of_a_live_team_is_killed_only_after_a_confirmation(page: Page, tmp_path: Path) -> None:
    team = Killable()
    with serving(team, tmp_path / "address") as door:
        page.goto(door.address)
        robot = page.locator("#peers b", has_text="robot1")
        question = page.get_by_role("alertdialog")
        for declining in ("Enter", "Escape"):
            robot.click()
            page.keyboard.press("Alt+k")
            expect(question).to_contain_text("Kill robot1?")
            page.keyboard.press("Alt+k")
            page.keyboard.press("Alt+o")  # the page's keys rest meanwhile
            page.keyboard.press(declining)
            expect(question).to_be_hidden()

        robot.click()
        page.get_by_role("menuitem", name="Kill robot1").click()
        question.get_by_role("button", name="Kill robot1").click()
        expect(page.locator("#notes li")).to_contain_text("Confirmed")
        assert [ask.fault and (ask.fault.action, ask.fault.who) for ask in team.asked] == [("kill", "robot1")]


@pytest.mark.long
def test_the_scale_bar_is_as_long_as_it_says_at_every_zoom(page: Page, tmp_path: Path) -> None:
    """The page tells the position of a click, so clicks as far apart as the bar is long measure it."""

    def x_m(x_px: float) -> float:
        page.locator("#team").click(position={"x": x_px, "y": 90})
        offer = page.get_by_role("menuitem", name="Meet the person").inner_text()
        page.keyboard.press("Escape")
        return float(offer.split(" at ")[1].split(",")[0])

    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        bar = page.locator("#scale")
        expect(bar).to_contain_text("m")
        labels = set()
        page.get_by_role("button", name="Zoom in").click(click_count=2)
        for _ in range(2):
            picture_at_rest(page)
            label = bar.inner_text()
            box = bar.bounding_box()
            assert box is not None and 50 < box["width"] <= 140
            measured_m = x_m(200 + box["width"]) - x_m(200)
            assert measured_m == pytest.approx(float(label.removesuffix(" m")), abs=0.11)  # positions have one decimal
            labels.add(label)
            page.get_by_role("button", name="Zoom out").click(click_count=5)
        assert len(labels) == 2


STANDINGS = """async () => {
    const { judge } = await import(new URL("verdict.js", document.baseURI).href);
    const told = (holds, sees, up, untold_s = 0) => {
        const peers = new Map([["base", { role: "base_station", up }], ["ann", { role: "tracked_agent" }]]);
        const chain = { holds, since_s: 7, links: [{ ends: ["base", "ann"], sees }], instructions: [] };
        chain.route = sees ? ["base", "ann"] : [];
        const moment = { time_s: 7, peers, routers: new Map(), alarms: [], contact: { holds, since_s: 0 }, untold_s };
        return judge({ ...moment, chain: untold_s ? null : chain });
    };
    const all = [told(true, true, true), told(true, false, true), told(false, null, false), told(null, true, true, 9)];
    return all.map(({ standing, detail }) => [standing, detail]);
}"""


@pytest.mark.long
def test_the_person_is_in_contact_only_while_somebody_says_so_and_the_base_station_is_heard(
    page: Page, tmp_path: Path
) -> None:
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        assert page.evaluate(STANDINGS) == [
            ["held", "Linked to the base station directly, without a break for 7 s."],
            ["held", "Linked to the base station via other links than planned, without a break for 7 s."],
            ["shaky", "The base station is unreachable, for 7 s."],
            ["unsure", "The team has not reported on the chain for 9 s."],
        ]


REPORTS = """async () => {
    const part = (file) => import(new URL(file, document.baseURI).href);
    const [{ Team }, { within }] = await Promise.all(["team.js", "words.js"].map(part));
    const roster = [{ name: "base" }, { name: "agent", role: "tracked_agent" }];
    const team = new Team({ roster, routers: {}, crew: {}, agent_speed_m_s: 1.5 });
    const common = { epoch: 1, agent: "agent", persons: [], links: [] };
    const say = (time_s, ...bodies) => {
        team.take({ time_s, messages: bodies.map((body) => ({ sender: "base", body: { ...common, ...body } })) });
        return team.moment();
    };
    const corridor = [[-2, -0.5], [13.62, -0.5], [13.62, 0.5], [-2, 0.5]];
    const region = { center: [0, 0], within_m: 13.63, outline: [corridor], storeys: [] };
    const now = say(27, { kind: "estimate", ...region, age_s: 9 });
    return [...[now, say(29)].map(({ persons }) => within(persons[0].within_m)), within(2.01)];
}"""


@pytest.mark.long
def test_distances_on_the_page_promise_no_more_than_is_known(page: Page, tmp_path: Path) -> None:
    """The bound is rounded up, and grows while the team is silent."""
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        assert page.evaluate(REPORTS) == ["14 m", "17 m", "2.1 m"]


TWO_VOICES = """async (leader) => {
    const { Team } = await import(new URL("team.js", document.baseURI).href);
    const roster = [{ name: "base", role: "base_station" }, { name: "near" }, { name: "far" }];
    const team = new Team({ roster, routers: {}, crew: {} });
    team.contacts.at = () => ({ team: { holds: true, since_s: 0 } });
    return [[1, leader], [1.2, "far"], [1.5, leader], [1.7, "far"], [2.4, "far"]].map(([time_s, sender]) => {
        const own = sender === leader ? { leader, holds: true } : { leader: null, acting: sender, holds: false };
        team.take({ time_s, messages: [{ sender, body: { kind: "chain", epoch: 1, links: [], ...own } }] });
        return team.moment().chain.acting ?? team.moment().chain.leader;
    });
}"""


@pytest.mark.long
def test_the_leader_stays_while_it_is_heard_beside_a_robot_that_is_cut_off(page: Page, tmp_path: Path) -> None:
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        for leader in "base", "near":
            assert page.evaluate(TWO_VOICES, leader) == [leader] * 4 + ["far"]


CROWD = """async () => {
    const { placeSigns } = await import(new URL("map/apart.js", document.baseURI).href);
    const peers = new Map([["base", { name: "base", role: "base_station" }]]);
    for (const name of ["a", "b", "c", "d"]) peers.set(name, { name, role: "robot" });
    return [...placeSigns({ peers, relays: new Set(["a"]), persons: [] }, () => [50, 50], () => 9).values()];
}"""
"""Where the page draws five who are all at one place, pixels."""


@pytest.mark.long
def test_signs_do_not_cover_each_other(page: Page, tmp_path: Path) -> None:
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        signs = page.evaluate(CROWD)
    assert len(signs) == 5
    assert min(math.dist(one, other) for one, other in combinations(signs, 2)) > 2 * 9
    assert signs[0] == [50, 50]  # the base station stays


@pytest.mark.long
def test_the_page_comes_back_with_its_server(page: Page, tmp_path: Path) -> None:
    title = page.locator("#title")
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        expect(title).to_have_text("Contact is broken, by the map")
    expect(title).to_have_text("No connection")
    with serving(simulation(), tmp_path / "address"):
        expect(page.locator("#source")).to_have_text("Simulation")
        expect(title).to_have_text("The person is in contact, by the map")


MEASURED = """async () => {
    const part = (file) => import(new URL(file, document.baseURI).href);
    const [{ judge }, { showLinks }] = await Promise.all(["verdict.js", "links.js"].map(part));
    const peers = new Map([["base", { role: "base_station", up: true }], ["ann", { role: "tracked_agent" }]]);
    const told = (holds, sees, rests_on, delivery) => {
        const links = [{ ends: ["base", "ann"], sees, holds, rests_on, delivery }];
        const chain = { holds, rests_on: "measurements", links, route: links[0].ends, instructions: [], persons: [] };
        const [list, contact] = [document.createElement("ul"), { holds, since_s: 0 }];
        showLinks(list, { chain, peers });
        const { title, detail } = judge({ time_s: 7, peers, routers: new Map(), alarms: [], contact, chain });
        return [title, detail, list.querySelector("span").textContent];
    };
    return [told(true, false, "heard", 0.987), told(false, true, "ranged", 0), told(null, true, "heard", null)];
}"""


@pytest.mark.long
def test_a_measured_link_counts_by_its_measurement_and_not_by_the_map(page: Page, tmp_path: Path) -> None:
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        through_a_wall, behind_a_door, unknown = page.evaluate(MEASURED)
    assert through_a_wall[::2] == ["The person is in contact", "98 %, by messages"]
    assert "directly" in through_a_wall[1]
    assert behind_a_door[1:] == ["No ranges between base and the person, for 7 s.", "broken, by ranges"]
    assert unknown[::2] == ["Contact is uncertain", "unknown"]
