"""The component of a voter that enters operators' orders in its ledger, and replies.

Every voter takes two orders at once: ``hold``, and ``leave`` for a robot. All voters always agree on these two. The
other orders depend on what a voter knows, so only one voter in a partition should judge them. The leader judges them at
once. Any other voter waits until the operator repeats the order. That happens only if nobody has refused the order
meanwhile.

Only the leader accepts an order. It does so once a majority has confirmed the order, and the deployment or the map
reflects the order.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Final

from msgspec import structs

from agents.belief.team.election import Allegiance
from agents.belief.team.order_listing import list_taken_back
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Briefing
from agents.core.records import OrderReceived
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Publish, Record
from agents.mapping.closed_areas import is_blocked, object_to_closing, reopened_by
from agents.mapping.team_map import TeamMap
from agents.peer.orders.dropped_orders import DroppedOrders
from agents.peer.orders.objections import object_at_present, object_to_age, object_to_form
from protocol.election.membership import Presence
from protocol.messages import MOST_SIGNED_BYTES, LedgerEntry, OperatorOrder, OrderProof, OrderReply, Point
from protocol.messages.operating import UnreadableOrder
from protocol.orders.entering import Arrival, admit, enter
from protocol.orders.notary import Notary
from protocol.orders.subjects import is_urgent

LOOKING: Final = "checking a position"
"""Name of the job that finds out whether a robot can go somewhere, or an area can be closed."""

LEADERLESS_S: Final = 0.4
"""In a partition without a leader, the first voter of the roster waits this long before it judges an order."""

STAND_IN_S: Final = 2.0
"""Time for which a voter waits before it judges an order, unless it is the leader or the first voter of a partition
without a leader."""

REPLY_S: Final = 0.2
"""Least time between two equal replies of the voter that speaks for its partition. That voter is the leader, or the
first voter if there is no leader."""

STAND_IN_REPLY_S: Final = 1.0
"""Least time before each reply of a voter that does not speak for its partition."""

OPEN_S: Final = 10.0
"""The operator gets news of an order for this long after the order's last repetition."""

REMEMBERED: Final = 64
"""Greatest number of orders whose replies are remembered."""


@dataclass
class _Request:
    """An order that this voter has received from an operator."""

    order: OperatorOrder
    arrival: Arrival
    first_s: float
    """Time at which the order first arrived."""
    latest_s: float
    """Time at which its latest repetition arrived."""
    ignored: tuple[str, ...] = ()
    """The unknown fields in the order's latest repetition."""
    is_judged: bool = False
    refusal: str = ""
    is_accepted: bool = False
    said: OrderReply | None = None
    said_s: float = -math.inf


