"""No line of an SVG is missing because a function of CSS gives its colour."""

from __future__ import annotations

from pathlib import Path

import pytest

from planning.map_files.pictures.svg_drawing import SvgDrawing
from planning.map_files.text_file import UnreadableMap


def write(folder: Path, paint: str) -> Path:
    sheet = "<style>:root { --ink: light-dark(#000, #fff); --wall: var(--ink); --loop: var(--loop) }</style>"
    line = f'<path d="M0 5H10" stroke-width="4" {paint}/>'
    (file := folder / "plan.svg").write_text(
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 10 10">{sheet}{line}</svg>'
    )
    return file


@pytest.mark.parametrize(
    "paint",
    [
        'style="stroke: light-dark(rgb(0, 0, 0), rgb(255, 255, 255))"',
        'stroke="var(--wall)"',
        'style="stroke: light-dark(var(--unset, #000), var(--other, #fff));"',
        'stroke="hsl(0, 0%, 0%)"',
        'stroke="rgb(0 0 0 / 100%)"',
    ],
)
def test_a_line_is_drawn_as_on_a_light_page(tmp_path: Path, paint: str) -> None:
    picture, _ = SvgDrawing(write(tmp_path, paint)).render(100)
    assert picture.getpixel((5, 5)) == (0, 0, 0)


@pytest.mark.parametrize("colour", ["oklch(0 0 0)", "var(--unset)", "var(--loop)"])
def test_a_colour_that_cannot_be_drawn_is_named(tmp_path: Path, colour: str) -> None:
    with pytest.raises(UnreadableMap, match="or as PDF") as refusal:
        SvgDrawing(write(tmp_path, f'stroke="{colour}"'))
    assert colour in str(refusal.value)
