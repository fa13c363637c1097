"""Asks the team as an operator does: again and again until it answers."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from msgspec import structs

from launcher.console.frames import AnswerFrame
from launcher.console.source import Reply
from launcher.live.order_words import describe_order, describe_place
from planning.building import Building
from protocol.keys import Address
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

ANSWER_WITHIN_S: Final = 8.0
"""An order waits until somebody leads, and until a majority of the team knows it."""


@dataclass
class _Request:
    id: int
    body: Goal | OperatorOrder
    done: str
    """What to tell the page if the team accepts."""
    reply: Reply
    ends_s: float
    next_s: float


class Requests:
    """What pages have asked and the team has not answered.

    Args:
        team: its name.
        operator: as whom to speak.
        publish: sends a message under a key.
        unix_s: seconds since 1970 by the team's clock.
    """

    def __init__(
        self, team: str, operator: str, publish: Callable[[str, bytes], None], unix_s: Callable[[], float]
    ) -> None:
        self._team, self._operator, self._publish, self._unix_s = team, operator, publish, unix_s
        self.building: Building | None = None
        """In which the team is; None: on a single floor, or the map is not known yet."""
        self._sequence = 0
        self._open: dict[str, _Request] = {}

    def order(
        self,
        number: int,
        order: Instruction,
        reply: Reply,
        now_s: float,
        area: tuple[Point, ...] | None = None,
        *,
        only_seen: bool = False,
    ) -> None:
        """Give the team an order. ``area`` is the polygon to close or open, metres, map frame."""
        body = OperatorOrder(**structs.asdict(order), area=area, only_seen=only_seen, correlation=secrets.token_hex(8))
        place, layer = (None, "") if order.place is None else self._locate(order.place)
        done = describe_order(structs.replace(order, place=place)) + layer
        self._add(_Request(number, body, done, reply, now_s + ANSWER_WITHIN_S, now_s))

    def send_agent(self, number: int, goal: Point, reply: Reply, now_s: float, agent: str | None = None) -> None:
        """Send a simulated person somewhere: the one of a crew that ``agent`` names, or else the first."""
        body = Goal(goal=goal, correlation=secrets.token_hex(8), agent=agent)
        place, layer = self._locate(goal)
        done = f"{agent or 'the person'} walks to {describe_place(place)}{layer}"
        self._add(_Request(number, body, done, reply, now_s + ANSWER_WITHIN_S, now_s))

    def hear(self, envelope: Envelope) -> None:
        """Tell the page, if the message answers a request."""
        body = envelope.body
        if isinstance(body, OrderReply | GoalReply) and (request := self._open.pop(body.correlation, None)):
            text = request.done if body.accepted else body.reason or "the team refused the order"
            request.reply(AnswerFrame(id=request.id, accepted=body.accepted, text=text))

    def repeat(self, now_s: float) -> None:
        """Say again what is not answered, and give up what has not been answered for long."""
        for correlation, request in list(self._open.items()):
            if now_s >= request.ends_s:
                del self._open[correlation]
                text = f"no answer within {ANSWER_WITHIN_S:g} s: check that the team has a leader, and try again"
                request.reply(AnswerFrame(id=request.id, accepted=False, text=text))
            elif now_s >= request.next_s:
                request.next_s = now_s + REPEAT_S
                self._say(request.body)

    def _locate(self, position: Point) -> tuple[Point, str]:
        """A position as operators know it, and the words for its storey that follow it."""
        if (building := self.building) is None:
            return position, ""
        return building.in_frame(position), f" on storey {building.storeys[building.storey_of(position)].name}"

    def _add(self, request: _Request) -> None:
        self._open[request.body.correlation] = request

    def _say(self, body: Goal | OperatorOrder) -> None:
        now_s = self._unix_s()
        # Other programs may speak with the same keys, and peers take only what is later than the last word of a name.
        # So the time counts at which this is said, not that at which the console was started.
        envelope = Envelope(
            sender=self._operator, incarnation=int(1e3 * now_s), sequence=self._sequence, sent_at_s=now_s, body=body
        )
        self._sequence += 1
        payload = encode(envelope, None if self.building is None else self.building.middle_x_m)
        self._publish(Address(self._team, self._operator, kind_of(body), operator=True).key, payload)
