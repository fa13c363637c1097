"""Opens the console's page with a server that the test plays, and reads what the page shows."""

from __future__ import annotations

from pathlib import Path

import msgspec
from playwright.sync_api import Page

from agents.mission import Mission
from agents.reporting.map_report import describe_map
from launcher.watch.console.frames import ConsoleFrame, MapFrame, MissionFrame, describe_mission
from tests.launcher.watch.console.page.conftest import serving
from tests.launcher.watch.console.page.phone_servers import RADIO, SPY
from tests.launcher.watch.console.page.shown_mission import Broken
from tests.named_floor import named_floor


def open_page(page: Page, address: str) -> None:
    """Open a page whose server and clock the test plays."""
    page.clock.install(time=0)
    page.clock.pause_at(1)
    page.add_init_script(SPY + RADIO)
    page.goto(address)
    page.clock.run_for(10)


def tell(page: Page, *frames) -> None:
    page.evaluate("frames => JSON.parse(frames).forEach(tell)", msgspec.json.encode(frames).decode())
    page.clock.run_for(300)


FLOOR = named_floor("Office", "Lab", "Corridor")

READ = """async (moments) => {
    const { OperatorConsole } = await import(new URL("console.js", document.baseURI).href);
    const page = Object.assign(new OperatorConsole(), { connected: true });
    const text = (...ids) => ids.map((id) => document.getElementById(id).textContent).join(" | ");
    return JSON.parse(moments).map((frames) => {
        for (const frame of frames) page.take(frame);
        page.write();
        return {
            colour: document.body.dataset.standing,
            band: text("title", "detail"),
            panels: text("facts", "persons", "alarms", "links", "talk-fault", "capacity"),
            position: document.querySelector("[data-fact$=position] span")?.textContent ?? "",
            team: text("peers"),
            mayday: !document.getElementById("mayday").hidden,
            callers: text("callers"),
        };
    });
}"""
"""Gives a console of its own the frames of each moment, and reads the page. Nothing else runs meanwhile."""


def greeting(mission: Mission) -> list[ConsoleFrame]:
    told = MissionFrame(mission=describe_mission(mission), source="simulation", orders=())
    return [told, MapFrame(map=describe_map(FLOOR))]


def read(page: Page, tmp_path: Path, moments: list[list[ConsoleFrame]]) -> list[dict]:
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        return page.evaluate(READ, msgspec.json.encode(moments).decode())


MIDDLE_OF_RED = """canvas => {
  const { data, width } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  const red = [...Array(data.length / 4).keys()].filter((i) => data[4 * i] > data[4 * i + 1] + 100);
  const mean = (of) => red.reduce((sum, i) => sum + of(i), 0) / red.length;
  return red.length ? { x: mean((i) => i % width), y: mean((i) => Math.floor(i / width)) } : null;
}"""
