"""Turns a new order into entries of a ledger. The entries name the standing orders that the new order ends."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from msgspec import structs

from protocol.messages import Instruction, LedgerEntry, OperatorOrder
from protocol.orders.ledger import Ledger
from protocol.orders.subjects import AREAS, is_urgent, stops_robots, subject_of, subjects_of

LAST_MS: Final = 2**53 - 1
"""The latest time that a message can hold."""


class Arrival(NamedTuple):
    """What a voter notes when it first receives an order. The voter may judge the order seconds later."""

    known: frozenset[str]
    """The ids of the orders that the voter had received before."""
    sent_ms: int | None
    """The time at which the operator claims to have sent the order, milliseconds since 1970; None if unknown."""

    def may_precede(self, entry: LedgerEntry) -> bool:
        """Whether this order arrived before an entry's order, or was sent before that order."""
        return entry.order.correlation not in self.known or (self.sent_ms is not None and self.sent_ms < entry.given_ms)


def enter(ledger: Ledger, order: OperatorOrder, given_ms: int, reopened: Iterable[str] = ()) -> list[LedgerEntry]:
    """The entries of a new order, at least one.

    Args:
        ledger: the ledger of the voter that takes the order.
        order: a well-formed order.
        given_ms: the time at which the order was given, milliseconds since 1970.
        reopened: for an ``open`` order, the ids of the ``close`` orders whose areas the opened area touches.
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


def admit(ledger: Ledger, entries: Sequence[LedgerEntry], arrival: Arrival) -> list[LedgerEntry] | str:
    """Return the entries of an operator's order as the ledger may take them, or the reason for a refusal.

    An order must not end a later order. So an order is refused if it would end an order that is later by the operators'
    clocks, or by the sequence of arrival. An urgent order is never refused. Instead, it leaves standing the later
    orders that stop robots.

    Args:
        ledger: the ledger of the voter that takes the order.
        entries: the result of :func:`enter`.
        arrival: the order's arrival at that voter.
    """
    order = entries[0].order
    given_ms = entries[0].given_ms
    ended = [one for entry in entries for one in ledger.about(entry.subject) if one.order.correlation in entry.ends]
    later = [one.order for one in ended if not order.ends and arrival.may_precede(one)]

    if is_urgent(order):
        spared = {one.correlation for one in later if stops_robots(one)}
        return [structs.replace(one, ends=tuple(name for name in one.ends if name not in spared)) for one in entries]

    before_ms = [*(one.given_ms for one in ended), *(ledger.forgotten_ms(entry.subject) for entry in entries)]
    if (late_ms := min(max(before_ms) + 1, LAST_MS) - given_ms) > 0:
        return (
            f"the order that this one ends was given {late_ms / 1e3:.1f} s later by its operator's clock: "
            "try again, and check the operators' clocks"
        )
    if later:
        return (
            f"this order would end the order '{later[-1].what}', which may have been given after it: "
            "try again if you mean to end that order, and check the operators' clocks"
        )
    return list(entries)


def with_instruction(ledger: Ledger, instruction: Instruction, correlation: str, given_ms: int = 0) -> Ledger:
    """Return the ledger with an instruction that no operator has sent. That instruction counts as the latest order."""
    order = OperatorOrder(**structs.asdict(instruction), correlation=correlation)
    return ledger.merge(enter(ledger, order, max(given_ms, ledger.latest_ms + 1)))


def _ended(ledger: Ledger, order: OperatorOrder) -> list[tuple[str, list[LedgerEntry]]]:
    """Return, by subject, the entries that are ended by an order without explicit ``ends``."""
    found = {subject: ledger.live(subject) for subject in subjects_of(order)}
    if order.what == "go_on" and order.agent is not None:
        found["meet"] = [one for one in found["meet"] if one.order.agent == order.agent]
    ended = [(subject, live) for subject, live in found.items() if live]
    if ended and order.what == "go_on" and order.agent is None:  # if a hold and a meeting stand, only the later ends
        return [max(ended, key=lambda pair: pair[1][-1].given_ms)]
    return ended
