"""Sends an operator's requests to the team, and repeats each until the team answers."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from msgspec import structs

from agents.core.naming import PERSONS, Naming
from launcher.run.live.order_tally import (
    UNANSWERED,
    OrderTally,
    describe_confirmations,
    describe_doubt,
    describe_effect,
    outcome_of,
)
from launcher.run.live.order_words import describe_order, describe_place
from launcher.watch.console.frames import AnswerFrame
from launcher.watch.console.source import Reply
from planning.building import Building
from planning.space import Space
from protocol.keys import AGENT, Address
from protocol.messages import (
    Envelope,
    Goal,
    GoalReply,
    Instruction,
    OperatorOrder,
    OrderReply,
    Point,
    encode,
    kind_of,
)

REPEAT_S: Final = 0.25

GOAL_WITHIN_S: Final = 8.0
"""Longest time to wait for a person's reply to a goal."""


@dataclass
class _Request:
    id: int
    body: Goal | OperatorOrder
    done: str
    """The text for the page if the team accepts."""
    reply: Reply
    begun_s: float
    next_s: float
    tally: OrderTally | None = None
    """The replies to an order; None for a goal."""


class Requests:
    """The pages' requests that the team has not answered yet.

    Args:
        team: the team's name.
        operator: the name under which to send.
        publish: sends a message under a key.
        unix_s: returns the seconds since 1970 by the team's clock.
        run: names the run that the orders are for.
        naming: the words for the mission's agents.
    """

    def __init__(
        self,
        team: str,
        operator: str,
        publish: Callable[[str, bytes], None],
        unix_s: Callable[[], float],
        run: str | None = None,
        naming: Naming = PERSONS,
    ) -> None:
        self._naming = naming
        self._team = team
        self._operator = operator
        self._publish = publish
        self._unix_s = unix_s
        self.building: Building | None = None
        """The team's building; None on a single floor, or while the map is not known."""
        self._run = run
        self._sequence = 0
        self._now_s = 0.0
        self._open: dict[str, _Request] = {}

    def order(
        self,
        number: int,
        order: Instruction,
        reply: Reply,
        now_s: float,
        area: tuple[Point, ...] | None = None,
        *,
        keeps_walls: bool | None = None,
        only_seen: bool = False,
        ends: tuple[str, ...] = (),
    ) -> None:
        """Give the team an order. ``area`` is the polygon to close or open, metres, map frame."""
        body = OperatorOrder(
            **structs.asdict(order),
            area=area,
            keeps_walls=keeps_walls,
            only_seen=only_seen,
            ends=ends,
            correlation=secrets.token_hex(8),
            run=self._run,
            given_s=self._unix_s(),
            progress=True,
        )
        place, layer = (None, "") if order.place is None else self._locate(order.place)
        done = describe_order(structs.replace(order, place=place)) + layer
        self._add(_Request(number, body, done, reply, now_s, now_s, OrderTally(now_s)))

    def send_agent(self, number: int, goal: Point, reply: Reply, now_s: float, agent: str | None = None) -> None:
        """Send a simulated person to a goal. ``agent`` names a person of a crew, and the default is the first."""
        body = Goal(goal=goal, correlation=secrets.token_hex(8), agent=agent)
        place, layer = self._locate(goal)
        goes = "drives" if (agent or AGENT) in self._naming.robots else "walks"
        done = f"{agent or self._naming.the} {goes} to {describe_place(place)}{layer}"
        self._add(_Request(number, body, done, reply, now_s, now_s))

    def hear(self, envelope: Envelope) -> None:
        """Answer the page if a message settles one of its requests."""
        body = envelope.body
        if not isinstance(body, OrderReply | GoalReply) or (request := self._open.get(body.correlation)) is None:
            return
        if isinstance(body, OrderReply) and request.tally is not None:
            request.tally.hear(body, self._now_s)
            self._follow(request)
        else:
            self._close(request, AnswerFrame(id=request.id, accepted=body.accepted, text=body.reason or request.done))

    def repeat(self, now_s: float) -> None:
        """Repeat the requests that are not settled, and give up those whose time is over."""
        self._now_s = now_s
        for request in list(self._open.values()):
            self._follow(request)
        for request in self._open.values():
            if now_s >= request.next_s:
                request.next_s = now_s + REPEAT_S
                self._say(request.body)

    def _follow(self, request: _Request) -> None:
        """Tell the page who has confirmed so far. If the request's time is over, tell the result instead."""
        tally = request.tally
        number = request.id
        now_s = max(self._now_s, request.begun_s)
        if tally is None or not isinstance(request.body, OperatorOrder):
            if now_s >= request.begun_s + GOAL_WITHIN_S:
                text = f"{self._naming.the} has not answered within {GOAL_WITHIN_S:g} s: try again"
                self._close(request, AnswerFrame(id=number, accepted=False, text=text))
        elif tally.is_over(now_s):
            self._close(request, _conclude(number, request.body, tally.reply, request.done))
        elif (news := tally.take_news(now_s)) is not None:
            who = describe_confirmations(news)
            text = "waiting for the rest of the team"
            order = news.correlation
            request.reply(AnswerFrame(id=number, accepted=False, text=text, doubt="waiting", who=who, order=order))

    def _close(self, request: _Request, answer: AnswerFrame) -> None:
        del self._open[request.body.correlation]
        request.reply(answer)

    def _locate(self, position: Point) -> tuple[Point, str]:
        """Return a position in the frame that operators know, and the suffix that names its storey."""
        space = Space.of(self.building)
        storey = space.name_storey(position)
        return space.in_frame(position), f" on storey {storey}" if storey else ""

    def _add(self, request: _Request) -> None:
        self._open[request.body.correlation] = request

    def _say(self, body: Goal | OperatorOrder) -> None:
        now_s = self._unix_s()
        # Other programs may send with the same credentials, and peers accept only what is later than a sender's last
        # message. So the incarnation is the time of sending, and not the time at which the console was started.
        envelope = Envelope(
            sender=self._operator, incarnation=int(1e3 * now_s), sequence=self._sequence, sent_at_s=now_s, body=body
        )
        self._sequence += 1
        payload = encode(envelope, None if self.building is None else self.building.middle_x_m)
        self._publish(Address(self._team, self._operator, kind_of(body), operator=True).key, payload)


def _conclude(number: int, order: Instruction, reply: OrderReply | None, done: str) -> AnswerFrame:
    """Return the final answer to a page's order."""
    if reply is None:
        return AnswerFrame(id=number, accepted=False, text=UNANSWERED, doubt="unknown")
    outcome = outcome_of(order, reply)
    who = describe_confirmations(reply)
    if outcome == "partly":
        text = describe_doubt(order, reply)
        return AnswerFrame(id=number, accepted=False, text=text, doubt="partly", who=who, order=reply.correlation)
    text = reply.reason or describe_effect(order, reply, done)
    return AnswerFrame(id=number, accepted=outcome == "confirmed", text=text, who=who, order=reply.correlation)
