"""A reviewer can tell the lines of the map apart, and read each label whole."""

from __future__ import annotations

import itertools
import math

import pytest
from msgspec import structs
from PIL import Image, ImageCms

from agents.mission import RosterEntry
from agents.reporting.recording.name_layout import LETTER_PX, LINE_PX, NameLayout
from agents.reporting.recording.recorder_layout import LEGEND_ROWS, VIEW_PX, size_pixel_m
from agents.reporting.recording.recorder_legend import list_entries
from agents.reporting.recording.storey_lanes import abbreviate
from planning.radio.radio_model import RadioModel
from tests.missions import make_mission

PLAIN = make_mission((1.0, 1.0), (2.0, 1.0), [(3.0, 1.0)])
FULL = structs.replace(
    PLAIN,
    roster=(*PLAIN.roster, RosterEntry(name="spare", role="router", start=(2.0, 1.0))),
    steps=True,
    carriers={"spare": "agent"},
    scanner=True,
    radio=RadioModel(model="path-loss", links="radio"),
)


def in_lab(colour: int) -> tuple[float, float, float]:
    """A colour 0xRRGGBBAA in CIELAB, where a distance of 2 is just noticeable."""
    profiles = ImageCms.createProfile("sRGB"), ImageCms.createProfile("LAB")
    picture = Image.new("RGB", (1, 1), tuple(colour.to_bytes(4)[:3]))
    lab = ImageCms.buildTransform(*profiles, "RGB", "LAB").apply(picture)
    lightness, a, b = (band.getpixel((0, 0)) for band in lab.split())
    return lightness / 2.55, a, b


def test_coverage_chain_route_and_broken_links_differ_in_hue() -> None:
    colours = {entry.text: entry.colour for entry in list_entries(FULL, has_storeys=False, is_reviewed=True)}
    lines = "edge of radio cover", "chain to the person", "person's route", "planned link, broken"
    for one, other in itertools.combinations(lines, 2):
        assert math.dist(in_lab(colours[one]), in_lab(colours[other])) > 50.0, (one, other)


@pytest.mark.parametrize("has_storeys", [False, True])
def test_the_longest_legend_fits_its_view(has_storeys: bool) -> None:
    assert len([*list_entries(FULL, has_storeys=has_storeys, is_reviewed=True)]) <= LEGEND_ROWS


@pytest.mark.parametrize("corner", [(0.0, 0.0), (0.0, 22.0), (38.0, 0.0), (38.0, 22.0)])
def test_the_names_of_a_crowd_in_a_corner_stay_within_the_view(corner: tuple[float, float]) -> None:
    bounds = (0.0, 0.0, 38.0, 22.0)
    texts = ["MAYDAY Laboratory for applied chemistry", "robot1", "robot2 (cut off)"]
    places = NameLayout(bounds, (), ()).place([(corner, text) for text in texts])
    for (x_m, y_m), text in zip(places, texts, strict=True):
        right_px = (x_m - 19.0) / size_pixel_m(bounds)
        down_px = (11.0 - y_m) / size_pixel_m(bounds)
        assert abs(right_px) + 0.5 * LETTER_PX * len(text) <= 0.5 * VIEW_PX[0]
        assert -0.5 * VIEW_PX[1] - 1e-6 <= down_px <= 0.5 * VIEW_PX[1] - LINE_PX


@pytest.mark.parametrize(
    ("names", "marks"),
    [
        ("ground first second", "G F S"),
        ("basement level1 level2 level10", "B 1 2 10"),
        ("first fourth Floor", "Fi Fo Fl"),
        ("b1 f1 f2", "B F1 2"),
        ("top top_deck", "top Top_"),
    ],
)
def test_the_marks_of_storeys_are_short_and_differ(names: str, marks: str) -> None:
    assert [*abbreviate(tuple(names.split())).values()] == marks.split()
