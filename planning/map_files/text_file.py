"""Reads map files, and limits their size.

If a user names a file of another kind, such as a drawing in DWG, the error says what the file is and what to do with
it.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from maps.user_text import DecodedText, NotText, decode
from planning.map_files.other_kinds import kind_by_content
from planning.map_files.zipped_file import DamagedArchive, read_bytes, size_of

MOST_BYTES: Final = 20_000_000
"""Size of the largest file that is read, except for images. It is twenty times what the floor of a large airport
needs."""

MOST_IFC_BYTES: Final = 200_000_000
"""Size of the largest building model that is read. A model takes about ten times its size in memory."""

MOST_CORNERS: Final = 20_000
"""Greatest number of corners of a map. A hospital's floor has one to two thousand."""

MOST_POINTS: Final = 200_000
"""Greatest number of points in a file with polygons, all levels together: ten maps of the greatest size."""

COMPARE_WITH_PLAN: Final = "`sightline map` with --picture draws this floor over the plan: compare them"
"""The advice that is among the assumptions of each picture of a plan."""

_DXF: Final = re.compile(rb"AutoCAD Binary DXF|\W*(?:999\s*[\r\n][^\r\n]*[\r\n]\s*)*0\s*[\r\n]\s*SECTION")


class UnreadableMap(ValueError):
    """A map file that cannot be read; the text is one sentence with file, position and remedy."""


class LevelNeeded(UnreadableMap):
    """A file in which one of its ``levels`` has to be named."""

    def __init__(self, text: str, levels: Sequence[str] = ()) -> None:
        super().__init__(text)
        self.levels = tuple(levels)


def split_level(path: Path) -> tuple[Path, str | None]:
    """Split a path such as ``hotel.building.yaml#L2`` into file and level. The level is None if none is named.

    The name of a file or of a level may contain ``#``, and the name of a level may contain a slash. So the path is
    split at the first ``#`` at which the part before it is an existing file.
    """
    text = str(path)
    if "#" not in text or path.exists():
        return path, None
    for sign in re.finditer(r"(?<=[^/])#", text):
        if (file := Path(text[: sign.start()])).exists():
            return file, text[sign.end() :]
    name, _, level = path.name.partition("#")
    return (path.with_name(name), level) if name and level else (path, None)


def is_plan(path: Path) -> bool:
    """Whether a file's name ends like that of a picture, a PDF or an SVG."""
    return is_page(path) or path.suffix.lower() in {".png", ".jpg", ".jpeg", ".tif", ".tiff", ".bmp", ".gif", ".webp"}


def is_page(path: Path) -> bool:
    """Whether a file's name ends in .pdf or .svg. Such files have a size on paper, and no pixels."""
    return path.suffix.lower() in {".pdf", ".svg"}


def check_size(path: Path, most_bytes: int = MOST_BYTES) -> None:
    """Raise UnreadableMap if a file is too large to be a map. An absent file passes."""
    size = size_of(path) or 0
    if size > most_bytes:
        raise UnreadableMap(
            f"{path}: it has {size / 1e6:,.3g} MB, and at most {most_bytes / 1e6:g} MB are read: cut out the floor "
            "that you need"
        )


def check_corners(path: Path, corners: int, remedy: str) -> None:
    """Raise UnreadableMap if a map has too many corners."""
    if corners > MOST_CORNERS:
        raise UnreadableMap(f"{path}: it has {corners:,} corners, and at most {MOST_CORNERS:,} are read: {remedy}")


def check_points(path: Path, text: str, sign: str) -> None:
    """Raise UnreadableMap if a text has too many points to be parsed quickly. ``sign`` occurs once per point."""
    if text.count(sign) > MOST_POINTS:
        raise UnreadableMap(
            f"{path}: it has over {MOST_POINTS:,} points, more than are read: cut out the floor that you need"
        )


def read_content(path: Path, formats: str) -> bytes:
    """Read a map file.

    Args:
        path: the file.
        formats: the list of map formats, for a user who has named another kind of file.

    Raises:
        UnreadableMap: the file is absent, may not be read, is empty, too large, or of a kind that is not a map.
    """
    try:
        check_size(path)
        content = read_bytes(path)
    except FileNotFoundError:
        raise UnreadableMap(f"{path}: no such map file: check the path") from None
    except IsADirectoryError:
        raise UnreadableMap(f"{path}: this is a folder: name the map file in it") from None
    except OSError as error:
        raise UnreadableMap(f"{path}: cannot be read ({error.strerror}): check its permissions") from None
    except DamagedArchive:
        raise UnreadableMap(f"{path}: its archive cannot be unpacked: get it again, or unpack it yourself") from None
    if not content.strip():
        raise UnreadableMap(f"{path}: the file is empty: {formats}")
    if kind := kind_by_content(content):
        raise UnreadableMap(f"{path}: this is {kind}")
    if is_dxf(content) and path.suffix.lower() != ".dxf":
        raise UnreadableMap(f"{path}: this is a DXF plan: let its name end in .dxf")
    return content


def is_dxf(content: bytes) -> bool:
    """Whether a file begins as plans in DXF do."""
    return _DXF.match(content) is not None


def read_text(path: Path, formats: str) -> DecodedText:
    """Read a map file as text.

    Raises:
        UnreadableMap: as :func:`read_content`, or the file is not text.
    """
    try:
        return decode(read_content(path, formats))
    except NotText:
        raise UnreadableMap(f"{path}: this is not text: save it as UTF-8, or {formats}") from None
