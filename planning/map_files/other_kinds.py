"""Recognises files that people mistake for maps, and says how to get a map out of each."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Final

from planning.map_files.zipped_file import size_of

_SAVE_MAP: Final = "play it, with a SLAM node if it has no /map, run `{} -f floor`, and name floor.yaml"
_BAG: Final = f"a ROS 1 bag: {_SAVE_MAP.format('rosrun map_server map_saver')}"
_SAVE_IN_ROS_2: Final = _SAVE_MAP.format("ros2 run nav2_map_server map_saver_cli")
_BAG_2: Final = f"a ROS 2 bag: {_SAVE_IN_ROS_2}"
_MCAP: Final = f"a recording in MCAP, such as a ROS 2 bag: {_SAVE_IN_ROS_2}"
_IFC: Final = "a building model in IFC: unpack it or export it as a plain file that ends in .ifc"
_DWG: Final = "a drawing in DWG: save it as DXF in the CAD program"
_PACKED_OSM: Final = "OpenStreetMap in a binary format: convert it, as with `osmium cat FILE -o building.osm`"

BY_SUFFIX: Final = {
    ".bag": _BAG, ".db3": _BAG_2, ".mcap": _MCAP, ".ifcxml": _IFC, ".ifczip": _IFC, ".pbf": _PACKED_OSM,
    ".o5m": _PACKED_OSM, ".dwg": _DWG,
}  # fmt: skip
"""The kinds of files that are recognised by their names alone, because such files are often too large to be read or
sent."""

_BY_BEGINNING: Final = (
    (rb"#ROSBAG V", _BAG),
    (rb"\x89MCAP", _MCAP),
    (rb"\s*rosbag2_bagfile_information:", _BAG_2),
    (rb"\W*ISO-10303-21;.*FILE_SCHEMA\s*\(\s*\(\s*'IFC", _IFC),
    (rb".{0,400}<(\w+:)?(ifcXML|iso_10303_28)\b", _IFC),
    (rb"\0\0\0.\n\tOSMHeader|\xff\xe0\x04o5m2", _PACKED_OSM),
    (
        rb".{0,400}<(\w+:)?(CityModel|IndoorFeatures|kml)\b",
        "CityGML, IndoorGML or KML: save its rooms as GeoJSON in a GIS",
    ),
    (rb"AC10\d\d|AC1\.", _DWG),
    (
        rb"\x89PNG|P[1-6]\s|\xff\xd8\xff|GIF8|BM....\0\0\0\0|II\*\0|MM\0\*",
        "an image: name the .yaml file of its grid, or let the name of a plan end in .png or .jpg",
    ),
    (rb"%PDF", "a PDF: let its name end in .pdf"),
    (rb"\0\0\x27\x0a", "a shapefile: save it as GeoJSON in the GIS"),
    (rb"SQLite format 3", "a GeoPackage or another database: save the floor as GeoJSON in the GIS"),
    (rb"PK[\x03\x05]", "a zip archive without the unit.geojson of IMDF: unpack it, and name the map in it"),
    (rb"\x1f\x8b|BZh|7z\xbc\xaf|\xfd7zXZ|Rar!", "a packed file: unpack it first"),
)

_BEGINNING_BYTES: Final = 4096


def kind_by_content(content: bytes) -> str | None:
    """Return a file's kind and what to do with it, as text to follow "this is"; None if the file may be a map."""
    beginning = content[:_BEGINNING_BYTES]
    return next((kind for pattern, kind in _BY_BEGINNING if re.match(pattern, beginning, re.DOTALL)), None)


def kind_by_name(path: Path) -> str | None:
    """As :func:`kind_by_content`, for an existing file or the folder of a ROS 2 bag. Nothing is read."""
    if path.is_dir():
        return _BAG_2 if any(path.glob("*.db3")) or any(path.glob("*.mcap")) else None
    return None if size_of(path) is None else BY_SUFFIX.get(path.suffix.lower())
