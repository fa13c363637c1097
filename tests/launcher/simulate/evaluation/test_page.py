"""The charts and the floors of an evaluation's page."""

import pytest
import shapely
from bs4 import BeautifulSoup
from msgspec import structs
from PIL import Image

from launcher.simulate.evaluation.comparison import list_comparisons
from launcher.simulate.evaluation.page import ReportPage
from planning.environment.original_plan import OriginalPlan
from planning.environment.plan_doubts import PlanDoubt
from tests.launcher.simulate.evaluation.results import HALL, MOMENT, ONE


def read(outcomes, floors):
    return BeautifulSoup(ReportPage(outcomes, floors, "").write(), "html.parser")


def test_each_dot_lies_at_its_share_and_names_stay_text():
    name = "_mine:$x_1$<b>&方策"
    missions = [structs.replace(ONE, policy=name, seed=seed, chain=chain) for seed, chain in enumerate((0.5, 0.6, 1.0))]
    dots, curves = read(missions, {})("svg")

    ticks = {text.string: float(text["x"]) for text in dots("text")}
    shown = {title.string: float(title.parent.use["x"]) for title in dots("title")}
    assert shown == {
        f"hall, tour, {name}, 3 robots, seed {seed}: {percent}.0 %": pytest.approx(ticks[f"{percent} %"])
        for seed, percent in enumerate((50, 60, 100))
    }
    assert name in ticks
    assert curves.title.string == name
    assert "var(--hue0)" in str(dots), "the colours follow a dark theme"


def test_the_fast_world_has_no_empty_column_and_says_why_it_explains_no_break():
    missions = [structs.replace(ONE, world="fast", team="scenario", seed=seed, chain=0.375) for seed in range(2)]
    page = BeautifulSoup(ReportPage(missions, {}, "", comparisons=list_comparisons(missions)).write(), "html.parser")

    assert [cell.text for cell in page.table("td")] == ["37.5 (37)", "37.5", "37.5"], "no worst above the mean"
    assert "so no break is explained" in " ".join(page.text.split())
    assert "3 robots in the scenario" in page.text


def test_a_floor_lies_over_its_plan_with_numbered_doubts(tmp_path):
    Image.new("L", (40, 24), "white").save(tmp_path / "plan.png")
    floor = HALL.with_plan(OriginalPlan(tmp_path / "plan.png", HALL.bounds))
    floor = floor.with_doubts([PlanDoubt("line", shapely.box(1, 1, 3, 1.1), 2.0)])
    picture = read([ONE], {"hall": floor}).find("svg", "whole")

    assert float(picture.image["width"]) == pytest.approx(960 * 10 / 10.6, abs=0.1)  # with a rim of 0.3 m
    assert picture.image["href"].startswith("data:image/webp;base64,")
    assert picture.find("g", "doubt").get_text(strip=True) == "?1"


def test_a_disc_that_is_moved_aside_has_a_line_to_its_position():
    moment = structs.replace(MOMENT, places=MOMENT.places | {"robot2": MOMENT.places["robot1"]})
    picture = read([structs.replace(ONE, moment=moment)], {"hall": HALL}).article
    first, second = ("{cx} {cy}".format(**disc.attrs) for disc in picture("circle", "robot"))
    assert picture.find("path", "aside")["d"] == f"M{first}L{second}"