class OrderClerk:
    """Judges the orders that operators send, and tells the operators which voters have confirmed each order.

    It needs no timer of its own, because the body's events call it often.

    Args:
        briefing: has the team, and says which orders it can follow.
        allegiance: says who leads, and who is present.
        orders: has the ledger, and the last deployment.
        notary: checks run and signature of an order.
        team_map: has the map in force.
        position_of: returns the position of a robot, including this one; None if that robot is not heard.
        object_to_sending: takes a robot and a mission time. Returns why the robot's battery forbids a trip, or "".
    """

    hears = frozenset({"order", "ledger"})
    next_s = math.inf

    def __init__(
        self,
        briefing: Briefing,
        allegiance: Allegiance,
        orders: StandingOrders,
        notary: Notary,
        team_map: TeamMap,
        position_of: Callable[[str], Point | None],
        object_to_sending: Callable[[str, float], str],
    ) -> None:
        self._team = briefing.team
        self._planning = briefing.planning
        self._allegiance = allegiance
        self._orders = orders
        self._book = orders.book
        self._notary = notary
        self._map = team_map
        self._position_of = position_of
        self._object_to_sending = object_to_sending
        self._requests: dict[str, _Request] = {}
        self._dropped = DroppedOrders()
        self._open_until_s = -math.inf
        self._looking: tuple[_Request, int, OrderProof | None] | None = None
        """The order that a job is checking, the time at which that order was given, and the order's proof."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Judge an order if it is this voter's turn, and reply."""
        if isinstance(event, Heard) and isinstance(event.envelope.body, OperatorOrder):
            return self._receive(event, event.envelope.body, now_s)
        if isinstance(event, JobDone) and event.job == LOOKING and self._looking is not None:
            request, given_ms, proof = self._looking
            self._looking = None
            request.refusal = event.failure or event.result or self._take(request, given_ms, proof)
        if now_s > self._open_until_s and not self._dropped:
            return ()
        recent = [request for request in self._requests.values() if now_s <= request.latest_s + OPEN_S]
        news = [effect for request in recent for effect in self._reply(request, now_s, is_asked=False)]
        return [*news, *self._dropped.refuse(self._book.ledger, now_s)]

    def _receive(self, heard: Heard, order: OperatorOrder, now_s: float) -> Iterator[Effect]:
        request = self._requests.get(order.correlation)
        if request is None or request.order != order:
            if heard.dropped:  # a stale copy of a known order counts as a repetition
                self._dropped.add(order, heard.dropped, now_s)
                return
            known = frozenset((*self._requests, *(entry.order.correlation for entry in self._book.ledger.entries)))
            arrival = Arrival(known, self._notary.sent_ms(order, heard.envelope.sent_at_s))
            request = self._requests[order.correlation] = _Request(order, arrival, now_s, now_s)
            if len(self._requests) > REMEMBERED:
                del self._requests[next(iter(self._requests))]
            if not isinstance(order, UnreadableOrder):
                yield Record(OrderReceived(operator=heard.envelope.sender, order=order))

        if not heard.dropped:
            self._dropped.withdraw(order.correlation)
        request.latest_s = now_s
        request.ignored = heard.ignored
        self._open_until_s = now_s + OPEN_S

        request.is_judged = request.is_judged or bool(self._book.ledger.entries_of(order))
        is_turn = self._looking is None and now_s >= request.first_s + self._wait_s(now_s)
        if not request.is_judged and (is_turn or is_urgent(order)):
            request.is_judged = True
            yield from self._judge(request, heard, now_s)
        yield from self._reply(request, now_s, is_asked=True)

    def _wait_s(self, now_s: float) -> float:
        """Return the time for which this voter leaves a new order to the other voters."""
        allegiance = self._allegiance
        if allegiance.leads(now_s):
            return 0.0
        voters = self._team.voters.voters
        earlier = voters[: voters.index(allegiance.name)]
        is_first = not any(allegiance.presence(voter) is Presence.PRESENT for voter in earlier)
        return LEADERLESS_S if is_first and allegiance.obeyed(now_s) is None else STAND_IN_S

    def _judge(self, request: _Request, heard: Heard, now_s: float) -> Iterator[Effect]:
        order = request.order
        tables = self._map.tables
        proof = None
        if (signed := heard.signed) is not None:
            proof = OrderProof(operator=heard.envelope.sender, payload=signed.payload, seal=signed.seal)

        request.refusal = self._object(order, proof)
        if not request.refusal and order.what == "go" and order.robot is not None:
            request.refusal = self._object_to_sending(order.robot, now_s)
        if request.refusal:
            return

        given = self._notary.date(order, heard.envelope.sent_at_s, proof, now_s)
        if isinstance(given, str):
            request.refusal = given
        elif order.what == "locate":
            request.refusal = self._locate(request, given, proof)
        elif order.place is not None:
            self._looking = request, given, proof
            yield Compute(LOOKING, tables.planner.object_to, (order.place, order.robot))
        elif order.what == "close":
            self._looking = request, given, proof
            yield Compute(LOOKING, object_to_closing, (self._map.atlas, tables.corrections, order))
        else:
            request.refusal = self._take(request, given, proof)

    def _object(self, order: OperatorOrder, proof: OrderProof | None) -> str:
        team = self._team
        if proof is not None and max(len(proof.payload), len(proof.seal)) > MOST_SIGNED_BYTES:
            return f"a signed order has at most {MOST_SIGNED_BYTES} bytes: leave out what is no field of it"
        robots = {name: at for name in team.robots if (at := self._position_of(name)) is not None}
        positions = {team.base: team.base_position, **robots}
        possible = self._map.tables.world.possible
        return object_to_form(order, team, self._planning) or object_at_present(
            order, team, self._book.ledger, positions, possible
        )

    def _locate(self, request: _Request, given_ms: int, proof: OrderProof | None) -> str:
        """As :meth:`_take`, for ``locate``. The order's time says when the person was at the position."""
        arrived_s = self._notary.began_s + request.first_s
        if not self._notary.has_keys and request.order.given_s is None:  # its envelope may have any time
            given_ms = round(1e3 * arrived_s)
        return object_to_age(arrived_s - given_ms / 1e3) or self._take(request, given_ms, proof)

    def _take(self, request: _Request, given_ms: int, proof: OrderProof | None) -> str:
        """Enter an order in the ledger. Return the reason why that is impossible, or an empty text."""
        order = request.order
        ledger = self._book.ledger
        if ledger.entries_of(order):  # another voter was faster than the job
            return ""
        if not self._notary.has_keys and order.given_s is None:  # its envelope may have any time
            given_ms = max(given_ms, ledger.latest_ms + 1)
        entries = admit(ledger, enter(ledger, order, given_ms, reopened_by(order, ledger)), request.arrival)
        if isinstance(entries, str):
            return entries
        blocked = order.what == "open" and (bool(entries[0].ends) or is_blocked(order, self._map.tables.corrections))
        entries = [structs.replace(entry, blocked=blocked, proof=proof) for entry in entries]
        self._book.add(entries, is_shared=is_urgent(order))
        return ""

    def _reply(self, request: _Request, now_s: float, *, is_asked: bool) -> Iterator[Effect]:
        """Reply to a repetition. The voter that speaks for its partition also sends news at once."""
        speaks = self._wait_s(now_s) < STAND_IN_S
        if not speaks and not (is_asked and now_s >= request.first_s + STAND_IN_REPLY_S):
            return
        if (reply := self._conclude(request, now_s)) is None:
            return
        is_due = is_asked and now_s >= request.said_s + (REPLY_S if speaks else STAND_IN_REPLY_S)
        if is_due or (speaks and reply != request.said):
            request.said = reply
            request.said_s = now_s
            yield Publish(reply)

    def _conclude(self, request: _Request, now_s: float) -> OrderReply | None:
        """Return this voter's reply to an order; None if it has nothing that the operator would understand."""
        order = request.order
        voters = self._team.voters.voters
        entries = self._book.ledger.entries_of(order)
        if request.refusal and not entries:
            reason = request.refusal[:500]
            return OrderReply(correlation=order.correlation, accepted=False, reason=reason, ignored=request.ignored)
        if not entries:
            return request.said if request.is_accepted else None

        confirmed = self._book.receipts.confirmed(entries, voters)
        request.is_accepted = request.is_accepted or self._accepts(entries, confirmed, now_s)
        if not (request.is_accepted or (order.progress and confirmed)):
            return None

        freed = {one.robot for one in self._orders.instructions if one.what == "free"}
        unconfirmed = tuple(voter for voter in voters if voter not in confirmed and voter not in freed)
        holds = {one.robot for one in self._orders.instructions if one.what == "hold"}
        held = tuple(voter for voter in voters if voter in self._team.robots and holds & {None, voter})
        return OrderReply(
            correlation=order.correlation,
            accepted=request.is_accepted,
            confirmed=confirmed,
            unconfirmed=unconfirmed,
            held=held,
            taken_back=list_taken_back(self._book.ledger, entries[0]),
            ignored=request.ignored,
        )

    def _accepts(self, entries: list[LedgerEntry], confirmed: tuple[str, ...], now_s: float) -> bool:
        if not (self._allegiance.leads(now_s) and self._team.voters.is_majority(confirmed)):
            return False
        if entries[0].order.area is not None:
            return all(entry.done for entry in entries)
        deployment = self._orders.in_force(now_s)
        return deployment is not None and deployment.instructions == self._orders.instructions
