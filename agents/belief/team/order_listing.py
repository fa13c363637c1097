"""Lists a voter's orders for operators, each with the voters that have not confirmed it.

An order that stands is listed until it ends. Any other order is listed until all voters have confirmed it, because a
voter that lacks it goes on as before. A robot that an operator has reported as carried away is not waited for.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

import shapely
from msgspec import structs

from agents.belief.team.order_ledger import OrderBook
from protocol.messages import Instruction, LedgerEntry, OrderInForce, Point
from protocol.messages.operating import MOST_LISTED, MOST_VERTICES
from protocol.orders.ledger import Ledger, instruction_of
from protocol.orders.subjects import AREAS

SLIVER_M2: Final = 0.001
"""A smaller remainder of a closed area is not listed."""


class OrderListing(NamedTuple):
    """The orders that operators see. Both lists together have at most ``MOST_LISTED`` orders."""

    in_force: tuple[OrderInForce, ...]
    """The standing instructions, followed by the closed areas that the map or a voter may lack."""
    pending: tuple[OrderInForce, ...]
    """The orders that act once, and that a voter has not confirmed."""


def list_orders(book: OrderBook, voters: Sequence[str]) -> OrderListing:
    """List a voter's orders. If there are too many, the oldest of those that are no instructions are left out."""
    ledger = book.ledger
    freed = {order.robot for order in ledger.instructions if order.what == "free"}

    def describe(entry: LedgerEntry, behind: Sequence[LedgerEntry]) -> OrderInForce:
        confirmed = book.receipts.confirmed([entry], voters)
        return OrderInForce(
            order=instruction_of(entry),
            ids=tuple(dict.fromkeys(live.order.correlation for live in behind)),
            unconfirmed=tuple(voter for voter in voters if voter not in confirmed),
            area=entry.order.area,
            taken_back=list_taken_back(ledger, entry),
        )

    standing = [describe(entry, ledger.live(entry.subject)) for _, entry in ledger.standing][:MOST_LISTED]

    others = []
    for entry in _list_single_acts(ledger):
        listed = describe(entry, [entry])
        is_awaited = not freed.issuperset(listed.unconfirmed)
        if entry.order.what == "close" and (is_awaited or not entry.done):
            others += [structs.replace(listed, area=area) for area in _find_still_closed(ledger, entry)]
        elif is_awaited:
            others.append(listed)
    del others[: max(len(standing) + len(others) - MOST_LISTED, 0)]

    return OrderListing(
        in_force=(*standing, *(listed for listed in others if listed.order.what == "close")),
        pending=tuple(listed for listed in others if listed.order.what != "close"),
    )


def list_taken_back(ledger: Ledger, entry: LedgerEntry) -> tuple[Instruction, ...]:
    """The instructions that an entry's order has cancelled, the latest of each subject; none unless it is ``go_on``."""
    if entry.order.what != "go_on":
        return ()
    cancelled = {
        earlier.subject: instruction_of(earlier)
        for ender in ledger.entries_of(entry.order)
        for earlier in ledger.about(ender.subject)
        if earlier.order.correlation in ender.ends and not ender.done
    }
    return tuple(cancelled.values())


def _list_single_acts(ledger: Ledger) -> list[LedgerEntry]:
    """One entry of each order that leaves no standing instruction, the oldest first.

    A ``go_on`` or a ``locate`` is left out once a later order has the same subject.
    """
    last_entries = {entry.subject: entry for entry in ledger.entries}.values()
    go_ons = {entry.order: entry for entry in last_entries if entry.order.what == "go_on" and not entry.done}
    return sorted((*go_ons.values(), *ledger.locations, *ledger.about(AREAS)), key=lambda entry: entry.given_ms)


def _find_still_closed(ledger: Ledger, closure: LedgerEntry) -> list[tuple[Point, ...] | None]:
    """The outlines of the parts of a closed area that no later order has opened."""
    opened = [shapely.Polygon(ender.order.area) for ender in ledger.enders_of(closure)]
    if not opened:
        return [closure.order.area]

    remainder = shapely.Polygon(closure.order.area).difference(shapely.union_all(opened))
    parts = [part for part in shapely.get_parts(remainder) if part.area > SLIVER_M2]
    rings = [(part if len(part.exterior.coords) <= MOST_VERTICES else part.envelope).exterior for part in parts]
    return [tuple(ring.coords[:-1]) for ring in rings]
