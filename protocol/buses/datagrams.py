"""Datagrams between the peers of a team, over zenoh's UDP.

Each peer listens at the UDP port that has the number of its TCP port. It sends to each other peer through a client
session of its own. The reasons:

- A client sends whatever it is given, so it needs no declaration from the other end. zenoh would not repeat a lost
  declaration.
- zenoh does not repeat a lost handshake either, and a session cannot dial one of its links anew. So a dial that is not
  answered at once is given up, and the next dial opens a new session.
- The session's lease is long, so a fade of the radio needs no new handshake. The frames show whether a link works.
- A session does not notice that its listener has restarted. So the session is replaced as long as that peer is not
  answering.
- A full queue makes the sender wait, since a session that has dropped a datagram may drop all later ones. On a slow
  link that wait takes seconds, and zenoh sets no limit over UDP. So each peer on another host has a sending thread.
- A datagram that arrives after the end of its session can stop the other peer's listener
  (:mod:`protocol.buses.listener`). So a session is ended with a single datagram, and only when no thread sends on it.

Anybody can join these sessions, so they carry only frames, which protect themselves (:mod:`protocol.relaying.frames`).
If UDP does not reach a peer and TCP does, datagrams go to that peer's TCP port.
"""

from __future__ import annotations

import atexit
import threading
import time
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING, Any, Final

import zenoh

from protocol import keys
from protocol.buses.listener import KEY, Listener
from protocol.buses.send_queue import SendQueue
from protocol.buses.udp_sockets import find_socket, hang_up, open_sockets
from protocol.buses.zenoh_settings import dial_for_datagrams
from protocol.credentials.holders import is_exposed

if TYPE_CHECKING:
    import socket

    from protocol.credentials.identity import Identity

ANSWERS_MS: Final = (120, 120, 120, 120, 1000)
"""The times for which successive dials wait for an answer. The short waits retry quickly after a loss, and the long one
succeeds on a congested channel."""

TCP_AFTER = 8
"""TCP is tried each time that this many dials over UDP have failed."""

TCP_WITHIN_MS = 700
"""Time for which a dial over TCP waits for an answer."""

BLOCKED_S: Final = 5.0
"""UDP counts as blocked if it has failed for this long while TCP works. It is tried again at this interval."""

CLOSED_WITHIN_S: Final = 0.3

RENEW_S: Final = (0.3, 10.0)
"""Least and greatest age at which the session to a peer is replaced if that peer does not answer. If nothing at all is
received from that peer, the peer is probably out of range, and the greatest age applies."""


@dataclass(slots=True)
class _Line:
    """The state of the connection to one peer."""

    name: str
    endpoint: str
    session: Any = None
    key: str = KEY
    udp_socket: socket.socket | None = None
    """A second descriptor of the session's socket."""
    sending: threading.Lock = field(default_factory=threading.Lock)
    """Held to send on the session, and to replace it."""
    is_dialling: bool = False
    failures: int = 0
    """Dials over UDP that have failed in a row."""
    dialled_s: float = 0.0
    renews_s: float = RENEW_S[0]
    is_heard: bool = False
    answers_s: float | None = None
    """The time since which the peer has been answering; None while it does not answer."""
    last: bytes = b""
    """The datagram that waits for a session."""
    is_blocked: bool = False


