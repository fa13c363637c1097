"""Reads map files as people save them: texts in UTF-8, in UTF-16 as Windows does, or in an old code page.

If a user names a file of another kind, such as a drawing in DWG, the error says what the file is and what to do with
it.
"""

from __future__ import annotations

import codecs
import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from planning.map_files.other_kinds import kind_by_content
from planning.map_files.zipped_file import DamagedArchive, read_bytes, size_of

OLD_CODE_PAGE: Final = "cp1252"
"""The encoding that old programs in Western Europe write. Coordinates are plain digits in every code page."""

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

_MARKS: Final = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),  # tested before UTF-16, whose mark has the same first bytes
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
_SPACES: Final = frozenset(b"\t\n\f\r")

_DXF: Final = re.compile(
    rb"AutoCAD Binary DXF|(?:\xef\xbb\xbf)?(?:\s*999\s*[\r\n][^\r\n]*[\r\n])*\s*0\s*[\r\n]\s*SECTION"
)


class UnreadableMap(ValueError):
    """A map file that cannot be read; the text is one sentence with file, position and remedy."""


class LevelNeeded(UnreadableMap):
    """A file in which one of its ``levels`` has to be named."""

    def __init__(self, text: str, levels: Sequence[str] = ()) -> None:
        super().__init__(text)
        self.levels = tuple(levels)


class NotText(ValueError):
    """Bytes that are not text in any usual encoding."""


@dataclass(frozen=True, slots=True)
class DecodedText:
    """A decoded text."""

    content: str
    is_guess: bool
    """Whether the code page was guessed, so that letters beyond ASCII may be wrong."""


def decode(content: bytes) -> DecodedText:
    """Decode the bytes of a text file, without its byte-order mark, and with plain line breaks and spaces.

    Text that is copied from a web page or a word processor has non-breaking spaces, which no format accepts as spaces.

    Raises:
        NotText: the bytes hold control characters, or do not fit the encoding that they begin with.
    """
    encoding = next((name for mark, name in _MARKS if content.startswith(mark)), None)
    if encoding is None and b"\0" in content[:4]:  # texts that we read begin with ASCII
        encoding = "utf-16-be" if content[0] == 0 else "utf-16-le"
    try:
        text = content.decode(encoding or "utf-8").removeprefix("\ufeff")
        is_guess = False
    except UnicodeDecodeError:
        if encoding is not None:
            raise NotText from None
        text = content.decode(OLD_CODE_PAGE, errors="replace")
        is_guess = True
    if any(sign < " " and ord(sign) not in _SPACES for sign in set(text)):
        raise NotText
    return DecodedText(text.replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " "), is_guess)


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
        raise UnreadableMap(f"{path}: this is not text: {formats}") from None
