"""The phone's readings in a real browser: what the page sends, what it tells the person, and where a team sees them."""

from __future__ import annotations

import json
import math
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, expect
from typer.testing import CliRunner

from launcher.cli import app
from launcher.watch.device.phone_page import FOLDERS
from tests.launcher.watch.console.page.conftest import PATIENCE_MS, serving
from tests.launcher.watch.console.page.phone_servers import RADIO, SPY, WORKING, Advising, serving_command
from tests.phone_walks import walk_with_a_corner

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]

EVENTS = """
window.fire = (kind, fields) => {
    const event = new Event(kind);
    for (const [name, value] of Object.entries(fields)) Object.defineProperty(event, name, { value });
    dispatchEvent(event);
};
window.move = ([x, y, z], [alpha, beta, gamma], timeStamp = performance.now()) =>
    fire("devicemotion", {
        accelerationIncludingGravity: { x, y, z }, rotationRate: { alpha, beta, gamma }, timeStamp,
    });
"""
"""Stands in for the sensors."""


@contextmanager
def showing(page: Page, folder: Path, *, counts_steps: bool = True) -> Iterator[None]:
    """The page with a clock that stands, and a server that notes what the page writes."""
    page.clock.install(time=0)
    page.clock.pause_at(1)
    page.add_init_script(SPY + WORKING + RADIO + EVENTS)
    with serving(Advising(), folder / "address", FOLDERS) as door:
        page.goto(door.address)
        page.clock.run_for(10)
        page.evaluate("tell", {"kind": "owner", "mission": "one", "counts_steps": counts_steps})
        yield


def sent_after(page: Page, script: str, wait_ms: int = 250) -> list[dict[str, Any]]:
    page.evaluate(script)
    page.clock.run_for(wait_ms)
    return page.evaluate("written.splice(0)")


def answer(page: Page, request: dict[str, Any], refusal: str = "") -> None:
    page.evaluate("tell", {"kind": "answer", "id": request["id"], "accepted": not refusal, "text": refusal})


@pytest.mark.parametrize(
    "events",
    [
        "fire('deviceorientation', { alpha: 7, beta: 30, gamma: 0, absolute: false });"
        "fire('deviceorientationabsolute', { alpha: 270, beta: 30, gamma: 0, absolute: true });"
        "move([0, 4.9, 8.5], [0, 0, 90])",
        "fire('deviceorientation', { beta: 30, gamma: 0, webkitCompassHeading: 90, webkitCompassAccuracy: 9 });"
        "move([0, -4.9, -8.5], [0, 0, 90])",
    ],
    ids=["Chrome", "Safari"],
)
def test_a_tilted_phone_that_points_east_reads_the_same_in_each_browser(
    page: Page, tmp_path: Path, events: str
) -> None:
    with showing(page, tmp_path):
        (request,) = sent_after(page, events)
        assert [one[1:] for one in request["batch"]["readings"]] == [[[0, 4.9, 8.5], [0, 0, 1.571], 90]]


def test_the_page_keeps_readings_until_they_are_taken_and_says_why_they_are_not(page: Page, tmp_path: Path) -> None:
    steps = page.locator("#findings li", has_text="Steps")
    rests = "move([0, 0, 9.8], [0, 0, 0])"
    with showing(page, tmp_path):
        page.get_by_role("button", name="check steps, sound").click()
        expect(steps).to_contain_text("✕ Steps The phone gives no readings")
        page.evaluate("() => { window.DeviceMotionEvent = { requestPermission: async () => 'denied' }; }")
        page.locator("#check").dispatch_event("click")
        page.clock.run_for(250)
        expect(steps).to_contain_text("Quit the browser")
        assert not sent_after(page, "move([0, 0, 9.8], [null, null, null])")
        expect(steps).to_contain_text("no gyroscope")
        (first,) = sent_after(page, rests)
        assert not sent_after(page, rests), "one batch is under way at a time"
        answer(page, first, "Another phone counts your steps.")
        (again,) = sent_after(page, rests, 1100)
        expect(steps).to_contain_text("✕ Steps Another phone")
        assert len(again["batch"]["readings"]) == 3
        answer(page, again)
        (last,) = sent_after(page, rests)
        expect(steps).to_contain_text("✓ Steps")
        assert len(last["batch"]["readings"]) == 1


