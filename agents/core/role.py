"""The interface between a peer's decisions and their surroundings: events and the time go in, effects come out.

A :class:`Role` uses no socket, clock, thread or file. The *shell* (:mod:`agents.peer.shell`) feeds events to the role
and carries out its effects, both live (:mod:`agents.peer.runtime`) and in virtual time
(``launcher.simulate.virtual_team``). So the same role objects run in both. A role is deterministic: equal events at
equal times give equal effects. Most roles are composed of components (:mod:`agents.core.composite_role`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Final, Protocol, TypeAlias

import msgspec

from agents.core.records import AnyRecord
from agents.core.scanned import Scanned
from agents.core.wheel_limits import WheelLimits
from agents.driver import Battery, Ranged
from protocol.buses.bus import PeerAppeared, PeerVanished, Received
from protocol.core import Persist, Written
from protocol.keys import Address
from protocol.messages import AnyBody, Envelope, Point

__all__ = [
    "RETRY_S", "Called", "Compute", "Drive", "DropNode", "Effect", "Event", "Heard", "JobDone", "PeerAppeared",
    "PeerVanished", "Persist", "Publish", "Ranged", "Record", "Role", "Scanned", "SendData", "WakeAt", "Woken",
    "Written",
]  # fmt: skip


RETRY_S: Final = 0.2
"""Delay after which a role is woken again if it failed before it could request its next wake-up."""


class Woken(msgspec.Struct, frozen=True):
    """The time requested with :class:`WakeAt` has come. ``position`` is the position that the driver reports."""

    position: Point
    lost: bool = False
    """Whether the driver does not know where the body is now. ``position`` is then the last known position."""
    hears: tuple[str, ...] | None = None
    """The peers that this peer has heard directly within the last second; None if the radio reaches everybody."""
    delivery: Mapping[str, float] | None = None
    """Name of each neighbour with a working link → the share of its messages that arrive. None if the radio reaches
    everybody."""
    link_qualities: Mapping[str, float] | None = None
    """The link qualities that the driver reports (:meth:`agents.driver.Driver.link_qualities`); None without any."""
    blocked: bool = False
    """Whether something stops the body, as a bumper would report."""
    battery: Battery | None = None
    """The battery's state; None if the body has none, or its driver does not report it."""
    heading_rad: float | None = None
    """The heading, counter-clockwise from the x axis; None if the driver does not report it."""
    wheels: WheelLimits | None = None
    """The limits of the body's wheels; None if its driver takes no velocity commands."""
    signals_dbm: Mapping[str, float] | None = None
    """The signal strengths that the driver reports (:meth:`agents.driver.Driver.signal_strengths`), or None."""
    neighbours: Mapping[str, float] | None = None
    """Peer → the delivery ratio of the direct link according to a sensor, or 0 if there is no link. The sensors know
    nothing of peers that are not listed."""
    bumped: bool = False
    """Whether the body has just met something that no scanner shows (:meth:`agents.driver.Driver.bumped`)."""
    dropped: tuple[tuple[str, Point], ...] = ()
    """The routers that the body has dropped since the last wake-up, each with the body's position at that time."""


class Heard(msgspec.Struct, frozen=True):
    """A well-formed message arrived, and its key names its sender."""

    address: Address
    envelope: Envelope
    signed: Received | None = None
    """For an operator's message in a team with keys: the message as it arrived, with its seal."""
    ignored: tuple[str, ...] = ()
    """For an order: the names of its unknown fields."""
    dropped: str = ""
    """For an order: the reason why this message is dropped. Its operator still gets a reply."""


class JobDone(msgspec.Struct, frozen=True):
    """A computation started with :class:`Compute` has ended, with a result or with the text of its failure."""

    job: str
    result: Any
    duration_s: float
    failure: str = ""


class Called(msgspec.Struct, frozen=True):
    """A message of a person has reached this peer on the channel ``mayday``."""

    person: str


Event: TypeAlias = Woken | Ranged | Scanned | Heard | Called | JobDone | Written | PeerAppeared | PeerVanished
"""``Written`` reports the outcome of a ``Persist``; both come from :mod:`protocol.core`."""


class Publish(msgspec.Struct, frozen=True):
    """Publish a message. The shell adds the envelope and the key."""

    body: AnyBody
    repeats: bool = False
    """Whether the message tells the other peers nothing new. It then goes only to programs that watch the team."""


class Drive(msgspec.Struct, frozen=True):
    """Move at this velocity, in metres per second, for a limited time. A later command replaces an earlier one.

    The time counts from the :class:`Woken` that the command answers, so that a move ends exactly where intended.
    """

    velocity: Point
    for_s: float = 0.5
    """Time after which the body stops by itself, even if the role has failed."""
    way: tuple[Point, ...] = ()
    """For bodies that cannot turn or stop at once: the waypoints ahead. The body must stop at the last one."""
    may_turn: bool = False
    """Whether a body that is not localised may turn on the spot during this command, to improve its pose."""
    wheels: tuple[float, float] | None = None
    """The linear velocity (m/s) and the angular velocity (rad/s). A driver that takes velocities gets these instead of
    ``way``."""
    rides_to: Point | None = None
    """For a simulated person whose ride in a lift ends now: their position on the new storey."""


class DropNode(msgspec.Struct, frozen=True):
    """Drop the node or the carried router of this name at the body's position."""

    name: str
    position: Point | None = None
    """For a simulated person: the true position, within arm's reach, at which the person puts the router instead."""


class SendData(msgspec.Struct, frozen=True):
    """Send a message over the chain, as a program at this peer would (:mod:`protocol.carrying`)."""

    channel: str
    payload: bytes


class Record(msgspec.Struct, frozen=True):
    """Add a record to the recording."""

    record: AnyRecord


class WakeAt(msgspec.Struct, frozen=True):
    """Send :class:`Woken` at this mission time, in seconds. A later request replaces an earlier one."""

    time_s: float


class Compute(msgspec.Struct, frozen=True):
    """Run a pure function beside the control loop; :class:`JobDone` returns the result under the same name.

    In a live run, the function runs in another thread. In a simulation, it runs inline with a modelled delay. A role
    runs only one job of each name at a time.
    """

    job: str
    function: Callable[..., Any]
    arguments: tuple[Any, ...] = ()


Effect: TypeAlias = Publish | Drive | DropNode | SendData | Record | WakeAt | Compute | Persist


class Role(Protocol):
    """A peer's logic. Times are seconds of mission time (``run_time``), which starts at the launcher's epoch."""

    hears: frozenset[str]
    """The kinds of messages that the role receives. The shell does not decode the others."""

    def start(self, now_s: float, position: Point) -> Iterable[Effect]:
        """Return the first effects, which must contain a :class:`WakeAt`."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Return the effects of one event. The shell carries out each effect as it comes.

        This method must not raise, whatever message another peer has sent.
        """
