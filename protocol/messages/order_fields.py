"""Finds the fields of an order that the schema does not know, and tells misspelt ones from a program's own.

Readers ignore unknown fields. For an order that is dangerous: ``hold`` with ``robots`` for ``robot`` would stop the
whole team.
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable
from contextlib import suppress
from typing import Final, NamedTuple

import msgspec

from protocol.messages.operating import MOST_IGNORED, OperatorOrder
from protocol.messages.wire_types import Correlation

SIMILARITY: Final = 0.75
"""Least share of matching letters, by :meth:`difflib.SequenceMatcher.ratio`, at which two names resemble each other."""

LONGEST_NAME: Final = 64
"""The name of an unknown field is cut to this many characters."""

_BODY_FIELDS: Final = ("kind", *OperatorOrder.__struct_fields__)

_PARAPHRASES: Final = {
    "robot": re.compile(r".*robots?(ids?|names?)?"),
    "agent": re.compile(r"(agent|person)s?(ids?|names?)?"),
}
"""Other names for the two fields without which an order applies to the whole team."""


class UnknownFields(NamedTuple):
    """The fields of an order and of its envelope that the schema does not know."""

    names: tuple[str, ...] = ()
    fault: str = ""
    """Why these fields make the team refuse the order; empty if they are only ignored."""


def find_unknown_fields(payload: bytes, envelope_fields: tuple[str, ...]) -> UnknownFields:
    """The unknown fields in the untrusted JSON of an order, given the names of an envelope's fields."""
    envelope = _fields_of(payload)
    body = _fields_of(envelope.get("body", b""))
    in_body = [name[:LONGEST_NAME] for name in body if name not in _BODY_FIELDS]
    in_envelope = [name[:LONGEST_NAME] for name in envelope if name not in envelope_fields]
    names = tuple(dict.fromkeys((*in_body, *in_envelope)))
    if len(names) > MOST_IGNORED:
        return UnknownFields(fault=f"the order has {len(names)} unknown fields: send at most {MOST_IGNORED}")
    for name in in_body:
        if meant := _find_similar(name, _BODY_FIELDS):
            return UnknownFields(fault=f"an order has no field {name!r}: write '{meant}', or remove the field")
    for name in in_envelope:
        if meant := _find_similar(name, envelope_fields):
            return UnknownFields(fault=f"an envelope has no field {name!r}: write '{meant}', or remove the field")
        if (meant := _find_similar(name, _BODY_FIELDS)) and envelope.get(name) != body.get(meant):
            return UnknownFields(fault=f"an envelope has no field {name!r}: write '{meant}' inside 'body'")
    return UnknownFields(names)


def find_correlation(payload: bytes) -> str:
    """Return the id in untrusted JSON that is meant as an order, even without an envelope; empty if it has none."""
    envelope = _fields_of(payload)
    for fields in (_fields_of(envelope.get("body", b"")), envelope):
        with suppress(msgspec.DecodeError, UnicodeDecodeError):
            found = msgspec.json.decode(fields.get("correlation", b""), type=str | int)
            return str(msgspec.convert(str(found), Correlation))
    return ""


def _fields_of(content: bytes | msgspec.Raw) -> dict[str, msgspec.Raw]:
    """The fields of a JSON object, with their values unread; none if the content is no object."""
    try:
        return msgspec.json.decode(content, type=dict[str, msgspec.Raw])
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        return {}


def _find_similar(name: str, known: Iterable[str]) -> str:
    """The known name that a name resembles, whatever its case and punctuation; empty if there is none."""
    letters = _letters(name)
    by_letters = {_letters(one): one for one in known}
    similar = [
        *difflib.get_close_matches(letters, by_letters, n=1, cutoff=SIMILARITY),
        *(one for one in by_letters if sorted(one) == sorted(letters)),
        *(one for one, pattern in _PARAPHRASES.items() if one in by_letters and pattern.fullmatch(letters)),
    ]
    return by_letters[similar[0]] if similar else ""


def _letters(name: str) -> str:
    return "".join(filter(str.isalnum, name.casefold()))
