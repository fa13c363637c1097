"""Tells the text of a plan that may name a room from dimensions, areas, levels and signs."""

from __future__ import annotations

import re
from typing import Final

from planning.environment.named_rooms import plain_name

_NUMBER: Final = r"\d+(?:[.,]\d+)*"
_UNIT: Final = r"(?:mm|cm|m[²³23]?|㎡|qm|sqm|sq\.? ?(?:m|ft)\.?|[ns]?sf|ft[²2]?|%|°)(?!\w)"
_FEET: Final = r"""\d+ ?['′](?: ?-? ?[\d /]+["″])?"""
_LENGTH: Final = rf"(?:{_FEET}|{_NUMBER}(?: ?{_UNIT})?)"
_MEASURE: Final = re.compile(
    rf"(?:\b[a-z]{{1,5}} ?[:=] ?|\b(?:area|ca\.) )?\(?(?<![\w.,])"
    rf"(?:{_LENGTH} ?[x×] ?{_LENGTH}|{_FEET}|{_NUMBER} ?{_UNIT})\)?"
    rf"|\b\w+ ?= ?[-+]?{_NUMBER}|(?:\b[a-z]{{2,4}} )?[+±]{_NUMBER}|\b1 ?: ?\d+",
    re.IGNORECASE,
)
_SIGN: Final = re.compile(
    r"you are|\bexit\b|escape|emergency (?:light|route)|extinguish|hydrant|\bhose\b|alarm|call point|assembly point"
    r"|^(?:up|dn|down|fd ?\d*|aed|first aid|north|n|scale|legend|ramp|void|typ\.?|open to below|[dw]-?\d+)$"
    r"|standort|ausgang|flucht|lösch|sortie|vous êtes|extinct|salida|usted|extintor|uscita|estintore|[<>←→↑↓]",
    re.IGNORECASE,
)
_MOST_WORDS: Final = 5
"""A longer line is a note."""


def name_in(line: str, *, takes_numbers: bool) -> str:
    """The part of a line that may name a room; empty if there is none.

    Args:
        line: of a plan.
        takes_numbers: whether a whole number alone is a name. Among other text it is more likely a dimension.
    """
    name = plain_name(_MEASURE.sub(" ", line[:200])).strip(" ,;:-–/")
    if _SIGN.search(name) or len(name.split()) > _MOST_WORDS:
        return ""
    if any(sign.isalpha() for sign in name):
        return name if len(name) > 1 or not name.isascii() else ""
    return name if takes_numbers and re.fullmatch(r"\d{1,4}", name) else ""
