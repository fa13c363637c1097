"""From a picture to a running mission, through the command and a real browser."""

from __future__ import annotations

import contextlib
import os
import re
import signal
import subprocess
import sys
import time
import tomllib
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from PIL import ImageOps
from playwright.sync_api import Page, expect

from launcher.describe.scenario_file.preparation import prepare
from planning.environment import Environment
from tests.launcher.editor.sessions import hall
from tests.launcher.editor.written_scenarios import LAB
from tests.launcher.watch.console.page.conftest import PATIENCE_MS, browser, page  # noqa: F401
from tests.places import ROOT
from tests.planning.map_files.printed_plans import SHEET_M, Style, doubtful, draw, floor_of
from tests.planning.map_files.storeys.ifc_models import ModelFile

pytestmark = pytest.mark.processes

MARKUP = "<img src=x onerror=alert(1)>"
SITE = "town_hall_ground_floor"


@contextlib.contextmanager
def running(folder: Path, *plan: str) -> Iterator[subprocess.Popen[str]]:
    """``sightline new`` in a folder, which also takes its temporary files."""
    words = [sys.executable, "-m", "launcher.cli", "new", "--browser", *plan]
    variables = os.environ | {"PYTHONPATH": str(ROOT), "TMPDIR": str(folder), "DISPLAY": "", "WAYLAND_DISPLAY": ""}
    with subprocess.Popen(words, cwd=folder, env=variables, stdout=subprocess.PIPE, text=True) as command:
        try:
            yield command
        finally:
            command.kill()


@contextlib.contextmanager
def paused(command: subprocess.Popen[str]) -> Iterator[None]:
    """The command answers nothing meanwhile, as on a slow host."""
    command.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        command.send_signal(signal.SIGCONT)


