"""Chooses the network interface for DDS, and writes the configuration of Cyclone DDS for it."""

from __future__ import annotations

import fcntl
import os
import socket
import struct
from typing import Final
from xml.sax.saxutils import quoteattr

from agents.ros2.middleware import LOOPBACK

OWN_FILE: Final = "CYCLONEDDS_URI"
"""The environment variable with a user's own configuration. As the name of an interface, it means "the interfaces that
this configuration chooses"."""

CABLE = "usb0"
CABLE_ADDRESS = "192.168.186.3"
"""Address of a TurtleBot 4's computer on the cable to the mobile base. The robot's stock ``CYCLONEDDS_URI`` names only
Wi-Fi."""

_GET_ADDRESS: Final = 0x8915
"""``SIOCGIFADDR`` of ``linux/sockios.h``."""

_TYPES_BY_NAME: Final = (
    "<Compatibility><IgnoreTypeInformation>1.15,1.16</IgnoreTypeInformation></Compatibility>"  # eProsima, Eclipse
)
"""Setting that matches types by name only. ROS describes some types, such as arrays, in ways that Cyclone refuses."""

_DISCOVERY: Final = (
    "<Discovery><ParticipantIndex>auto</ParticipantIndex><MaxAutoParticipantIndex>119</MaxAutoParticipantIndex>"
    "<SPDPInterval>1s</SPDPInterval><InitialLocatorPruneDelay>inf</InitialLocatorPruneDelay>"
    "<Peers><Peer address={address}/></Peers></Discovery>"
)
"""Settings for discovery. A node with ROS's defaults announces itself only by multicast, and only on the interfaces
that were up at its start. So this node probes the ports of its own machine once a second, including ports that have
never answered."""


def choose_interface(stated: str) -> str:
    """Return the stated address. The defaults, in order: the cable to a Create 3, :data:`OWN_FILE`, and loopback."""
    if stated:
        return stated
    if _address_of(CABLE) == CABLE_ADDRESS:
        return CABLE_ADDRESS
    return OWN_FILE if os.environ.get(OWN_FILE) else LOOPBACK


def describe_interface(interface: str) -> str:
    """Describe a result of :func:`choose_interface`, as a phrase that follows a verb such as "joined"."""
    return f"by {OWN_FILE}" if interface == OWN_FILE else f"at {interface}"


def configuration(interface: str) -> str:
    """Cyclone's XML for a result of :func:`choose_interface`."""
    if interface == OWN_FILE:
        return f"<CycloneDDS><Domain>{_TYPES_BY_NAME}</Domain></CycloneDDS>,{os.environ[OWN_FILE]}"
    general = f"<Interfaces><NetworkInterface address={quoteattr(interface)}/></Interfaces>"
    if interface == LOOPBACK:
        general += "<AllowMulticast>false</AllowMulticast>"
    discovery = _DISCOVERY.format(address=quoteattr(interface))
    return f"<CycloneDDS><Domain><General>{general}</General>{discovery}{_TYPES_BY_NAME}</Domain></CycloneDDS>"


def _address_of(device: str) -> str:
    """The IPv4 address of a network device; empty if there is none."""
    try:
        with socket.socket(type=socket.SOCK_DGRAM) as asking:
            return socket.inet_ntoa(fcntl.ioctl(asking, _GET_ADDRESS, struct.pack("40s", device.encode()))[20:24])
    except OSError:
        return ""
