"""A shell whose messages are never encoded: it hands them to other shells of the same process."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from agents.driver import RobotDriver
from agents.peer.shell import PeerShell
from agents.role import Heard, Role
from protocol.keys import Address
from protocol.messages import AnyBody, kind_of


class DirectShell(PeerShell):
    """Carries out a role's effects as its base class does, without a bus.

    Args:
        role: the mind.
        driver: the body.
        deliver: takes each message that is meant for the other peers.
        settings: the other arguments of the base class.
    """

    def __init__(self, role: Role, driver: RobotDriver, deliver: Callable[[Heard], None], **settings: Any) -> None:
        super().__init__(role, driver, _NoBus(), **settings)
        self._deliver, self._addresses = deliver, dict[str, Address]()

    def hear(self, message: Heard) -> None:
        """Give the role another peer's message."""
        self._tell(message, self._now())

    def _publish(self, body: AnyBody, *, repeats: bool) -> None:
        if repeats:
            return
        kind = kind_of(body)
        address = self._addresses.get(kind) or self._addresses.setdefault(kind, Address(self._team, self._name, kind))
        self._deliver(Heard(address, self._enclose(body)))


class _NoBus:
    def publish(self, key: str, payload: bytes) -> None:
        raise NotImplementedError("a direct shell encodes nothing")

    def close(self) -> None:
        pass
