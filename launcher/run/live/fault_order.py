"""Orders to cause or end a fault in a running team, and how they reach the launcher.

A client connects to a socket in the run's folder, sends one order and gets one sentence. Whoever may write in the
folder may give orders.
"""

from __future__ import annotations

import contextlib
import difflib
import os
import socket
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final, Literal, TypeAlias

import msgspec

from agents.mission import Mission
from launcher.describe.scenario_file.fault_timetable import (
    LEADER,
    ROLES,
    Cut,
    DeadRadio,
    Kill,
    Partition,
    Pause,
    describe_role,
    true_role,
    why_no_role,
)
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from protocol.messages import Point

Action: TypeAlias = Literal["kill", "pause", "radio", "cut", "partition", "heal", "start"]

CONTROL: Final = "control"
"""Name of the socket in the run's folder."""

MOST_BYTES: Final = 4096
ANSWER_WITHIN_S: Final = 5.0

PAUSE_S: Final = 3.0
"""Duration of a pause if none is given."""


class FaultOrder(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """An order to cause or end a fault."""

    action: Action
    who: tuple[str, ...] = ()
    """The affected peers, by their names on the roster or by their roles."""
    person: str | None = None
    """The person whose relay or escort is meant; None: the first person."""
    for_s: float | None = None
    at: Point | None = None
    """For ``start``: the position of a replacement body, in metres; None: the same body as before."""


class FaultReply(msgspec.Struct, frozen=True, kw_only=True):
    """The launcher's answer."""

    done: bool
    text: str


def check_order(order: FaultOrder, mission: Mission) -> None:
    """Check an order against the roster.

    Raises:
        ScenarioFault: a name is not on the roster, the number of names is wrong, or an option does not apply to the
            action.
    """
    names = [entry.name for entry in mission.processes]
    known = [*dict.fromkeys((*names, *{"start": (), "heal": (LEADER,)}.get(order.action, ROLES)))]
    for name in order.who:
        if name not in known:
            near = difflib.get_close_matches(name, known, n=1, cutoff=0.5)
            hint = f"did you mean {near[0]}" if near else f"choose one of {', '.join(known)}"
            raise ScenarioFault(f"no peer is called {name}: {hint}")

    most = {"cut": 2, "partition": len(names) - 1}.get(order.action, 1)
    if len(order.who) > most or (not order.who and order.action != "heal"):
        wanted = {
            "cut": "one peer to cut off, or two that are to be cut off from each other",
            "partition": "the peers of one side, and not all peers",
            "heal": "one peer at most",
            "start": "one peer",
        }
        raise ScenarioFault(f"{order.action}: name {wanted.get(order.action, 'one peer, or leader, relay or escort')}")
    if problem := why_no_cut(order, order.who):
        raise ScenarioFault(problem)

    if order.for_s is not None and order.action in ("heal", "start"):
        raise ScenarioFault(f"--for does not apply to {order.action}; leave it out")
    if order.at is not None and order.action != "start":
        raise ScenarioFault(f"--at does not apply to {order.action}; leave it out")
    role = next((name for name in order.who if true_role(name, names)), "")
    if problem := why_no_role(role, order.person, mission.person_traits, "--person"):
        raise ScenarioFault(problem)


def why_no_cut(order: FaultOrder, who: Sequence[str]) -> str:
    """Return the reason why an order cannot cut the link between these peers; empty if it can, or is no cut."""
    is_loop = order.action == "cut" and len({*who}) < len(who)
    return f"cut: {who[0]} cannot be cut off from itself; name two peers" if is_loop else ""


def role_of(order: FaultOrder, who: Sequence[str]) -> str:
    """Return ``relay`` or ``escort`` if the order names a single robot ``who`` by that role; otherwise empty."""
    return true_role(order.who[0], who) if len(who) == 1 else ""


def faults_of(order: FaultOrder, who: Sequence[str]) -> tuple[Kill | Pause | DeadRadio | Partition | Cut, ...]:
    """The faults that an order asks for. The order's action must not be ``heal`` or ``start``.

    Args:
        order: an order that has been checked against the roster.
        who: the peers that its names and roles stand for.
    """
    if order.action == "kill":
        return (Kill(at_s=0.0, for_s=order.for_s, who=who[0], person=order.person),)
    if order.action == "pause":
        return (Pause(at_s=0.0, for_s=order.for_s or PAUSE_S, who=who[0], person=order.person),)
    if order.action == "radio":
        return (DeadRadio(at_s=0.0, for_s=order.for_s, who=who[0], person=order.person),)
    if order.action == "partition" or len(who) == 1:
        return (Partition(at_s=0.0, for_s=order.for_s, group=tuple(dict.fromkeys(who))),)
    return tuple(Cut(at_s=0.0, for_s=order.for_s, speakers=(one,), hearers=(other,)) for one, other in (who, who[::-1]))


def describe_done(order: FaultOrder, who: Sequence[str]) -> str:
    """Describe the effect of an order that has caused a fault."""
    if len(who) > 1:
        if order.action == "cut":
            return f"{' and '.join(who)} are cut off from each other"
        return f"{', '.join(who)} are cut off from all others"
    done = {"kill": "is killed", "pause": "is paused", "radio": "has lost its radio"}.get(order.action, "is cut off")
    role = role_of(order, who)
    return f"{who[0]} ({describe_role(role, order.person)}) {done}" if role else f"{who[0]} {done}"


def give_order(run: RunFolder, mission: Mission, order: FaultOrder) -> str:
    """Send an order to a running team, and return a sentence on what was done.

    Raises:
        ScenarioFault: the run is over, the order does not fit the team, or it could not be carried out.
    """
    check_order(order, mission)
    with shortened(run.path) as short, socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as connection:
        connection.settimeout(ANSWER_WITHIN_S)
        try:
            connection.connect(str(short / CONTROL))
            connection.sendall(msgspec.json.encode(order) + b"\n")
            with connection.makefile("rb") as stream:
                answer = msgspec.json.decode(stream.readline(MOST_BYTES), type=FaultReply)
        except TimeoutError as problem:
            raise ScenarioFault(f"the launcher of {run.path} does not answer; is it stopped? Try again") from problem
        except (OSError, msgspec.DecodeError) as problem:
            raise ScenarioFault(
                f"{run.path} is over, or was not started by `sightline run`: start a team with it, "
                "and name the folder of that run"
            ) from problem
    if not answer.done:
        raise ScenarioFault(answer.text)
    return answer.text


@contextlib.contextmanager
def shortened(folder: Path) -> Iterator[Path]:
    """Yield a short path to a folder, for a socket in it. The path of a socket has at most about 100 characters."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        yield Path(f"/proc/self/fd/{descriptor}")
    finally:
        os.close(descriptor)
