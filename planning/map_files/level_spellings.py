"""Makes the levels of a file's features agree, where people have written one level in several ways."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from planning.map_files.feature_roles import with_hyphens
from planning.map_files.geojson import FloorFeature

_NUMBER: Final = re.compile(r"[-+]?\d{1,3}(?:[.,](?:0+|50*))?")
"""Matches whole and half levels. Other decimals may be names: 1.1 and 1.10 can be different levels."""


def read_level_number(text: str) -> float | None:
    """The number that ``1``, ``+01``, ``1.0``, ``−1`` or ``0,5`` means; None for another text."""
    found = _NUMBER.fullmatch(with_hyphens(text).replace(" ", ""))
    return float(found[0].replace(",", ".")) if found else None


def with_agreed_levels(features: Sequence[FloorFeature]) -> list[FloorFeature]:
    """Return the features with one spelling for each level number: the spelling that most of the file's areas use.

    A value such as ``0,1`` or ``0/1`` is a list of levels if other features use each of its numbers as a level.
    Otherwise the comma is a decimal sign, so that ``0,5`` is a half level.
    """
    areas = Counter(level for it in features if it.polygons for level in it.levels)
    spellings: dict[float | None, str] = {}
    for level in (*(level for level, _ in areas.most_common()), *(level for it in features for level in it.levels)):
        spellings.setdefault(read_level_number(level), level)
    spellings.pop(None, None)
    whole = {read_level_number(level) for it in features for level in it.levels if "," not in level} - {None}

    def agree(level: str) -> list[str]:
        numbers = [read_level_number(it) for it in re.split(r"\s*(?:[,/|&]|\band\b)\s*|\s+(?=[-+\d])", level)]
        if whole.issuperset(numbers):
            return [spellings[number] for number in numbers]
        return [spellings.get(read_level_number(level), level)]

    return [
        replace(it, levels=tuple(dict.fromkeys(one for level in it.levels for one in agree(level)))) for it in features
    ]
