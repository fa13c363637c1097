"""Distinguishes the text of a plan that may name a room from dimensions, areas, levels and signs."""

from __future__ import annotations

import re
from typing import Final

from planning.environment.named_rooms import plain_name

_NUMBER: Final = r"\d+(?:[.,]\d+)*"
_UNIT: Final = r"(?:mm|cm|m[²³23]?|㎡|qm|sqm|sq\.? ?(?:m|ft)\.?|[ns]?sf|ft[²2]?|%|°)(?!\w)"
_FEET: Final = r"""\d+ ?['′](?: ?-? ?\d[\d /]*["″]?)?"""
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
_NOTE: Final = re.compile(
    r"^(?:to|for|from|see|and|at|of|in|on|zum|zur|vers)\s|\b(?:door|wall|plan)s?\b|:", re.IGNORECASE
)
_MOST_WORDS: Final = 4
"""Greatest number of words in a name. A longer line is a note."""

_ROOM_WORDS: Final = re.compile(
    r"room|office|kitchen|pantry|corridor|hall|lobby|foyer|entry|entrance|reception|lounge|library|stor(?:e|age)"
    r"|workshop|warehouse|garage|closet|toil|bath|meeting|conference|seminar|auditorium|studio|canteen|cafe|archiv"
    r"|laundry|living|dining|\b(?:labs?|labor\w*|wc|ward|gym|util\w*|shop|bed|study)\b"
    r"|raum|büro|buero|zimmer|küche|flur|lager|saal|werkstatt|empfang|technik|bureau|salle|cuisine|couloir|chambre"
    r"|oficina|despacho|cocina|pasillo|baño|ufficio|cucina|bagno|kamer|kantoor|keuken|\b(?:sala|aula|bad)\b"
    r"|кабинет|комната|коридор|室|房|厅|廊",
    re.IGNORECASE,
)


def name_in(line: str) -> str:
    """The part of a line that may be a room's name or number; empty if there is none."""
    name = plain_name(_MEASURE.sub(" ", line[:200])).strip(" ,;:-/")
    if _SIGN.search(name) or _NOTE.search(name) or len(name.split()) > _MOST_WORDS:
        return ""
    if any(sign.isalpha() for sign in name):
        return name if len(name) > 1 or not name.isascii() else ""
    return name if re.fullmatch(r"\d{1,3}", name) else ""  # other numbers are as likely lengths or areas


def is_about_a_room(label: str) -> bool:
    """Whether a label has a word for a room. Plans have much other text, such as the types of doors and appliances."""
    return _ROOM_WORDS.search(label) is not None
