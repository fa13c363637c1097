"""Settings of a zenoh 1.10 session for one peer or one operator.

Reasons for the settings:

- Sessions do not route for each other, and zenoh never redials a link found by gossip after a cut. So multicast and
  gossip are off. Every peer knows the whole roster, and keeps dialling. This works for up to about 40 peers.
- Of two peers only one dials the other. Suppose that both dial, and that peer A is stopped for longer than the lease
  (by a signal, or a suspended machine). Then a new link from peer B can arrive before A notices that the old links are
  gone. B has begun a new session, but A adds the link to its old session, and so declares nothing to B. One of the two
  then no longer hears the other, or never sees the other's token again. With two diallers, that happened after 10 % of
  80 such stops. With one dialler, it never happened in 100 stops.
- The token of a process that ends disappears within milliseconds. The token of a process that is stopped or cut off
  disappears within the lease of 1 s (zenoh's default is 10 s).
- A peer that vanishes silently can block the survivors' reception for 10 s if few threads receive (zenoh#2718). Hence
  ``ZENOH_RUNTIME``, which zenoh reads when it is first used.
- Each priority has a queue of 16 batches, not 2. On a busy host two batches are soon full, and zenoh 1.10 may then drop
  all later messages of that link permanently (as in zenoh#1738). Under bursts, that happened 26 times in 14 s with two
  batches, and never with 16.
- Shared memory is off: nobody cleans up the segments of a killed process.

Using fewer receiving threads would not save processor time.
"""

from __future__ import annotations

import json
import os
import re
import secrets
import socket
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Final

os.environ.setdefault("ZENOH_RUNTIME", "(rx: (worker_threads: 16))")

import zenoh

from protocol.carrying.channels import LONGEST_BYTES
from protocol.credentials.holders import is_exposed, why_unprotected

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

LEASE_MS: Final = 1000

ANSWERS_MS: Final = 10_000
"""A dial that nobody answers for this long is given up, and repeated up to half a second later. The value is zenoh's
default."""

REMOTE_ANSWERS_MS: Final = 2000
"""Longest wait for an answer if other hosts are dialled. The kernel repeats an unanswered dial after ever longer
pauses, and a host that comes into range would have to wait for the next repetition."""

DATAGRAMS_LEASE_MS: Final = 600_000
"""The lease of the sessions for datagrams (:mod:`protocol.buses.datagrams`)."""

_FOR_DATAGRAMS: Final = {
    "transport/link/protocols": ["udp"],
    "transport/link/tx/lease": DATAGRAMS_LEASE_MS,
    "transport/link/tx/batch_size": 2048,
    "transport/link/rx/max_message_size": 4096,
    "transport/unicast/qos/enabled": False,
    "transport/unicast/lowlatency": True,  # the caller writes to the socket itself, and wakes no further thread
}

_ENDPOINT: Final = re.compile(r"(?P<transport>[a-z]+)/(?P<host>[^/?#]+):(?P<port>[0-9]{1,5})(?P<rest>[?#].*)?\Z")


class BusUnavailable(ValueError):
    """A session cannot be opened; the text names the cause and the remedy."""


def open_session(
    listen: str | None,
    connect: Sequence[str],
    identity: Identity | None = None,
    *,
    answers_ms: int = ANSWERS_MS,
    lease_ms: int = LEASE_MS,
) -> Any:
    """Open a zenoh session. Links come up as peers start.

    Args:
        listen: the endpoint for others to dial; None to accept no connections.
        connect: the team's endpoints, of which none needs to be up. If ``listen`` is among them, the list counts as the
            roster that all peers share. Only the endpoints after ``listen`` in alphabetical order are dialled.
        identity: the credentials that protect all links by mutual TLS, also ``tcp/`` endpoints; None for plain links.
        answers_ms: how long a dial waits for an answer; at most :data:`REMOTE_ANSWERS_MS` if other hosts are dialled.
        lease_ms: the length of a silence after which the other end gives a link up. An idle link sends four
            keep-alives in this time.

    Raises:
        BusUnavailable: an endpoint is malformed or cannot be protected by the keys, or the port
            to listen on is not available.
    """
    for endpoint in [*connect, *([] if listen is None else [listen])]:
        _check(endpoint)
        if identity is not None and (why := why_unprotected(endpoint)):
            raise BusUnavailable(why)

    others = [endpoint for endpoint in connect if listen is None or listen not in connect or endpoint > listen]
    if any(map(is_exposed, others)):
        answers_ms = min(answers_ms, REMOTE_ANSWERS_MS)
    settings = _settings(listen, others) | {"transport/unicast/open_timeout": answers_ms}

    try:
        return _open(settings | {"transport/link/tx/lease": lease_ms}, identity)
    except zenoh.ZError as problem:
        raise BusUnavailable(_explanation(listen, others, str(problem))) from problem


