"""Turns the bytes of a user's file into text. Messages and signed data do not come here: they are strict UTF-8."""

from __future__ import annotations

import logging
import re
from dataclasses import dataclass
from typing import Final

_ENCODINGS: Final = ("utf-8", "windows-1252", "cp850")
"""The encodings of a file without a byte order mark. The last one, that of DOS, takes any bytes. So Beautiful Soup
never asks a detector that happens to be installed, or a declaration in the text."""

_CONTROL_CHARACTER: Final = re.compile(r"[\x00-\x08\x0b\x0e-\x1f]")

logging.getLogger("bs4.dammit").setLevel(logging.ERROR)  # it warns of replaced characters in an empty file


class NotText(ValueError):
    """Bytes that are not text in any usual encoding."""


@dataclass(frozen=True, slots=True)
class DecodedText:
    """A text without its byte order mark."""

    content: str
    is_guess: bool
    """Whether the code page was guessed, so that letters beyond ASCII may be wrong."""


def decode_any(content: bytes) -> DecodedText:
    """Decode any bytes, also those of a text with noise in it."""
    from bs4 import UnicodeDammit  # imported late, because a router's installation lacks it

    found = UnicodeDammit(content, user_encodings=_ENCODINGS)
    return DecodedText(found.unicode_markup or "", is_guess=found.original_encoding in _ENCODINGS[1:])


def decode(content: bytes) -> DecodedText:
    """Decode a text file, and make its line breaks and spaces plain.

    Text that is copied from a web page or a word processor has non-breaking spaces, which no format accepts as spaces.

    Raises:
        NotText: the file holds control characters, as binary files do.
    """
    text = decode_any(content)
    if _CONTROL_CHARACTER.search(text.content):
        raise NotText
    return DecodedText(text.content.replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " "), text.is_guess)
