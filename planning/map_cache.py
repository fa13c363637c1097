"""Caches results that are computed from a map on disk: named groups of arrays, npz, never pickle.

The name of a file follows from the input of the computation. The file also records which code made it, as a digest of
this package's sources, including its sub-packages, and of the geometry libraries. A file that is damaged, cut short or
made by other code is computed again and replaced, so nobody ever has to clear the folder.

An npz file is a zip archive. Zip has a checksum for each array, but does not notice if a whole array is lost. So the
archive's comment holds a checksum of the whole file.

Writes are atomic: a file is written under another name and then renamed. So concurrent readers and writers see the old
file or a new one. A failure to write is no error; the result is just not cached.

The folder is ``$SIGHTLINE_CACHE``, else ``$XDG_CACHE_HOME/sightline/maps``, else ``~/.cache/sightline/maps``.
"""

from __future__ import annotations

import contextlib
import hashlib
import io
import os
import tempfile
import zlib
from collections.abc import Callable, Mapping
from functools import cache
from pathlib import Path
from typing import Any, Final, TypeAlias

import numpy as np
import shapely
from numpy.typing import NDArray

Arrays: TypeAlias = dict[str, NDArray[Any]]
Announce: TypeAlias = Callable[[str], None]

FORMAT: Final = 1
"""Version of the file format. Increase it whenever a stored array keeps its name but changes its meaning."""

SEAL_BYTES: Final = 8
"""Length of the checksum."""

MOST_BYTES: Final = 1 << 30
"""Size limit of all files together; the least recently used are deleted first."""


def digest(*content: object) -> str:
    """Return a digest of 32 hexadecimal digits. Arrays enter with type, shape and bytes, other objects as text.

    Values of the type ``bytes`` enter unchanged.
    """
    found = hashlib.blake2b(digest_size=16)
    for value in content:
        if isinstance(value, np.ndarray):
            found.update(f"{value.dtype.str}{value.shape}".encode())
            found.update(np.ascontiguousarray(value).data)
        else:
            found.update(value if isinstance(value, bytes) else f"{value!r};".encode())
    return found.hexdigest()


def fetch(part: str, key: str, compute: Callable[[], Mapping[str, NDArray[Any]]], announce: Announce) -> Arrays:
    """Return the arrays of a cached file. If the file is missing or unusable, compute the arrays and cache them.

    Args:
        part: kind of the arrays: a short word, the first half of the file's name.
        key: `digest` of the input of the computation.
        compute: computes the arrays.
        announce: receives a message if a file is damaged or cannot be written. Neither case raises an error.
    """
    file = None if (folder := _folder()) is None else folder / f"{part}-{key}.npz"
    found = None if file is None else _read(file, announce)
    if found is not None:
        return found

    computed = dict(compute())
    if file is not None:
        try:
            _write(file, computed)
        except OSError as error:
            announce(f"results computed from the map are not cached: {error}")
    return computed


def _folder() -> Path | None:
    """Folder of the cache; None if there is no home directory."""
    if chosen := os.environ.get("SIGHTLINE_CACHE"):
        return Path(chosen)
    caches = Path(os.environ.get("XDG_CACHE_HOME", ""))
    if not caches.is_absolute():
        try:
            caches = Path.home() / ".cache"
        except RuntimeError:
            return None
    return caches / "sightline" / "maps"


@cache
def _version() -> str:
    """Digest of the code that computes the arrays in this process."""
    sources = sorted(Path(__file__).parent.rglob("*.py"))
    return digest(FORMAT, np.__version__, shapely.__version__, shapely.geos_version, *(s.read_bytes() for s in sources))


def _read(file: Path, announce: Announce) -> Arrays | None:
    """The arrays of a file, if it is intact and made by the same code."""
    try:
        content = file.read_bytes()
    except OSError:
        return None
    try:
        if content[-SEAL_BYTES:] != _seal(memoryview(content)[:-SEAL_BYTES]):
            raise ValueError("its checksum is wrong")
        with np.load(io.BytesIO(content), allow_pickle=False) as archive:
            if str(archive["version"]) != _version():
                return None
            found = {name: archive[name] for name in archive.files if name != "version"}
    except Exception as error:  # each kind of damage raises another exception, from zip, zlib, numpy or struct
        announce(f"{file} is damaged ({error}): it is computed again")
        return None
    with contextlib.suppress(OSError):
        os.utime(file)  # records the last use
    return found


def _write(file: Path, arrays: Arrays) -> None:
    archive = io.BytesIO()
    np.savez(archive, allow_pickle=False, version=np.array(_version()), **arrays)
    # The last two bytes of an archive hold the length of the comment that follows.
    content = archive.getvalue()[:-2] + SEAL_BYTES.to_bytes(2, "little")
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    with tempfile.NamedTemporaryFile(dir=file.parent, suffix=".part", delete=False) as part:
        try:
            part.write(content + _seal(content))
            part.close()
            Path(part.name).replace(file)
        except BaseException:
            Path(part.name).unlink(missing_ok=True)
            raise
    _drop_oldest(file.parent)


def _seal(content: bytes | memoryview) -> bytes:
    """Return the checksum of an archive without its comment. The checksum is then stored as the comment."""
    return f"{zlib.crc32(content):0{SEAL_BYTES}x}".encode()


def _drop_oldest(folder: Path) -> None:
    """Delete the least recently used files until the others fit into the limit."""
    total = 0
    for status, name in sorted(_list_files(folder), key=lambda entry: -entry[0].st_mtime_ns):
        total += status.st_size
        if total > MOST_BYTES:
            (folder / name).unlink(missing_ok=True)


def _list_files(folder: Path) -> list[tuple[os.stat_result, str]]:
    """All files, finished or not, except those that other processes delete meanwhile."""
    found = []
    with os.scandir(folder) as entries:  # each write lists the folder, and a glob takes several times as long
        for entry in entries:
            if entry.name.endswith((".npz", ".part")):
                with contextlib.suppress(OSError):
                    found.append((entry.stat(), entry.name))
    return found
