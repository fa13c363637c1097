"""Evaluates the CSS colour functions that the renderer does not know, because it omits lines with such colours."""

from __future__ import annotations

import re
from typing import Final

_ARGUMENT: Final = r"(?:[^(),]|\((?:[^()]|\([^()]*\))*\))*"
_LIGHT_DARK: Final = re.compile(rf"light-dark\(({_ARGUMENT}),{_ARGUMENT}\)", re.I)
_VARIABLE: Final = re.compile(rf"var\(\s*(--[\w-]+)\s*(?:,({_ARGUMENT}))?\)", re.I)
_DEFINITION: Final = re.compile(r"(?<![\w-])(--[\w-]+)\s*:([^;}\"'<]*)")
_PAINT: Final = re.compile(
    r"""(?<![\w-])(?:stroke|fill|color)\s*(?::|=\s*["'])\s*((?!(?:rgba?|hsla?|url)\()[\w-]+\([^;"'}<]{0,60})""", re.I
)
_WITH_ALPHA: Final = re.compile(r"\b(rgb|hsl)a?\(([^(),/]{5,60})/\s*(\d*\.?\d+)(%?)\s*\)", re.I)
_DEEPEST: Final = 8
"""Greatest depth to which nested functions are evaluated. Variables may refer to each other in a circle."""
_LONGEST: Final = 80
"""Greatest length of a variable's value. A longer value is not a colour."""


def with_plain_colours(text: str) -> str:
    """Return a drawing with plain colours, as it looks on a light page.

    Each ``light-dark()`` is replaced by its first colour, and each ``var()`` by its value.
    """
    values = {name: value.strip() for name, value in reversed(_DEFINITION.findall(text)) if len(value) <= _LONGEST}

    def look_up(found: re.Match[str]) -> str:
        value = values.get(found[1]) or (found[2] or "").strip()
        return value if value and value.count("var(") < 3 else found[0]

    for _ in range(_DEEPEST):
        before = text
        text = _LIGHT_DARK.sub(lambda found: found[1].strip(), _VARIABLE.sub(look_up, text))
        if text == before:
            break
    return _WITH_ALPHA.sub(_with_commas, text)


def _with_commas(found: re.Match[str]) -> str:
    alpha = float(found[3]) / (100.0 if found[4] else 1.0)
    return f"{found[1]}a({', '.join(found[2].split())}, {alpha:g})"


def find_unknown_colour(text: str) -> str | None:
    """Return the first stroke or fill colour that uses a function unknown to the renderer; None if there is none."""
    return found[1].strip() if (found := _PAINT.search(text)) else None
