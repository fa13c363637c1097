"""Finds out why another host is silent: it may be unreachable, not listening, or have other credentials."""

from __future__ import annotations

import socket
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Final

from agents.mission import Mission
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.places import address_of, doors_of
from protocol.credentials.certificates import AUTHORITY
from protocol.credentials.key_folder import describe_clock

SILENT_S: Final = 10.0
"""A launcher that has waited this long for a host tests the connection to that host."""

KNOCK_S: Final = 2.0

OUT_OF_DATE: Final = (9, 10)
"""OpenSSL's codes for a certificate that is not yet valid, and for one that has expired."""

ANEW: Final = "run `sightline prepare` again, and copy the new folder to that host"

REJOIN: Final = (
    "If that host or this one has slept or been in flight mode, call its start.sh again, or "
    "`sudo systemctl restart sightline-mesh`"
)


def knock(mission: Mission, name: str) -> Finding:
    """Find out why a peer has not joined, by connecting to its port."""
    address, port = address_of(mission.entry(name).endpoint)
    where = f"{address}, port {port}"
    join = f"run `sightline join FOLDER {name}` there"

    try:
        with socket.create_connection((address, port), timeout=KNOCK_S) as connection:
            if mission.keys and (mismatch := _certificate_problem(connection, Path(mission.keys))):
                return Finding(
                    name, f"listens at {where}, but its credentials do not fit those here ({mismatch})", ANEW
                )
            return Finding(
                name,
                f"listens at {where}, but does not reach this machine",
                "let its host connect to {}, port {}: check the firewall here, and network.address".format(
                    *address_of(mission.meeting)
                ),
            )
    except ConnectionRefusedError:
        return Finding(name, f"has not joined, although {address} is reachable", join)
    except OSError as problem:
        rejoin = f". {REJOIN}" if mission.network_kind == "ad-hoc" else ""
        return Finding(
            name,
            f"no answer from {where} ({problem.strerror or problem})",
            f"check cable or Wi-Fi, the address in network.hosts, and the firewall there; then {join}. If it is in "
            f"range of other hosts only, these must have joined, and their port {address_of(mission.meeting)[1]} must "
            f"be open{rejoin}",
        )


def _certificate_problem(connection: socket.socket, keys: Path) -> str:
    """Return the problem with the certificate at the other end of a connection; empty if there is none."""
    trust = ssl.create_default_context(cafile=keys / f"{AUTHORITY}.crt")
    trust.check_hostname = False  # certificates name peers, not addresses
    # From Python 3.13 on, the default demands key identifiers, which our certificates lack and zenoh does not need.
    trust.verify_flags &= ~ssl.VERIFY_X509_STRICT
    try:
        with trust.wrap_socket(connection):
            return ""
    except ssl.SSLCertVerificationError as problem:
        clock = f" {describe_clock(time.time())}" if problem.verify_code in OUT_OF_DATE else ""
        return problem.verify_message + clock
    except OSError:
        return "it has none"


def distrust(mission: Mission) -> str:
    """Return the reason why a reachable host's credentials do not fit this host's; empty if no such host is found."""
    if not mission.keys:
        return ""
    doors = doors_of(mission)
    with ThreadPoolExecutor(len(doors)) as knocking:
        return next(filter(None, knocking.map(partial(_distrust_at, Path(mission.keys)), doors)), "")


def _distrust_at(keys: Path, place: str) -> str:
    address, port = address_of(place)
    try:
        with socket.create_connection((address, port), timeout=KNOCK_S) as connection:
            mismatch = _certificate_problem(connection, keys)
    except OSError:
        return ""
    anew = "run `sightline prepare` again, and copy the new folders to the hosts"
    return f"{address} is reachable, but its credentials do not fit those here ({mismatch}): {anew}" if mismatch else ""
