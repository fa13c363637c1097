"""Encodes the file in which a voter keeps its last promise and the operators' orders across restarts.

A *promise* is a vote for one leader in one epoch. The file has two lines of text::

    {"schema":1,"team":"demo","voter":"robot1","incarnation":2,"promise":{"epoch":3,"leader":"base","incarnation":0}}
    crc32 5d3ab1f0

Schema 1 stores the orders as the leader's instructions, in ``instructed``. Schema 2 stores the entries of the ledger of
orders, in ``ledger``, and has no promise if the voter has never voted. A voter writes schema 2 once it has a ledger.

The first line is JSON, the second its checksum. This module only encodes and decodes the bytes. The caller writes them
as :class:`protocol.core.Persist` demands, so that a file is never half written. If a file is damaged nevertheless, by
the disk or by people, its peer stays out of the election, because it might otherwise vote twice.
"""

from __future__ import annotations

from typing import Final, Literal, TypeAlias
from zlib import crc32

import msgspec
from msgspec import structs

from protocol.messages import Count, Instructed, LedgerEntry, Name, Term
from protocol.orders.ledger import Ledger

MAXIMUM_BYTES: Final = 1 << 26
"""Greatest size of a voter's file. A file with the largest possible ledger is smaller."""

StoredOrders: TypeAlias = Ledger | Instructed
"""What operators have ordered, from a file of schema 2 or 1."""


class VoterFileFault(ValueError):
    """A voter's file that its peer must not use; the text names the file, the fault and the remedy."""


class _Content(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    schema: Literal[1, 2] = 1
    team: Name
    voter: Name
    incarnation: Count
    """The incarnation of the process that wrote the file."""
    promise: Term | None
    instructed: Instructed | msgspec.UnsetType = msgspec.UNSET
    ledger: tuple[LedgerEntry, ...] | msgspec.UnsetType = msgspec.UNSET


def encode_promise(promise: Term | None, *, team: str, voter: str, incarnation: int) -> bytes:
    """The content of a voter's file that holds a promise, and no orders."""
    return _encode(_Content(team=team, voter=voter, incarnation=incarnation, promise=promise))


def add_instructions(content: bytes, instructed: StoredOrders) -> bytes:
    """The content that :func:`encode_promise` has returned, with the operators' orders added."""
    if isinstance(instructed, Ledger):
        return _encode(structs.replace(_read(content), schema=2, ledger=instructed.entries))
    return _encode(structs.replace(_read(content), instructed=instructed))


def read_instructions(content: bytes | None) -> StoredOrders | None:
    """What operators had ordered, from a file that :func:`decode_promise` accepts."""
    if content is None:
        return None
    found = _read(content)
    if found.ledger is not msgspec.UNSET:
        return Ledger(found.ledger)
    return None if found.instructed is msgspec.UNSET else found.instructed


def decode_promise(content: bytes | None, *, file: str, team: str, voter: str, incarnation: int) -> Term | None:
    """The last promise in a voter's file; None if there is no file, or no promise in it.

    Args:
        content: the bytes of the file; None if there is no file. A voter without a file has never made a promise or
            has lost its disk; it cannot tell which.
        file: the name of the file, for error messages.
        team: the team of the process that will vote.
        voter: the name of that process.
        incarnation: the incarnation of that process.

    Raises:
        VoterFileFault: the file is cut short or damaged, belongs to another team, voter or version, or was written by a
            process of the same or a later incarnation.
    """
    if content is None:
        return None

    remedy = (
        f"restore it, or delete it if no copy is left: {voter} then joins without it and waits a lease before it votes"
    )
    line, newline, checksum = content.partition(b"\n")
    if not newline or len(checksum) < len(_checksum(line)):
        raise VoterFileFault(f"{file} is truncated after {len(content)} bytes; {remedy}")
    if len(content) > MAXIMUM_BYTES or checksum != _checksum(line):
        raise VoterFileFault(f"{file} is damaged, its checksum is wrong; {remedy}")

    try:
        found = _read(content)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as problem:
        raise VoterFileFault(f"{file} was written by another version of Sightline ({problem}); {remedy}") from problem

    if (found.team, found.voter) != (team, voter):
        raise VoterFileFault(
            f"{file} holds the votes of {found.voter} of team {found.team}, not those of {voter} of team {team}; "
            "name the folder of the right run"
        )
    if found.incarnation >= incarnation:
        raise VoterFileFault(
            f"{file} was written by incarnation {found.incarnation} of {voter}, and this is incarnation {incarnation}; "
            f"end the other process, and start {voter} with incarnation {found.incarnation + 1} or later"
        )
    return found.promise


def _read(content: bytes) -> _Content:
    return msgspec.json.decode(content.partition(b"\n")[0], type=_Content)


def _encode(content: _Content) -> bytes:
    line = msgspec.json.encode(content)
    return line + b"\n" + _checksum(line)


def _checksum(line: bytes) -> bytes:
    return b"crc32 %08x\n" % crc32(line)
