"""Checks that an order is for this run and, in a team with keys, that an operator has signed it.

An entry carries the operator's message with its seal. So each voter checks the signature itself, no matter who has
passed the entry on. The time of the entry comes from the signed message. So a member cannot replay an old order to end
a later order.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from typing import Final, TypeAlias

from msgspec import structs

from protocol.credentials.holders import FRESH_S
from protocol.keys import Address
from protocol.messages import LedgerEntry, MalformedMessage, OperatorOrder, OrderProof, decode
from protocol.orders.entering import LAST_MS

Witness: TypeAlias = Callable[[str, bytes, bytes], float | None]
"""Given key, payload and seal, returns the time of signing in seconds since 1970; None if the message is not
authentic."""

ANOTHER_RUN: Final = "the order is for another run of this team: use the mission.json of the present run"
BEFORE_THE_RUN: Final = "the order was signed before this run began: set the operator's clock, and try again"
UNSIGNED: Final = "no operator has signed the order"


class Notary:
    """Judges the orders of one run.

    Args:
        team: the team's name.
        run: the run's name.
        began_s: the time at which the run began, seconds since 1970.
        witness: checks signatures; None if the team has no keys.
        layers: the names by which an order may give the layers of a building.
        ahead_s: how far an operator's clock may be ahead in a team without keys. An order that is dated farther ahead
            is dated back to this limit.
    """

    def __init__(
        self,
        team: str,
        run: str,
        began_s: float,
        witness: Witness | None = None,
        layers: Sequence[str] | None = None,
        ahead_s: float = FRESH_S,
    ) -> None:
        self._layers = layers
        self._ahead_s = ahead_s
        self._team = team
        self._run = run
        self.began_s = began_s
        self._witness = witness

    @property
    def has_keys(self) -> bool:
        """Whether orders have to be signed."""
        return self._witness is not None

    def date(self, order: OperatorOrder, sent_at_s: float, proof: OrderProof | None, now_s: float) -> int | str:
        """Return the time at which an order was given, in milliseconds since 1970, or the reason why it is invalid.

        Args:
            order: an operator's order.
            sent_at_s: the time in the order's envelope, seconds since 1970.
            proof: the order's signature; None if it has none.
            now_s: the present mission time.
        """
        if order.run not in (None, self._run):
            return ANOTHER_RUN
        if self._witness is None:
            said_s = sent_at_s if order.given_s is None else order.given_s
            return _milliseconds(min(said_s, self.began_s + now_s + self._ahead_s))

        if proof is None or not _is_same(_order_in(proof, self._layers), order):
            return UNSIGNED
        key = Address(self._team, proof.operator, "order", operator=True).key
        if (signed_s := self._witness(key, proof.payload, proof.seal)) is None:
            return UNSIGNED
        if order.run is None and signed_s < self.began_s:
            return BEFORE_THE_RUN
        return _milliseconds(min(signed_s, math.inf if order.given_s is None else order.given_s))

    def sent_ms(self, order: OperatorOrder, sent_at_s: float) -> int | None:
        """Return the time at which the operator claims to have sent an order, in milliseconds since 1970.

        If the order has no ``given_s``, the envelope's ``sent_at_s`` is used. The result is None if ``sent_at_s`` lies
        well before the run. The sending program then has no clock, or does not fill in the field.
        """
        if order.given_s is not None:
            return _milliseconds(order.given_s)
        return _milliseconds(min(sent_at_s, LAST_MS / 1e3)) if sent_at_s > max(self.began_s - FRESH_S, 0.0) else None

    def vouches_for(self, entry: LedgerEntry, now_s: float) -> bool:
        """Whether an entry from another voter counts, at a mission time."""
        order = entry.order
        if order.ends and {*entry.ends} != {*order.ends}:
            return False
        if self._witness is None:
            return order.run in (None, self._run)
        if entry.given_ms > 1e3 * (self.began_s + now_s + FRESH_S):
            return False
        if entry.proof is None:  # the team gives these two orders without an operator
            return order.what in ("mayday", "leave") and order.agent is not None and order.robot is None
        return self.date(order, 0.0, entry.proof, now_s) == entry.given_ms


NO_RUN: Final = Notary("", "", 0.0)
"""The notary of a voter that is built outside any mission. It has no keys, and accepts the orders that name no run."""


def _order_in(proof: OrderProof, layers: Sequence[str] | None) -> object:
    try:
        return decode(proof.payload, layers).body
    except MalformedMessage:
        return None


def _is_same(signed: object, order: OperatorOrder) -> bool:
    """Whether an order is the signed one.

    Stored orders may have a value for ``keeps_walls`` that their operator has left out. It matters only for ``open``.
    """
    if isinstance(signed, OperatorOrder) and order.what != "open":
        return structs.replace(signed, keeps_walls=order.keeps_walls) == order
    return signed == order


def _milliseconds(time_s: float) -> int:
    return round(1e3 * max(time_s, 0.0))
