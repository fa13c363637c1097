"""Reads the TOML files that people write: scenarios and timetables of faults."""

from __future__ import annotations

import math
import tomllib
from pathlib import Path
from typing import Any, Final

from maps.user_text import NotText, decode

MOST_DEPTH: Final = 8
"""Greatest depth of nested tables and lists. No valid key of these files is nested as deeply."""

_TOO_DEEP: Final = "is nested too deeply; a position is [x, y], and no key takes more than a list of positions"


def read_toml(path: Path, fault: type[ValueError]) -> dict[str, Any]:
    """Read a TOML file, and check that all its numbers are finite.

    Args:
        path: the file.
        fault: the exception to raise; its text names file, place and remedy in one sentence.
    """
    try:
        return parse_toml(path.read_bytes(), path, fault)
    except OSError as error:
        raise fault(f"{path}: cannot be read ({error.strerror}); give the path of a TOML file") from error


def parse_toml(data: bytes, path: Path, fault: type[ValueError]) -> dict[str, Any]:
    """As :func:`read_toml`, for the bytes that ``path`` holds."""
    try:
        text = decode(data)
        if text.is_guess:
            raise NotText
        content = tomllib.loads(text.content)
        problem = _find_problem(content, "", 0)
    except NotText as error:
        raise fault(f"{path}: is not text in UTF-8; save it as UTF-8") from error
    except tomllib.TOMLDecodeError as error:
        said = str(error)
        raise fault(f"{path}: is not valid TOML, {said[:1].lower()}{said[1:]}; correct that line") from error
    except RecursionError:
        problem = _TOO_DEEP
    except ValueError as error:  # the interpreter reads whole numbers of at most 4300 digits
        raise fault(f"{path}: holds a number of thousands of digits; give metres and seconds") from error
    if problem:
        raise fault(f"{path}: {problem}")
    return content


def _find_problem(value: Any, place: str, depth: int) -> str:
    """Say what is wrong with a value or any value in it; empty if nothing is."""
    if isinstance(value, float) and not math.isfinite(value):
        return f"{place} is {value}; give a finite number"
    items: list[tuple[str, Any]] = []
    if isinstance(value, dict):
        items = [(f"{place}.{key}" if place else key, item) for key, item in value.items()]
    elif isinstance(value, list):
        items = [(f"{place}[{index}]", item) for index, item in enumerate(value)]
    if items and depth == MOST_DEPTH:
        return _TOO_DEEP
    return next(filter(None, (_find_problem(item, where, depth + 1) for where, item in items)), "")
