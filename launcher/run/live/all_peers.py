"""Controls the processes of a whole team: the local ones directly, and the others through their hosts' launchers."""

from __future__ import annotations

from typing import Literal

from launcher.run.hosts.host_messages import HostCommand
from launcher.run.hosts.meeting import Meeting
from launcher.run.live.supervisor import Supervisor
from protocol.messages import Point


class AllPeers:
    """Implements :class:`launcher.run.live.supervisor.PeerProcesses` for a team on several hosts.

    Another host carries out a command within a third of a second, or as soon as it is in reach.

    Args:
        supervisor: controls the processes on this host.
        meeting: the server for the other hosts.
    """

    def __init__(self, supervisor: Supervisor, meeting: Meeting) -> None:
        self._supervisor = supervisor
        self._meeting = meeting

    def kill(self, name: str, back_after_s: float | None, *, lose_disk: bool = False) -> bool:
        """Kill a peer's process. Return False if it has none."""
        if name in self._supervisor.peers:
            return self._supervisor.kill(name, back_after_s, lose_disk=lose_disk)
        return self._command("kill", name, back_after_s, lose_disk=lose_disk)

    def pause(self, name: str, for_s: float) -> bool:
        """Pause a peer's process. Return False if it has none."""
        if name in self._supervisor.peers:
            return self._supervisor.pause(name, for_s)
        return self._command("pause", name, for_s)

    def start(self, name: str, place: Point | None = None) -> bool:
        """Start a process for a peer that has none. Return False if it has one."""
        if name in self._supervisor.peers:
            return self._supervisor.start(name, place)
        return self._command("start", name, None, place=place)

    def has_process(self, name: str) -> bool:
        """Whether a peer has a process, by its host's last report."""
        if name in self._supervisor.peers:
            return self._supervisor.has_process(name)
        with self._meeting.lock:
            there = self._meeting.book.there(name)
        return there is not None and there.runs

    def gone(self, name: str) -> str:
        """Return the reason why a peer will not restart by itself; empty if it will, or if it is running."""
        if name in self._supervisor.peers:
            return self._supervisor.gone(name)
        with self._meeting.lock:
            there = self._meeting.book.there(name)
        return "" if there is None else there.gone

    def _command(
        self,
        action: Literal["kill", "pause", "start"],
        name: str,
        for_s: float | None,
        *,
        lose_disk: bool = False,
        place: Point | None = None,
    ) -> bool:
        with self._meeting.lock:
            there = self._meeting.book.there(name)
            if there is None or there.runs is (action == "start"):
                return False
            self._meeting.book.command(
                HostCommand(number=0, action=action, who=name, for_s=for_s, lose_disk=lose_disk, place=place)
            )
        return True