def test_a_person_without_steps_sends_no_readings(page: Page, tmp_path: Path) -> None:
    with showing(page, tmp_path, counts_steps=False):
        assert not sent_after(page, "move([0, 0, 9.8], [0, 0, 0])")
        expect(page.locator("#check")).to_contain_text("check sound, screen and microphone")


SCENARIO = """
map = "hall.json"
north_deg = 90
base.position = {base}
radio = {{ model = "path-loss", links = "radio" }}
ranging.kit = false
network = {{ keys = "keys", address = "127.0.0.1", base_port = {port}, hosts.agent = "127.0.0.2" }}
[agent]
start = {start}
simulated = false
device = true
steps = true
"""

PLAY = """readings => {
    const [begun_ms, degrees] = [performance.now(), (one) => one * 180 / Math.PI];
    let rested_ms = begun_ms + 1000 * readings.at(-1)[0];
    setInterval(() => {
        while (readings.length && begun_ms + 1000 * readings[0][0] <= performance.now()) {
            const [time_s, force, turning, compass] = readings.shift();
            fire("deviceorientationabsolute", { alpha: 360 - compass, beta: 0, gamma: 0, absolute: true });
            move(force, turning.map(degrees), begun_ms + 1000 * time_s);
        }
        while (!readings.length && rested_ms + 20 <= performance.now()) move([0, 0, 9.81], [0, 0, 0], rested_ms += 20);
    }, 40);
}"""
"""Plays readings in real time, and then lets the phone rest."""

WATCH_LEGEND = """() => {
    const legend = document.getElementById("legend");
    window.legends = "";
    new MutationObserver(() => legends += legend.textContent).observe(legend, { childList: true, subtree: true });
}"""

WALKS_S = 14.0


@pytest.mark.processes
def test_a_walk_played_into_the_page_moves_the_person_on_the_console_of_a_team_without_robots(
    browser: Browser, page: Page, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("DISPLAY", "WAYLAND_DISPLAY"):
        monkeypatch.delenv(name, raising=False)
    floor, start, end, readings = walk_with_a_corner(WALKS_S)
    floor.save(tmp_path / "hall.json")
    text = SCENARIO.format(base=[start[0] - 1.0, start[1]], start=[*start], port=20000 + 8 * (os.getpid() % 1500))
    (scenario := tmp_path / "hall.toml").write_text(text)
    for words in (("keys", "init", scenario), ("prepare", scenario, tmp_path / "prepared")):
        assert CliRunner().invoke(app, [*map(str, words)]).exit_code == 0
    tracks: list[dict[str, Any]] = []

    def note(frame: str | bytes) -> None:
        bodies = (one["body"] for one in json.loads(frame).get("messages", ()))
        tracks.extend(body["track"] for body in bodies if body["kind"] == "estimate" and body.get("track"))

    with ExitStack() as stack:
        console = page
        phone = stack.enter_context(browser.new_page(viewport={"width": 390, "height": 760}))
        console.on("websocket", lambda socket: socket.on("framereceived", note))
        phone.on("pageerror", lambda fault: pytest.fail(str(fault)))
        phone.add_init_script(EVENTS)
        command = sys.executable, "-m", "launcher.cli", "run", "hall.toml", "--console"
        run = stack.enter_context(subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, text=True))
        stack.callback(run.kill)
        address = stack.enter_context(serving_command(tmp_path / "prepared", "Device", "join", "agent", "agent"))
        phone.goto(address, timeout=PATIENCE_MS)
        console.goto(next(line.split()[1] for line in run.stdout if line.startswith("Console")))
        expect(phone.locator("#check")).to_contain_text("check steps")
        console.evaluate(WATCH_LEGEND)
        phone.evaluate(PLAY, readings)
        while not tracks or tracks[-1]["stepped_s"] < tracks[0]["stepped_s"] + WALKS_S:  # or the time limit ends it
            console.wait_for_timeout(200)
        track = tracks[-1]
        assert math.dist(track["position"], end) < min(track["radius_m"], math.dist(start, end) / 3.0)
        assert max(math.dist(one["position"], start) for one in tracks if not one.get("is_lost")) > 3.0
        assert re.search("probably here.*path walked", console.evaluate("legends"))
        phone.locator("#check").click()
        expect(phone.locator("#findings")).to_contain_text("✓ Steps")
