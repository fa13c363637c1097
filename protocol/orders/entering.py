"""Turns a new order into entries of a ledger: it names the standing orders that the new one ends."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from msgspec import structs

from protocol.messages import Instruction, LedgerEntry, OperatorOrder
from protocol.orders.ledger import Ledger
from protocol.orders.subjects import AREAS, subject_of, subjects_of

LAST_MS: Final = 2**53 - 1
"""The latest time that a message can hold."""


def enter(ledger: Ledger, order: OperatorOrder, given_ms: int, reopened: Iterable[str] = ()) -> list[LedgerEntry]:
    """The entries of a new order, at least one.

    Args:
        ledger: what the voter that takes the order knows.
        order: is well-formed.
        given_ms: when it was given, milliseconds since 1970.
        reopened: for ``open``: the ids of the ``close`` orders whose areas it touches.
    """
    subjects = subjects_of(order)
    if subjects == (AREAS,):
        ends = {AREAS: order.ends or tuple(reopened)}
    elif order.ends:
        known = {one.subject for one in ledger.entries if one.order.correlation in order.ends}
        ends = dict.fromkeys([one for one in subjects if one in known] or subjects, order.ends)
    else:
        ends = {subject: tuple(one.order.correlation for one in live) for subject, live in _ended(ledger, order)}
        if subject_of(order) is not None or not ends:
            ends.setdefault(subjects[0], ())
    given_ms = min(given_ms, LAST_MS)
    return [LedgerEntry(order=order, subject=subject, given_ms=given_ms, ends=ids) for subject, ids in ends.items()]


def earliest_ms(ledger: Ledger, entries: Iterable[LedgerEntry]) -> int:
    """The earliest time at which the entries of a new order are kept, and end all that they name."""
    before_ms = [-1]
    for entry in entries:
        before_ms.append(ledger.forgotten_ms(entry.subject))
        before_ms += (one.given_ms for one in ledger.about(entry.subject) if one.order.correlation in entry.ends)
    return min(max(before_ms) + 1, LAST_MS)


def with_instruction(ledger: Ledger, instruction: Instruction, correlation: str) -> Ledger:
    """The ledger with an instruction that no operator has sent. It counts as given just after the latest order."""
    order = OperatorOrder(**structs.asdict(instruction), correlation=correlation)
    return ledger.merge(enter(ledger, order, ledger.latest_ms + 1))


def _ended(ledger: Ledger, order: OperatorOrder) -> list[tuple[str, list[LedgerEntry]]]:
    """The entries that an order ends which names none, by subject."""
    found = {subject: ledger.live(subject) for subject in subjects_of(order)}
    if order.what == "go_on" and order.agent is not None:
        found["meet"] = [one for one in found["meet"] if one.order.agent == order.agent]
    ended = [(subject, live) for subject, live in found.items() if live]
    if ended and order.what == "go_on" and order.agent is None:  # of a hold and a meeting, only the later one ends
        return [max(ended, key=lambda pair: pair[1][-1].given_ms)]
    return ended
