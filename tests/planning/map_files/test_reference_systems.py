"""Coordinates that are no metres: degrees, feet, web maps."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from pyproj import CRS, Transformer

from planning.environment import Environment
from planning.map_files.reference_systems import find_conversion
from planning.map_files.text_file import UnreadableMap

RECTANGLE = np.array([[0.0, 0.0], [50.0, 0.0], [50.0, 30.0], [0.0, 30.0], [0.0, 0.0]])
"""Metres."""


def write(folder: Path, points: Any, crs: object = None) -> Path:
    content = {"type": "Polygon", "coordinates": [np.asarray(points).tolist()]}
    file = folder / "hall.geojson"
    file.write_text(json.dumps(content if crs is None else {**content, "crs": crs}), encoding="utf-8")
    return file


def named(name: object) -> dict[str, Any]:
    return {"type": "name", "properties": {"name": name}}


def size(environment: Environment) -> tuple[float, float]:
    x0, y0, x1, y1 = environment.bounds
    return x1 - x0, y1 - y0


@pytest.mark.parametrize(
    ("latitude", "metres_north", "metres_east"),
    # Lengths of a degree on WGS 84, as tables have them.
    [(0.0, 110_574.3, 111_319.5), (45.0, 111_131.8, 78_846.8), (-60.0, 111_412.3, 55_800.0)],
)
def test_a_degree_is_as_long_as_on_the_earth(
    tmp_path: Path, latitude: float, metres_north: float, metres_east: float
) -> None:
    degrees = (RECTANGLE - RECTANGLE.mean(axis=0)) / (metres_east, metres_north) + (8.5, latitude)
    environment = Environment.load(write(tmp_path, degrees))
    assert size(environment) == pytest.approx((50, 30), rel=1e-4)
    assert np.add(environment.bounds[:2], environment.bounds[2:]) == pytest.approx((0, 0), abs=1e-6)
    assert environment.assumptions[0].startswith("coordinates in degrees: projected to metres, (0, 0) is ")


@pytest.mark.parametrize(
    "crs",
    [
        None,
        named("urn:ogc:def:crs:OGC:1.3:CRS84"),
        named("urn:ogc:def:crs:EPSG::4326"),
        named("epsg:4258"),
        named("WGS 84"),
        named("http://www.opengis.net/gml/srs/epsg.xml#4326"),
        {"type": "EPSG", "properties": {"code": 4326}},
        {"type": "link", "properties": {"href": "https://spatialreference.org/ref/epsg/4326/"}},
        "GCS_WGS_1984",
    ],
)
def test_any_spelling_of_a_geographic_system_is_read_alike(tmp_path: Path, crs: object) -> None:
    degrees = RECTANGLE / (78_846.8, 111_131.8) + (11.0, 45.0)
    assert size(Environment.load(write(tmp_path, degrees, crs))) == pytest.approx((50, 30), rel=1e-4)


def test_well_known_text_in_degrees_is_read_like_geojson(tmp_path: Path) -> None:
    degrees = RECTANGLE / (78_846.8, 111_131.8) + (11.0, 45.0)
    text = ", ".join(f"{x} {y}" for x, y in degrees.tolist())
    file = tmp_path / "hall.wkt"
    for tag in ("", "SRID=4326;"):
        file.write_text(f"{tag}POLYGON (({text}))", encoding="utf-8")
        assert size(Environment.load(file)) == pytest.approx((50, 30), rel=1e-4)


@pytest.mark.parametrize("code", [2263, 2225, 2927, 6539, 102378, 102718])
def test_feet_become_metres(tmp_path: Path, code: int) -> None:
    environment = Environment.load(write(tmp_path, RECTANGLE / 0.3048 + 900_000, named(f"EPSG:{code}")))
    assert size(environment) == pytest.approx((50, 30), rel=1e-5)
    assert environment.assumptions == (f"coordinates in feet (EPSG:{code}): converted to metres",)


@pytest.mark.filterwarnings("ignore:You will likely lose")
@pytest.mark.parametrize("code", [32618, 2263, 3857, 3395, 4087], ids=["UTM", "feet", "web", "Mercator", "plate"])
def test_a_system_that_is_given_as_text_yields_the_size_on_the_ground(tmp_path: Path, code: int) -> None:
    crs = CRS(code)
    local = "+proj=aeqd +lat_0=40.7 +lon_0=-74 +datum=WGS84"
    points = np.transpose(Transformer.from_crs(local, crs, always_xy=True).transform(*RECTANGLE.T))
    for text in (crs.to_proj4(), crs.to_wkt(), crs.to_wkt("WKT1_ESRI"), crs.name):
        floor = Environment.load(write(tmp_path, points, named(text))).polygon
        assert (floor.area, floor.length) == pytest.approx((1500, 160), rel=2e-3), text


def test_large_coordinates_without_a_system_are_taken_for_metres_and_said(tmp_path: Path) -> None:
    environment = Environment.load(write(tmp_path, np.add(RECTANGLE, (1_224_514, 6_106_854))))
    assert size(environment) == (50, 30)
    assert "without a reference system: taken as metres" in environment.assumptions[0]
    assert find_conversion("", RECTANGLE + 5_000) is None


def test_web_maps_are_scaled_to_the_ground(tmp_path: Path) -> None:
    """At 60° of latitude their metres are half as long."""
    north = 6_378_137 * np.log(np.tan(np.radians(75)))
    environment = Environment.load(write(tmp_path, np.add(RECTANGLE, (950_000, north)), named("EPSG:3857")))
    assert size(environment) == pytest.approx((25, 15), rel=4e-3)  # the earth is no sphere
    assert "coordinates of web maps (EPSG:3857)" in environment.assumptions[0]


@pytest.mark.parametrize(
    "system", ["WGS 84 / UTM zone 32N", "EPSG:25832", "EPSG:2056", "EPSG:32632", "urn:ogc:def:crs:EPSG:9.9.1:32632"]
)
def test_metres_stay_as_they_are(system: str) -> None:
    assert find_conversion(system, np.add(RECTANGLE, (500_000, 5_200_000))) is None


@pytest.mark.parametrize(
    "system", ["site / hall_2", "Гаусс", "local", "EPSG:999999", "site 4200", "plot 24370", "grid 2025"]
)
def test_a_system_by_an_unknown_name_is_taken_for_metres_and_said(tmp_path: Path, system: str) -> None:
    environment = Environment.load(write(tmp_path, RECTANGLE, named(system)))
    assert size(environment) == (50, 30)
    assert environment.assumptions == (f"an unknown reference system ({system}): its coordinates taken as metres",)


@pytest.mark.parametrize("system", ["EPSG:3395", "EPSG:24370", "ESRI:102934"], ids=["Mercator", "yards", "chains"])
def test_a_system_without_a_metre_is_refused_by_name(tmp_path: Path, system: str) -> None:
    file = write(tmp_path, RECTANGLE + 1_000_000, named(system))
    with pytest.raises(UnreadableMap, match=rf"hall.geojson: .*\({system}\).* project it to a local system in metres"):
        Environment.load(file)


@pytest.mark.parametrize("system", ["EPSG:4200", "SRID 4200", 4200])
def test_metres_under_the_code_of_a_geographic_system_are_refused(tmp_path: Path, system: object) -> None:
    with pytest.raises(UnreadableMap, match="is geographic"):
        Environment.load(write(tmp_path, RECTANGLE, named(system)))
