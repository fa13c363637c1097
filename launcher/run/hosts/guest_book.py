"""Tracks the hosts that have joined a run, and composes the replies to their reports. It does no I/O."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from msgspec import structs

from launcher.run.hosts.host_messages import (
    GONE_AFTER_S,
    LONGEST_WAIT_S,
    HostCommand,
    HostReport,
    HostWord,
    PeerThere,
    RunBegins,
)


@dataclass(frozen=True)
class Guest:
    """A launcher on another host, as it last reported."""

    report: HostReport
    heard_s: float
    wall_ahead_s: float
    """That host's wall-clock time minus the local wall-clock time, accurate to a few milliseconds."""


class GuestBook:
    """The launchers that join from other hosts, with their last reports and pending commands.

    Args:
        peers: names of the peers that run on other hosts.
        mission: digest of the mission.
    """

    def __init__(self, peers: Sequence[str], mission: str) -> None:
        self.peers = tuple(peers)
        self.begins: RunBegins | None = None
        """The parameters of the run; None until it begins."""
        self.over = False
        """Whether the run has ended."""
        self.gauges = False
        """Whether the hosts are asked to measure their links."""
        self.surveys = False
        """Whether the hosts are asked to survey their kits."""
        self.hampered: Callable[[], tuple[dict[str, dict[str, int]], dict[str, float]]] = lambda: ({}, {})
        """Returns the injected faults: the message loss on each link, and the speed factor of each body."""
        self.refused: dict[str, str] = {}
        """Peer → the reason why its host cannot take part."""
        self._mission = mission
        self._guests: dict[str, Guest] = {}
        """Peer → the launcher that runs it."""
        self._incarnations: dict[str, int] = {}
        self._commands: dict[str, list[HostCommand]] = {}
        self._number = 0
        self._sent_s: dict[str, float] = {}

    def answer(self, report: HostReport, now_s: float, unix_s: float, doubt: str = "") -> HostWord:
        """Record a report that arrived at ``now_s``, and return the reply. The caller sets the reply's send time.

        ``doubt`` says why the report is not authentic. It is empty for an authentic report.
        """
        word = HostWord(heard_s=now_s, said_s=now_s)
        if refused := doubt or self._objection(report, now_s):
            self.refused |= {peer.name: refused for peer in report.peers}
            return structs.replace(word, refused=refused)
        if report.run and (self.begins is None or report.run != self.begins.run):
            return structs.replace(word, over=True)  # the report belongs to a run whose main launcher is gone

        guest = Guest(report, now_s, report.unix_s - unix_s)
        commands: list[HostCommand] = []
        for peer in report.peers:
            before = self._guests.get(peer.name)
            if before is not None and before.report.joined != report.joined and self.begins is not None:
                self._incarnations[peer.name] = self._incarnations.get(peer.name, 0) + 1
            if self.begins is not None and report.run == self.begins.run:
                self._incarnations[peer.name] = max(peer.incarnation, self._incarnations.get(peer.name, 0))

            self._guests[peer.name] = guest
            self.refused.pop(peer.name, None)
            due = [
                command
                for command in self._commands.pop(peer.name, [])
                if report.done is not None and command.number > report.done
            ]
            if due:
                self._commands[peer.name] = due
                commands += due

        lost, paces = self.hampered()
        begins = self.begins
        if begins is not None:
            incarnations = {peer.name: self._incarnations.get(peer.name, 0) for peer in report.peers}
            begins = structs.replace(begins, incarnations=incarnations)
        return structs.replace(
            word,
            missing=tuple(self.missing(now_s)),
            begins=begins,
            over=self.over,
            lost=lost,
            paces=paces,
            awaited=tuple(self.awaited(now_s)) if self.over else (),
            gauges=self.gauges,
            surveys=self.surveys,
            commands=tuple(sorted(commands, key=lambda command: command.number)),
        )

    def missing(self, now_s: float) -> list[str]:
        """Return the peers whose host has not reported recently."""
        return [name for name in self.peers if self.guest(name, now_s) is None]

    def guest(self, peer: str, now_s: float) -> Guest | None:
        """The launcher that runs a peer; None if that launcher has not reported recently."""
        guest = self._guests.get(peer)
        return guest if guest is not None and now_s - guest.heard_s < GONE_AFTER_S else None

    def there(self, peer: str) -> PeerThere | None:
        """Return a peer's state as its host last reported it."""
        guest = self._guests.get(peer)
        return next((one for one in guest.report.peers if one.name == peer), None) if guest is not None else None

    def unheard(self, now_s: float) -> list[tuple[str, str]]:
        """Return the pairs (a, b) of peers in which a gets no answer from b. Both of their hosts have joined."""
        here = {name for name in self.peers if self.guest(name, now_s) is not None}
        pairs = {
            pair for name in here if (guest := self.guest(name, now_s)) is not None for pair in guest.report.unheard
        }
        return sorted(pair for pair in pairs if pair[1] in here or pair[1] not in self.peers)

    def command(self, command: HostCommand) -> None:
        """Number a command, and queue it for the host of its peer."""
        self._number += 1
        self._commands.setdefault(command.who, []).append(structs.replace(command, number=self._number))

    def undelivered(self) -> list[str]:
        """Return the peers whose host has not sent its recordings."""
        return [name for name, guest in self._guests.items() if not guest.report.delivered]

    def awaited(self, now_s: float) -> list[str]:
        """Return the :meth:`undelivered` peers whose host is in reach, or has recently sent a piece of a recording."""
        return [
            name
            for name in self.undelivered()
            if self.guest(name, now_s) is not None or now_s - self._sent_s.get(name, -math.inf) < LONGEST_WAIT_S
        ]

    def note_piece(self, peers: Iterable[str], now_s: float) -> None:
        """Note that these peers' host has sent a piece of a recording. On a slow link, such pieces delay reports."""
        self._sent_s |= dict.fromkeys(peers, now_s)

    def _objection(self, report: HostReport, now_s: float) -> str:
        names = [peer.name for peer in report.peers]
        for name in names:
            if name not in self.peers:
                return f"network.hosts of the running scenario does not name {name}"
            guest = self.guest(name, now_s)
            if guest is not None and guest.report.joined != report.joined:
                return f"{name} has joined already, from another process"
        if report.mission != self._mission:
            return (
                "its folder was prepared for another scenario, or the scenario, map or drivers have changed since; run "
                "`sightline prepare` again, and copy the new folder"
            )
        return ""