class Datagrams:
    """Sends datagrams to the other peers, and receives theirs. Any thread may call it.

    Args:
        team, name: the names of the team and of this peer.
        endpoints: name → ``tcp/HOST:PORT`` of each peer, this one included.
        deliver: takes each datagram that comes over UDP, in a thread of zenoh. It must only enqueue.
        identity: protects a link over TCP; None in a team without credentials.
        blocked: is called once with the name of each peer that only TCP reaches. If this is None, TCP is not tried.
        stopped: is called each time that this peer's listener has stopped and is opened anew.

    Raises:
        BusUnavailable: the port to listen on is not available.
    """

    def __init__(
        self,
        team: str,
        name: str,
        endpoints: Mapping[str, str],
        deliver: Callable[[bytes], None],
        identity: Identity | None = None,
        blocked: Callable[[str], None] | None = None,
        stopped: Callable[[], None] = lambda: None,
    ) -> None:
        self._team = team
        self._name = name
        self._identity = identity
        self._blocked = blocked
        self._lines = {other: _Line(other, endpoint) for other, endpoint in endpoints.items() if other != name}
        self._is_open = True
        self._dialling = threading.Lock()
        self._diallers: list[threading.Thread] = []
        self._listener = Listener(endpoints[name], deliver, stopped)
        remote = (line for line in self._lines.values() if is_exposed(line.endpoint))
        self._queues = {line.name: SendQueue(partial(self._send, line)) for line in remote}

    def send(self, to: str, datagram: bytes) -> None:
        """Send a datagram to a peer; it may be lost. The call waits only for a stuck peer on this host, up to 0.2 s."""
        if to in self._queues:
            self._queues[to].put(datagram)
        else:
            self._send(self._lines[to], datagram)

    def _send(self, line: _Line, datagram: bytes) -> None:
        with line.sending:
            if line.session is None:
                line.last = datagram
                self._begin_dial(line)
                return
            with suppress(zenoh.ZError):  # loses this datagram only
                line.session.put(line.key, datagram, express=True, congestion_control=zenoh.CongestionControl.BLOCK)

    def look(self, unanswering: Iterable[tuple[str, bool]]) -> None:
        """Replace the sessions that may be dead. Call it several times a second.

        Args:
            unanswering: a pair for each peer that does not answer: its name, and whether anything is received from it.
        """
        now_s = time.monotonic()
        heard = dict(unanswering)
        for line in self._lines.values():
            line.is_heard = heard.get(line.name, False)
            age_s = now_s - line.dialled_s
            if line.name not in heard:
                line.answers_s = now_s if line.answers_s is None else line.answers_s
                if now_s > line.answers_s + BLOCKED_S:  # a weak link comes and goes, and needs no new session each time
                    line.renews_s = RENEW_S[0]
                if line.key != KEY and age_s >= BLOCKED_S:
                    self._begin_dial(line)
                continue

            line.answers_s = None
            if line.session is not None and age_s >= (line.renews_s if line.is_heard else RENEW_S[1]):
                line.renews_s = min(2.0 * line.renews_s, 0.3 * RENEW_S[1]) if line.is_heard else RENEW_S[0]
                self._begin_dial(line)

    def close(self) -> None:
        """Free the port. Returns soon, even if zenoh hangs."""
        self._is_open = False
        closing = threading.Thread(target=self._close, name="datagrams end", daemon=True)
        closing.start()
        # A thread that returns from zenoh while the interpreter ends would abort the process.
        atexit.register(closing.join, 3.0)
        closing.join(CLOSED_WITHIN_S)

    def _close(self) -> None:
        self._listener.close()
        for queue in self._queues.values():
            queue.close()
        with self._dialling:
            diallers = tuple(self._diallers)
        for dialler in diallers:
            dialler.join()
        for line in self._lines.values():
            self._replace(line, None, KEY)

    def _begin_dial(self, line: _Line) -> None:
        with self._dialling:
            if line.is_dialling or not self._is_open:
                return
            line.is_dialling = True
            dialler = threading.Thread(target=self._dial, args=(line,), name="datagrams dial", daemon=True)
            self._diallers = [*(one for one in self._diallers if one.is_alive()), dialler]
            dialler.start()

    def _dial(self, line: _Line) -> None:
        """Dial a peer once, or several times if it is known to be in range."""
        try:
            for _ in ANSWERS_MS:
                if self._dial_udp(line) or not (self._is_open and (line.is_heard or line.answers_s is not None)):
                    break
            if not line.failures or not self._is_open or self._blocked is None:
                return
            if line.key != KEY and line.answers_s is not None:
                if not line.is_blocked and time.monotonic() > line.answers_s + BLOCKED_S:
                    line.is_blocked = True
                    self._blocked(line.name)
            elif line.failures >= TCP_AFTER and (line.session is None or line.key != KEY or line.is_heard):
                self._dial_tcp(line)
        finally:
            line.dialled_s = time.monotonic()
            line.is_dialling = False

    def _dial_udp(self, line: _Line) -> bool:
        earlier = set(open_sockets().values())
        session = dial_for_datagrams(line.endpoint, ANSWERS_MS[line.failures % len(ANSWERS_MS)])
        line.failures = line.failures + 1 if session is None else 0
        if session is not None:
            self._replace(line, session, KEY, find_socket(line.endpoint, earlier, is_client=True))
        return session is not None

    def _dial_tcp(self, line: _Line) -> None:
        session = dial_for_datagrams(line.endpoint, TCP_WITHIN_MS, over_tcp=True, identity=self._identity)
        if session is None:
            line.failures = 1
        else:
            self._replace(line, session, keys.Address(self._team, self._name, keys.HOP, to=line.name).key)

    def _replace(self, line: _Line, session: Any, key: str, udp_socket: socket.socket | None = None) -> None:
        with line.sending:
            before = line.session
            line.key = key
            line.session = session
        if line.udp_socket is not None:
            hang_up(line.udp_socket)
        line.udp_socket = udp_socket
        if before is not None:
            with suppress(zenoh.ZError):
                before.close()
        elif session is not None and line.last:
            self.send(line.name, line.last)
