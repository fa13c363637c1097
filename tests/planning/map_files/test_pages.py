"""Plans that have a size on paper: PDF and SVG. Each draws a building of 20.2 m by 10.2 m at 1:100."""

from __future__ import annotations

import zlib
from pathlib import Path

import pytest

from planning.environment import Environment
from planning.map_files.pictures import sheet
from planning.map_files.text_file import UnreadableMap

FLOOR_M2 = 19.8 * 9.8 - 0.2 * 8.8
BOUNDS = (3.1, 3.1, 22.9, 12.9)


@pytest.fixture(autouse=True)
def few_cells(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sheet, "MOST_CELLS", 300_000)


def pdf(unit: float, entry: str, *, packed: bool) -> bytes:
    """A page whose unit is ``unit`` points. If it is packed, its dictionary lies in a compressed stream."""
    per_m = 72 / 2.54 / unit
    lines = f"{per_m} 0 0 {per_m} 0 0 cm 0.2 w 3 3 20 10 re S 10 3 m 10 7 l S 10 8 m 10 13 l S".encode()
    page = f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 {26 * per_m} {16 * per_m}]{entry}/Contents 4 0 R>>".encode()
    stream = b"<<%b/Length %d>>stream\n%b\nendstream"
    squeezed = zlib.compress(b"3 0 " + page)
    objects = {
        1: b"<</Type/Catalog/Pages 2 0 R>>",
        2: b"<</Type/Pages/Kids[3 0 R]/Count 1>>",
        3: page,
        4: stream % (b"", len(lines), lines),
        5: str(unit).encode(),
        6: stream % (b"/Type/ObjStm/N 1/First 4/Filter/FlateDecode", len(squeezed), squeezed),
    }
    content = b"%PDF-1.6\n"
    table = bytes(4)
    for number, body in objects.items():
        is_packed = packed and number == 3
        table += b"\2\0\6\0" if is_packed else b"\1%b\0" % len(content).to_bytes(2)
        content += b"" if is_packed else b"%d 0 obj\n%b\nendobj\n" % (number, body)
    index = stream % (b"/Type/XRef/Size 7/W[1 2 1]/Root 1 0 R", len(table), table)
    return content + b"7 0 obj\n%b\nendobj\nstartxref\n%d\n%%%%EOF" % (index, len(content))


@pytest.mark.parametrize(
    ("unit", "entry", "packed"),
    [(2, "/UserUnit 2", False), (2.5, "/UserUnit 2.5", True), (4, "/UserUnit 5 0 R", False)],
)
def test_a_pdf_may_have_a_larger_unit(tmp_path: Path, unit: float, entry: str, packed: bool) -> None:
    (tmp_path / "plan.pdf").write_bytes(pdf(unit, entry, packed=packed))
    assert Environment.load(f"{tmp_path}/plan.pdf#scale=1:100").bounds == pytest.approx(BOUNDS, abs=0.06)


def svg(size: str) -> str:
    return f"""<?xml version="1.0"?>
    <svg xmlns="http://www.w3.org/2000/svg" {size} viewBox="-10 -20 260 160">
      <g transform="translate(-10 140) scale(10,-10)" fill="none" stroke="black" stroke-width="0.2">
        <rect x="3" y="3" width="20" height="10"/><path d="M10 3V7M10 8V13"/>
      </g>
      <g transform="translate(100)" font-size="4"><text><tspan x="50" y="60">Küche</tspan></text></g>
      <text transform="rotate(-90 50 60)" x="50" y="60" style="font-size:4px">Office <tspan>2</tspan></text>
    </svg>"""


@pytest.mark.parametrize(
    ("size", "scale", "encoding"),
    [('width="26cm" height="160mm"', 100, "utf-8"), ('width="100%"', 100 * 96 / 25.4, "utf-16")],
)
def test_an_svg_is_read_at_its_scale_with_its_names(tmp_path: Path, size: str, scale: float, encoding: str) -> None:
    (tmp_path / "plan.svg").write_text(svg(size), encoding)
    floor = Environment.load(f"{tmp_path}/plan.svg#scale=1:{scale}")
    assert floor.bounds == pytest.approx(BOUNDS, abs=0.06)
    assert floor.area == pytest.approx(FLOOR_M2, rel=0.015)
    assert {room.name: room.outline[:, 0].mean() < 10 for room in floor.rooms} == {"Küche": False, "Office 2": True}


@pytest.mark.parametrize("text", [svg("")[:200], "<html/>", "<svg/>", '<svg width="1e9" height="1"/>'])
def test_a_damaged_svg_is_refused(tmp_path: Path, text: str) -> None:
    (tmp_path / "plan.svg").write_text(text)
    with pytest.raises(UnreadableMap, match=r"plan.svg: this SVG cannot be read \(.+\): save it again"):
        Environment.load(f"{tmp_path}/plan.svg#length=20")
