"""The folders in which compiled kernels are kept, and their files.

The user's cache is ``$NUMBA_CACHE_DIR/sightline-kernels``, else ``$XDG_CACHE_HOME/sightline/kernels``, else
``~/.cache/sightline/kernels``. It has a subfolder for each kind of host, so the caches of several hosts can be copied
into each other. A file is named by its path in such a folder, ``KIND/FILE``.

Each file begins with a checksum of its name and its content. A file that is damaged, cut off or misplaced therefore
counts as missing. The checksum proves nothing about the author: whoever can write to a folder can run code here.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import tempfile
from pathlib import Path
from typing import Final

from numba.core import config

MOST_BYTES: Final = 1 << 28
"""Greatest total size of the cache. The least recently used files are dropped first."""

_CHECKSUM_BYTES: Final = 16

other_folders: Final[list[Path]] = []
"""Further folders. This process reads them where the cache lacks a file, and writes to them if the cache is
read-only."""


def cache_folder() -> Path | None:
    """The user's cache of kernels; None on a machine where nobody has a home."""
    if config.CACHE_DIR:
        return Path(config.CACHE_DIR).absolute() / "sightline-kernels"
    caches = Path(os.environ.get("XDG_CACHE_HOME", ""))
    if not caches.is_absolute():
        try:
            caches = Path.home() / ".cache"
        except RuntimeError:
            return None
    return caches / "sightline" / "kernels"


def kernel_folders() -> list[Path]:
    """The cache and the other folders, in the order in which they are tried."""
    return [folder for folder in (cache_folder(), *other_folders) if folder is not None]


def read_file(name: str) -> bytes | None:
    """The content of the first whole file of this name; None if no folder has one."""
    for folder in kernel_folders():
        try:
            sealed = (folder / name).read_bytes()
        except OSError:
            continue
        content = sealed[_CHECKSUM_BYTES:]
        if sealed[:_CHECKSUM_BYTES] == _checksum(name, content):
            with contextlib.suppress(OSError):  # the folder may be read-only
                os.utime(folder / name)  # the last time that it was used
            return content
    return None


def keep_file(name: str, content: bytes) -> Path:
    """Write a file into the first folder that takes it, and return its path.

    Raises:
        OSError: no folder takes it. The error names the first folder.
    """
    problems = []
    for folder in kernel_folders():
        try:
            write_file(folder, name, content)
        except OSError as problem:
            problems.append(OSError(f"{folder}: {problem.strerror or problem}"))
        else:
            return folder / name
    raise problems[0] if problems else OSError("there is no home folder")


def write_file(folder: Path, name: str, content: bytes) -> None:
    """Write a file atomically, so that a reader sees all of it or what was there before. Only its owner may change it.

    Raises:
        OSError: it cannot be written.
    """
    file = folder / name
    for place in (folder, file.parent):
        place.mkdir(mode=0o755, parents=True, exist_ok=True)
    with tempfile.NamedTemporaryFile(dir=file.parent, suffix=".part", delete=False) as part:
        try:
            part.write(_checksum(name, content) + content)
            part.close()
            Path(part.name).chmod(0o644)  # a service may run as another user than the one who compiled
            Path(part.name).replace(file)
        except BaseException:
            Path(part.name).unlink(missing_ok=True)
            raise


def drop_oldest() -> None:
    """Delete the least recently used files until the cache is within :data:`MOST_BYTES`."""
    folder = cache_folder()
    found = []
    for file in folder.rglob("*") if folder is not None else ():
        with contextlib.suppress(OSError):  # another process has deleted it in the meantime
            if file.is_file():
                found.append((file.stat(), file))
    total = 0
    for status, file in sorted(found, key=lambda entry: -entry[0].st_mtime_ns):
        total += status.st_size
        if total > MOST_BYTES:
            with contextlib.suppress(OSError):
                file.unlink()


def _checksum(name: str, content: bytes) -> bytes:
    return hashlib.blake2b(os.fsencode(name) + b"\0" + content, digest_size=_CHECKSUM_BYTES).digest()
