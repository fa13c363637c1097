"""Sends an order to a running team, or a goal to its agent, as any operator may."""

from __future__ import annotations

import random
import secrets
import time
from collections.abc import Callable, Collection, Generator, Sequence
from contextlib import closing
from itertools import count
from typing import TYPE_CHECKING, TypeVar

import msgspec

from agents.mission import Mission
from agents.peer.team_identity import identity_of
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.order_tally import UNANSWERED, OrderTally
from launcher.run.live.order_words import why_no_goal
from launcher.run.live.watching import listens
from launcher.wording import is_named
from protocol.buses.bus import Received
from protocol.buses.inbox import Inbox
from protocol.buses.zenoh_bus import ZenohBus
from protocol.credentials.holders import LAUNCHER
from protocol.keys import Address, parse
from protocol.messages import (
    Envelope,
    Goal,
    GoalReply,
    Instruction,
    MalformedMessage,
    OperatorOrder,
    OrderReply,
    Point,
    decode,
    encode,
    kind_of,
)

if TYPE_CHECKING:
    from planning.building import Building

REPEAT_S = 0.25
ANSWER_WITHIN_S = 5.0

_Reply = TypeVar("_Reply", GoalReply, OrderReply)


def send_goal(
    mission: Mission,
    goal: Point,
    clock: Callable[[], float] = time.time,
    agent: str | None = None,
    building: Building | None = None,
) -> GoalReply:
    """Ask a simulated person to go somewhere. The request is repeated until the person answers.

    Args:
        mission: the mission that the team runs, from ``read_mission``.
        goal: the position to go to.
        clock: returns the seconds since 1970 by the team's clock.
        agent: the person of a crew who is to go; None: the first person.
        building: the building that the goal lies in; None means a single floor, or the first listed storey.

    Raises:
        KeyFault: the team accepts only signed messages, and this machine lacks the launcher's credentials.
        ScenarioFault: there is no such simulated person, the team does not run, or the person does not answer
            within :data:`ANSWER_WITHIN_S`.
    """
    if reason := why_no_goal(mission, agent):
        raise ScenarioFault(reason)

    name = agent or mission.tracked_agent.name
    request = Goal(goal=goal, correlation=secrets.token_hex(8), agent=name if is_named(name) else None)
    with closing(_ask(mission, request, GoalReply, [name], clock, building)) as replies:
        for waited_s, reply in replies:
            if reply is not None:
                return reply
            if waited_s >= ANSWER_WITHIN_S:
                break
    raise ScenarioFault(
        f"{mission.naming.call(name, 'the simulated')} of team '{mission.team}' did not answer within "
        f"{ANSWER_WITHIN_S:g} s; its process may be restarting: look at the run's status, and try again"
    )


def send_order(
    mission: Mission,
    order: Instruction,
    area: Sequence[Point] | None = None,
    clock: Callable[[], float] = time.time,
    *,
    keeps_walls: bool = True,
    building: Building | None = None,
    progress: Callable[[OrderReply], None] = lambda _: None,
) -> OrderReply:
    """Send an order, and repeat it until the base station and all robots have confirmed it.

    The repetitions also end if the order is refused, or after some seconds. The result merges all replies. The peers in
    the result's field ``confirmed`` obey the order even if no leader has accepted the order.

    Args:
        mission: the mission that the team runs, from ``read_mission``.
        order: what to do, such as ``Instruction(what="hold")``.
        area: for ``close`` and ``open``: the 3 to 64 vertices of a polygon, metres, map frame.
        clock: seconds since 1970 by the team's clock.
        keeps_walls: for ``open``: with False, the floor plan's walls go if the area holds no closure or obstacle.
        building: the building that the positions lie in. None means a single floor, or the first listed storey.
        progress: is called with the confirmations so far, if the replies take a while.

    Raises:
        KeyFault: the team accepts only signed messages, and this machine lacks the launcher's credentials.
        ScenarioFault: the order does not fit its schema, the team does not run, or no peer answers.
    """
    fields = {
        **msgspec.structs.asdict(order),
        "area": area,
        "keeps_walls": keeps_walls,
        "correlation": secrets.token_hex(8),
        "run": mission.recording_id,
        "given_s": clock(),
        "progress": True,
    }
    try:
        request = msgspec.convert(fields, OperatorOrder)
    except msgspec.ValidationError as problem:
        raise ScenarioFault(f"this is not a valid order: {problem}") from problem

    tally = OrderTally(0.0)
    peers = [entry.name for entry in mission.roster]
    with closing(_ask(mission, request, OrderReply, peers, clock, building)) as replies:
        for waited_s, reply in replies:
            if reply is not None:
                tally.hear(reply, waited_s)
            if tally.is_over(waited_s):
                break
            if (news := tally.take_news(waited_s)) is not None:
                progress(news)

    if tally.reply is None:
        raise ScenarioFault(f"team '{mission.team}': {UNANSWERED}")
    return tally.reply


def _ask(
    mission: Mission,
    request: Goal | OperatorOrder,
    expected: type[_Reply],
    speakers: Collection[str],
    clock: Callable[[], float],
    building: Building | None,
) -> Generator[tuple[float, _Reply | None], None, None]:
    """Repeat a request. Yield (elapsed mission time, reply) for each reply of ``speakers``.

    After each repetition, yield the elapsed mission time with None.
    """
    endpoints = mission.endpoints
    if not any(listens(endpoint, 1.0) for endpoint in endpoints):
        raise ScenarioFault(
            f"team '{mission.team}' does not run: none of its peers listens; start it with `sightline run`, "
            "or name the folder of a running team with --run"
        )

    identity = identity_of(mission, LAUNCHER, clock)
    name = f"{kind_of(request)}_{secrets.token_hex(4)}" if identity is None else identity.name
    key = Address(mission.team, name, kind_of(request), operator=True).key
    inbox: Inbox[None] = Inbox()
    # Dial every peer, so that a stop reaches all peers in range. Subscribe only to replies, to keep the radio free.
    kinds = {f"{kind_of(request)}_reply"}
    bus = ZenohBus.open(mission.team, name, None, endpoints, inbox.put, operator=True, kinds=kinds, identity=identity)

    try:
        begun_s = time.monotonic()
        factor = mission.real_time_factor
        for sequence in count():
            # Programs with the same credentials share a name, and peers drop all but the latest incarnation of a name.
            # So each repetition is a new incarnation, and a random pause keeps two programs from sending in step.
            now_s = clock()
            envelope = Envelope(
                sender=name, incarnation=int(1e3 * now_s), sequence=sequence, sent_at_s=now_s, body=request
            )
            bus.publish(key, encode(envelope, None if building is None else building.middle_x_m))
            again_s = time.monotonic() + REPEAT_S * random.uniform(0.9, 1.1)
            while (left_s := again_s - time.monotonic()) > 0:
                for event in inbox.wait(left_s):
                    reply = _reply(event, expected, speakers) if isinstance(event, Received) else None
                    if reply is not None and reply.correlation == request.correlation:
                        yield factor * (time.monotonic() - begun_s), reply
            yield factor * (time.monotonic() - begun_s), None
    finally:
        bus.close()


def _reply(event: Received, expected: type[_Reply], speakers: Collection[str]) -> _Reply | None:
    """Return the message as a reply, if it is of the expected type and from one of ``speakers``; else None."""
    address = parse(event.key)
    if address is None or address.operator or address.speaker not in speakers or not address.kind.endswith("_reply"):
        return None
    try:
        body = decode(event.payload).body
    except MalformedMessage:
        return None
    return body if isinstance(body, expected) else None
