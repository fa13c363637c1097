"""All that a commit offers to programs, as sorted text: ``python -m tests.promises.listing`` prints it.

A line is ``kind subject: words``. A word that ends in ``?`` may be left out; a quoted word is one of several values.
The listing of a commit is written once. Later commits may offer more, but never less.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from itertools import takewhile

from tests.promises.data_offers import data_offers
from tests.promises.python_offers import python_offers

Listing = dict[tuple[str, str], list[str]]
"""Kind and subject → words."""

INPUTS = ("call", "command", "message", "scenario", "stored")
"""Kinds that an earlier program or file gives to Sightline. All that is new in them must be optional."""


def gather(lines: Iterable[tuple[str, str, list[str]]]) -> Listing:
    """Join the lines of each subject. Only the parameters of a call keep their order."""
    listing: Listing = {}
    for kind, subject, words in lines:
        listing[kind, subject] = words if kind == "call" else sorted({*words, *listing.get((kind, subject), ())})
    return listing


def read_listing(text: str) -> Listing:
    lines = (re.findall(r'"[^"]*"|\S+', line) for line in text.splitlines())
    return {(kind, subject.removesuffix(":")): words for kind, subject, *words in lines}


def broken_promises(kind: str, earlier: list[str], today: list[str]) -> list[str]:
    """Why a program that relies on the earlier words of a line may fail today; empty if it works."""
    marks = {"*", "/"}
    broken = [
        f"{word[:-1]} is required now" if word[:-1] in today and word.endswith("?") else f"{word.rstrip('?')} is gone"
        for word in earlier
        if word not in marks and word not in today and f"{word}?" not in today
    ]
    if kind in INPUTS:
        known = {word.rstrip("?") for word in earlier} | marks
        broken += [f"{word} is new and required" for word in today if word not in known and _is_required(word)]
    if kind == "call":
        before, now = _positional(earlier), _positional(today)
        broken += [
            f"{name} is no longer argument {place + 1}"
            for place, name in enumerate(before)
            if now[place : place + 1] != [name]
        ]
        broken += [f"{name} is no longer a keyword" for name in _unnamed(today) if name in known - {*_unnamed(earlier)}]
    return broken


def _is_required(word: str) -> bool:
    return not word.endswith("?") and not word.startswith(('"', "*"))


def _positional(parameters: list[str]) -> list[str]:
    return [word.rstrip("?") for word in takewhile(lambda word: word[0] != "*", parameters) if word != "/"]


def _unnamed(parameters: list[str]) -> list[str]:
    return _positional(parameters[: parameters.index("/")]) if "/" in parameters else []


if __name__ == "__main__":
    for (kind, subject), words in sorted(gather([*python_offers(), *data_offers()]).items()):
        print(kind, f"{subject}:", *words)
