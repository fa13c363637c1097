"""A footprint is read as Nav2 spells it, and any other value is refused in a sentence."""

import math

import pytest

from launcher.describe.scenario_file.footprint_key import MOST_CORNERS, BadFootprint, with_footprint


def read(footprint):
    return with_footprint({"footprint": footprint}, "robots")["footprint"]


def circle(corners):
    return [[0.3 * math.cos(math.tau * n / corners), 0.3 * math.sin(math.tau * n / corners)] for n in range(corners)]


@pytest.mark.parametrize(
    "text",
    [
        "[ [.24, .18], [.24, -.18], [-1., 0] ]",
        "[[+0.24,+0.18],[00.24,-0.18],[-1,0]]",
        "[[0.24, 0.18,], [0.24, -0.18], [-1, 0],]",
        " [[24e-2\t0.18] [0.24 -1.8E-1]\n[-1 0]]\n",
    ],
)
def test_each_spelling_of_nav2_gives_the_same_corners(text):
    assert read(text) == ((0.24, 0.18), (0.24, -0.18), (-1.0, 0.0))


@pytest.mark.parametrize("empty", ["", "[]", "[ ]", []])
def test_an_empty_footprint_is_a_disc(empty):
    assert read(empty) == ()


def test_the_most_corners_are_read():
    assert len(read(circle(MOST_CORNERS))) == MOST_CORNERS


@pytest.mark.parametrize(
    ("given", "sentence"),
    [
        ("[" * 5000 + "]" * 5000, "not a list of corners"),
        ("[", "not a list of corners"),
        ("[[1, 1], 2, [-1, 1], [0, -1]]", "not a list of corners"),
        ("[[1, 1, 0], [-1, 1, 0], [0, -1, 0]]", "not a list of corners"),
        ("[[1m, 1], [-1, 1], [0, -1]]", "not a list of corners"),
        ([[10**400, 1], [-1, 1], [0, -1]], "not a list of corners"),
        ([[1.7e308, 1.7e308], [-1, 1], [0, -1]], "not within 5 m"),
        ("[[1e999, 1], [-1, nan], [0, -1]]", "not within 5 m"),
        (circle(MOST_CORNERS + 1), "has 1,001 corners, and at most 1,000"),
    ],
    ids=range(9),
)
def test_any_other_value_is_refused(given, sentence):
    with pytest.raises(BadFootprint, match=f"robots.footprint .*{sentence}"):
        read(given)
