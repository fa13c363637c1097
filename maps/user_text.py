"""Turns the bytes of a user's file into text. Messages and signed data do not come here: they are strict UTF-8."""

from __future__ import annotations

import logging
import re
from dataclasses import dataclass
from typing import Final

_ENCODINGS: Final = ("utf-8", "windows-1252", "cp850")
"""The encodings that are tried in order. The encoding of a byte order mark comes before them, but is only a first
guess: one byte that does not fit it lets the next encoding decode the whole file. The last one, that of DOS, takes any
bytes. So Beautiful Soup never asks a detector that happens to be installed, or a declaration in the text."""

_CONTROL_CHARACTER: Final = re.compile(r"[\x00-\x08\x0b\x0e-\x1f]")

logging.getLogger("bs4.dammit").setLevel(logging.ERROR)  # it warns of replaced characters in an empty file


class NotText(ValueError):
    """Bytes that are not text in any usual encoding."""


@dataclass(frozen=True, slots=True)
class DecodedText:
    """A text without its byte order mark."""

    content: str
    encoding: str
    """The name of the codec that has decoded it."""

    @property
    def is_guess(self) -> bool:
        """Whether the code page was guessed, so that letters beyond ASCII may be wrong."""
        return self.encoding in _ENCODINGS[1:]


def decode_any(content: bytes) -> DecodedText:
    """Decode any bytes, also those of a text with noise in it."""
    from bs4 import UnicodeDammit  # imported late, because a router's installation lacks it

    found = UnicodeDammit(content, user_encodings=_ENCODINGS)
    return DecodedText(found.unicode_markup or "", found.original_encoding or _ENCODINGS[0])


def decode(content: bytes) -> DecodedText:
    """Decode a text file, and apply :func:`make_plain`.

    Raises:
        NotText: the file holds control characters, as binary files do.
    """
    text = decode_any(content)
    if _CONTROL_CHARACTER.search(text.content):
        raise NotText
    return DecodedText(make_plain(text.content), text.encoding)


def make_plain(text: str) -> str:
    """Make the line breaks and spaces of a text plain.

    Text that is copied from a web page or a word processor has non-breaking spaces, which no format accepts as spaces.
    """
    return text.replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " ")
