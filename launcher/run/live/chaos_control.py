"""Lets users cause faults in a running team, by keys on its terminal or with ``sightline fault``.

The launcher listens on a socket in the run's folder (:mod:`launcher.run.live.fault_order`) while the team runs.
"""

from __future__ import annotations

import asyncio
import contextlib
import socket
from collections.abc import AsyncIterator, Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Final

import msgspec

from agents.mission import Mission
from launcher.describe.scenario_file.fault_timetable import LEADER, describe_role
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.chaos import Chaos
from launcher.run.live.fault_order import (
    ANSWER_WITHIN_S,
    CONTROL,
    MOST_BYTES,
    PAUSE_S,
    FaultOrder,
    FaultReply,
    check_order,
    describe_done,
    faults_of,
    role_of,
    shortened,
    why_no_cut,
)
from launcher.run.live.replacement import Replacements
from launcher.wording import counted

KEYS_FOR_S: Final = 5.0
"""Duration of a fault that a key causes, other than a pause."""


def obey(order: FaultOrder, chaos: Chaos, replacements: Replacements, mission: Mission) -> FaultReply:
    """Carry out an order. An order for a relay or an escort waits until a robot has that role."""
    try:
        check_order(order, mission)
    except ScenarioFault as problem:
        return FaultReply(done=False, text=str(problem))

    found = {name: chaos.find(name, order.person) for name in order.who}
    if LEADER in found and found[LEADER] is None:
        return FaultReply(done=False, text="no leader is known at the moment; try again in a second")
    if missing := [name for name, peer in found.items() if peer is None]:
        chaos.postpone(order.who, order.person, partial(_strike, order, chaos))
        role = describe_role(missing[0], order.person)
        return FaultReply(done=True, text=f"no robot is {role} at the moment; the fault waits until there is one")

    who = [peer for peer in found.values() if peer is not None]
    if order.action == "heal":
        healed = chaos.heal(who[0] if who else None)
        withdrawn = 0 if who else chaos.withdraw()
        also = f", and {counted(withdrawn, 'waiting fault')} withdrawn" if withdrawn else ""
        return FaultReply(done=True, text=f"{counted(healed, 'link fault')} ended{also}")
    if order.action == "start":
        refusal = replacements.start(who[0], order.at)
        return FaultReply(done=not refusal, text=refusal or f"{who[0]} was started")
    refusal = _strike(order, chaos, who)
    return FaultReply(done=not refusal, text=refusal or describe_done(order, who))


def _strike(order: FaultOrder, chaos: Chaos, who: Sequence[str]) -> str:
    """Cause the faults of an order for these peers. Return the reason why that is impossible, or an empty string."""
    if refusal := why_no_cut(order, who):
        return refusal
    for fault in faults_of(order, who):
        if refusal := chaos.begin(fault, role_of(order, who)):
            return refusal
    return ""


@contextlib.asynccontextmanager
async def listening(folder: Path, answer: Callable[[FaultOrder], FaultReply]) -> AsyncIterator[None]:
    """Accept orders on the socket in a run's folder. Raise OSError where the file system has no sockets."""

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        # The client may be gone, or send too much. Nobody needs to be told then.
        with contextlib.closing(writer), contextlib.suppress(OSError, ValueError, TimeoutError):
            line = await asyncio.wait_for(reader.readline(), ANSWER_WITHIN_S)
            try:
                reply = answer(msgspec.json.decode(line, type=FaultOrder))
            except msgspec.DecodeError as problem:
                reply = FaultReply(done=False, text=f"not understood: {problem}")
            writer.write(msgspec.json.encode(reply) + b"\n")
            await asyncio.wait_for(writer.drain(), ANSWER_WITHIN_S)

    listener = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
    try:
        with shortened(folder) as short:
            listener.bind(str(short / CONTROL))
        server = await asyncio.start_unix_server(serve, sock=listener, limit=MOST_BYTES)
    except OSError:
        listener.close()
        raise

    try:
        yield
    finally:
        server.close()
        (folder / CONTROL).unlink(missing_ok=True)


def order_of_key(key: str, robots: Sequence[str]) -> FaultOrder | None:
    """The order that a key on the run's terminal stands for; None if the key has no meaning."""
    match key:
        case "k":
            return FaultOrder(action="kill", who=(LEADER,), for_s=KEYS_FOR_S)
        case "p":
            return FaultOrder(action="pause", who=(LEADER,), for_s=PAUSE_S)
        case "c":
            return FaultOrder(action="cut", who=(LEADER,), for_s=KEYS_FOR_S)
        case "h":
            return FaultOrder(action="heal")
        case "1" | "2" | "3" | "4" | "5" | "6" | "7" | "8" | "9" if int(key) <= len(robots):
            return FaultOrder(action="kill", who=(robots[int(key) - 1],), for_s=KEYS_FOR_S)
    return None


KEYS: Final = (
    f"Keys: k kills the leader and c cuts it off, for {KEYS_FOR_S:g} s each; p pauses it for {PAUSE_S:g} s.",
    f"      1 to 9 kills that robot for {KEYS_FOR_S:g} s; h heals all links.",
)
