"""Encodes parcels for one link, and replaces their recurring parts by numbers.

A recurring *term* is a key, a certificate, or the votes that come with a deployment. A term is sent in full until the
neighbour has it. After that, only the term's number is sent.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Annotated, Final, TypeAlias

import msgspec

from protocol.relaying.members import Peers
from protocol.relaying.parcels import Consignment, Handling, handling_of

MOST_TERMS: Final = 2048
"""A sender that has this many terms forgets them all. A receiver keeps twice as many terms, so it still has every term
that the sender uses."""

LINK_S: Final = 0.003
"""The estimated time that a link adds to the age of a parcel. This time cannot be measured, because peers do not
compare their clocks."""

_Term: TypeAlias = int | tuple[int, Annotated[bytes, msgspec.Meta(max_length=8192)]]
"""A term as it is sent: either its number alone, or its number together with the bytes that the number stands for."""


class _Written(msgspec.Struct, frozen=True, array_like=True, gc=False):
    terms: Annotated[list[_Term], msgspec.Meta(min_length=1, max_length=160)]
    """The key, followed by the recurring parts of the signature (:attr:`Parcel.papers`)."""
    to: Annotated[bytes, msgspec.Meta(max_length=32)]
    age_ms: Annotated[int, msgspec.Meta(ge=0, le=1 << 30)]
    trail: Annotated[bytes, msgspec.Meta(max_length=255)]
    packed: bytes
    proof: bytes


class Arrived(msgspec.Struct, frozen=True, gc=False):
    """A parcel as a neighbour has sent it. Its signature is not verified yet."""

    handling: Handling
    to: Peers
    age_s: float
    trail: bytes
    packed: bytes
    proof: bytes
    papers: tuple[bytes, ...]


_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(_Written).decode


class Glossary:
    """The terms of both directions of one link."""

    def __init__(self) -> None:
        self._ours: dict[bytes, int] = {}
        self._count = 0
        self._confirmed: set[int] = set()
        """The numbers of our terms that the neighbour has."""
        self._theirs: dict[int, bytes] = {}
        self._short: dict[str, tuple[tuple[bytes, ...], list[_Term]]] = {}
        """Key → the ``papers`` of a parcel and the numbers of all its terms, once the neighbour has these terms."""

    def write(self, one: Consignment, now_s: float) -> tuple[bytes, list[int]]:
        """Encode a parcel with its addressees.

        Return the bytes, and the numbers of the terms that they teach the neighbour.
        """
        parcel = one.parcel
        taught: list[int] = []
        key = parcel.handling.key
        if (short := self._short.get(key)) is not None and short[0] == parcel.papers:
            terms = short[1]
        else:
            terms = [self._name(term, taught) for term in (key.encode(), *parcel.papers)]
            if not taught:
                self._short[key] = parcel.papers, terms
        to = one.to.to_bytes((one.to.bit_length() + 7) >> 3, "big")
        age_ms = int(1e3 * (now_s - one.said_s + LINK_S))
        return _encode(_Written(terms, to, age_ms, one.trail, parcel.packed, parcel.proof)), taught

    def _name(self, term: bytes, taught: list[int]) -> _Term:
        """Return a term as it is sent. If the neighbour may lack the term, its number is added to ``taught``."""
        if (number := self._ours.get(term)) is None:
            if len(self._ours) >= MOST_TERMS:
                self._ours = {}
                self._confirmed = set()
                self._short = {}
            number = self._ours[term] = self._count
            self._count += 1
        if number in self._confirmed:
            return number
        taught.append(number)
        return number, term

    def confirm(self, taught: Iterable[int]) -> None:
        """Note that the neighbour has these terms."""
        self._confirmed.update(taught)

    def read(self, content: bytes) -> Arrived | None:
        """Return the parcel in a neighbour's bytes; None if they are malformed."""
        try:
            written = _decode(content)
            terms = [self._theirs[term] if isinstance(term, int) else self._learn(*term) for term in written.terms]
            handling = handling_of(terms.pop(0).decode())
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError, KeyError):
            return None
        if handling is None:
            return None
        to = int.from_bytes(written.to, "big")
        return Arrived(handling, to, 1e-3 * written.age_ms, written.trail, written.packed, written.proof, tuple(terms))

    def _learn(self, number: int, term: bytes) -> bytes:
        """Remember a term that the neighbour has sent in full, and return it."""
        self._theirs[number] = term
        if len(self._theirs) > 2 * MOST_TERMS:
            del self._theirs[next(iter(self._theirs))]
        return term
