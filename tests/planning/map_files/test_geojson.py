"""GeoJSON as people type it: in other letter cases, misspelt, or with something missing."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from pathlib import Path

import pytest

from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.polygon_files import PILLAR, SQUARE, closed, polygon, write


@pytest.mark.parametrize("spell", [str.lower, str.upper, str.title, str.swapcase])
def test_geojson_in_any_letter_case(tmp_path: Path, spell: Callable[[str], str]) -> None:
    """Names of members and types; users' own texts stay as they are."""
    feet = {"type": "name", "properties": {"name": "EPSG:2263"}}
    hall = {"type": "Feature", "properties": {"name": "hAll"}, "geometry": polygon(SQUARE, PILLAR)}
    content = json.dumps({"type": "FeatureCollection", "crs": feet, "features": [hall]})
    names = r'"(type|features?|FeatureCollection|Polygon|coordinates|geometry|properties|name|crs)"'
    environment = Environment.load(write(tmp_path, re.sub(names, lambda word: spell(word[0]), content)))
    assert environment.area == pytest.approx(96.0 * 0.3048**2)
    assert environment.name == "hAll"


@pytest.mark.parametrize(
    ("content", "sentence"),
    [
        ({"type": "FeatureCollection"}, r'it has the type "FeatureCollection" and no list "features": add it'),
        ({"type": "FeatureCollection", "features": [3]}, r'feature 1 has no "type": write one of GeoJSON'),
        ({"coordinates": [closed(SQUARE)]}, r'it has no "type": write one of GeoJSON, such as "Feature" or "Polygon"'),
        (
            {"type": "Polygone", "coordinates": []},
            r"the type 'Polygone', which GeoJSON does not know: write \"Polygon\"",
        ),
        (
            {"type": "FeatureCollection", "features": [{"type": "Feature", "geometry": {"type": "Poligon"}}]},
            r"feature 1 has the type 'Poligon', which GeoJSON does not know: write \"Polygon\"",
        ),
        ({"type": "Topology", "objects": {}}, r"the type 'Topology', which GeoJSON does not know: save it as GeoJSON"),
        ({"type": "polygon"}, r'it has the type "polygon" and no list "coordinates": add it'),
        (
            {"type": "Polygon", "coordinates": closed(SQUARE)},
            r"its coordinates are not a Polygon: write \[\[\[x, y\], ...\]\], a list of rings",
        ),
        ({"type": "Polygon", "coordinates": [[1, 2, 3]]}, r"its coordinates are not a Polygon"),
    ],
)
def test_what_is_wrong_is_named_with_its_place_and_a_remedy(tmp_path: Path, content: object, sentence: str) -> None:
    path = write(tmp_path, content)
    with pytest.raises(UnreadableMap, match=sentence) as refusal:
        Environment.load(path)
    assert str(refusal.value).startswith(f"{path}: ")
