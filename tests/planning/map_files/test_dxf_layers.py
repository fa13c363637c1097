"""Layers that are named after walls, in many languages."""

from __future__ import annotations

from pathlib import Path

import pytest

from planning.map_files.cad.dxf_layers import choose_layers

OTHERS = ["0", "A-FURN", "A-FLOR-STRS", "Dimensions", "Möbel", "STRUCTURE", "system", "wc_sanitaer"]


NAMES = """
A-WALL I-WALL-FULL Wände WAENDE Aussenwand Mauerwerk MURS ARC-MUR-PORTEUR Cloisons MUROS Tabiques Paredes MURI Pareti
muri_portanti Alvenaria Binnenmuren Ściany SCIANY Stěny ZDIVO Falak Pereți Duvarlar Vägg VAGGAR Vegger Væg Seinät SEINAT
Стены СТІНИ ΤΟΙΧΟΣ Τοίχοι 墙体 牆 壁 벽체 جدران קירות
"""


@pytest.mark.parametrize("name", NAMES.split())
def test_walls_are_found_by_name(name: str) -> None:
    assert choose_layers(Path("plan.dxf"), [*OTHERS, name], []) == [name]


@pytest.mark.parametrize(
    "name", ["A-WALL-DOOR", "Wandöffnungen", "WAND_TÜREN", "A-WALL-HEAD", "MUR-PORTES", "A-WALL-DIMS"]
)
def test_doors_and_remarks_are_no_walls(name: str) -> None:
    assert choose_layers(Path("plan.dxf"), [*OTHERS, "A-WALL", name], []) == ["A-WALL"]
