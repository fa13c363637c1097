"""Who has joined a run from other hosts, and what each of them is told. Pure: reports and the time go in, words out."""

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
    """How far its wall clock is ahead of ours, to some milliseconds."""


class GuestBook:
    """The launchers that join.

    Args:
        peers: names of the peers that run on other hosts.
        mission: digest of the mission.
    """

    def __init__(self, peers: Sequence[str], mission: str) -> None:
        self.peers = tuple(peers)
        self.begins: RunBegins | None = None
        """Set when the run begins."""
        self.over = False
        """Set when it ends."""
        self.gauges = False
        """Set while the hosts shall measure their links."""
        self.surveys = False
        """Set while they shall survey their kits."""
        self.hampered: Callable[[], tuple[dict[str, dict[str, int]], dict[str, float]]] = lambda: ({}, {})
        """What is lost on links, and the paces of bodies."""
        self.refused: dict[str, str] = {}
        """Peers whose host cannot take part, and why."""
        self._mission = mission
        self._guests: dict[str, Guest] = {}
        """By peer."""
        self._incarnations: dict[str, int] = {}
        self._commands: dict[str, list[HostCommand]] = {}
        self._number = 0
        self._sent_s: dict[str, float] = {}

    def answer(self, report: HostReport, now_s: float, unix_s: float, doubt: str = "") -> HostWord:
        """Take in a report that arrived at ``now_s``, and answer it. The caller sets when the answer leaves.

        ``doubt`` says why the report is not authentic; empty: it is.
        """
        word = HostWord(heard_s=now_s, said_s=now_s)
        if refused := doubt or self._objection(report, now_s):
            self.refused |= {peer.name: refused for peer in report.peers}
            return structs.replace(word, refused=refused)
        if report.run and (self.begins is None or report.run != self.begins.run):
            return structs.replace(word, over=True)  # its run has lost its launcher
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
        """Peers whose host has not reported of late."""
        return [name for name in self.peers if self.guest(name, now_s) is None]

    def guest(self, peer: str, now_s: float) -> Guest | None:
        """The launcher that runs a peer, if it is in reach."""
        guest = self._guests.get(peer)
        return guest if guest is not None and now_s - guest.heard_s < GONE_AFTER_S else None

    def there(self, peer: str) -> PeerThere | None:
        """A peer as its host last reported it."""
        guest = self._guests.get(peer)
        return next((one for one in guest.report.peers if one.name == peer), None) if guest is not None else None

    def unheard(self, now_s: float) -> list[tuple[str, str]]:
        """Pairs of peers of different hosts that have joined, of which the first gets no answer from the second."""
        here = {name for name in self.peers if self.guest(name, now_s) is not None}
        pairs = {
            pair for name in here if (guest := self.guest(name, now_s)) is not None for pair in guest.report.unheard
        }
        return sorted(pair for pair in pairs if pair[1] in here or pair[1] not in self.peers)

    def command(self, command: HostCommand) -> None:
        """Have a host carry out a command, whose number is set here."""
        self._number += 1
        self._commands.setdefault(command.who, []).append(structs.replace(command, number=self._number))

    def undelivered(self) -> list[str]:
        """Peers whose host has not sent what it recorded."""
        return [name for name, guest in self._guests.items() if not guest.report.delivered]

    def awaited(self, now_s: float) -> list[str]:
        """Those of :meth:`undelivered` whose host is in reach, or has sent a piece of a recording of late."""
        return [
            name
            for name in self.undelivered()
            if self.guest(name, now_s) is not None or now_s - self._sent_s.get(name, -math.inf) < LONGEST_WAIT_S
        ]

    def note_piece(self, peers: Iterable[str], now_s: float) -> None:
        """The host of these peers has sent a piece of a recording. On a slow link, pieces crowd out its reports."""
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
