"""Reports can be read on A4 and on a phone, in a real browser."""

from __future__ import annotations

from itertools import product
from pathlib import Path

import pypdfium2
import pytest
from msgspec import structs
from playwright.sync_api import Page
from typer.testing import CliRunner

from agents.core.records import Mishap
from launcher.cli import app
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.pages.run_page import RunPage
from launcher.review.pages.templating import render
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.evaluation.page import ReportPage
from planning.environment.named_rooms import Room
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.made_traces import CORNER
from tests.launcher.review.pages.made_runs import a_mission
from tests.launcher.review.pages.whole_page import WholePage
from tests.launcher.simulate.evaluation.results import ONE
from tests.launcher.watch.console.page.conftest import browser, page
from tests.named_floor import named_floor

__all__ = ["browser", "page"]

pytestmark = pytest.mark.long

WORDS = """() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode())
        if (!walker.currentNode.parentElement.closest("style, svg, .row")) texts.push(walker.currentNode.data);
    return texts;
}"""
"""All texts of a page, folded or not, except those in pictures."""

COLOURS = """() => [...document.querySelectorAll("*")].map((element) => {
    const { color, backgroundColor, fill, stroke } = getComputedStyle(element);
    return [color, backgroundColor, fill, stroke];
})"""

NAME_HEIGHTS = """() => [...document.querySelectorAll(".rooms text")].map(
    (text) => parseFloat(text.style.fontSize) * text.ownerSVGElement.getScreenCTM().a
)"""


@pytest.fixture(scope="module")
def run_report() -> str:
    floor = CORNER.with_rooms([Room("Hall", CORNER.outer)])
    text = f"cannot open /{'long_folder/' * 15}; try `sightline doctor`"
    records = [*a_mission(), (10.0, "robot1", Mishap(kind="driver", who=("robot1",), text=f"driver of robot1: {text}"))]
    mission = structs.replace(make_mission(), announces=False)
    trace = MissionTrace.of(records, mission, 12.0)
    return RunPage("run", MeasuredRun(mission, floor, trace, measure(trace, floor)), complete=True).write()


@pytest.fixture(scope="module")
def size_report(tmp_path_factory: pytest.TempPathFactory) -> str:
    folder = tmp_path_factory.mktemp("size")
    named_floor("Office", "Lab", "Corridor").save(folder / "floor.json")
    words = ["size", str(folder / "floor.json"), "--time", "0", "--report", str(folder / "size.html")]
    done = CliRunner().invoke(app, words)
    assert done.exit_code == 0, done.output
    return (folder / "size.html").read_text(encoding="utf-8")


def evaluation_report() -> str:
    policies = {"convoy": 0.3, "my_laboratory.policies.escorting:EscortWithWeightsOfTheSecondRun+alone": 0.98}
    missions = [structs.replace(ONE, policy=policy, chain=chain) for policy, chain in policies.items()]
    return ReportPage(missions, {}, "").write()


@pytest.fixture(params=["run_report", "size_report"])
def report(request: pytest.FixtureRequest) -> str:
    return request.getfixturevalue(request.param)


def printed(page: Page, tmp_path: Path) -> list[str]:
    """The text of each sheet of A4, without blanks."""
    page.pdf(path=tmp_path / "page.pdf", format="A4", margin=dict.fromkeys(("top", "bottom", "left", "right"), "1cm"))
    with pypdfium2.PdfDocument(tmp_path / "page.pdf") as sheets:
        return ["".join(sheet.get_textpage().get_text_bounded().split()) for sheet in sheets]


def test_every_word_is_printed_and_no_sheet_is_blank(page: Page, tmp_path: Path, report: str) -> None:
    page.set_content(report)
    sheets = printed(page, tmp_path)
    whole = "".join(sheets).replace("\x02", "-")  # pdfium's mark for a hyphen at the end of a line
    assert [word for text in page.evaluate(WORDS) for word in text.split() if word not in whole] == []
    assert sheets[-1] and all(len(sheet) > 100 for sheet in sheets[:-1]), "a sheet has no more than a heading"


def test_a_table_of_twelve_columns_fits_the_sheet(page: Page, tmp_path: Path) -> None:
    heads = "".join(f"<th>share of column {number}</th>" for number in range(12))
    cells = [f"{80 + number}.5 ({60 + number}.1 to {70 + number}.9)" for number in range(12)]
    row = "".join(f"<td>{cell}</td>" for cell in cells)
    table = (
        f"<table><thead><tr><th></th>{heads}</tr></thead><tbody><tr><th>{'policy_' * 9}</th>{row}</tr></tbody></table>"
    )
    page.set_content(
        f'<style>{render("page.css")}</style><main><section><div class="wide">{table}</div></section></main>'
    )
    (sheet,) = printed(page, tmp_path)
    assert all(cell.replace(" ", "") in sheet for cell in cells)


@pytest.mark.parametrize(("width", "height"), [(320, 568), (390, 664), (844, 390)])
def test_a_phone_shows_the_names_of_rooms_and_needs_no_wider_page(
    page: Page, report: str, width: int, height: int
) -> None:
    page.set_viewport_size({"width": width, "height": height})
    page.set_content(report.replace("<details>", "<details open>"))
    assert min(page.evaluate(NAME_HEIGHTS)) > 8.5
    assert page.evaluate("document.documentElement.scrollWidth") == width


@pytest.mark.parametrize("width", [320, 390, 1280])
def test_the_charts_of_an_evaluation_fit_the_screen_and_can_be_read(page: Page, width: int) -> None:
    page.set_viewport_size({"width": width, "height": 700})
    page.set_content(evaluation_report())
    texts = page.locator(".chart text").evaluate_all("all => all.map(text => text.getBoundingClientRect().toJSON())")
    assert len(texts) > 10
    assert all(text["left"] >= 0 and text["right"] <= width and text["height"] > 9 for text in texts)
    assert page.evaluate("document.documentElement.scrollWidth") == width


def test_a_report_is_printed_in_its_light_colours(page: Page, run_report: str) -> None:
    page.set_content(run_report)
    colours = {}
    for media, scheme in product(("screen", "print"), ("light", "dark")):
        page.emulate_media(media=media, color_scheme=scheme)
        colours[media, scheme] = page.evaluate(COLOURS)
    assert colours["print", "dark"] == colours["print", "light"]
    assert colours["screen", "dark"] != colours["screen", "light"]


def test_commands_are_set_as_code(report: str) -> None:
    assert "<code>sightline " in report
    assert "`" not in "".join(text for text in WholePage(report).texts if not text.startswith("driver of"))
