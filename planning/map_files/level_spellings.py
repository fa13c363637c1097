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
"""Whole and half levels. Other decimals may be names, as 1.1 and 1.10 are."""


def read_level_number(text: str) -> float | None:
    """The number that ``1``, ``+01``, ``1.0``, ``−1`` or ``0,5`` means; None for another text."""
    found = _NUMBER.fullmatch(with_hyphens(text).replace(" ", ""))
    return float(found[0].replace(",", ".")) if found else None


def with_agreed_levels(features: Sequence[FloorFeature]) -> list[FloorFeature]:
    """The features with each number of a level in the spelling that most of the file's areas have.

    A value such as ``0,1`` or ``0/1`` is a list if each of its numbers is a level of other features. Else ``0,5`` is a
    half level.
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
