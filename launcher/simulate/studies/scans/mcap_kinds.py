"""Distinguishes a damaged MCAP file from an intact file that the library rosbags cannot read.

A file is a sequence of records between two magic numbers. Each record has an opcode, and the length of its content.
"""

from __future__ import annotations

import struct
from pathlib import Path
from typing import BinaryIO, Final

_MAGIC: Final = b"\x89MCAP0\r\n"
_HEADER = 1
_FOOTER = 2
_SCHEMA = 3
_CHANNEL = 4


def name_foreign_content(file: Path) -> str:
    """Name the content of an intact file that is not from ROS 2, with a remedy.

    Return an empty text for any other file.
    """
    try:
        profile, foreign = _list_contents(file)
    except (struct.error, ValueError, OSError, OverflowError):
        return ""
    if profile == "ros1":
        return "it is a ROS 1 bag in MCAP, which cannot be read; give the .bag file from which it was converted"
    if foreign:
        return f"it has messages that are not of ROS 2 ({', '.join(foreign)}); remove their topics with `mcap filter`"
    return "" if profile == "ros2" else f"its MCAP profile is {profile!r}, not 'ros2'; record with `ros2 bag record`"


def _list_contents(file: Path) -> tuple[str, list[str]]:
    """Return the file's profile, and its topics that are not encoded for ROS 2.

    If there is no such topic, the types that are not for ROS 2 are listed. Chunks are skipped, because the file's
    summary repeats their topics and types.
    """
    profile = ""
    topics = set[str]()
    types = set[str]()
    opcode = 0

    with file.open("rb") as stream:
        magic = stream.read(len(_MAGIC))
        while magic == _MAGIC and opcode != _FOOTER:
            opcode, length = struct.unpack("<BQ", stream.read(9))
            end = stream.tell() + length
            if opcode == 0:
                raise ValueError("no record has this opcode")
            if opcode == _HEADER:
                profile = _read_text(stream)
            elif opcode in (_SCHEMA, _CHANNEL):
                stream.read(2 if opcode == _SCHEMA else 4)
                name = _read_text(stream)
                encoding = _read_text(stream)
                if encoding not in ("cdr", "ros2msg", "ros2idl", "omgidl", ""):
                    (types if opcode == _SCHEMA else topics).add(f"{name} in {encoding}")
            stream.seek(end)

        if stream.read(len(_MAGIC)) != _MAGIC:
            raise ValueError("a magic number is missing")
    return profile, sorted(topics or types)


def _read_text(stream: BinaryIO) -> str:
    return stream.read(min(int.from_bytes(stream.read(4), "little"), 1000)).decode()
