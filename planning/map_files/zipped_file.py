"""Reads files within zip archives, under paths such as ``venue.zip/unit.geojson``, as if they were unpacked."""

from __future__ import annotations

import lzma
import zipfile
import zlib
from pathlib import Path
from typing import Final

UNITS: Final = "unit.geojson"
"""The file with the rooms of a venue in the Indoor Mapping Data Format (IMDF), which comes as an archive."""

_DAMAGE: Final = (
    zipfile.BadZipFile,
    zlib.error,
    lzma.LZMAError,
    EOFError,
    NotImplementedError,
    RuntimeError,
    ValueError,
)
"""The exceptions that zipfile raises on archives that it cannot unpack."""


class DamagedArchive(ValueError):
    """An archive that cannot be unpacked."""


def read_bytes(path: Path) -> bytes:
    """Content of a file, also of one within an archive.

    Raises:
        OSError: as for other files.
        DamagedArchive: the archive is cut off, locked by a password, or packed in an unusual way.
    """
    within = _within(path)
    if within is None:
        return path.read_bytes()
    archive, name = within
    try:
        with zipfile.ZipFile(archive) as packed:
            return packed.read(name)
    except KeyError:
        raise FileNotFoundError(path) from None
    except _DAMAGE:
        raise DamagedArchive from None


def size_of(path: Path) -> int | None:
    """Return the unpacked size of a file in bytes; None if there is no such file."""
    within = _within(path)
    if within is None:
        return path.stat().st_size if path.is_file() else None
    archive, name = within
    return _sizes(archive).get(name)


def find_units(path: Path) -> Path | None:
    """Return the file with the rooms in an IMDF archive, zipped or unpacked; None if there is no such file.

    The file may be at the top of the archive or in a folder below.
    """
    if path.is_dir():
        return next((file for file in (path / UNITS, *sorted(path.glob(f"*/{UNITS}"))) if file.is_file()), None)
    if not path.is_file() or not zipfile.is_zipfile(path):
        return None
    names = [name for name in _sizes(path) if name.rpartition("/")[2] == UNITS]
    return path / min(names, key=lambda name: (name.count("/"), name)) if names else None


def _within(path: Path) -> tuple[Path, str] | None:
    """Return the archive that holds a file, and the file's name in the archive; None if the file is in a folder."""
    if path.parent.is_dir():
        return None
    archive = next((parent for parent in path.parents if parent.is_file()), None)
    return None if archive is None else (archive, path.relative_to(archive).as_posix())


def _sizes(archive: Path) -> dict[str, int]:
    try:
        with zipfile.ZipFile(archive) as packed:
            return {entry.filename: entry.file_size for entry in packed.infolist()}
    except (zipfile.BadZipFile, NotImplementedError):
        return {}