def listen_for_datagrams(endpoint: str) -> Any:
    """Open a session at the UDP port that has the number of a ``tcp/HOST:PORT``.

    Raises:
        BusUnavailable: the port is not available.
    """
    listen = _over_udp(endpoint)
    try:
        return _open(_settings(listen, ()) | _FOR_DATAGRAMS | {"transport/unicast/accept_timeout": 1500}, None)
    except zenoh.ZError as problem:
        raise BusUnavailable(_explanation(listen, (), str(problem))) from problem


def dial_for_datagrams(
    endpoint: str, answers_ms: int, *, over_tcp: bool = False, identity: Identity | None = None
) -> Any:
    """Open a client session to the UDP or TCP port of a ``tcp/HOST:PORT``. Return None if no answer comes."""
    once = {"mode": "client", "connect/timeout_ms": 0, "connect/exit_on_failure": True}
    once["transport/link/tx/queue/congestion_control/block/wait_before_close"] = 200_000  # microseconds
    settings = _settings(None, [endpoint if over_tcp else _over_udp(endpoint)]) | once
    settings |= {"transport/unicast/open_timeout": answers_ms} | ({} if over_tcp else _FOR_DATAGRAMS)
    try:
        return _open(settings, identity if over_tcp else None)
    except zenoh.ZError:
        return None


def _over_udp(endpoint: str) -> str:
    return f"udp/{endpoint.partition('/')[2]}"


def _open(settings: dict[str, Any], identity: Identity | None) -> Any:
    configuration = zenoh.Config()
    if identity is not None:
        settings = settings | identity.settings
        for place in ("listen/endpoints", "connect/endpoints"):
            settings[place] = [endpoint.replace("tcp/", "tls/", 1) for endpoint in settings[place]]
    for place, value in settings.items():
        configuration.insert_json5(place, json.dumps(value))
    return zenoh.open(configuration)


def free_endpoints(count: int) -> list[str]:
    """Return distinct endpoints on 127.0.0.1 whose ports are free now, for TCP and UDP.

    All ports are below 32768, outside of the range that the system uses for outgoing connections. So no such
    connection takes the port of a peer that is down for a while.

    Raises:
        BusUnavailable: too few ports are free.
    """
    chance = secrets.SystemRandom()  # so that two launchers that start together try different ports
    endpoints: list[str] = []
    for port in chance.sample(range(20000, 32768), 12768):
        if len(endpoints) == count:
            break
        with socket.socket() as over_tcp, socket.socket(type=socket.SOCK_DGRAM) as over_udp:
            try:
                over_tcp.bind(("127.0.0.1", port))
                over_udp.bind(("127.0.0.1", port))
            except OSError:
                continue
        endpoints.append(f"tcp/127.0.0.1:{port}")
    if len(endpoints) < count:
        raise BusUnavailable(f"only {len(endpoints)} of {count} ports are free on 127.0.0.1: end some other programs")
    return endpoints


def _settings(listen: str | None, others: Sequence[str]) -> dict[str, Any]:
    return {
        "mode": "peer",
        # No leading zeros: zenoh prints such ids shortened and then does not recognise them.
        "id": f"1{secrets.token_hex(14)}1",
        "listen/endpoints": [] if listen is None else [listen],
        "connect/endpoints": list(others),
        "connect/timeout_ms": -1,
        "connect/exit_on_failure": False,
        "connect/retry": {"period_init_ms": 200, "period_max_ms": 500, "period_increase_factor": 2},
        "open/return_conditions": {"connect_scouted": False, "declares": False},
        "scouting/multicast/enabled": False,
        "scouting/gossip/enabled": False,
        "transport/link/tx/lease": LEASE_MS,
        "transport/link/tx/keep_alive": 4,
        **{f"transport/link/tx/queue/size/{one}": 16 for one in ("interactive_high", "data", "data_low", "background")},
        "transport/link/rx/max_message_size": 2 * LONGEST_BYTES["bulk"],  # so that a peer can say why it refuses one
        "transport/shared_memory/enabled": False,
    }


def _check(endpoint: str) -> None:
    match = _ENDPOINT.match(endpoint)
    if match is None or not 0 < int(match["port"]) < 65536:
        raise BusUnavailable(f"'{endpoint}' is not an endpoint: write it as tcp/HOST:PORT, e.g. tcp/127.0.0.1:17447")


def _explanation(listen: str | None, others: Sequence[str], problem: str) -> str:
    if "Address already in use" in problem:
        return f"port of {listen} is taken by another program: end that program or choose another port"
    if "Cannot assign requested address" in problem:
        return f"{listen} is not an address of this machine: listen on one of its own, e.g. 127.0.0.1"
    if "Permission denied" in problem:
        return f"this user may not listen on {listen}: choose a port above 1023"
    endpoints = ", ".join([*([] if listen is None else [listen]), *others])
    return f"zenoh cannot use the endpoints {endpoints}: {problem.split(' at /')[0]}"
