"""Finds out before a run which hosts hear each other, over the same ports and with the same settings as their peers.

An open port proves little. A firewall may let only one direction pass, and a link may carry small packets and lose
large ones. Two hosts then look connected and exchange nothing. So each peer's endpoint sends an echo request to all
others, and only a long reply counts.

Each endpoint listens with one session and dials with another. A session that dials a host out of range takes seconds to
close. That session must not hold the port, because the peer needs the port as soon as the run begins.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Sequence
from typing import Final

from agents.mission import Mission
from agents.peer.team_identity import identity_of
from launcher.run.hosts.host_messages import GaugedLink, echo_key
from launcher.run.hosts.link_gauge import LinkGauge
from launcher.run.hosts.places import hosts_of
from protocol.buses.questions import QuestionBus

LONG: Final = bytes(range(256)) * 16
"""The payload of an echo request. Its 4 kB are more than any packet of a radio holds."""

HEARD_FOR_S: Final = 3.0
"""Time for which an answer counts."""

_PERIOD_S: Final = 1.0
_ANSWER_WITHIN_S: Final = 1.0


class Sounding:
    """Tests the links on the ports of this host's peers, until these peers start.

    Args:
        mission: the mission, with endpoints.
        names: the peers of this host.

    Raises:
        BusUnavailable: a port is taken, or the address is not this machine's.
    """

    def __init__(self, mission: Mission, names: Sequence[str]) -> None:
        others = [name for there in hosts_of(mission).values() for name in there if name not in names]
        self._pairs = [(name, other) for name in names for other in others]
        self._mission = mission
        self._names = names
        self._gauges = list[LinkGauge]()
        self._heard_s: dict[tuple[str, str], float] = {}
        self._ends = threading.Event()
        self._asks = threading.Event()
        self._asks.set()

        self._listeners: list[tuple[str, QuestionBus]] = []
        self._diallers: list[tuple[str, QuestionBus]] = []
        try:
            for name in names:
                own = mission.entry(name).endpoint
                identity = identity_of(mission, name, time.time)
                self._listeners.append((name, QuestionBus(own, [], identity)))
                # Of two peers, the one whose endpoint comes first dials (protocol.buses.zenoh_settings).
                if dialled := [place for other in others if (place := mission.entry(other).endpoint) > own]:
                    self._diallers.append((name, QuestionBus(None, dialled, identity)))
        except ValueError:
            self.close()
            raise

        for name, bus in (*self._listeners, *self._diallers):
            bus.answer(echo_key(mission.team, name), lambda said, _: said)
            threading.Thread(target=self._ask, args=(bus, mission.team, name), name="sounding", daemon=True).start()

    def unheard(self) -> tuple[tuple[str, str], ...]:
        """Return the pairs (a, b) of a local peer a and a remote peer b, where b has not answered a recently."""
        now_s = time.monotonic()
        return tuple(pair for pair in self._pairs if now_s - self._heard_s.get(pair, -HEARD_FOR_S) >= HEARD_FOR_S)

    def rest(self, resting: bool) -> None:
        """Pause or resume the echo requests. Robots may wait for a run for days, and need no echoes in that time."""
        if resting:
            self._asks.clear()
        else:
            self._asks.set()

    def gauge(self, gauging: bool) -> None:
        """Start or stop measuring the links over UDP. Raises BusUnavailable if a port is taken."""
        if gauging and not self._gauges:
            self._gauges = [LinkGauge(self._mission, name) for name in self._names]
        while self._gauges and not gauging:
            self._gauges.pop().close()

    def links(self) -> tuple[GaugedLink, ...] | None:
        """Return the measured links from the peers of other hosts to the peers here; None until they are measured."""
        found = [gauge.links() for gauge in self._gauges]
        return None if not found or None in found else tuple(link for links in found for link in links or ())

    def close(self) -> None:
        """Free the ports."""
        self.gauge(False)
        self._ends.set()
        self._asks.set()
        for _, bus in self._diallers:
            bus.close(within_s=0.0)
        for _, bus in self._listeners:
            bus.close()

    def _ask(self, bus: QuestionBus, team: str, name: str) -> None:
        while not self._ends.is_set():
            for key, answer in bus.ask(echo_key(team, "*"), LONG, _ANSWER_WITHIN_S).items():
                if answer == LONG:
                    self._heard_s[name, key.rpartition("/")[2]] = time.monotonic()
            self._ends.wait(_PERIOD_S)
            self._asks.wait()