def working_in(folder: Path) -> list[str]:
    """The ids of the processes whose working directory this is."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            found += [process.name] * ((process / "cwd").readlink() == folder)
    return found


def find_sheet(page: Page, width_m: float = SHEET_M[0]) -> Callable[[float, float], tuple[float, float]]:  # noqa: F811
    """Where the metres of the printed sheet are in the window, found by the pixels that the picture covers."""
    covered = """() => {
        const canvas = document.getElementById("sheet"), { width, height } = canvas;
        const { data } = canvas.getContext("2d").getImageData(0, 0, width, height);
        const [first, last] = ["findIndex", "findLastIndex"].map((find) => data[find]((value) => value > 0) >> 2);
        const { x, y } = canvas.getBoundingClientRect();
        return first >= 0 && [x + (first % width), x + (last % width) + 1, y + Math.floor(last / width) + 1];
    }"""
    expect(page.locator("#sheet")).to_be_visible()
    while not (box := page.evaluate(covered)):
        page.wait_for_timeout(50)
    left, right, bottom = box
    per_m = (right - left) / width_m
    return lambda x, y: (left + x * per_m, bottom - y * per_m)


@pytest.mark.long
def test_a_picture_becomes_a_running_mission_by_clicks(page: Page, tmp_path: Path) -> None:  # noqa: F811
    def shows(selector: str, text: str | re.Pattern[str], where: Page = page) -> None:
        expect(where.locator(selector)).to_contain_text(text, timeout=2 * PATIENCE_MS)

    picture = tmp_path / f"{MARKUP}.png"
    draw(Style(escape_signs=True), 0.04).save(picture)
    (tmp_path / f"{SITE}.toml").write_text("# somebody else's\n")
    with running(tmp_path) as command:
        assert command.stdout is not None
        address = command.stdout.readline().split()[-1]
        assert address.startswith("http://127.0.0.1:")
        assert page.request.get(address.rsplit("/", 2)[0] + "/guess/").status == 403
        page.goto(address)
        shows("#title", "Choose the plan")
        page.set_input_files("#files", picture)

        shows("#title", "Set the scale")
        at = find_sheet(page)
        page.mouse.click(*at(3, 4))
        page.mouse.click(*at(21, 4))
        page.keyboard.type("18\n")
        shows("#sides", "18.0 × 11.7 m")  # from the entrance to the inner face of the far wall

        page.click("#next")
        page.click("button[data-tool=wall]")
        for end in ((17.8, 9), (19.2, 9)):  # shuts the door of a room
            page.mouse.click(*at(*end))
        shows("#cut-off", "behind walls")
        page.click("#undo")
        expect(page.locator("#cut-off")).to_be_hidden(timeout=PATIENCE_MS)

        page.click("#next")
        page.click("#nearer")  # the view no longer follows the floor, and the whole sheet is found again below
        for _ in range(3):
            page.click("#farther")
        page.wait_for_timeout(200)
        at = find_sheet(page)
        page.mouse.click(*at(5, 14))
        page.keyboard.type(f"{MARKUP}\n")
        shows("#rooms", MARKUP)

        page.click("#next")
        page.mouse.click(*at(1, 1))
        shows("#notes", "outside the floor")
        page.mouse.click(*at(5, 6))
        shows("#detail", "where the person starts")
        page.mouse.click(*at(9, 10))
        page.fill("#north", "90")
        page.click("#next")
        shows("#rough", re.compile(rf"about {page.input_value('#count')} robots?\."))
        page.fill("#count", "2")
        page.click("#next")

        page.reload()
        shows("#title", "Save it and try it")
        page.fill("#name", SITE)
        page.click("#save")
        shows("#in-the-way", f"{SITE}.toml is there already")
        assert (tmp_path / f"{SITE}.toml").read_text() == "# somebody else's\n"
        page.click("#replace")
        shows("#saved", f"{SITE}.toml, {SITE}.json and {SITE}.plan.webp")
        scenario = tomllib.loads((tmp_path / f"{SITE}.toml").read_text())
        floor = Environment.load(tmp_path / f"{SITE}.json")
        assert scenario["base"]["position"] == pytest.approx([5, 6], abs=0.2)
        assert scenario["agent"]["start"] == pytest.approx([9, 10], abs=0.2)
        assert scenario["north_deg"] == 90
        assert floor.area == pytest.approx(floor_of(Style()).area, rel=0.05)
        assert [room.name for room in floor.rooms[:2]] == [MARKUP, "Room 1"]
        assert "m per pixel" in floor.source

        page.click("#size-team")
        shows("#headline", re.compile(r"\d+ robots?"))
        page.click("#finish")
        expect(page.locator("#report")).to_be_visible(timeout=PATIENCE_MS)
        report = page.request.get(f"{address}report.html")
        assert "default-src 'none'" in report.headers["content-security-policy"] and MARKUP not in report.text()
        assert f"sightline size {SITE}.toml" in report.text() and str(tmp_path) not in report.text()

        with page.expect_popup() as opening:
            page.click("#watch")
        shows("#peers", "robot2", opening.value)
        shows("#clock", re.compile(r"0:(0[2-9]|[1-5]\d)"), opening.value)
        assert page.locator("img").count() == opening.value.locator("img").count() == 0
        assert len(working_in(tmp_path)) >= 3  # the command, its worker and the mission
    while working_in(tmp_path):  # the command was killed, and had no time to end its children
        time.sleep(0.05)


@pytest.mark.long
def test_the_page_leads_through_the_doubts_and_keeps_them_from_a_damaged_file(page: Page, tmp_path: Path) -> None:  # noqa: F811
    def shows(selector: str, text: str) -> None:
        expect(page.locator(selector)).to_contain_text(text, timeout=2 * PATIENCE_MS)

    doubtful().save(tmp_path / "plan.png")
    (tmp_path / "damaged.png").write_bytes((tmp_path / "plan.png").read_bytes()[:500])
    with running(tmp_path, "plan.png#resolution=0.025") as command:
        assert command.stdout is not None
        page.goto(command.stdout.readline().split()[-1])
        for question, answer in (("Wall or door? 3", "Door"), ("Wall or not? 2", "No wall"), ("Stairs or", "Stairs")):
            shows("#doubt-title", question)
            page.locator("#answers").get_by_text(answer, exact=True).click()
        expect(page.locator("#doubt")).to_be_hidden(timeout=PATIENCE_MS)
        expect(page.locator("#cut-off")).to_be_hidden()
        shows("#legend", "see-through")

        page.set_input_files("#files", tmp_path / "damaged.png")
        shows("#notes", "Your draft stays as it was")
        shows("#legend", "see-through")

        page.locator("#readings button").first.click()
        expect(page.locator("input[name=walls]")).not_to_have_value("", timeout=2 * PATIENCE_MS)


@pytest.mark.long
def test_two_pictures_become_a_building_by_clicks(page: Page, tmp_path: Path) -> None:  # noqa: F811
    def shows(selector: str, text: str) -> None:
        expect(page.locator(selector)).to_contain_text(text, timeout=2 * PATIENCE_MS)
        expect(page.locator("#busy")).to_be_hidden(timeout=PATIENCE_MS)

    def hold_view() -> Callable[[float, float], tuple[float, float]]:
        """Where the metres of the upper sheet are, in a view that no longer follows the floor."""
        page.click("#farther")
        page.wait_for_timeout(300)
        return find_sheet(page, SHEET_M[0] + 2)

    sheet = draw(Style(), 0.04)
    sheet.save(tmp_path / "lower.png")
    ImageOps.expand(sheet, (50, 0, 0, 25), "white").save(tmp_path / "upper.png")  # 2 m further right, 1 m further up
    with running(tmp_path, "lower.png#resolution=0.04") as command:
        assert command.stdout is not None
        page.goto(command.stdout.readline().split()[-1])
        shows("#title", "Check the floor")
        expect(page.locator("#steps li")).to_have_count(7)
        page.set_input_files("#storey-files", tmp_path / "upper.png")
        shows("#title", "Set the scale")
        page.wait_for_timeout(300)
        at = find_sheet(page, SHEET_M[0] + 2)
        page.mouse.click(*at(5, 5))
        page.mouse.click(*at(23, 5))
        page.keyboard.type("18\n")
        shows("#sides", "× 11.7 m")
        page.click("#next")
        page.fill("#storey-name", MARKUP)
        page.keyboard.press("Tab")
        shows("#storeys", MARKUP)
        page.fill("#elevation", "4.2")
        page.keyboard.press("Tab")
        shows("#storeys", "4.2 m")

        at = hold_view()
        page.click("#next")
        shows("#title", "Lay it over")
        page.mouse.click(*at(5, 5))
        page.mouse.click(*at(3, 4))
        shows("#detail", "If it lies askew")

        page.click("#next")
        page.click("#next")
        shows("#apart", f"No stairs lead to {MARKUP}")
        page.mouse.click(*at(11 + 2, 7.8 + 1))
        shows("#detail", "This is “ground”")
        page.mouse.click(*at(11 + 2, 4.3 + 1))  # the view stays at the same place of the building
        shows("#notes", "in a wall")
        shows("#storeys [aria-pressed=true]", MARKUP)
        with paused(command):  # the last step is clicked before its storey shows
            page.mouse.click(*at(11 + 2, 7.8 + 1))
            expect(page.locator("#detail")).to_contain_text("Opening “ground”", timeout=PATIENCE_MS)
            page.mouse.click(*at(11 + 2, 5.2 + 1))
        shows("#flights", "Stairs 1")
        shows("#storeys [aria-pressed=true]", "ground")
        expect(page.locator("#notes")).to_be_empty()

        page.click("#next")
        shows("#base-storey", "ground")
        page.click("#next")
        page.click("[data-climbs=true]")
        shows("[data-climbs][aria-pressed=true]", "Yes")
        page.click("[data-climbs=false]")
        shows("#warnings", f"No robot starts on {MARKUP}")  # no relay has room at the foot of the stairs
        page.click("#radios >> text=at 2.4 GHz")
        expect(page.locator("#warnings")).not_to_contain_text("No robot starts", timeout=PATIENCE_MS)
        shows("#shares", f"on {MARKUP}")
        page.click("#next")
        page.click("#save")
        shows("#saved", "lower.toml, lower._img")
        page.click("#size-team")
        shows("#remarks", "Each storey needs a robot of its own")
        assert page.locator("img").count() == 0
    ready = prepare(tmp_path / "lower.toml", lambda _: None)
    building = ready.environment.building
    lower, upper = ready.environment.drawn
    assert [(one.name, one.elevation_m) for one in building.storeys] == [("ground", 0.0), (MARKUP, 4.2)]
    assert [*building.flights[0].path[0], *building.flights[0].path[1]] == pytest.approx([11, 5.2, 11, 7.8], abs=0.2)
    assert upper.bounds == pytest.approx(lower.bounds, abs=0.25)
    assert upper.plan.bounds == pytest.approx((-2, -1, *SHEET_M), abs=0.3)
    assert {building.storey_of(robot.start) for robot in ready.mission.robots} == {0, 1}


@pytest.mark.long
def test_a_dropped_model_leads_from_doubt_to_doubt_and_gets_a_lift(page: Page, tmp_path: Path) -> None:  # noqa: F811
    def shows(selector: str, text: str) -> None:
        expect(page.locator(selector)).to_contain_text(text, timeout=2 * PATIENCE_MS)
        expect(page.locator("#busy")).to_be_hidden(timeout=PATIENCE_MS)

    model = ModelFile()
    model.cut(model.hall("U", 3), (1, 1, 2.7, 4, 4, 3.1))
    model.hall("G", 0)
    model.add("IfcBuildingElementProxy", (2, 5, 0, 2.2, 7, 2.8), name=MARKUP)
    with running(tmp_path) as command:
        assert command.stdout is not None
        page.goto(command.stdout.readline().split()[-1])
        shows("#title", "Choose the plan")
        page.set_input_files("#files", model.write(tmp_path / "house.ifc"))
        shows("#detail", "Choose one, or all")
        page.select_option("#level", label="All, as a building")
        shows("#storeys", "3 m, 2 in doubt")
        page.click("#next")
        shows("#doubt-text", MARKUP)
        page.click("[data-answer=wall]")
        shows("#doubt-text", "No stairs and no lift lead to this storey")
        shows("#storeys [aria-pressed=true]", "U")
        page.click("#draw-joint")
        page.click("[data-tool=lift]")
        page.click("#whole")
        page.wait_for_timeout(300)
        at = find_sheet(page, 12.0)
        page.mouse.click(*at(9, 5))
        page.mouse.click(*at(11, 7))
        shows("#lifts", "Lift 1: G and U")
        shows("#storeys", "3 m, 1 in doubt")
        page.click("#steps li:last-child button")
        page.click("#save")
        shows("#saved", "house.toml")
    floor = prepare(tmp_path / "house.toml", lambda _: None).environment
    assert [(it.middle, it.storeys) for it in floor.building.lifts] == [(pytest.approx((10, 6), abs=0.3), (0, 1))]
    assert [[it.text for it in one.doubts] for one in floor.drawn] == [
        [],
        ["9 m² of 'Hall U' have no floor at the height of this storey, and were left out"],
    ]
    assert not floor.drawn[0].contains([(2.1, 6)])[0]


@pytest.mark.long
def test_no_work_is_lost_and_each_step_says_whether_it_is_saved(page: Page, tmp_path: Path) -> None:  # noqa: F811
    def shows(selector: str, text: str) -> None:
        expect(page.locator(selector)).to_contain_text(text, timeout=2 * PATIENCE_MS)
        expect(page.locator("#busy")).to_be_hidden(timeout=PATIENCE_MS)

    def name_room(position: tuple[float, float], name: str) -> None:
        page.click("#steps >> text=Rooms")
        page.mouse.click(*at(*position))
        page.keyboard.type(f"{name}\n")
        shows("#rooms", name)

    dropped = {"name": "hall.json", "mimeType": "text/plain", "buffer": hall()}
    with running(tmp_path) as command:
        assert command.stdout is not None
        page.goto(command.stdout.readline().split()[-1])
        shows("#title", "Choose the plan")
        page.set_input_files("#files", dropped)
        shows("#state", "No changes yet")
        at = find_sheet(page, 12.0)
        name_room((10, 3), "Shop")
        shows("#state", "Not saved yet")

        page.click("#next")
        page.fill("#north", "450")
        page.click("#next")
        expect(page.locator("#north")).to_be_focused()
        page.fill("#north", "90")
        page.click("#next")
        shows("#title", "Choose the robots")
        page.click("#undo")
        shows("#notes", "Undone: north")
        shows("#title", "Place base station")
        expect(page.locator("#north")).to_have_value("")
        page.click("#redo")
        expect(page.locator("#north")).to_have_value("90", timeout=PATIENCE_MS)
    shows("#detail", "sightline new hall.draft")  # the command was killed

    with running(tmp_path, "hall.draft") as command:
        assert command.stdout is not None
        page.goto(command.stdout.readline().split()[-1])
        shows("#title", "Check the floor")
        page.click("#save-now")
        shows("#state", "Saved as hall.")
        assert tomllib.loads((tmp_path / "hall.toml").read_text())["north_deg"] == 90
        assert not (tmp_path / "hall.draft").exists()

        (tmp_path / "hall.json").write_text("another map")
        shows("#state", "Changed outside the editor: hall.json")
        page.click("button[data-tool=wall]")
        page.mouse.click(*at(8, 0.2))
        page.mouse.click(*at(8, 5.8))
        shows("#left-out", "“Shop”")
        page.click("#save-now")
        shows("#in-the-way", "hall.json has been changed outside the editor")
        page.click("#replace")
        shows("#state", "Saved as hall, without “Shop”")
        page.reload()
        shows("#state", "Saved as hall, without “Shop”")

        name_room((2, 3), "Hall")
        page.set_viewport_size({"width": 320, "height": 568})
        page.click("#steps >> text=Floor")
        expect(page.locator("button[data-tool=clear]")).to_be_in_viewport(ratio=1)
        command.send_signal(signal.SIGINT)
        assert command.communicate()[0].endswith("go on with: sightline new hall.draft\n")


@pytest.mark.long
def test_the_page_asks_before_it_changes_a_line_of_the_user(page: Page, tmp_path: Path) -> None:  # noqa: F811
    def shows(selector: str, text: str) -> None:
        expect(page.locator(selector)).to_contain_text(text, timeout=2 * PATIENCE_MS)
        expect(page.locator("#busy")).to_be_hidden(timeout=PATIENCE_MS)

    file = tmp_path / "hall.toml"
    written = LAB.replace("with the laser", MARKUP).encode()
    file.write_bytes(written.replace(b"speed_m_s", b"sped_m_s"))
    (tmp_path / "hall.json").write_bytes(hall())
    with running(tmp_path, "hall.json") as command:
        assert command.stdout is not None
        page.goto(command.stdout.readline().split()[-1])
        shows("#scenario-fault", "unknown key 'sped_m_s'")
        at = find_sheet(page, 12.0)
        file.write_bytes(written)
        expect(page.locator("#scenario-fault")).to_be_hidden()

        page.click("#steps >> text=Rooms")
        page.mouse.click(*at(9, 4))
        page.keyboard.type("Shop")
        page.click("#save-now", delay=200)  # the name is sent while the button is down
        shows("#state", "Saved as hall.")
        assert [room.name for room in Environment.load(tmp_path / "hall.json").rooms] == ["Shop"]

        page.click("#steps >> text=Robots")
        shows("#kinds [aria-pressed=true]", "0.9 m/s")
        page.fill("#count", "3")
        page.keyboard.press("Enter")
        shows("#old-lines", MARKUP)
        page.keyboard.press("Escape")
        expect(page.locator("#question")).to_be_hidden()
        expect(page.locator("#count")).to_have_value("2")

        page.click("#radios >> text=at 5 GHz")
        shows("#old-lines", "wall_db = 15.5")
        page.reload()
        page.click("#keep-lines")
        shows("#radios [aria-pressed=true]", "5.2 GHz, and 15.5 dB")
        page.click("#undo")
        shows("#state", "Saved as hall.")

        page.click("#steps >> text=Floor")
        page.click("button[data-tool=block]")
        page.mouse.click(*at(6.5, 4.5))
        page.mouse.click(*at(7.5, 5.5))
        shows("#scenario-fault", "routers.shelf.position [7, 5] is inside a wall")
        page.click("#save-now")
        shows("#replace", "Save anyway")
        assert page.locator("img").count() == 0
    assert file.read_bytes() == written
