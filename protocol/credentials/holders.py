"""The holders of keys, their offices (peer, router, driver or operator), and what each holder may publish."""

from __future__ import annotations

import re
from ipaddress import ip_address
from typing import Final, Literal, NamedTuple, TypeAlias

from protocol import keys
from protocol.messages import BODY_MESSAGES, body_key

Office: TypeAlias = Literal["peer", "router", "driver", "operator"]

ON_THE_ROSTER: Final[frozenset[Office]] = frozenset({"peer", "router"})
"""The offices of the team's own processes, which exchange frames."""

Doubt: TypeAlias = str
"""The reason why a message is refused; empty if it is authentic."""

REPLAYED: Final = "it was replayed"

FRESH_S: Final = 10.0
"""Greatest age of a message, and of the votes that an order carries. Clocks must agree to within this time."""

TOO_OLD: Final = f"it was signed more than {FRESH_S:g} s ago, or by a clock that is wrong"

LAUNCHER: Final = "launcher"
"""The operator name under which ``sightline run`` and ``sightline goal`` publish."""

_PEER: Final = re.compile(r"base|agent|robot[0-9]{1,3}")
_ROUTER: Final = re.compile(r"router[0-9]{1,3}")
_DRIVER: Final = re.compile(r"(base|agent|robot[0-9]{1,3})_driver")
_SOCKET_SETTINGS: Final = frozenset({"iface", "bind", "dscp", "so_sndbuf", "so_rcvbuf"})
"""The settings after the ``#`` of an endpoint that do not affect TLS. Other settings, such as ``enable_mtls``, would
replace Sightline's own."""

_BODY_SAYS: Final = frozenset({"pose", "path", "range", "link", "scan", "battery", "pressure"})

_ROUTER_SAYS: Final = frozenset(
    {"heartbeat", "links", "addresses", "sensor_faults", "probe_reply", "neighbours", keys.HOP}
)
"""The kinds of messages that a router may publish. A router lies unguarded on the floor, so its key is good only for
relaying and for reports about the router itself."""


class KeyFault(ValueError):
    """Credentials are missing, damaged or invalid. The text says which, and what to do on the host that issues them.

    Args:
        fault: the problem.
        remedy: the action to take; empty if ``fault`` includes it.
    """

    def __init__(self, fault: str, remedy: str = "") -> None:
        super().__init__(f"{fault}; {remedy}" if remedy else fault)
        self.fault = fault


class Holder(NamedTuple):
    """The name and the office that a certificate states."""

    name: str
    office: Office

    def is_member(self, name: str) -> bool:
        """Whether the holder is the team's process of this name."""
        return self.name == name and self.office in ON_THE_ROSTER

    def may_say(self, key: str) -> bool:
        """Whether the holder may publish under this zenoh key. Nobody may publish for another."""
        address = keys.parse(key)
        if self.office == "router" and (address is None or address.kind not in _ROUTER_SAYS):
            return False
        if key.startswith("body/"):
            robot = self.name.removesuffix("_driver")
            says = _BODY_SAYS if self.office == "driver" else BODY_MESSAGES.keys() - _BODY_SAYS
            return self.office != "operator" and key in {body_key(robot, kind) for kind in says}
        if (data := keys.parse_data(key)) is not None:
            return self.office != "driver" and data[0] == self.name
        if address is None or self.office == "driver":
            return False
        return address.speaker == self.name and address.operator is (self.office == "operator")


class Speaker(NamedTuple):
    """The signer of a request or a reply."""

    name: str = ""
    """The signer's name; empty if the signer is unknown, or the team has no credentials."""
    doubt: Doubt = ""


def holder_named(name: str) -> Holder:
    """The holder of a name.

    - The base station, the agent and the robots are peers.
    - ``router1`` is a router.
    - ``robot1_driver`` is the driver that moves the body of robot1.
    - ``base_driver`` is the driver that measures ranges for the base station.
    - ``agent_driver`` is the driver that reports the agent's pose.
    - Any other name belongs to an operator.

    Raises:
        KeyFault: the text cannot be a name.
    """
    if not keys.is_name(name) or name == "authority":
        raise KeyFault(
            f"'{name}' cannot be a name: use up to 32 lower-case letters, digits and _, a letter first, and neither "
            "'operator' nor 'authority'"
        )
    if _PEER.fullmatch(name):
        return Holder(name, "peer")
    if _ROUTER.fullmatch(name):
        return Holder(name, "router")
    return Holder(name, "driver" if _DRIVER.fullmatch(name) else "operator")


def why_unprotected(endpoint: str) -> str:
    """Return why a team with credentials must not use an endpoint, with a remedy; empty if TLS protects it."""
    scheme = endpoint.partition("/")[0]
    if scheme not in ("tcp", "tls"):
        return f"{endpoint} uses '{scheme}', and credentials encrypt only tcp and tls links; write it as tcp/HOST:PORT"
    for setting in filter(None, endpoint.partition("#")[2].split(";")):
        if (name := setting.partition("=")[0]) not in _SOCKET_SETTINGS:
            return f"{endpoint} sets '{name}', which could overrule the team's credentials; leave that setting out"
    return ""


def is_exposed(endpoint: str) -> bool:
    """Whether other machines can reach an endpoint like ``tcp/HOST:PORT``, so that it needs credentials."""
    host = endpoint.partition("/")[2].rpartition(":")[0].strip("[]")
    try:
        return not ip_address(host).is_loopback
    except ValueError:  # a name, or no endpoint at all
        return host not in ("localhost", "")
