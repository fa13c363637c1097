"""Writes any text in the ASCII that LaTeX sets without a package."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection
from typing import Final

_FORMULA: Final = re.compile(r"(\$(?! )[^$%#&]+(?<![ \\])\$)")

_GREEK: Final = "αβγδεζηθικλμνξπρστυφχψωΓΔΘΛΞΠΣΥΦΨΩ"
"""The Greek letters that have a command."""


def _name_greek(letter: str) -> str:
    name = unicodedata.name(letter).split()[-1].replace("LAMDA", "LAMBDA")
    return name.lower() if letter.islower() else name.capitalize()


_MATH: Final = {
    **{letter: _name_greek(letter) for letter in _GREEK},
    "µ": "mu",
    "±": "pm",
    "≤": "leq",
    "≥": "geq",
    "≠": "neq",
    "≈": "approx",
    "×": "times",
    "·": "cdot",
    "→": "rightarrow",
    "∞": "infty",
}

_SIGNS: Final = {
    **{sign: f"\\{sign}" for sign in "&%$#_{}"},
    **{sign: f"$\\{name}$" for sign, name in _MATH.items()},
    "\\": r"\textbackslash{}",
    "~": r"\textasciitilde{}",
    "^": r"\textasciicircum{}",
    '"': r"\texttt{\char34}",
    "<": "$<$",
    ">": "$>$",
    "|": "$|$",
    "[": "{[}",
    "²": "$^2$",
    "°": r"$^\circ$",
    "–": "--",
    "−": "$-$",
    "*": "$^*$",
    "ß": r"\ss{}",
    "ø": r"\o{}",
    "ł": r"\l{}",
}

_ACCENTS: Final = dict(zip("\u0300\u0301\u0302\u0303\u0308\u030a\u030c\u0327", "`'^~\"rvc", strict=True))
"""Each combining accent, and the name of its command."""


def find_formulas(text: str) -> list[str]:
    """Return the parts of a text that have the form ``$...$``, and are printable ASCII."""
    return [formula for formula in _FORMULA.findall(text) if formula.isascii() and formula.isprintable()]


def to_latex(text: str, formulas: Collection[str] = ()) -> str:
    """Return the LaTeX for a text, in which only these formulas stay as they are.

    A sign that LaTeX lacks is written as its code point, such as ``U+4E2D``.
    """
    parts = _FORMULA.split(unicodedata.normalize("NFC", text))
    return "".join(part if part in formulas else "".join(map(_write_sign, part)) for part in parts)


def _write_sign(sign: str) -> str:
    if sign in _SIGNS:
        return _SIGNS[sign]
    if sign.isascii() and sign.isprintable():
        return sign

    parts = unicodedata.normalize("NFD", sign)
    letter = parts[0]
    accent = parts[1:]
    if letter.isascii() and letter.isalpha() and accent in _ACCENTS:
        return f"\\{_ACCENTS[accent]}{{{letter}}}"
    return f"U+{ord(sign):04X}"
